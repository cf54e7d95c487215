import { expect, test } from '@jest/globals';

import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { verifiedBy } from '../proof.ts';

const minute = 60_000;
const hold = { isBeingReplaced: true, terminating: true };
const release = { isBeingReplaced: false, terminating: false };
const etcd = (voters = 3) => verifiedBy('quorumRead', () => cluster().set('etcd', { replicas: voters }).voters(voters));
const held = () => etcd().notMember('etcd-2').hangs('etcd-2').pod('etcd-2', hold);

function progressAfter(minutes: number, world: Cluster): string {
  world.reconcile();
  const { conditions = [] } = world.after(minutes * minute).reconcile().status;
  return conditions
    .flatMap(({ type, reason }) => (['Reconciling', 'Stalled'].includes(type) ? `${type} ${reason}` : []))
    .join();
}

test('a held pod is work in progress until its deadline, and then stalls with both commands', () => {
  const world = held();
  expect(progressAfter(9, world)).toBe('Reconciling PodTerminating');
  expect(world.reconcile().status.conditions?.[0]).toMatchObject({ status: 'True', reason: 'PodTerminating' });
  expect(progressAfter(1, world)).toBe('Stalled PodTerminating');
  expect(world.reconcile().status.findings?.[0]).toMatchObject({
    cause: 'ReplacementUnfinished',
    steps: ['ReplaceMember', 'AbortReplacement'].map((kind) => ({ kind, pods: ['etcd-2'] })),
  });
});

test('a finalizer on a running pod stalls too, until it is removed', () => {
  const world = cluster().set('arc').voters(3).pod('arc-1', { isBeingReplaced: true });
  expect(progressAfter(10, world)).toBe('Stalled PodPresent');
  expect(world.pod('arc-1', release).reconcile().status.waits).toBeUndefined();
});

test('the grace period postpones the deadline', () => {
  const world = held();
  world.pod('etcd-2', { ...hold, graceEndsAt: world.now().wall + 5 * minute });
  expect(progressAfter(14, world)).toBe('Reconciling PodTerminating');
  expect(progressAfter(1, world)).toBe('Stalled PodTerminating');
});

test('so does the release of another pod', () => {
  const world = etcd(5).pod('etcd-2', hold).pod('etcd-3', hold);
  progressAfter(9, world);
  expect(progressAfter(9, world.pod('etcd-2', release))).toBe('Reconciling PodTerminating');
});

test('the learner of the new pod has a deadline of its own, which its promotion ends', () => {
  const world = held();
  progressAfter(9, world);
  expect(progressAfter(0, world.pod('etcd-2', release))).toBe('Reconciling ScalingUp');
  world.member('etcd-2', 'Nonvoter').responds('etcd-2', {});
  expect(progressAfter(9, world)).toBe('Reconciling MemberMissing');
  expect(progressAfter(1, world)).toBe('Stalled MemberMissing');
  expect(progressAfter(0, world.notMember('etcd-2').member('etcd-2', 'Voter'))).toBe('');
  expect(world.reconcile().status.waits).toBeUndefined();
});

test('a learner whose pod was never held is not a replacement', () => {
  expect(progressAfter(60, etcd().notMember('etcd-2').member('etcd-2', 'Nonvoter'))).toBe('');
});

test('a released pod that is scaled away is not awaited', () => {
  const world = held();
  world.reconcile();
  expect(world.pod('etcd-2', release).scale('etcd', 2).reconcile().status.waits).toBeUndefined();
});
