import { expect, test } from '@jest/globals';

import type { Cluster } from '../cluster.ts';
import { afterLoss, lostDisk, onDisks } from '../lost-disk.ts';
import { provenBy } from '../proof.ts';
import { volumeOf } from '../disks.ts';
import { removed } from './row.ts';

/** Histories in which a wanted voter looked lost, or was. All of them as etcd tells. */
const histories: readonly (readonly [what: string, expected: string, given: () => Cluster])[] = [
  ['its volume is gone, and its pod has an empty one', removed, () => lostDisk()],
  ['it settles first', 'Waiting Settling', () => afterLoss()],
  [
    'nobody asked for it',
    'Keep InRange',
    () => onDisks().spec({ removal: {} }).pod('arc-4', { uid: 'new' }).hangs('arc-4').settled(),
  ],
  [
    'it was taken in again, empty, under its old id, and is live',
    'Keep InRange',
    () => lostDisk().answers('arc-4', {}),
  ],
  [
    'its process lives on beside the new pod, and the leader hears it',
    'Blocked StillAlive',
    () => lostDisk().heardFrom('arc-4', 'just now'),
  ],
  [
    'the leader does not tell whom it hears',
    'Blocked StillAlive',
    () => {
      const world = lostDisk().keepsNoRecords();
      return world;
    },
  ],
  [
    'it was never seen alive on any volume',
    'Keep InRange',
    () => {
      const world = lostDisk();
      world.status = { ...world.status, disks: [] };
      return world;
    },
  ],
  [
    'its new volume was filled from a snapshot, or was in use unseen',
    'Keep InRange',
    () => {
      const world = afterLoss();
      world.disks.pods.set('arc-4', { volumes: [volumeOf('pv-new')], doubt: 'it is another’s' });
      return world.settled();
    },
  ],
  [
    'it has joined as another member, which lives in its new pod',
    removed,
    () => {
      const world = lostDisk().answers('arc-4', { memberId: 'again', name: 'arc-4' });
      world.configuration.push({ id: 'again', name: 'arc-4', suffrage: 'Voter', address: '' });
      return world;
    },
  ],
  [
    'its new volume was replaced by one from a snapshot while it settled',
    'Keep InRange',
    () => {
      const world = lostDisk();
      world.disks.pods.set('arc-4', { volumes: [volumeOf('pv-restored')], doubt: 'it is another’s' });
      return world;
    },
  ],
  [
    'another volume has taken the place of its new one: that settles anew',
    'Waiting Settling',
    () => {
      const world = lostDisk();
      world.disks.pods.set('arc-4', { volumes: [volumeOf('pv-newer')] });
      return world;
    },
  ],
  [
    'its new volume grows old under our eyes',
    removed,
    () => {
      const world = lostDisk();
      world.disks.pods.set('arc-4', { volumes: [volumeOf('pv-new')], doubt: 'it is another’s' });
      return world;
    },
  ],
  [
    'its new pod is on its way out',
    'Waiting PodTerminating',
    () => lostDisk().pod('arc-4', { uid: 'new', terminating: true }),
  ],
  ['too few others are live', 'Blocked QuorumGuard', () => lostDisk().terminating('arc-1').terminating('arc-2')],
  [
    'it is the first pod, which may found a cluster of its own',
    'Blocked Protected',
    () => lostDisk().set('arc', { protectedOrdinals: [4] }),
  ],
  ['a person names it in spec.decommission', 'Keep InRange', () => lostDisk().spec({ decommission: ['arc-4'] })],
  ['its new pod is gone, too', 'Keep InRange', () => lostDisk().pod('arc-4', 'absent')],
];

test.each(histories)('%s: %s', (_, expected, given) => {
  expect(provenBy('vouched', given).verdictOn('arc-4')).toBe(expected);
});

/** As etcd: by ids that are made up. */
function lost(): Cluster {
  return provenBy('vouched', lostDisk);
}

test('what each was last seen alive on is told, and forgotten with the wish', () => {
  const world = provenBy('vouched', onDisks);
  const { disks = [] } = world.status;
  expect(disks).toHaveLength(5);
  expect(disks.find(({ member }) => member === world.id('arc-4'))).toEqual({
    member: world.id('arc-4'),
    podUid: 'arc-4-uid',
    volumes: [{ name: 'pv-arc-4', uid: 'pv-arc-4-uid', storage: 'ebs pv-arc-4' }],
  });
  expect(world.after(60_000).pass().status.disks).toEqual(disks);
  expect(world.spec({ removal: {} }).pass().status).not.toHaveProperty('disks');
});

test('while nobody leads, what is known stays', () => {
  const world = provenBy('vouched', onDisks);
  const { disks } = world.status;
  expect(world.leader(undefined).pass().status.disks).toEqual(disks);
  delete world.status.disks;
  expect(world.pass().status.disks).toEqual([]);
});

test('of a member that answers in another pod nothing is known before its disk is', () => {
  const world = provenBy('vouched', onDisks).pod('arc-4', { uid: 'new' });
  const diskOf = () => world.status.disks?.find(({ member }) => member === world.id('arc-4'));
  world.disks.pods.set('arc-4', { unknown: 'nobody may look' });
  world.pass();
  expect(diskOf()).toBeUndefined();
  world.disks.pods.set('arc-4', { podUid: 'another' });
  world.pass();
  expect(diskOf()).toBeUndefined();
  world.disks.pods.clear();
  world.pass();
  expect(diskOf()).toMatchObject({ podUid: 'new' });
});

test('the removal says why it is one of a wanted pod’s member, and no step towards a size', () => {
  const world = lost();
  const { record, grounds } = world.send();
  expect(record).toMatchObject({ lostDisk: true });
  expect(record).not.toHaveProperty('planned');
  expect(grounds).toMatchObject({ pod: 'arc-4', lostVolumes: ['pv-arc-4'] });
  expect(world.verdictOn('arc-4')).toBe('Removing RemovingVoter');

  const { status } = world
    .notMember('arc-4')
    .answers('arc-4', { kind: 'failed', failure: 'unreachable', message: 'no' })
    .after(100)
    .pass();
  expect(status.removals).toMatchObject([{ result: 'Removed', lostDisk: true, pod: 'arc-4' }]);
  expect(status.absentees).toMatchObject([
    { pod: 'arc-4', why: 'Joining', message: expect.stringMatching(/volume was lost.*add it yourself/) },
  ]);
  expect(status.conditions?.find(({ type }) => type === 'MembersInSync')).toMatchObject({ reason: 'MemberMissing' });
});

test('one that stays although it was removed is tried again after a pause', () => {
  const world = lost();
  world.send();
  expect(world.after(20_100).verdictOn('arc-4')).toBe('Waiting RemovalUnconfirmed');
});

test('people hear of what keeps it, and no step towards a size is taken meanwhile', () => {
  const world = lost().spec({ replicas: 4 }).heardFrom('arc-4', 'just now');
  const { conditions = [] } = world.pass().status;
  expect(conditions.find(({ type }) => type === 'RemovalBlocked')).toMatchObject({
    status: 'True',
    reason: 'StillAlive',
  });
  expect(conditions.find(({ type }) => type === 'Scaled')).toMatchObject({
    reason: 'ScalingWaits',
    message: expect.stringContaining('may have lost its volume'),
  });
});

test('an operator that may not look at volumes says so, and the cluster is well', () => {
  const world = provenBy('vouched', onDisks);
  world.disks.pods.set('arc-1', { unknown: 'install config/rbac-disks', isLasting: true });
  const { conditions = [] } = world.pass().status;
  expect(conditions.find(({ type }) => type === 'Stalled')).toMatchObject({ reason: 'DisksUnseen' });
  expect(conditions.find(({ type }) => type === 'Ready')).toMatchObject({ status: 'True' });
});
