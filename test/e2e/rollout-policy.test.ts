/** The admission policy of `spec.disruptionGuard.rollouts` on a real API server, with no operator running. */
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';

import { statefulSetController } from '../../src/policies/rollout-policy.ts';
import { disruptionGuardKey, rolloutPolicyName } from '../../src/api/disruption-guard.ts';
import { HeldPods } from './guard/held-pods.ts';
import type { Hold } from './guard/held-pods.ts';
import { liftAllCommand, liftCommand } from './harness/users/lift-commands.ts';

/** Milliseconds. The first run on a machine builds the test bed's binaries. */
const startTimeout = 1_500_000;

interface Row extends Hold {
  readonly what: string;
  readonly user?: string;
  readonly isDenied?: boolean;
}

const whileStopped = { released: { whileStopped: true }, isReady: false };

const rows: readonly Row[] = [
  { what: 'a held pod', isDenied: true },
  { what: 'a held pod of a RaftCluster with other annotations', annotations: { team: 'db' }, isDenied: true },
  {
    what: 'a held pod whose guard is annotated enabled',
    annotations: { [disruptionGuardKey]: 'enabled' },
    isDenied: true,
  },
  { what: 'a released pod', released: {} },
  { what: 'the replacement of a released pod', released: { uid: 'earlier' }, isDenied: true },
  { what: 'a stopped pod that is not released', containers: ['waiting'], isReady: false, isDenied: true },
  { what: 'a pod released while stopped, which waits', ...whileStopped, containers: ['waiting'] },
  { what: 'a pod released while stopped, which has exited', ...whileStopped, containers: ['terminated'] },
  { what: 'a pod released while stopped, whose sidecar runs', ...whileStopped, containers: ['running', 'waiting'] },
  { what: 'a pod released while stopped, which runs again', ...whileStopped, containers: ['running'], isDenied: true },
  { what: 'a pod released while stopped, without container statuses', ...whileStopped, isDenied: true },
  {
    what: 'a pod released while stopped, which is Ready',
    ...whileStopped,
    containers: ['waiting'],
    isReady: true,
    isDenied: true,
  },
  { what: 'a pod that is not held', heldPods: ['other-0'] },
  { what: 'a pod while the status holds none', heldPods: 'absent' },
  { what: 'a pod while there is no status', heldPods: 'no status' },
  { what: 'a held pod, for an administrator', user: 'admin' },
  {
    what: 'a held pod, for the garbage collector',
    user: 'system:serviceaccount:kube-system:generic-garbage-collector',
  },
  { what: 'a held pod, for the namespace controller', user: 'system:serviceaccount:kube-system:namespace-controller' },
  { what: 'a held pod that has failed', phase: 'Failed' },
  { what: 'a held pod that is pending', phase: 'Pending' },
  { what: 'a held pod that is terminating', deleted: 'Pod' },
  { what: 'a held pod once rollouts is false', spec: { disruptionGuard: { evictions: true } } },
  { what: 'a held pod once spec.disruptionGuard is removed', spec: {} },
  {
    what: 'a held pod of a suspended RaftCluster',
    spec: { disruptionGuard: HeldPods.guard, suspend: true },
    isDenied: true,
  },
  { what: 'a held pod of a RaftCluster that is being deleted', deleted: 'RaftCluster' },
  { what: 'a held pod once the guard is lifted', annotations: { [disruptionGuardKey]: 'disabled' } },
];

let held: HeldPods;

beforeAll(async () => {
  held = await HeldPods.start(rows);
}, startTimeout);

afterAll(() => held.bed.stop());

describe('the rollout policy', () => {
  test('passes the type checker', async () => {
    expect(await held.typeWarnings()).toEqual([]);
  });

  test.each(rows.map((row, index) => ({ ...row, index, verdict: row.isDenied === true ? 'denies' : 'allows' })))(
    '$verdict the deletion of $what',
    async ({ index, user = statefulSetController, isDenied = false }) => {
      const denial = `${rolloutPolicyName}' denied request: This is expected: the disruption guard of RaftCluster row-${index} holds pod row-${index}-0`;
      expect(await held.denial(`row-${index}`, user)).toEqual(isDenied ? expect.stringContaining(denial) : undefined);
    },
  );

  test('does not deny the eviction of a held pod', async () => {
    await held.hold('evicted');
    await held.bed.kube.evict(HeldPods.namespace, 'evicted-0');
    expect(await held.uidOf('evicted-0')).toBeUndefined();
  });

  test('holds a real rolling update and gives the reason in an event, until the lift command is run', async () => {
    const uid = await held.heldStatefulSet('rolled');
    await held.run(`kubectl -n ${HeldPods.namespace} rollout restart statefulset/rolled`);
    expect(await held.failedDelete('rolled')).toContain(`kubectl describe raft rolled -n ${HeldPods.namespace}`);
    expect(await held.uidOf('rolled-0')).toBe(uid);
    await held.run(liftCommand('rolled', HeldPods.namespace));
    await held.replaced('rolled-0', uid);
  });

  test('is lifted for every RaftCluster by one command', async () => {
    await held.hold('lifted');
    await held.run(liftAllCommand);
    await held.released('lifted');
  });

  test('blocks nothing once the CRD is deleted, even if the policy is reinstalled', async () => {
    await held.hold('orphaned');
    await held.deleteCrd();
    await held.released('orphaned');
    await held.run('kubectl delete -k config/rbac-disruption && kubectl apply -k config/rbac-disruption');
    await held.typeWarnings();
    expect(await held.denial('orphaned')).toBeUndefined();
  });
});
