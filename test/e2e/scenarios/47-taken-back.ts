import { expect } from '@jest/globals';

import { installPlugin } from '../../testbed/build/plugin-bundle.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { enforced, guard } from '../guard/scaling.ts';
import { EtcdUser } from '../harness/users/etcd-user.ts';
import type { RaftCluster, SpecOptions } from '../harness/raft-cluster.ts';
import { runAsUser } from '../harness/users/runbook.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';
import type { StoreOptions } from '../harness/stores/store.ts';
import { scaleAndWait } from './47-member-first.ts';

export const overruledAndRestored = scenario(
  '47za: another client scales down, and the user restores the replicas',
  async (scene) => {
    const { store, raft, user } = await withData(scene, 3, { removal: { delay: '5m' } });
    await scaleAndWait(scene, 3);
    await store.scaleTo(2);
    await raft.conditionIs('Scaled', { status: 'False', reason: 'ScalingOverruled' });
    await raft.verdictIs('arc-2', 'Waiting', 'Settling');
    const plugin = `${await installPlugin(scene.suite.bed.run.folder('plugin', scene.namespace))}/kubectl-raft`;
    await runAsUser(scene, `${commandIn(raft, /`(kubectl raft reconcile [^`]+)`/)} --timeout=0`, [plugin]);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    await user.expectNoLoss(3);
    scene.expectDeletes([]);
  },
);

export const stuckSurplus = scenario(
  'old data: with OrderedReady, two pods of removed members are scaled away by following the status',
  async (scene) => {
    const { store, raft, user } = await withData(scene, 5, {}, { podManagement: 'orderedReady' });
    await store.leadBy('arc-0');
    await raft.settledAs({ voters: ids(5), tolerance: 2 }, store);
    for (const pod of ['arc-4', 'arc-3']) {
      // etcd refuses while a peer has been connected for less than 5 s.
      const remove = `etcdctl member remove "$(etcdctl member list | grep ', ${pod},' | cut -d, -f1)"`;
      await user.run(`for try in $(seq 50); do ${remove} && exit; sleep 0.2; done; exit 1`);
    }
    await user.run('kubectl wait pod/arc-3 pod/arc-4 --for=condition=Ready=false --timeout=60s');
    await user.run('kubectl scale raft/arc --replicas=3');
    await raft.conditionIs('Scaled', { status: 'False', reason: 'ScalingWaits', message: /With OrderedReady/ });
    await scene.pollsLater(1);
    await user.run(commandIn(raft, /`(kubectl delete pod [^`]+)`/), 'status');
    await raft.conditionIs('Scaled', { reason: 'SizeReached', message: /has 3 pods/ });
    await user.expectNoLoss(3, 'stuckSurplus');
    scene.expectDeletes([]);
  },
);

export const failedRestart = scenario('47zg: a script that re-adds its member fails to start', async (scene) => {
  const etcd = { startup: 'readdsItself', readdFailures: 100 } as const;
  const { store, raft, user } = await withData(scene, 3, {}, { etcd });
  await user.run('kubectl scale raft/arc --replicas=1');
  await raft.conditionIs('Stalled', { reason: 'ScalingBlocked', message: /set \S+removedMembersStayOut to true/ });
  await raft.expectEvents('ScalingBlocked');
  await raft.settledAs({ voters: ids(2), tolerance: 0 }, store);
  await user.expectNoLoss(2);
  scene.expectDeletes([{ member: 'arc-2', status: 200 }]);
});

export const returnsDuringLastStep = scenario('47ze: the member returns during the step to one pod', async (scene) => {
  const etcd = { startup: 'readdsItself', readdFailures: 1 } as const;
  const { store, raft, operator, user } = await withData(
    scene,
    2,
    { scaling: { removedMembersStayOut: true } },
    { etcd },
  );
  await store.leadBy('arc-0');
  // The pod outlives the step long enough to add itself, and the operator sees nothing until quorum is lost.
  const allowDeletion = await denyPodDeletion(scene);
  await user.run('kubectl scale raft/arc --replicas=1');
  await waitUntil('the step down', { timeout: 60_000 }, async () => (await store.object()).spec.replicas === 1);
  operator.freeze();
  await store.allReady(2);
  await store.everyNodeLists(ids(2));
  await allowDeletion();
  await waitUntil('the pod to stop', { timeout: 60_000 }, () => store.running.length === 1);
  operator.thaw();

  await raft.conditionIs('Stalled', { reason: 'ScalingBlocked', message: /added itself again/ });
  await raft.settledAs({ voters: ids(2), tolerance: 0 }, store);
  await user.expectNoLoss(2);
  scene.expectDeletes([{ member: 'arc-1', status: 200 }]);
});

export const failedScaleUp = scenario(
  '47zf: a failed scale-up is reverted, then the store hibernates',
  async (scene) => {
    const { store, raft, user } = await withData(scene, 1, enforced, { etcd: { addsItself: false } });
    await guard(scene);
    await user.run('kubectl scale raft/arc --replicas=3');
    await raft.conditionIs('Scaled', {
      status: 'False',
      reason: 'ScalingWaits',
      message: /arc-1 is not a live member/,
    });
    await user.run('kubectl scale raft/arc --replicas=1');
    await raft.conditionIs('Stalled', { reason: 'ScalingBlocked', message: /If it cannot add itself, run / });
    const takeBack = commandIn(raft, /`(kubectl scale [^`]+)`/);
    // The guard still enforces, and lets a pod go that is not a member.
    await user.run(`for try in $(seq 50); do ${takeBack} && exit; sleep 0.2; done; exit 1`);
    await raft.conditionIs('Scaled', { reason: 'SizeReached', message: /has 1 pod/ });

    await user.run(`kubectl patch raft arc --type=merge -p '{"spec":{"scaleDownGuard":"Warn"}}'`);
    await user.run('for try in $(seq 50); do kubectl scale sts/arc --replicas=0 && exit; sleep 0.2; done; exit 1');
    await raft.conditionIs('Scaled', { status: 'Unknown', reason: 'Hibernating' });
    expect(raft.status.conditions?.map(({ type }) => type)).not.toContain('Stalled');
    await waitUntil('the pod to stop', { timeout: 60_000 }, () => store.running.length === 0);
    await scene.suite.kubectl(commandIn(raft, /kubectl (scale .+)$/).split(' '));
    await raft.conditionIs('Scaled', { reason: 'SizeReached', message: /has 1 pod/ });
    await user.expectNoLoss(1);
    scene.expectDeletes([]);
  },
);

async function withData(scene: Scene, replicas: number, spec: SpecOptions, options: StoreOptions = {}) {
  await scene.suite.permit('rbac-scaling');
  const healthy = await scene.healthy(replicas, spec, options);
  healthy.raft.changedByOthers();
  scene.skipTimings();
  return { ...healthy, user: await EtcdUser.withData(scene, healthy.store) };
}

/** A command in the message of the `Scaled` condition. */
function commandIn({ status }: RaftCluster, pattern: RegExp): string {
  const message = status.conditions?.find(({ type }) => type === 'Scaled')?.message ?? '';
  const [, command] = pattern.exec(message) ?? [];
  if (command === undefined) throw new Error(`no command in: ${message}`);
  return command;
}

/** Makes the API server refuse to delete pods in the scene's namespace. Returns how to end that, which deletes `arc-1`. */
async function denyPodDeletion({ suite, namespace }: Scene): Promise<() => Promise<void>> {
  const apiVersion = 'admissionregistration.k8s.io/v1';
  const name = `keep-pods-${namespace}`;
  const matchConstraints = {
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } },
    resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['DELETE'], resources: ['pods'] }],
  };
  const policy = { matchConstraints, validations: [{ expression: 'false' }] };
  const binding = { policyName: name, validationActions: ['Deny'] };
  const items = [
    { apiVersion, kind: 'ValidatingAdmissionPolicy', metadata: { name }, spec: policy },
    { apiVersion, kind: 'ValidatingAdmissionPolicyBinding', metadata: { name }, spec: binding },
  ];
  const input = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
  const deletes = async (...flags: readonly string[]) =>
    (await suite.bed.kubectl(['delete', 'pod', 'arc-1', '-n', namespace, '--ignore-not-found', ...flags])).code === 0;
  await suite.kubectl(['apply', '-f', '-'], { input });
  await waitUntil('the policy to take effect', { timeout: 30_000 }, async () => !(await deletes('--dry-run=server')));
  return async () => {
    await suite.kubectl(['delete', '-f', '-'], { input });
    await waitUntil('the pod to be deleted', { timeout: 60_000 }, async () => deletes());
  };
}
