import { expect } from '@jest/globals';

import { arcCluster } from '../../testbed/arc-cluster.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import type { User } from './user.ts';

export async function beforeInstalling(user: User): Promise<void> {
  const pre = await user.run('kubectl raft check --pre', user.asAdmin);
  expect(pre).toMatchObject({ code: 0, stdout: expect.stringMatching(/^(ok +\S.*\n){3}$/) });
  const limited = await user.run('kubectl raft check --pre');
  expect(limited.code).toBe(1);
  expect(limited.stdout).toMatch(
    /^ok +Permissions for scan.*\nFAILED +Permissions to install: You cannot create customres.*\n +Fix: /m,
  );
  const missing = await user.run('kubectl raft check', user.asAdmin);
  expect(missing.code).toBe(1);
  expect(missing.stdout).toMatch(
    /^FAILED +CRD: .* not installed\.\n +Fix: .*\nFAILED +Operator: No Deployment found\.\n +Fix: .*\n$/m,
  );
  const status = await user.run('kubectl raft status etcd');
  expect(status).toMatchObject({ code: 2, stderr: expect.stringContaining('kubectl raft status sts/etcd') });

  await user.apply(arcCluster({ namespace: user.namespace, name: 'arc', replicas: 1 }));
  await user.until('kubectl raft status sts/arc', 'Healthy.');
}

/** Each fix that `check` prints turns its line to ok. */
export async function installed(user: User): Promise<void> {
  const { site, namespace } = user;
  const check = async (expected: RegExp) => user.until('kubectl raft check', expected, user.asAdmin);
  await user.apply(arcCluster({ namespace, name: 'arc', replicas: 1 }));
  await user.until('kubectl raft status sts/arc', 'Healthy.');
  await user.initAndApply('sts/arc', 'arc');
  const plain = await check(/^(ok +\S.*\n){7}(off +\S.*\n( .*\n)+){6}$/);
  expect(plain.code).toBe(0);
  const [, enable = ''] = /pod deletion guard: [^]*?\n +(kubectl patch .*)/.exec(plain.stdout) ?? [];
  const limited = await user.run('kubectl raft check');
  expect(limited).toMatchObject({
    code: 2,
    stdout: expect.stringMatching(/^unknown CRD: Missing permission: get customres/m),
  });

  await user.run(enable, user.asAdmin);
  const spec = { replicas: 1, scaleDownGuard: 'Enforce', disruptionGuard: { evictions: true, rollouts: true } };
  await user.run(`kubectl patch raft arc --type=merge -p '${JSON.stringify({ spec })}'`, user.asAdmin);
  const { stdout, code } = await check(/^ok +RaftCluster \S+arc: /m);
  expect(code).toBe(1);
  expect(stdout).toMatch(
    /^FAILED .*: The operator cannot update statefulsets.apps\/scale .*\n +Fix: .*\n +kubectl apply -k config\/rbac-scaling/m,
  );
  expect(stdout).toMatch(
    /^FAILED .*: The operator cannot get, list, watch, create, update, delete poddisruptionbudgets.*; list, watch persistentvolumeclaims.*\n +Fix: .*\n +kubectl apply -k config\/rbac-disruption/m,
  );
  expect(stdout).toMatch(/^FAILED .*rollout policy: .*\n( .*\n)* +kubectl apply -k config\/rbac-disruption$/m);
  expect(stdout).toMatch(/^FAILED .*pod deletion guard: .*\n( .*\n)* +kubectl apply -k config\/deletion-guard$/m);
  expect(stdout).toMatch(/^FAILED .*scale-down guard: /m);

  const files = [
    'rbac-scaling/cluster-role',
    'rbac-disruption/cluster-role',
    'rbac-disruption/rollout-policy',
    'guard/policies',
    'deletion-guard/policies',
  ];
  await site.suite.kubectl(['apply', ...files.map((file) => `--filename=config/${file}.yaml`)]);
  const [, fix = ''] =
    /Fix: Run:\n +(kubectl label .*)/.exec((await check(/guarded\. The namespace has not opted in/)).stdout) ?? [];
  await user.run(fix, user.asAdmin);
  const ok = (what: string) => `^ok .*${what}: .*\n`;
  // One voter cannot be spared.
  const blocked =
    '^FAILED .*disruption guard: Drains are guarded. EvictionsBlocked: .*needs three voters[^]* Fix: [^]*';
  await check(
    new RegExp(
      [
        ...['to scale', 'guard disruptions', 'scale-down guard'].map(ok),
        blocked,
        ok('rollout policy'),
        '[^]*',
        ok('pod deletion guard'),
      ].join(''),
      'm',
    ),
  );
  await user.until('kubectl raft status arc', /^EvictionsBlocked: .*needs three voters/m);
}

/** Breaks the installation for all namespaces. */
export async function broken(user: User): Promise<void> {
  const { site, namespace } = user;
  await site.operator();
  await site.suite.kubectl(['scale', 'deployment/raftcluster-operator', '-n', 'raftcluster-system', '--replicas=0']);
  const pods = { apiVersion: 'v1', kind: 'Pod', namespace: 'raftcluster-system' };
  await waitUntil(
    'the operator to stop',
    { timeout: 60_000 },
    async () => (await site.bed.kube.list(pods)).length === 0,
  );
  await user.apply(arcCluster({ namespace, name: 'arc', replicas: 1 }));
  await user.run('kubectl raft init sts/arc | kubectl apply -f -', user.asAdmin);
  const stale = await user.run('kubectl raft status arc');
  expect(stale).toMatchObject({ code: 2, stdout: expect.stringContaining('has not reconciled') });

  const path = '/spec/versions/0/schema/openAPIV3Schema/properties/status/properties/pendingRemovals';
  await site.suite.kubectl([
    'patch',
    'crd/raftclusters.raftcluster.dev',
    '--type=json',
    `--patch=[{"op":"remove","path":"${path}"}]`,
  ]);
  await site.suite.kubectl(['delete', 'clusterrolebinding/raftcluster-operator']);
  const { stdout, code } = await user.until(
    'kubectl raft check',
    'The operator cannot get, list, watch raftclusters',
    user.asAdmin,
  );
  expect(code).toBe(1);
  expect(stdout).toMatch(/^FAILED +CRD: .* lacks status\.pendingRemovals\./m);
  expect(stdout).toMatch(/^FAILED +Operator: .* 0 of 0 replicas available\.\n +Fix: Run:\n +kubectl scale/m);
  expect(stdout).toMatch(/^FAILED +Leader election: /m);
  expect(stdout).toMatch(/^FAILED +RaftCluster \S+: The operator has not reconciled/m);
}
