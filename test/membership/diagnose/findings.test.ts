import { expect, test } from '@jest/globals';

import { cluster, scaledDown } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { failure, guarded, stop } from '../plan/disruption/guarded.ts';

const crashing = { problem: 'CrashLoopBackOff' };

/** `Member arc-1`, for each finding after this change to three healthy voters. */
function findingsAfter(change: (world: Cluster) => unknown): readonly string[] {
  const world = cluster().set('arc').voters(3);
  world.reconcile();
  change(world);
  return listed(world);
}

function listed(world: Cluster): readonly string[] {
  const { findings = [] } = world.reconcile().status;
  return findings.map(({ source, subjects = [] }) =>
    ['Member', 'Pod', 'Membership'].includes(source) ? `${source} ${subjects.join(' ')}` : source,
  );
}

test('a healthy store has no findings, with or without the guard', () => {
  expect(cluster().set('arc').voters(3).reconcile().status).not.toHaveProperty('findings');
  expect(guarded().reconcile().status).not.toHaveProperty('findings');
});

test('a crash-looping pod is the finding of its member, with a step for that pod', () => {
  const { findings } = stop(cluster().set('arc').voters(3), 'arc-1', crashing).reconcile().status;
  const member = findings?.find(({ source }) => source === 'Member');
  expect([member?.subjects, member?.steps?.[0]]).toMatchObject([['arc-1'], { kind: 'ReplaceMember', pods: ['arc-1'] }]);
});

test('without a leader, the finding on quorum comes first and stands for all pods', () => {
  const found = findingsAfter((world) => stop(stop(world.leader(undefined), 'arc-1', crashing), 'arc-2', crashing));
  expect(found[0]).toBe('QuorumLost');
  expect(found.filter((each) => /^(Member|Pod) /.test(each))).toEqual([]);
});

test('a store that cannot be read has an unknown quorum', () => {
  const refuse = (world: Cluster) => [0, 1, 2].map((each) => world.responds(`arc-${each}`, failure('unauthorized')));
  expect(findingsAfter(refuse)[0]).toBe('QuorumUnknown');
});

test('an alarm comes before a member that is down', () => {
  const found = findingsAfter((world) =>
    stop(world, 'arc-1').responds('arc-0', { alarms: [{ name: 'NOSPACE', members: [] }] }),
  );
  expect([found[0], found.at(-1)]).toEqual(['StoreAlarm', 'Member arc-1']);
});

test('each dead voter is a finding', () =>
  expect(listed(scaledDown().settled())).toEqual(expect.arrayContaining(['Member arc-3', 'Member arc-4'])));

test('a former member that still runs is missing from the membership', () => {
  const world = cluster().set('arc').voters(3);
  world.reconcile();
  world.notMember('arc-2').responds('arc-2', failure('removed')).polledFor(600_000);
  expect(listed(world)).toContain('Membership arc-2');
});

test('a guard that blocks evictions comes last', () => {
  const guard = guarded();
  stop(guard.world, 'arc-1', crashing);
  guard.settle();
  expect(listed(guard.world).at(-1)).toBe('DisruptionGuard');
});
