import { expect } from '@jest/globals';

import { waitUntil } from '../../testbed/wait-until.ts';
import { runScript } from '../harness/users/follow-page.ts';
import type { RaftCluster } from '../harness/raft-cluster.ts';
import { scenario } from '../harness/scenario.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { buildReleased, earlyCommit } from '../installation/released-operator.ts';

const token = 'canary-0123456789-0123456789';
/** How every JWT and every token that the test node issues begins. */
const prefixes = ['eyJhbGciOi', 's.issued-at-'];

const as = (name: string) => ({ admin: { kubernetesAuth: { role: 'operator', serviceAccountRef: { name } } } });

export const logsIn = scenario('Kubernetes login, set up with the commands in the status', async (scene) => {
  const { namespace, suite } = scene;
  const [store] = await Promise.all([startStore(scene), namespacedOperator(scene)]);
  const leader = await store.leader();
  const tokenRequests = () =>
    suite.bed.auditLog().filter(({ uri, user }) => uri.endsWith('/token') && user.includes(`:${namespace}:`));

  const raft = await scene.raftCluster(as('raftcluster-operator'));
  await raft.conditionIs('Ready', { reason: 'AdminUnauthorized', message: /is the operator's own/ });
  expect(tokenRequests()).toEqual([]);

  await raft.apply(as('login'));
  await followStatus(scene, raft, /not allowed to request tokens/);
  await followStatus(scene, raft, /ServiceAccount login does not exist/);
  await raft.settledAs({ voters: ids(4), tolerance: 1 }, store);
  const logins = () => scene.requests.filter(({ path }) => path.endsWith('/login')).map(({ node }) => node);
  expect(logins()).toEqual([leader]);

  store.ungraceful();
  await store.scaleTo(3);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  scene.expectDeletes([{ member: 'arc-3', status: 200 }]);

  // A removed node no longer receives the log, so it does not know a token that is issued after its removal.
  const { admin } = as('login');
  await raft.apply({ admin: { ...admin, requestTimeout: '6s' } });
  await store.scaleTo(4);
  await store.allReady(4);
  await raft.absenteeIs('arc-3', 'OldData', /kubectl delete pvc data-arc-3/);
  await scene.pollsLater(1);
  expect(raft.status.absentees).toMatchObject([{ pod: 'arc-3', why: 'OldData' }]);
  expect(logins()).toHaveLength(2);
});

const rolledBack = scenario('the released operator cannot log in, and removes nothing', async (scene) => {
  const { namespace, suite } = scene;
  const released = buildReleased(suite.bed.run.folder(`${namespace}-released`), earlyCommit);
  const [store, { bundle }] = await Promise.all([startStore(scene, 'raftcluster-login'), released]);
  await runScript(suite.bed, `kubectl apply -n ${namespace} -f config/samples/kubernetes-login.yaml`);
  const raft = await scene.raftCluster(as('raftcluster-login'));
  const current = await scene.operator();
  await raft.settledAs({ voters: ids(4) }, store);
  await store.leadBy('arc-0');
  await current.stop();

  const previous = await scene.operator({ bundle });
  store.ungraceful();
  await store.scaleTo(3);
  await raft.conditionIs('Ready', { reason: 'AdminUnauthorized' });
  const due = Date.now() + 15_000;
  await waitUntil('a poll after the removal delay', { timeout: 60_000 }, () =>
    scene.requests.some(({ at }) => at > due),
  );
  await previous.stop();
  scene.expectDeletes([]);

  scene.skipTimings();
  await scene.operator();
  await raft.settledAs({ voters: ids(3) }, store);
  scene.expectDeletes([{ member: 'arc-3', status: 200 }]);
});

export const loginRolledBack = { ...rolledBack, needsReleasedCommit: true };

/** Four nodes with a role for this ServiceAccount. */
async function startStore(scene: Scene, account = 'login') {
  const { namespace } = scene;
  await scene.token('root', token);
  scene.keepSecret(...prefixes);
  const flags = [
    // Without a read token, the test node would accept a request that has no token.
    '--read-token=unused',
    `--login-subject=system:serviceaccount:${namespace}:${account}`,
    `--login-audience=raftcluster.dev/${namespace}/arc`,
  ];
  const emulated = { flags, access: { 'x-vault-token': token } };
  return scene.store(4, { tokenSecret: 'root', emulated });
}

/** An operator whose own ServiceAccount is in the scene's namespace. */
async function namespacedOperator(scene: Scene): Promise<void> {
  const { namespace, suite } = scene;
  const files = '-f config/namespaced/service-account.yaml -f config/namespaced/role.yaml';
  await Promise.all([suite.crds(), runScript(suite.bed, `kubectl apply -n ${namespace} ${files}`)]);
  await scene.operator({ kubeconfig: await suite.bed.operatorKubeconfig(namespace, 'raftcluster-operator') });
}

/** Waits for a problem, and runs the command that its message gives. */
async function followStatus(scene: Scene, raft: RaftCluster, problem: RegExp): Promise<void> {
  const { conditions } = await raft.shows(String(problem), (status) =>
    problem.test(JSON.stringify(status.conditions ?? [])),
  );
  const { reason, message } = conditions?.find(({ type }) => type === 'Ready') ?? {};
  expect(reason).toBe('AdminUnauthorized');
  await runScript(scene.suite.bed, /`(.+)`/.exec(message ?? '')?.[1] ?? 'false');
}
