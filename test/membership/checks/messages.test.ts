import { expect, test } from '@jest/globals';

import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { settled } from './row.ts';

/** The message of a member that needs a user's decision names the member, the cause and the remedy. */
const messages: readonly (readonly [name: string, expected: string, given: () => Cluster, id?: string])[] = [
  [
    'a set that does not exist',
    'StatefulSet arc does not exist. Create it, or add arc-4 to spec.decommission if the member is permanently gone.',
    () => settled().missing('arc'),
  ],
  [
    'a set that was re-created',
    'StatefulSet arc was recreated. Waiting for all its pods (3) to become live members.',
    () => settled().set('arc', { uid: 'new' }).pod('arc-2', { ownerUid: 'arc-uid' }),
  ],
  [
    'a member of no StatefulSet',
    'Member other-0 does not belong to any StatefulSet in spec.members. Add its StatefulSet to spec.members, or its ID to spec.decommission if it is permanently gone.',
    () => settled(5).member('other-0'),
    'other-0',
  ],
  [
    'a template that is wrong',
    'Pod arc-1 reports the ID arc-9, which does not match spec.members[].memberId "{pod}". Correct the template.',
    () => settled().responds('arc-1', { memberId: 'arc-9' }),
  ],
  [
    'a name that no template can give',
    'Pod arc-1 reports the ID worker-b, which does not match spec.members[].memberId "{pod}". No template can match that, and the peer address does not name the pod. Name each member after its pod, or advertise the DNS name of the pod as its peer address.',
    () => settled().responds('arc-1', { memberId: 'worker-b' }),
  ],
  [
    'an older RaftCluster',
    'StatefulSet arc is already managed by the older RaftCluster old. Delete one of the two RaftClusters, or remove the StatefulSet from one.',
    () => settled().facts({ otherClusters: [{ name: 'old', createdAt: '2026-01-01T00:00:00Z', sets: ['arc'] }] }),
  ],
  [
    'two leaders',
    'More than one node is acting as leader: arc-0 (term 7, 5 voters), arc-1 (term 7, 1 voter). Find out which cluster has your data before you stop the pods of the other (docs/runbooks/split-brain.md). No member is removed until then.',
    () =>
      settled(4).responds('arc-1', {
        role: 'Leader',
        leaderId: 'arc-1',
        configuration: [{ id: 'arc-1', name: 'arc-1', suffrage: 'Voter', address: 'arc-1' }],
      }),
  ],
  [
    'two nodes that claim to lead, whichever is the newer',
    'More than one node claims leadership: arc-0 (term 7, 5 voters), arc-1 (term 9, 5 voters). A stale leader normally steps down within seconds.',
    () => settled(4).responds('arc-1', { role: 'Leader', leaderId: 'arc-1', leaderContact: 0, term: 9n }),
  ],
  [
    'pods that are not clustered',
    'arc-0 claims to be the leader, but only 2 of 5 voters are known to follow it (quorum: 3). arc-2: not clustered: no licence.',
    () => settled().responds('arc-2', { kind: 'notClustered', message: 'no licence' }),
  ],
  [
    'a token that may not remove',
    'The credentials are valid but not allowed to remove members. Grant them admin permission in Arc, or use other credentials.',
    () => settled().facts({ mayRemove: 'forbidden' }),
  ],
  [
    'a store that cannot remove',
    'This version of the store has no endpoint to remove members: upgrade the store.',
    () => settled().facts({ mayRemove: 'unsupported' }),
  ],
  [
    'two clusters',
    'The nodes belong to different clusters: another (arc-3), arc (arc-0, arc-1, arc-2). Find out which cluster has your data before you stop the pods of the other (docs/runbooks/split-brain.md). No member is removed until then.',
    () => settled(4).responds('arc-3', { clusterName: 'another' }),
  ],
];

test.each(messages)('%s: %s', (_, expected, given, id = 'arc-4') => {
  const { members = [] } = given().reconcile().status;
  expect(members.find((member) => member.id === id)?.message).toBe(expected);
});

test('a StatefulSet that is being deleted is not reported as hibernating', () => {
  const world = cluster().set('arc', { deleting: true }).voters(3).leader(undefined).hangs('arc-0', 'arc-1', 'arc-2');
  const { conditions = [] } = world.reconcile().status;
  expect(conditions.find(({ type }) => type === 'QuorumHealthy')).toMatchObject({
    status: 'Unknown',
    reason: 'TargetMissing',
    message: 'StatefulSet arc is being deleted.',
  });
});

test('an ID that ends in a process number gets the advice to use a fixed one', () => {
  const messageFor = (memberId: string) =>
    settled().responds('arc-1', { memberId }).reconcile().status.members?.at(-1)?.message;
  expect(messageFor('arc-1-9')).toContain('set the node ID of the store to the pod name');
  expect(messageFor('arc-9')).not.toContain('node ID');
});
