import { describe, expect, test } from '@jest/globals';

import { cluster, scaledDown } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

/** Every condition that is present, as `status reason`. */
function conditions(world: Cluster): Record<string, string> {
  const found = world.reconcile().status.conditions ?? [];
  return Object.fromEntries(found.map(({ type, status, reason }) => [type, `${status} ${reason}`]));
}

const message = (world: Cluster, name: string) => world.status.conditions?.find(({ type }) => type === name)?.message;

const healthy = {
  Ready: 'True Healthy',
  QuorumHealthy: 'True Healthy',
  MembersInSync: 'True InSync',
  ScaleDownSafe: 'True ScaleDownPossible',
  RemovalBlocked: 'False NotBlocked',
};

const healthyCluster = () => cluster().set('arc').voters(3);

/** Every condition that needs a leader has this reason. */
const withoutLeader = (status: 'False' | 'Unknown', reason: string) => ({
  Ready: `${status} ${reason}`,
  QuorumHealthy: `${status} ${reason}`,
  MembersInSync: `Unknown ${reason}`,
  ScaleDownSafe: `Unknown ${reason}`,
  RemovalBlocked: 'False NotBlocked',
});

describe('conditions', () => {
  test.each([
    ['healthy', healthyCluster, healthy],
    [
      'settling',
      () => scaledDown(),
      {
        ...healthy,
        Ready: 'True Settling',
        MembersInSync: 'False Settling',
        ScaleDownSafe: 'False NoMargin',
        Reconciling: 'True Settling',
      },
    ],
    [
      'about to remove',
      () => scaledDown().settled(),
      {
        ...healthy,
        Ready: 'False DeadVoterPending',
        MembersInSync: 'False DeadVoterPending',
        ScaleDownSafe: 'False NoMargin',
        Reconciling: 'True RemovingVoter',
      },
    ],
    [
      'removing',
      () => {
        const world = scaledDown().settled();
        world.send();
        return world;
      },
      {
        ...healthy,
        Ready: 'False RemovingVoter',
        MembersInSync: 'False RemovingVoter',
        ScaleDownSafe: 'False NoMargin',
        Reconciling: 'True RemovingVoter',
      },
    ],
    [
      'observing',
      () =>
        scaledDown()
          .spec({ removal: { mode: 'Observe' } })
          .settled(),
      {
        ...healthy,
        Ready: 'False DeadVoterPending',
        MembersInSync: 'False DeadVoterPending',
        ScaleDownSafe: 'False NoMargin',
        RemovalBlocked: 'True ObserveOnly',
      },
    ],
    [
      'blocked',
      () =>
        scaledDown()
          .spec({ removal: { minVoters: 5 } })
          .settled(),
      {
        ...healthy,
        Ready: 'False DeadVoterPending',
        MembersInSync: 'False DeadVoterPending',
        ScaleDownSafe: 'False NoMargin',
        RemovalBlocked: 'True MinVoters',
      },
    ],
    [
      'without quorum',
      () => cluster().set('arc', { replicas: 1 }).voters(3).leader(undefined),
      { ...withoutLeader('False', 'QuorumLost'), Reconciling: 'True Settling' },
    ],
    ['without leader', () => healthyCluster().leader(undefined), withoutLeader('False', 'NoLeader')],
    [
      'unknown: a NetworkPolicy hides two followers of a working leader',
      () => healthyCluster().hangs('arc-1', 'arc-2'),
      withoutLeader('Unknown', 'AdminUnreachable'),
    ],
    [
      'unknown: only the leader can be queried yet',
      () => {
        const world = healthyCluster();
        world.poll = () => [world.reading('arc-0', 0, 1), world.reading('arc-0', 4, 5)];
        return world;
      },
      withoutLeader('Unknown', 'AdminUnreachable'),
    ],
    [
      'unknown: failures are reported in whole sentences',
      () => healthyCluster().responds('arc-0', { kind: 'failed', failure: 'tls', message: 'It is not trusted.' }),
      withoutLeader('Unknown', 'AdminUnreachable'),
    ],
    [
      'unknown: a NetworkPolicy hides the leader',
      () => healthyCluster().hangs('arc-0'),
      withoutLeader('Unknown', 'AdminUnreachable'),
    ],
    [
      'unknown: no pod responds',
      () => healthyCluster().hangs('arc-0', 'arc-1', 'arc-2'),
      withoutLeader('Unknown', 'AdminUnreachable'),
    ],
    [
      'unknown: the only voter that responds has no leader, and the others are Ready',
      () => healthyCluster().leader(undefined).hangs('arc-1', 'arc-2'),
      withoutLeader('Unknown', 'QuorumLost'),
    ],
    [
      'without quorum: just enough voters are deleted or leaderless to rule out a quorum elsewhere',
      () => cluster().set('arc', { replicas: 2 }).voters(3).leader(undefined).hangs('arc-1'),
      { ...withoutLeader('False', 'QuorumLost'), Reconciling: 'True Settling' },
    ],
    [
      'unknown: one voter fewer is deleted or leaderless',
      () => cluster().set('arc', { replicas: 4 }).voters(5).leader(undefined).hangs('arc-1', 'arc-2', 'arc-3'),
      { ...withoutLeader('Unknown', 'QuorumLost'), Reconciling: 'True Settling' },
    ],
    ['unknown: no such StatefulSet', () => cluster().missing('arc'), withoutLeader('Unknown', 'TargetMissing')],
    [
      'unknown: hibernating',
      () => {
        const world = healthyCluster();
        world.reconcile();
        return world.scale('arc', 0);
      },
      { ...withoutLeader('Unknown', 'Hibernating'), RemovalBlocked: 'True Protected' },
    ],
    [
      'unknown: no pod exists',
      () => healthyCluster().pod('arc-0', 'absent').pod('arc-1', 'absent').pod('arc-2', 'absent'),
      withoutLeader('Unknown', 'AdminUnreachable'),
    ],
    [
      'unknown: ids count from 1',
      () => {
        const world = healthyCluster().leader('arc-1').member('arc-3');
        for (const ordinal of [0, 1, 2])
          world.responds(`arc-${ordinal}`, { memberId: `arc-${ordinal + 1}`, role: 'Follower' });
        return world;
      },
      { ...withoutLeader('Unknown', 'IdentityMismatch'), Stalled: 'True IdentityMismatch' },
    ],
    [
      'unknown: a renamed pod has joined as another voter',
      () => healthyCluster().member('new-arc-2').responds('arc-2', { memberId: 'new-arc-2' }),
      { ...withoutLeader('Unknown', 'IdentityMismatch'), Stalled: 'True IdentityMismatch' },
    ],
    [
      'unknown: not clustered',
      () => {
        const world = healthyCluster();
        for (const pod of ['arc-0', 'arc-1', 'arc-2'])
          world.responds(pod, { kind: 'notClustered', message: 'enabled:false' });
        return world;
      },
      withoutLeader('Unknown', 'NotClustered'),
    ],
    [
      'two clusters',
      () => healthyCluster().responds('arc-1', { role: 'Leader', leaderId: 'arc-1' }),
      withoutLeader('False', 'SplitBrain'),
    ],
    [
      'an empty first pod bootstrapped itself, with a higher term',
      () => {
        const own = [{ id: 'arc-0', name: 'arc-0', suffrage: 'Voter' as const, address: '' }];
        return healthyCluster()
          .leader('arc-1')
          .responds('arc-0', { role: 'Leader', leaderId: 'arc-0', leaderContact: 0, term: 99n, configuration: own })
          .hangs('arc-1');
      },
      {
        ...healthy,
        ScaleDownSafe: 'False NoMargin',
        Ready: 'False MemberMissing',
        MembersInSync: 'False MemberMissing',
      },
    ],
    [
      'stalled: an older RaftCluster',
      () =>
        healthyCluster().facts({ otherClusters: [{ name: 'old', createdAt: '2026-01-01T00:00:00Z', sets: ['arc'] }] }),
      { ...healthy, Ready: 'False TargetConflict', Stalled: 'True TargetConflict' },
    ],
    [
      'stalled: the token may not remove',
      () => healthyCluster().facts({ mayRemove: 'forbidden' }),
      { ...healthy, Ready: 'False AdminForbidden', Stalled: 'True AdminForbidden' },
    ],
    [
      'stalled: the store cannot remove',
      () => healthyCluster().facts({ mayRemove: 'unsupported' }),
      { ...healthy, Ready: 'False StoreUnsupported', Stalled: 'True StoreUnsupported' },
    ],
    [
      'a clustered pod is not a member',
      () => cluster().set('arc', { replicas: 4 }).voters(3).responds('arc-3', {}),
      {
        ...healthy,
        Ready: 'False MemberMissing',
        MembersInSync: 'False MemberMissing',
        ScaleDownSafe: 'True ScaleDownPossible',
      },
    ],
    [
      'no pod can be scaled away',
      () => cluster().set('arc', { replicas: 2 }).voters(2),
      { ...healthy, ScaleDownSafe: 'False NoMargin' },
    ],
    ['a protected pod cannot be scaled away anyway', () => cluster().set('arc', { replicas: 1 }).voters(1), healthy],
  ] as const)('%s', (_, given, expected) => {
    expect(conditions(given())).toEqual(expected);
  });

  test('a removal that fails for ten minutes stalls', () => {
    const world = scaledDown().notMember('arc-3').settled();
    world.send();
    world.after(20_010).reconcile();
    expect(conditions(world.after(599_999))).not.toHaveProperty('Stalled');
    expect(conditions(world.after(1))).toMatchObject({
      Ready: 'False DeadVoterPending',
      Stalled: 'True RemovalUnconfirmed',
    });
  });

  test('one pod with an unexpected ID does not stall the cluster', () => {
    const world = cluster().set('arc', { replicas: 4 }).voters(4).responds('arc-3', { memberId: 'other' });
    expect(conditions(world)).not.toHaveProperty('Stalled');
  });

  test('a desired pod with an uncertain identity blocks no removal', () => {
    const world = cluster().set('arc', { replicas: 4 }).voters(4).responds('arc-3', { memberId: 'other' });
    expect(conditions(world)).toMatchObject({
      RemovalBlocked: 'False NotBlocked',
      MembersInSync: 'False MemberMissing',
    });
  });

  test('lastTransitionTime changes only with the status', () => {
    const world = healthyCluster();
    world.reconcile();
    const before = world.status.conditions;
    expect(world.after(60_000).reconcile().status.conditions).toEqual(before);
  });

  test('all waiting or blocked members are named', () => {
    const world = scaledDown();
    world.reconcile();
    expect(message(world, 'Reconciling')).toBe(
      'arc-3: Pod was deleted. Waiting 60s (spec.removal.delay) before removing its member. The wait ends at 2027-01-31T12:01:00Z. Also waiting: arc-4.',
    );
    world
      .spec({ removal: { mode: 'Observe' } })
      .settled()
      .reconcile();
    expect(message(world, 'RemovalBlocked')).toBe(
      'arc-3: The member is ready for removal, but spec.removal.mode is Observe. Also blocked: arc-4.',
    );
  });
});
