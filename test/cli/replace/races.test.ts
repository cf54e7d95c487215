import { describe, expect, test } from '@jest/globals';

import { restart } from '../../../src/cli/commands/restart.ts';
import { statefulSet } from './fake-etcd.ts';
import { drop, markDeleted, store, touch } from './world/api-server.ts';
import { faultsAfterSuccess, harmIn, leftoversIn } from './world/outcome.ts';
import { pause, templateOf, World } from './world/world.ts';

const leaseOf = (world: World) => world.object('leases', 'raft-restart-db');
const changesIn = ({ writes }: World) => writes.filter((write) => !write.includes('leases'));

async function restartIn(world: World) {
  const { session, written } = world.session();
  return { verdict: await restart(session, statefulSet, { yes: true, timeout: 4 * pause }), ...written };
}

/** What is left if a restart is killed after its first eviction. */
async function killedRestart(): Promise<World> {
  const first = World.of();
  let remains = first;
  first.after('evict', () => {
    remains = first.fork();
    first.interrupt();
  });
  await restartIn(first);
  remains.pass(pause);
  remains.pass(pause);
  return remains;
}

describe('another run of the plugin', () => {
  test('that finishes while the prompt is open is not repeated', async () => {
    const world = World.of();
    const prompt = async () => ((await world.replace('db-1')).verdict === 'healthy' ? 'y' : 'n');
    expect((await world.replace('db-1', {}, { prompt })).err).toContain('db-1 was deleted after the plan was made');
    expect(faultsAfterSuccess(world, 'db-1')).toEqual([]);
  });

  test('a running restart excludes a replacement', async () => {
    const world = await killedRestart();
    world.onPause = () => touch(leaseOf(world));
    expect((await world.replace('db-1')).err).toContain('Another restart or replacement of StatefulSet db is running');
    expect(world.writes).toEqual([]);
  });

  test('a running replacement excludes a restart', async () => {
    const world = await World.of().killedAfter('patch persistentvolumes', 'db-1');
    world.onPause = () => touch(leaseOf(world));
    expect((await restartIn(world)).err).toContain('Another restart or replacement of StatefulSet db is running');
    expect(world.writes).toEqual([]);
  });

  test("a replacement keeps a restart's progress", async () => {
    const world = await killedRestart();
    const { annotations } = leaseOf(world.fork()).metadata;
    expect(annotations).toHaveProperty(['raftcluster.dev/restart']);
    expect((await world.replace('db-1')).verdict).toBe('healthy');
    expect([leaseOf(world).metadata.annotations, leftoversIn(world)]).toEqual([annotations, ['Lease']]);
  });

  test("a restart keeps a replacement's record", async () => {
    const world = await World.of().killedAfter('patch persistentvolumes', 'db-1');
    const { annotations } = leaseOf(world.fork()).metadata;
    expect(annotations).toHaveProperty(['raftcluster.dev/replacements']);
    expect((await restartIn(world)).verdict).toBe('healthy');
    expect([leaseOf(world).metadata.annotations, leftoversIn(world)]).toEqual([annotations, ['Lease']]);
  });

  test('that has taken over the Lease keeps the pod that this one held', async () => {
    const world = World.of();
    world.after('patch pods', () => (leaseOf(world).spec['holderIdentity'] = 'other'));
    expect((await world.replace('db-1')).verdict).toBe('findings');
    expect(changesIn(world).at(-1)).toBe('patch pods db-1');
    expect(leftoversIn(world)).toEqual(['finalizer on db-1', 'held Lease']);
  });
});

test("no member is changed while the operator's change is in flight", async () => {
  const world = World.of({ damaged: ['db-1'] });
  const time = '2027-01-01T00:00:00Z';
  const condition = { type: 'QuorumHealthy', status: 'True', reason: 'Healthy', message: '', lastTransitionTime: time };
  const status = { observedGeneration: 1, conditions: [{ ...condition, observedGeneration: 1 }] };
  const spec = { store: { type: 'Etcd' }, members: [{ statefulSet: 'db' }] };
  const admission = { pod: 'db-3', startedAt: time };
  const scaling = { statefulSet: 'db', uid: 'u', wanted: 3, replicas: 3, startedAt: time, admission };
  const object = store(world.state, 'raftclusters', 'main', { spec, status: { ...status, scaling } });
  let pauses = 0;
  let meanwhile: readonly string[] = [];
  world.onPause = () => {
    if (++pauses !== 3) return;
    meanwhile = changesIn(world);
    object.status = status;
  };
  expect((await world.replace('db-1')).out).toContain(
    'Waiting: The operator is changing the members of RaftCluster main.',
  );
  expect(meanwhile.at(-1)).toBe('delete pods db-1');
  expect(faultsAfterSuccess(world, 'db-1')).toEqual([]);
});

test('a drain that evicts the pod before it is held only delays the run', async () => {
  const world = World.of();
  world.after('patch persistentvolumes', () => markDeleted(world.state, world.object('pods', 'db-1')));
  await world.replace('db-1');
  expect(faultsAfterSuccess(world, 'db-1')).toEqual([]);
});

test('a change of the StatefulSet ends the run, and the rollback outlasts updates by the kubelet', async () => {
  const world = World.of();
  let conflicts = 0;
  world.onWrite = (moment, write) => {
    const pod = world.object('pods', 'db-1');
    if (pod.metadata.deletionTimestamp === undefined) return;
    world.object('statefulsets', 'db').metadata.generation = 2;
    if (moment === 'before' && write === 'patch pods db-1' && ++conflicts <= 2) touch(pod);
  };
  expect((await world.replace('db-1')).text).toMatch(/restarts on its old volume[^]*StatefulSet db was changed/);
  expect([conflicts, leftoversIn(world)]).toEqual([3, ['Lease']]);
});

test('a held pod is given back to a store without quorum, even if the Lease was deleted', async () => {
  const world = await World.of().killedAfter('patch pods', 'db-1');
  markDeleted(world.state, world.object('pods', 'db-1'));
  world.pass(pause);
  world.fail('db-0');
  drop(world.state, 'leases', 'raft-restart-db');
  expect((await world.replace('db-1')).out).toContain('Released pod db-1, which restarts on its old volume.');
  world.pass(pause);
  expect([world.etcd.hasQuorum, harmIn(world, 'db-1'), leftoversIn(world)]).toEqual([true, [], []]);
});

describe('a removal without a response', () => {
  function unanswered(): World {
    const world = World.of();
    let isLost = true;
    world.onWrite = (_, write) => {
      if (write !== 'etcd remove' || !isLost) return;
      isLost = false;
      throw new Error('reset');
    };
    return world;
  }

  test('is repeated only after it has expired', async () => {
    const world = unanswered();
    expect((await world.replace('db-1')).out).toMatch(/no known outcome[^]*may still take effect[^]*Removed member/);
    expect(faultsAfterSuccess(world, 'db-1')).toEqual([]);
  });

  test('keeps the Lease of an interrupted run', async () => {
    const world = unanswered();
    let pauses = 0;
    world.onPause = () => ++pauses === 2 && world.interrupt();
    expect((await world.replace('db-1')).err).toContain('Interrupted.');
    expect(leftoversIn(world)).toEqual(['held Lease']);
  });
});

test('a learner is added even if the old pod and its PVC vanish before that', async () => {
  const world = await World.of({ start: 'fixed' }).killedAfter('etcd remove', 'db-1');
  markDeleted(world.state, world.object('persistentvolumeclaims', 'data-db-1'));
  world.object('pods', 'db-1').metadata.finalizers = [];
  world.pass(pause);
  await world.replace('db-1', { yes: true, timeout: 4 * pause });
  expect(faultsAfterSuccess(world, 'db-1')).toEqual([]);
});

test('with OrderedReady, the member of a later pod that does not exist is removed first', async () => {
  const world = World.of({ replicas: 5, isOrdered: true, damaged: ['db-1', 'db-3'] });
  drop(world.state, 'pods', 'db-3');
  const { text } = await world.replace('db-1,db-3', { yes: true, timeout: 4 * pause });
  expect([text, faultsAfterSuccess(world, 'db-1,db-3')]).toEqual([expect.stringContaining('Done.'), []]);
});

test('two members on a fixed peer list stop the command for each edit of the list', async () => {
  const setup = { replicas: 5, start: 'fixed', damaged: ['db-1', 'db-3'] } as const;
  const world = World.of(setup);
  for (const peers of ['db-0,db-1,db-2,db-4', 'db-0,db-1,db-2,db-3,db-4']) {
    const { verdict, text } = await world.replace('db-1,db-3');
    expect([verdict, text]).toEqual(['findings', expect.stringMatching(/Pod db-3 stays stopped[^]*--initial-cluster/)]);
    world.object('statefulsets', 'db').spec['template'] = templateOf(setup, peers.split(','));
  }
  await world.replace('db-1,db-3');
  expect(faultsAfterSuccess(world, 'db-1,db-3')).toEqual([]);
});
