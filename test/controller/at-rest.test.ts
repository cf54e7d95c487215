import { describe, expect, test } from '@jest/globals';

import { pod, raftCluster } from './fakes/objects.ts';
import { World } from './fakes/world.ts';

describe('stays idle', () => {
  test('when suspended: queries no pod, sends nothing, and reports it once', async () => {
    const world = World.healthy({ suspend: true });
    expect(await world.reconcile()).toBe(Infinity);
    expect(await world.reconcile()).toBe(Infinity);
    expect(world.store.requests).toEqual([]);
    expect(world.kube.count('update', 'raftclusters')).toBe(1);
    expect(world.reasons).toEqual(['Suspended']);
  });

  test('when suspended with a removal in flight: only verifies its result', async () => {
    const world = await World.scaledDown(3);
    await world.reconcile();
    const status = world.status();
    world.apply(raftCluster({ spec: { suspend: true }, metadata: { generation: 2 }, status }));
    await world.reconcile();
    expect(world.status().removals).toMatchObject([{ member: 'arc-4', result: 'Removed' }]);
    await world.reconcile();
    expect(world.store.sent).toEqual(['arc-4']);
  });

  test('with an invalid spec: reports it once, queries no pod, and does not requeue', async () => {
    const world = World.healthy({ admin: { pollInterval: 'soon' } });
    expect(await world.reconcile()).toBe(Infinity);
    expect(await world.reconcile()).toBe(Infinity);
    expect(world.store.requests).toEqual([]);
    expect(world.kube.count('update', 'raftclusters')).toBe(1);
    expect(world.reasons).toEqual(['InvalidSpec']);
  });

  test('with an invalid status: does nothing, and logs why', async () => {
    const world = World.healthy();
    world.apply(raftCluster({ status: { removal: { member: 7 } } }));
    expect(await world.reconcile()).toBe(Infinity);
    expect(world.store.requests).toEqual([]);
    expect(world.kube.calls).toEqual([]);
    expect(world.log.lines).toMatchObject([{ level: 'error' }]);
  });

  test('when the RaftCluster is being deleted', async () => {
    const world = await World.scaledDown();
    world.apply(raftCluster({ metadata: { deletionTimestamp: '2027-01-01T00:00:00Z' } }));
    const { length } = world.store.requests;
    expect(await world.reconcile()).toBe(Infinity);
    expect(world.store.requests).toHaveLength(length);
  });

  test('when the RaftCluster is deleted: closes its connections', async () => {
    const world = World.healthy();
    await world.reconcile();
    world.delete('raftclusters', 'arc');
    expect(await world.reconcile()).toBe(Infinity);
    expect(world.http.made.map(({ closed }) => closed)).toEqual([true, true]);
  });
});

test.each([
  ['a healthy cluster', {}],
  ['a cluster with its desired replicas', { replicas: 5 }],
  ['a cluster with the deletion guard', { deletionGuard: { volumes: true, pods: true } }],
])('%s: every member is queried once, and the API server not at all', async (_, spec) => {
  const world = World.healthy(spec);
  await world.reconcile();
  const [storeRequests, apiCalls] = [world.store.requests.length, world.kube.calls.length];
  for (let polls = 1; polls <= 3; polls++) {
    await world.clock.advance(60_000);
    await world.reconcile();
    expect(world.store.requests.slice(storeRequests)).toHaveLength(5 * polls);
  }
  expect(new Set(world.store.requests.slice(storeRequests)).size).toBe(5);
  expect(world.kube.calls.slice(apiCalls)).toEqual([]);
  expect(world.reasons).toEqual(['Healthy']);
});

describe('a standby', () => {
  test('queries no pod and writes nothing', async () => {
    const world = World.healthy();
    world.leading = false;
    expect(await world.reconcile()).toBe(Infinity);
    expect(world.store.requests).toEqual([]);
    expect(world.kube.calls).toEqual([]);
  });

  test('waits for the whole delay after a takeover, because it has not seen whether the member was silent', async () => {
    const world = World.healthy();
    await world.reconcile();
    world.leading = false;
    world.scale(4);
    await world.reconcile();
    await world.clock.advance(61_000);
    world.leading = true;
    await world.reconcile();
    await world.clock.advance(59_000);
    await world.reconcile();
    expect(world.store.sent).toEqual([]);
    await world.clock.advance(1000);
    await world.reconcile();
    expect(world.store.sent).toEqual(['arc-4']);
  });

  test('cancels an absence timer if the pod briefly existed', async () => {
    const world = await World.scaledDown();
    world.leading = false;
    world.apply(pod('arc-4'));
    world.delete('pods', 'arc-4');
    world.leading = true;
    await world.reconcile();
    expect(world.store.deletions).toEqual([]);
  });

  test('a reconcile that loses leadership while it waits writes nothing', async () => {
    const world = World.healthy();
    world.store.reading = () => void (world.leading = false);
    expect(await world.reconcile()).toBe(Infinity);
    expect(world.kube.count('update', 'raftclusters')).toBe(0);
  });
});

test('shutdown ends a poll of hung pods, and nothing is decided from it', async () => {
  const world = World.healthy();
  world.store.reading = async () => {
    world.stopping.abort();
    return new Promise(() => {});
  };
  expect(await world.reconcile()).toBe(Infinity);
  expect(world.kube.count('update', 'raftclusters')).toBe(0);
});

test('a pod without an IP is not queried, and does not delay the others', async () => {
  const world = World.healthy();
  world.apply(pod('arc-4', { ip: null }));
  await world.reconcile();
  expect(world.store.requests).not.toContain('read arc-4');
  expect(world.store.requests).not.toContain('read ?');
  expect(world.status().leader).toBe('arc-0');
});

test('nodes and zones reach the status and the metrics, at no cost in requests or writes', async () => {
  const world = World.healthy();
  for (const [ordinal, nodeName] of ['a', 'b', 'c', 'a', 'b'].entries()) {
    const { metadata, ...rest } = pod(`arc-${ordinal}`);
    const labels = { ...metadata.labels, 'topology.kubernetes.io/zone': 'east' };
    world.apply({ ...rest, metadata: { ...metadata, labels }, spec: { subdomain: 'peers', nodeName } });
  }
  const unplaced = World.healthy();
  for (let polls = 0; polls < 4; polls++) {
    for (const each of [world, unplaced]) {
      await each.reconcile();
      await each.clock.advance(60_000);
    }
  }
  expect(world.status()).toMatchObject({ faultTolerance: 2, nodeFaultTolerance: 1, zoneFaultTolerance: 0 });
  expect(await world.series()).toMatchObject({
    'raftcluster_node_fault_tolerance{namespace="store",name="arc"}': 1,
    'raftcluster_zone_fault_tolerance{namespace="store",name="arc"}': 0,
  });
  expect(world.kube.count('update', 'raftclusters')).toBe(1);
  expect(world.kube.calls).toHaveLength(unplaced.kube.calls.length);
  expect(world.store.requests).toEqual(unplaced.store.requests);
});
