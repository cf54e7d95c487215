import { describe, expect, test } from '@jest/globals';

import { KubeError } from '../../../src/kube/kube-error.ts';
import type { ReadResult, View } from '../../../src/membership/model/evidence.ts';
import { pod, raftCluster, statefulSet } from '../fakes/objects.ts';
import { World } from '../fakes/world.ts';

/** One poll; answers whether its answers were judged: only then there is something new to remember. */
async function isJudged(world: World): Promise<boolean> {
  const memory = () => [...world.caches.clusters()].map((cluster) => world.memories.known(cluster));
  const [before] = memory();
  await world.clock.advance(60_000);
  await world.pass();
  return memory()[0] !== before;
}

/** Five healthy voters that have been polled for a while. `chance`: what decides whether a look is judged anyway. */
async function polled(chance = 0.5): Promise<World> {
  const world = World.healthy();
  world.random.fraction = () => chance;
  for (let polls = 0; polls < 3; polls++) await isJudged(world);
  return world;
}

/** Members that say something else from now on. */
function saying(id: string, view: Partial<View>): (world: World) => void {
  return ({ store }) => {
    store.reading = (asked) => (asked === id ? { kind: 'view', view: store.view(id, view) } : undefined);
  };
}

const silent: ReadResult = { kind: 'failed', failure: 'timeout', message: 'no answer within 5 s' };

describe('while nothing is new', () => {
  test('nobody judges what the members say, but for one look of ten', async () => {
    expect(await isJudged(await polled())).toBe(false);
    expect(await isJudged(await polled(0.1))).toBe(false);
    expect(await isJudged(await polled(0.099))).toBe(true);
  });

  test('logs grow, and followers have heard from the leader a moment ago', async () => {
    const world = await polled();
    for (let index = 100n; index < 103n; index++) {
      const grown = { lastLogIndex: index, commitIndex: index, leaderContact: Number(index) };
      world.store.reading = (id) => ({ kind: 'view', view: world.store.view(id, grown) });
      expect(await isJudged(world)).toBe(false);
    }
  });
});

/** Each in words, and as it happens. */
const happenings: readonly (readonly [string, (world: World) => void])[] = [
  ['a member does not answer', ({ store }) => (store.reading = (id) => (id === 'arc-3' ? silent : undefined))],
  ['another member leads', ({ store }) => Object.assign(store, { leader: 'arc-1', term: 8n })],
  ['the same one leads again', ({ store }) => Object.assign(store, { term: 8n })],
  ['a member is gone from the configuration', ({ store }) => store.voters('arc-0', 'arc-1', 'arc-2', 'arc-3')],
  ['somebody has joined', ({ store }) => store.voters(...store.members, 'arc-5')],
  ['a member follows nobody', saying('arc-3', { leaderId: null, role: 'Candidate' })],
  ['a member has another name', saying('arc-3', { name: 'arc-7' })],
  ['the log of a member does not grow', saying('arc-3', { lastLogIndex: 1n })],
  ['a member has not heard from the leader for long', saying('arc-3', { leaderContact: 3000 })],
  [
    'a member of the registry is none of the cluster',
    saying('arc-0', { records: new Map([['arc-9', { lastHeard: '' }]]) }),
  ],
  ['a pod is not ready', (world) => world.apply(pod('arc-3', { ready: false }))],
  ['a pod is on its way out', (world) => world.apply(pod('arc-3', { deletionTimestamp: '2027-01-01T00:00:00Z' }))],
  ['a pod was replaced', (world) => world.apply(pod('arc-3', { uid: 'another' }))],
  ['a pod was added', (world) => world.apply(pod('arc-5'))],
  ['a pod is gone', (world) => world.delete('pods', 'arc-4')],
  ['the StatefulSet was scaled', (world) => world.scale(4)],
  ['the StatefulSet is gone', (world) => world.delete('statefulsets', 'arc')],
  ['the StatefulSet wants more', (world) => world.apply(statefulSet({ replicas: 7, generation: 2 }))],
  ['another RaftCluster names the same pods', (world) => world.apply(raftCluster({ name: 'older' }))],
  ['somebody has written another status', (world) => world.apply(raftCluster())],
  [
    'people want something else',
    (world) => world.apply(raftCluster({ spec: { suspend: true }, metadata: { generation: 2 } })),
  ],
];

test.each(happenings)('%s: it is judged, and the status is what it would be', async (_, happen) => {
  const [world, always] = [await polled(), await polled(0)];
  for (const each of [world, always]) happen(each);
  expect(await isJudged(world)).toBe(true);
  await isJudged(always);
  for (const each of [world, always]) await isJudged(each);
  expect(world.status()).toEqual(always.status());
});

test('what somebody writes while the pods are asked is judged with the next look', async () => {
  const world = await polled(0);
  const { removal: _, ...status } = world.status();
  const record = {
    member: 'arc-4',
    holder: 'another',
    phase: 'Removing',
    startedAt: '2027-01-01T00:00:00Z',
    attempts: 1,
  };
  world.store.reading = () => {
    world.store.reading = undefined;
    world.apply(raftCluster({ status: { ...status, removal: record } }));
  };
  await isJudged(world);
  world.random.fraction = () => 0.5;
  expect(world.status()).toMatchObject({ removal: record });
  expect(await isJudged(world)).toBe(true);
});

test('a status that could not be written is written with the next look', async () => {
  const world = await polled();
  world.apply(raftCluster());
  world.kube.before = ({ verb }) => {
    if (verb === 'update') throw new KubeError('timeout', 'no answer');
  };
  await expect(isJudged(world)).rejects.toThrow('no answer');
  world.kube.before = undefined;
  expect(await isJudged(world)).toBe(true);
  expect(world.status()).toMatchObject({ liveVoters: 5 });
});
