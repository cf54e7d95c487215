import { expect, test } from '@jest/globals';

import { newMemory } from '../../../src/membership/state/memory.ts';
import { cluster, scaledDown } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

/** The last columns of `kubectl get raft -o wide`. */
const shown = (world: Cluster) => {
  const ready = world.reconcile().status.conditions?.find(({ type }) => type === 'Ready');
  return `${ready?.reason}: ${ready?.message}`;
};

/** Eight removals of voters were sent in the last hour, the first of them at 11:30. */
function atHourlyLimit(): Cluster {
  const world = scaledDown().notMember('arc-3').settled();
  const startedAt = '2027-01-31T11:30:00.000Z';
  const one = { member: 'x', startedAt, finishedAt: startedAt, result: 'Removed' as const, answer: '', evidence: '' };
  world.status = { ...world.status, removals: Array.from({ length: 8 }, () => one) };
  return world;
}

/** A dead voter and a new leader. The previous leader was frozen, and its heartbeat samples no longer count. */
function withNewLeader(): Cluster {
  return scaledDown().notMember('arc-3').polledFor(59_300).after(1000).leader('arc-0');
}

function failed(): Cluster {
  const world = scaledDown().notMember('arc-3').settled();
  world.send();
  return world.after(20_010);
}

function justStarted(): Cluster {
  const world = scaledDown().notMember('arc-3').settled();
  world.memory = {
    ...newMemory('cluster-uid', 0, world.monotonic + 18_000),
    absenceTimers: world.memory.absenceTimers,
    silenceTimers: world.memory.silenceTimers,
    awake: world.memory.awake,
  };
  return world.lastHeartbeat('arc-4', undefined);
}

const dead = 'DeadVoterPending: Dead members not yet removed: arc-4.';

test.each<[string, () => Cluster, string]>([
  [
    'the hourly limit',
    atHourlyLimit,
    `${dead} Hourly limit reached: 8 voter removals in the last hour (spec.removal.maxPerHour is 8). The wait ends at 2027-01-31T12:30:00Z.`,
  ],
  [
    'a new leader’s heartbeat samples [after a frozen node came back]',
    withNewLeader,
    'Settling: arc-4: Pod was deleted. Waiting for 15s of uninterrupted silence before removing its member. The wait ends at 2027-01-31T12:01:15Z.',
  ],
  [
    'the backoff after a failed removal',
    failed,
    `${dead} The removal was attempted once and did not take effect. Retrying after a backoff. The wait ends at 2027-01-31T12:01:40Z.`,
  ],
  [
    'the removal delay',
    () => scaledDown().notMember('arc-3'),
    'Settling: arc-4: Pod was deleted. Waiting 60s (spec.removal.delay) before removing its member. The wait ends at 2027-01-31T12:01:00Z.',
  ],
])('the status shows that a dead voter waits for %s, and until when', (_, given, expected) => {
  const world = given();
  expect(shown(world)).toBe(expected);
  expect(world.status.members?.find(({ id }) => id === 'arc-4')?.removableAt).toBe(/at (\S+)\.$/.exec(expected)?.[1]);
  expect(shown(world.after(100))).toBe(expected);
});

test('a wait for an earlier operator process shows when it ends', () => {
  const world = justStarted();
  world.environment = { ...world.environment, traits: { ...world.environment.traits, heartbeatInterval: 1 } };
  world.reconcile();
  expect(shown(world.after(300))).toMatch(/previous operator process to expire\. The wait ends at 2027-.*Z\.$/);
});

test('the most advanced of several removals is reported', () => {
  expect(shown(scaledDown().settled())).toBe(
    'DeadVoterPending: Dead members not yet removed: arc-3, arc-4. arc-4: All safety checks passed. This member is removed next.',
  );
});

test('a blocked dead voter is reported with the failed check', () => {
  const world = cluster()
    .set('arc', { replicas: 3 })
    .voters(4)
    .spec({ removal: { minVoters: 4 } })
    .settled();
  expect(shown(world)).toContain(
    'arc-3. Removing arc-3 would reduce the voters to 3, below spec.removal.minVoters (4).',
  );
});
