import { expect, test } from '@jest/globals';

import { KubeError } from '../../../src/kube/kube-error.ts';
import { World } from '../fakes/world.ts';

const removal = {
  member: 'arc-4',
  holder: 'me',
  phase: 'Removing',
  startedAt: '2026-01-01T00:00:00.000Z',
  attempts: 1,
} as const;

async function setUp() {
  const world = World.healthy();
  await world.reconcile();
  const [cluster] = world.caches.clusters();
  if (!cluster || 'invalid' in cluster.status) throw new Error('no cluster');
  world.kube.calls.length = 0;
  world.events.length = 0;
  return { world, cluster: { ...cluster, status: cluster.status } };
}

test('writes the whole status, and caches the resulting object', async () => {
  const { world, cluster } = await setUp();
  const { leader: _, ...status } = cluster.status;
  const written = await world.statuses.write(cluster, status, {});
  expect(written.status).toEqual(status);
  expect(world.status()).toEqual(status);
  expect([...world.caches.clusters()][0]?.resourceVersion).toBe(written.resourceVersion);
});

test('uses the object that the watch delivered before the response to the write', async () => {
  const { world, cluster } = await setUp();
  const { leader: _, ...status } = cluster.status;
  let delivered: unknown;
  world.kube.written = async (object) => {
    world.deliver(object);
    delivered = world.caches.cluster('store', 'arc');
  };
  const written = await world.statuses.write(cluster, status, {});
  expect(delivered).toMatchObject({ status, resourceVersion: written.resourceVersion });
  expect(world.caches.cluster('store', 'arc')).toBe(delivered);
});

test('writes and reports nothing when nothing changed', async () => {
  const { world, cluster } = await setUp();
  expect(await world.statuses.write(cluster, { ...cluster.status }, {})).toBe(cluster);
  expect(world.kube.calls).toEqual([]);
  expect(world.events).toEqual([]);
});

test('writes only onto the version that the status was decided on, and reports nothing otherwise', async () => {
  const { world, cluster } = await setUp();
  world.kube.put(world.kube.peek('raftclusters', 'arc'));
  await expect(world.statuses.write(cluster, {}, {})).rejects.toMatchObject({ code: 'conflict' });
  await expect(world.statuses.write({ ...cluster, uid: 'another' }, {}, {})).rejects.toMatchObject({
    code: 'conflict',
  });
  expect(world.events).toEqual([]);
});

test('reports a change in an event and a log line about the RaftCluster', async () => {
  const { world, cluster } = await setUp();
  await world.statuses.write(cluster, { ...cluster.status, removal }, {});
  const regarding = {
    apiVersion: 'raftcluster.dev/v1alpha1',
    kind: 'RaftCluster',
    namespace: 'store',
    name: 'arc',
    uid: 'uid-arc',
  };
  expect(world.events).toMatchObject([{ reason: 'RemovingVoter', regarding }]);
  expect(world.log.lines.at(-1)).toMatchObject({
    level: 'info',
    fields: { raftCluster: 'store/arc', reason: 'RemovingVoter' },
  });
});

test('reports the changes of a write whose response was lost, but not the removal that was never sent', async () => {
  const { world, cluster } = await setUp();
  const conditions = cluster.status.conditions?.map((each) =>
    each.type === 'QuorumHealthy' ? ({ ...each, status: 'False', reason: 'QuorumLost' } as const) : each,
  );
  const status = { ...cluster.status, conditions, removal };
  world.kube.written = async (object) => {
    world.deliver(object);
    throw new KubeError('timeout', 'no response');
  };
  await expect(world.statuses.write(cluster, status, {})).rejects.toMatchObject({ code: 'timeout' });
  await world.statuses.write(cluster, cluster.status, {});
  expect(world.events).toEqual([]);
  for (const _ of ['first', 'second']) await world.statuses.write({ ...cluster, status }, status, {});
  expect(world.events.map(({ reason }) => reason)).toEqual(['QuorumLost']);
});

test('warns once of a voter that stays down, and not of pods that restart one after the other', async () => {
  const { world, cluster } = await setUp();
  let current = cluster;
  const report = async (reason: 'VoterNotLive' | 'Healthy', lasting: number) => {
    const conditions = cluster.status.conditions?.map((each) => (each.type === 'Ready' ? { ...each, reason } : each));
    for (const pause of [lasting, 0]) {
      current = await world.statuses.write(current, { ...cluster.status, conditions }, {});
      await world.clock.advance(pause);
    }
    return world.events.filter(({ type }) => type === 'Warning').map((event) => event.reason);
  };
  for (const reason of ['VoterNotLive', 'Healthy', 'VoterNotLive', 'Healthy'] as const)
    expect(await report(reason, 50_000)).toEqual([]);
  for (const _ of ['first', 'second']) expect(await report('VoterNotLive', 60_000)).toEqual(['VoterNotLive']);
});

test.each([
  { room: 'room', letter: 'a', link: 'https://git.example/team/operator/blob/v1.2.3/docs/runbooks/stalled.md' },
  { room: 'too few bytes', letter: 'é', link: 'docs/runbooks/stalled.md' },
])('an event with $room for a URL of the manual has $link', async ({ letter, link }) => {
  const { world, cluster } = await setUp();
  const cause = letter.repeat(490);
  const message = `${cause} See https://git.example/team/operator/blob/v1.2.3/docs/runbooks/stalled.md.`;
  const lost = { status: 'False', reason: 'QuorumLost', message } as const;
  const conditions = (cluster.status.conditions ?? []).map((each) =>
    each.type === 'QuorumHealthy' ? { ...each, ...lost } : each,
  );
  await world.statuses.write(cluster, { ...cluster.status, conditions }, {});
  expect(world.events.map(({ note }) => note)).toEqual([`${cause} See ${link}.`]);
});
