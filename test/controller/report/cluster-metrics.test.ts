import { expect, test } from '@jest/globals';

import { projectCluster } from '../../../src/controller/cache/projections.ts';
import { clusterSamples } from '../../../src/controller/report/cluster-metrics.ts';
import { raftCluster } from '../fakes/objects.ts';
import { World } from '../fakes/world.ts';

/** One RaftCluster's samples without the metric prefix: `voters: 5`, `ready Healthy: 1`. */
async function samplesOf(world: World, name = 'arc'): Promise<readonly string[]> {
  const mine = `namespace="store",name="${name}"`;
  return Object.entries(await world.series()).flatMap(([series, value]) => {
    const [metric = '', labels = ''] = series.replace('raftcluster_', '').split('{');
    if (!labels.startsWith(mine)) return [];
    const others = [...labels.slice(mine.length).matchAll(/"(\w+)"/g)].map(([, text]) => text);
    return [`${[metric, ...others].join(' ')}: ${value}`];
  });
}

const age = (samples: readonly string[]): number =>
  Number(samples.find((text) => text.startsWith('oldest_dead_voter_age_seconds'))?.split(': ')[1]);

test('a healthy cluster reports its status and nothing else', async () => {
  const world = World.healthy();
  await world.reconcile();
  expect((await samplesOf(world)).toSorted()).toEqual([
    'dead_voters: 0',
    'fault_tolerance: 2',
    'live_voters: 5',
    'members Keep InRange: 5',
    'oldest_dead_voter_age_seconds: 0',
    'ready Healthy: 1',
    'removal_delay_seconds: 60',
    'removals_total NotRemoved: 0',
    'removals_total Removed: 0',
    'suspended: 0',
    'voters: 5',
    'writes_refused: 0',
  ]);
});

test('a missing voter ages from the start of its absence timer, regardless of scrapes', async () => {
  const world = await World.scaledDown(4, { removal: { mode: 'Observe' } });
  await world.reconcile();
  const before = await samplesOf(world);
  expect(before).toEqual(
    expect.arrayContaining(['voters: 5', 'live_voters: 4', 'dead_voters: 1', 'fault_tolerance: 1']),
  );
  expect(age(before)).toBeGreaterThan(60);
  await world.clock.advance(5000);
  expect(age(await samplesOf(world)) - age(before)).toBe(5);
});

test('an outage restarts neither the age of a dead voter nor its deadline', async () => {
  const world = await World.scaledDown(4, { removal: { mode: 'Observe' } });
  world.store.reading = () => ({ kind: 'failed', failure: 'unreachable', message: 'down' });
  await world.reconcile();
  await world.clock.advance(900_000);
  world.store.reading = () => undefined;
  await world.reconcile();
  const samples = await samplesOf(world);
  expect(age(samples)).toBeGreaterThan(960);
  expect(samples).toContainEqual(expect.stringMatching(/^wait_remaining_seconds Removal: -/));
});

test('the oldest of several dead voters is reported', async () => {
  const world = await World.scaledDown(4, { removal: { mode: 'Observe' } });
  world.scale(3);
  await world.reconcile();
  expect(age(await samplesOf(world))).toBeGreaterThan(60);
});

test('a desired voter that is down counts as dead, but has no age', async () => {
  const world = World.healthy();
  await world.reconcile();
  world.store.reading = (id) =>
    id === 'arc-3' ? { kind: 'failed', failure: 'unreachable', message: 'down' } : undefined;
  await world.reconcile();
  expect(await samplesOf(world)).toEqual(
    expect.arrayContaining(['dead_voters: 1', 'oldest_dead_voter_age_seconds: 0']),
  );
});

test('a decommissioned voter of no StatefulSet ages, too', async () => {
  const world = World.healthy({ decommission: ['old-0'], removal: { mode: 'Observe' } });
  world.store.voters('arc-0', 'arc-1', 'arc-2', 'arc-3', 'arc-4', 'old-0');
  await world.reconcile();
  await world.clock.advance(30_000);
  await world.reconcile();
  expect(age(await samplesOf(world))).toBeGreaterThanOrEqual(30);
});

test('reports what blocks a removal while it does, and the number of members per reason', async () => {
  const world = await World.scaledDown(3, { removal: { mode: 'Observe' } });
  await world.reconcile();
  const samples = await samplesOf(world);
  expect(samples.filter((text) => /^(ready|removal_blocked|members)/.test(text)).toSorted()).toEqual([
    'members Blocked ObserveOnly: 2',
    'members Keep InRange: 3',
    'ready DeadVoterPending: 0',
    'removal_blocked ObserveOnly: 1',
  ]);
  world.apply(raftCluster({ metadata: { generation: 2 }, status: world.status() }));
  for (let round = 0; round < 6; round++) {
    await world.reconcile();
    await world.clock.advance(1000);
  }
  const after = await samplesOf(world);
  expect(after.filter((text) => /^(ready|removal_blocked|members|removals|stalled)/.test(text)).toSorted()).toEqual([
    'members Keep InRange: 3',
    'ready Healthy: 1',
    'removals_total NotRemoved: 0',
    'removals_total Removed: 2',
  ]);
});

test('a RaftCluster without a status is listed, with no removals', async () => {
  expect((await samplesOf(World.healthy())).toSorted()).toEqual([
    'removal_delay_seconds: 60',
    'removals_total NotRemoved: 0',
    'removals_total Removed: 0',
    'suspended: 0',
  ]);
});

test('a suspended RaftCluster reports no voters, because its status is outdated', async () => {
  const world = World.healthy();
  await world.reconcile();
  world.apply(raftCluster({ metadata: { generation: 2 }, spec: { suspend: true }, status: world.status() }));
  await world.reconcile();
  expect(world.status().voters).toBe(5);
  expect((await samplesOf(world)).toSorted()).toEqual([
    'removal_delay_seconds: 60',
    'removals_total NotRemoved: 0',
    'removals_total Removed: 0',
    'suspended: 1',
  ]);
});

test('reports why the operator is stalled', async () => {
  const world = World.healthy();
  await world.reconcile();
  world.apply(raftCluster({ metadata: { generation: 2 }, spec: { members: [] }, status: world.status() }));
  await world.reconcile();
  const samples = await samplesOf(world);
  expect(samples).toEqual(expect.arrayContaining(['stalled InvalidSpec: 1', 'ready InvalidSpec: 0', 'suspended: 0']));
  expect(samples.filter((text) => /^(live|dead|fault|removal_delay)/.test(text))).toEqual([]);
});

test('reports whether the store refuses writes, if that is known', async () => {
  const world = World.healthy();
  const refused = async () => {
    await world.reconcile();
    return (await samplesOf(world)).filter((text) => text.startsWith('writes_refused'));
  };
  expect(await refused()).toEqual(['writes_refused: 0']);
  world.store.reading = () => ({ kind: 'failed', failure: 'unreachable', message: 'HTTP 500', failsClients: true });
  expect(await refused()).toEqual(['writes_refused: 1']);
  world.store.reading = () => ({ kind: 'failed', failure: 'unreachable', message: 'down' });
  expect(await refused()).toEqual([]);
});

test('counts the members that stay behind in their streams', async () => {
  const world = World.healthy();
  await world.reconcile();
  const status = world.status();
  const members = status.members?.map((row, index) => ({ ...row, ...(index < 2 && { replicaProblem: 'NotCurrent' }) }));
  const cluster = projectCluster(raftCluster({ status: { ...status, members } }));
  const known = { memory: undefined, removals: { Removed: 0, NotRemoved: 0 }, now: { monotonic: 0, wall: 0 } };
  const read = clusterSamples(
    () => [cluster],
    () => known,
  )['raftcluster_members_behind'];
  expect([...(read?.() ?? [])].map(({ value }) => value)).toEqual([2]);
});

test('live voters are not reported without a verified leader', async () => {
  const world = World.healthy();
  await world.reconcile();
  world.store.reading = () => ({ kind: 'failed', failure: 'unreachable', message: 'down' });
  await world.reconcile();
  const samples = await samplesOf(world);
  expect(samples).toEqual(expect.arrayContaining(['voters: 5', 'ready AdminUnreachable: 0']));
  expect(samples.filter((text) => /^(live|dead|fault)/.test(text))).toEqual([]);
});

test('a RaftCluster with an invalid status is listed, with no other series', async () => {
  const world = new World();
  world.apply(raftCluster({ status: { removals: 'many' } }));
  expect(await samplesOf(world)).toEqual(['suspended: 0']);
});
