import { expect, test } from '@jest/globals';

import { partsOf } from '../../../src/api/advice/text.ts';
import { slowStore } from '../../../src/membership/views/cluster-state.ts';
import type { Problem } from '../../../src/membership/views/no-leader.ts';
import { settled } from '../checks/row.ts';
import type { Cluster } from '../cluster.ts';

/** Reads the leader, the followers and the leader again. Each read takes `duration` milliseconds. */
function respondingIn(duration: number, world: Cluster = settled()): Cluster {
  const read = (pod: string, step: number) => world.reading(pod, (step - 3) * duration, (step - 2) * duration);
  const followers = new Set(world.readings().flatMap(({ pod }) => (pod === 'arc-0' ? [] : pod)));
  world.poll = () => [read('arc-0', 0), ...[...followers].map((pod) => read(pod, 1)), read('arc-0', 2)];
  return world;
}

function wordsOf(problem: Problem | undefined) {
  return partsOf(problem?.message ?? '')[0];
}

function conditionOf(world: Cluster, type: string) {
  world.reconcile();
  return world.status.conditions?.find((condition) => condition.type === type);
}

test('reads that fit the fence block nothing', () => {
  expect(conditionOf(respondingIn(660), 'RemovalBlocked')).toMatchObject({ status: 'False' });
});

test('reads that miss the fence block the removal, and the status gives the measured times', () => {
  const world = respondingIn(700);
  expect(conditionOf(world, 'RemovalBlocked')).toMatchObject({
    reason: 'AdminUnreachable',
    message: expect.stringMatching(/too slow: reading its members took 2\.1s, and pod arc-0 alone took 0\.7s\./),
  });
  expect(conditionOf(world, 'QuorumHealthy')).toMatchObject({ status: 'True' });
});

test('responses too old to show a quorum are reported as slow, not as a disagreement', () => {
  expect(conditionOf(respondingIn(1500), 'QuorumHealthy')).toMatchObject({
    status: 'Unknown',
    reason: 'AdminUnreachable',
    message: expect.stringContaining('took 4.5s'),
  });
});

test('a long poll of quick responses is not blamed on the store', () => {
  const world = settled();
  expect(
    slowStore({ readings: [world.reading('arc-0', 0, 5), world.reading('arc-1', 5000, 5005)] }, Infinity),
  ).toBeUndefined();
});

test('a pod that does not respond is not slow', () => {
  const world = settled().hangs('arc-1');
  expect(slowStore({ readings: [world.reading('arc-1', 0, 5000)] }, Infinity)).toBeUndefined();
});

test('responses that are too old by the time they are evaluated are reported as slow', () => {
  const last = settled().reading('arc-0', 0, 1700);
  expect(slowStore({ readings: [last] }, last.respondedAt + 290)).toBeUndefined();
  expect(wordsOf(slowStore({ readings: [last] }, last.respondedAt + 400))).toContain('its members took 2.1s');
});

test('the wait for a pod that hangs is not added to the time of those that respond', () => {
  const world = settled().hangs('arc-1');
  const hung = world.reading('arc-1', 0, 5000);
  expect(slowStore({ readings: [world.reading('arc-0', 0, 450), hung] }, hung.respondedAt)).toBeUndefined();
});

test('a slow read of the shard placement is named', () => {
  const world = settled();
  const last = world.reading('arc-1', 400, 700);
  const facts = {
    readings: [world.reading('arc-0', 0, 300), last],
    placement: { kind: 'known', shards: new Map() },
  } as const;
  expect(wordsOf(slowStore(facts, last.respondedAt + 1400))).toContain(
    'took 2.1s, and the shard placement alone took 1.4s',
  );
});

test.each([
  ['a member', true, false, 1700],
  ['the shard placement', false, true, 300],
])('a slow read of %s names the lack of CPU that delayed it', (_, duringRead, duringPlacement, duration) => {
  const reading = settled().reading('arc-0', 0, duration);
  const factsWith = (ofRead: boolean, ofPlacement: boolean) =>
    ({
      readings: [{ ...reading, result: { ...reading.result, wasShortOfCpu: ofRead } }],
      placement: { kind: 'known', shards: new Map(), wasShortOfCpu: ofPlacement },
    }) as const;
  const now = reading.queriedAt + 2100;
  expect(slowStore(factsWith(duringRead, duringPlacement), now)).toEqual({
    reason: 'AdminUnreachable',
    message: expect.stringMatching(/^Reading the store took over 2s while the operator was short of CPU\./),
  });
  expect(wordsOf(slowStore(factsWith(!duringRead, !duringPlacement), now))).toContain('The store is too slow');
});
