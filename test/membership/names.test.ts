import { describe, expect, test } from '@jest/globals';

import { cluster } from './cluster.ts';
import type { Cluster } from './cluster.ts';
import { removed } from './checks/row.ts';
import { verifiedBy } from './proof.ts';

/** A store with opaque IDs, in which `name` maps a member to its pod. */
function etcd(): Cluster {
  return verifiedBy('quorumRead', () => cluster().set('etcd'));
}

/** Three live voters, and a dead one whose pod `etcd-3` is scaled away. */
function withDeadVoter(): Cluster {
  return etcd().voters(4);
}

/**
 * Adds a second dead voter with the same name: the pod returned with an empty disk, rejoined, and was deleted again.
 */
function withTwoDeadVoters(): Cluster {
  const world = withDeadVoter().lastHeartbeat('again', 'long ago');
  world.configuration.push({ id: 'again', name: 'etcd-3', suffrage: 'Voter', address: '' });
  return world;
}

const rowOf = (world: Cluster, id: string) => world.status.members?.find((member) => member.id === id);

describe('a member whose id does not name its pod', () => {
  test('is shown with its ID, and by its name as the leader', () => {
    const world = withDeadVoter().settled();
    expect(world.verdictOn('etcd-3')).toBe(removed);
    expect(rowOf(world, world.id('etcd-3'))).toMatchObject({ name: 'etcd-3', statefulSet: 'etcd', ordinal: 3 });
    expect(world.status.leader).toBe('etcd-0');
    expect(world.status.conditions?.find(({ type }) => type === 'QuorumHealthy')?.message).toBe(
      '3 of 4 voters are live (quorum: 3). etcd-0 (657463642d30) is the leader. Not live: etcd-3 (657463642d33) has no pod.',
    );
  });

  test('is not removed while its name is unknown, even by its ID [never started]', () => {
    const world = etcd().voters(3);
    world.configuration.push({ id: 'beef', name: '', suffrage: 'Voter', address: '' });
    const id = world.id('beef');
    world.settled().reconcile();
    expect(rowOf(world, id)).toMatchObject({ reason: 'Unmanaged' });
    expect(rowOf(world, id)).not.toHaveProperty('name');
    world
      .spec({ decommission: [id] })
      .settled()
      .reconcile();
    expect(rowOf(world, id)).toMatchObject({ reason: 'StillAlive' });
  });

  test.each(['etcd-0', 'etcd-1'])('counts toward minSafeReplicas by its name: %s leads', (leader) => {
    const world = etcd().set('etcd', { replicas: 5 }).voters(5).leader(leader);
    world.reconcile();
    expect(world.status.statefulSets).toMatchObject([{ voters: 5, liveVoters: 5, minSafeReplicas: 3 }]);
  });
});

describe('two members with the same name', () => {
  test('are both removed if their pod is deleted and neither sends heartbeats', () => {
    const world = withTwoDeadVoters().settled();
    expect([world.verdictOn('etcd-3'), world.verdictOn('again')].toSorted()).toEqual([removed, 'Waiting Queued']);
    const first = world.send().id;
    world.configuration = world.configuration.filter(({ id }) => world.id(id) !== first);
    world.reconcile();
    expect(world.freshReconcile().removal?.id).toBe(
      first === world.id('again') ? world.id('etcd-3') : world.id('again'),
    );
  });

  test('both stay if the store reports no heartbeats, until one is decommissioned', () => {
    const world = withTwoDeadVoters().keepsNoRecords().settled();
    expect([world.verdictOn('etcd-3'), world.verdictOn('again')]).toEqual(['Blocked StillAlive', 'Blocked StillAlive']);
    world.spec({ decommission: ['etcd-3'] }).settled();
    expect(world.verdictOn('again')).toBe('Blocked IdentityAmbiguous');
    world.spec({ decommission: [world.id('again')] }).settled();
    expect([world.verdictOn('again'), world.verdictOn('etcd-3')]).toEqual([removed, 'Blocked StillAlive']);
  });

  test('both stay if one runs in a desired pod, and the other is reported as left over', () => {
    const world = withTwoDeadVoters().set('etcd', { replicas: 4 }).settled();
    world.responds('etcd-3', { memberId: 'again', name: 'etcd-3' });
    expect([world.verdictOn('etcd-3'), world.verdictOn('again')]).toEqual(['Keep InRange', 'Keep InRange']);
    expect(rowOf(world, world.id('again'))).toMatchObject({ live: true });
    expect(rowOf(world, world.id('etcd-3'))).toMatchObject({
      live: false,
      message:
        `Pod is desired by StatefulSet etcd (ordinals 0 to 3). The member has a pod that reports the ID ${world.id('again')}. ` +
        `Unless it runs elsewhere, this member is left over from a lost volume. Remove it with \`etcdctl member remove ${world.id('etcd-3')}\`.`,
    });
  });
});

describe('spec.decommission', () => {
  const foreign = () => etcd().voters(3).member('old-7');

  test.each([
    ['its name', () => 'old-7'],
    ['its id', (world: Cluster) => world.id('old-7')],
  ])('accepts %s, and honours it once', (_, entryOf) => {
    const world = foreign();
    const entry = entryOf(world);
    world
      .spec({ decommission: [entry] })
      .polledFor(0)
      .settled();
    expect(world.verdictOn('old-7')).toBe(removed);
    world.send();
    world.notMember('old-7').reconcile();
    expect(world.status).toMatchObject({ decommissioned: [entry], removals: [{ member: world.id('old-7') }] });
    expect(world.member('old-7').settled().verdictOn('old-7')).toBe('Blocked DecommissionSpent');
  });

  test('respects a StatefulSet outside the spec that still desires the pod, even if the ID is opaque', () => {
    const world = foreign().foreignSet('old', { replicas: 8 });
    world.reconcile();
    world.spec({ decommission: [world.id('old-7')] }).settled();
    expect(world.verdictOn('old-7')).toBe('Keep InRange');
  });
});

describe('a non-voter', () => {
  const withLearner = () => etcd().set('etcd', { replicas: 4 }).voters(3).member('etcd-3', 'Nonvoter');

  test('is an ordinary member, although it does not report its name', () => {
    const world = withLearner().responds('etcd-3', { name: '', configuration: [] });
    expect(world.reconcile().status.absentees ?? []).toEqual([]);
  });

  test('gets its name from the members that respond, while another does not', () => {
    const world = withLearner().responds('etcd-3', { name: '', configuration: [] }).hangs('etcd-1');
    expect(world.reconcile().status.absentees ?? []).toEqual([]);
    expect(rowOf(world, world.id('etcd-3'))).toMatchObject({ name: 'etcd-3', live: true });
  });

  test.each([
    ['is live while it keeps up, though it shows no configuration', 100n, true],
    ['is not live while its log lags', 99n, false],
  ])('%s', (_, commitIndex, live) => {
    const world = withLearner().responds('etcd-3', { name: '', configuration: [], leaderContact: null, commitIndex });
    world.reconcile();
    expect(rowOf(world, world.id('etcd-3'))).toMatchObject({ live, suffrage: 'Nonvoter' });
  });
});

test('a forwarded response does not make a voter live', () => {
  const world = withDeadVoter().responds('etcd-2', { forwarded: true }).settled();
  expect(world.verdictOn('etcd-3')).toBe('Blocked ViewsDisagree');
  world.notMember('etcd-3').reconcile();
  expect(rowOf(world, world.id('etcd-2'))?.message).toContain('only forwards requests to the leader');
});

describe('two etcd members that claim to lead', () => {
  const claim = { role: 'Leader', leaderId: 'etcd-1' } as const;

  test('are a former leader and its successor as long as a quorum confirms only one', () => {
    const world = etcd()
      .voters(3)
      .responds('etcd-1', { ...claim, leaderContact: null });
    world.reconcile();
    world.after(5_000).reconcile();
    expect(world.status.conditions?.[0]).toMatchObject({ status: 'Unknown', reason: 'ViewsDisagree' });
    world.responds('etcd-0', { leaderContact: null }).reconcile();
    expect(world.status.conditions?.[0]).toMatchObject({ status: 'Unknown', reason: 'ViewsDisagree' });
  });

  test('are two clusters when each has a quorum', () => {
    const world = etcd().voters(3).responds('etcd-1', claim);
    world.reconcile();
    expect(world.status.conditions?.[0]).toMatchObject({ status: 'False', reason: 'SplitBrain' });
  });
});
