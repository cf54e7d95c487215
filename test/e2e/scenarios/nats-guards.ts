import { expect } from '@jest/globals';

import { waitUntil } from '../../testbed/wait-until.ts';
import { bothGuards, evictions, guarded } from '../disruption/guarded.ts';
import { enforced, guard as enableScaleDownGuard, runSuggested, scaled, sizes } from '../guard/scaling.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { healthyNats, onNats } from '../harness/stores/nats-scenario.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';

export const natsWithoutCredentials = guarded(
  'without credentials, streams block a scale-down and a second eviction',
  async (scene, guard) => {
    const spec = { ...enforced, ...evictions, removal: { mode: 'Observe' } };
    const { store, raft } = await healthyNats(scene, 5, { accounts: 'none' }, spec);
    raft.changedByOthers();
    await enableScaleDownGuard(scene);
    await dataRefusal(scene, 3, 'arc-4');

    // The meta group could spare two voters, but ORDERS is on arc-0, arc-1 and arc-4.
    const orders = store.data.stream('ORDERS');
    const { agent } = scene.suite.bed;
    await guard.needs(4, ids(5));
    agent.hold(store.pod('arc-4'));
    await guard.evict('arc-4');
    await guard.expectRefused('arc-1');
    await guard.needs(4, ids(4));
    await orders.writeMany(200, 500_000);
    await guard.expectRefused('arc-1');

    const { cluster } = await orders.client.call<{ cluster: { raft_group: string } }>('$JS.API.STREAM.INFO.ORDERS');
    const { raft_group: group } = cluster;
    const logIndexOn = async (pod: string) =>
      (await store.at(pod).monitor<RaftGroups>(`/raftz?acc=%24G&group=${group}`))['$G']?.[group]?.pindex ?? NaN;
    const backlog = await logIndexOn('arc-0');
    agent.release(store.pod('arc-4'));
    const [evicted] = store.uidsOf(['arc-1']);
    await waitUntil('the second eviction', { timeout: 120_000, interval: 100 }, () =>
      guard.evict('arc-1').then(() => true),
    );
    // Older versions may still be applying their log, which does not keep them from voting or acknowledging.
    expect(await logIndexOn('arc-4')).toBeGreaterThanOrEqual(backlog);
    await orders.writeMany(10);
    // The server can be back between two polls, so the status may never show it as down.
    await waitUntil('a new arc-1', { timeout: 90_000, interval: 100 }, () =>
      store.uidsOf(['arc-1']).some((uid) => uid !== undefined && uid !== evicted),
    );
    await scene.pollsLater(1);
    await raft.settledAs({ voters: ids(5), tolerance: 2 }, store);
  },
);

/** By account and group. */
type RaftGroups = Readonly<Record<string, Readonly<Record<string, { readonly pindex: number }>>>>;

export const natsGuardedRollout = guarded(
  'a rollout under writes spares a stream in memory, and replaces one server at a time',
  async (scene, guard) => {
    const { store, raft } = await healthyNats(scene, 3, {}, bothGuards);
    await store.leadBy('arc-2');
    await raft.becomes('the new leader', ({ leader }) => leader === 'arc-2');
    await guard.holds('arc-2');
    const { length: before } = raft.history;
    const cache = await store.data.add({ name: 'CACHE', on: [1], storage: 'memory' });
    await store.restartAll();
    await raft.conditionIs('DisruptionGuarded', { status: 'True', message: /would erase streams .*CACHE/ });
    expectSafe(guard.evicted).toEqual([]);
    await cache.update(3);
    await guard.rolledOut();
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expectSafe(guard.evicted).toEqual(['arc-1', 'arc-0', 'arc-2']);
    const live = raft.history
      .slice(before)
      .flatMap(({ object: { status } }) => (status?.leader ? status.liveVoters : []));
    expect(Math.min(...live.map(Number))).toBe(2);
  },
);

export const natsNeverCurrent = guarded(
  'a revert reaches a Ready server that is never current',
  async (scene, guard) => {
    const { store, raft } = await healthyNats(scene, 3, {}, bothGuards);
    await store.data.add({ name: 'CACHE', on: [0, 1, 2], storage: 'memory' });
    await store.leadBy('arc-0');
    await raft.becomes('the new leader', ({ leader }) => leader === 'arc-0');
    await guard.holds('arc-2');
    const config = await guard.kubectl('get', 'configmap/arc-config', String.raw`-o=jsonpath={.data.nats\.conf}`);
    const broken = config.replace(/(?<="max_memory_store": )\d+/, '0');
    await guard.kubectl('create', 'configmap', 'no-memory', `--from-literal=nats.conf=${broken}`);
    const volumes = [{ name: 'config', configMap: { name: 'no-memory' } }];
    await Promise.all([store.replaced('arc-2'), guard.patchSet({ template: { spec: { volumes } } })]);
    await scene.pollsLater(2);
    await raft.becomes('a live server that is not current', ({ members = [] }) =>
      members.some(({ ordinal, live, replicaProblem }) => ordinal === 2 && live && replicaProblem !== undefined),
    );
    expect((await store.object()).status?.readyReplicas).toBe(3);

    await guard.kubectl('rollout', 'undo', 'statefulset/arc');
    await guard.rolledOut();
    await store.allCurrent();
    expectSafe(guard.evicted).toEqual(['arc-2', 'arc-2']);
  },
);

export const natsPlannedUnderGuard = onNats(
  '2.15',
  'guard: the planned scale-down that a refusal suggests passes',
  async (scene) => {
    const { store, raft } = await healthyNats(scene, 4, {}, enforced);
    store.data.keepWriting(await store.data.add({ name: 'SINGLE', on: [3] }));
    await scene.suite.permit('rbac-scaling');
    scene.onlyPlannedSteps();
    scene.skipTimings();
    raft.changedByOthers();
    await enableScaleDownGuard(scene);

    await runSuggested(scene, await dataRefusal(scene, 3, 'arc-3'), /`(kubectl scale raft\/.*?)`/);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expect(sizes(raft)).toEqual([4, 3]);
    expect(store.evacuated).toEqual(['arc-3']);
    scene.expectDeletes([{ member: 'arc-3', status: 200 }]);
  },
);

/** Every attempt must be refused. The first may see a status that is older than the spec, and name that instead. */
async function dataRefusal(scene: Scene, replicas: number, holder: string): Promise<string> {
  const { refusal } = await waitUntil('a refusal because of data', { timeout: 30_000, interval: 500 }, async () => {
    const message = await scaled(scene, replicas);
    return (message === undefined || message.includes('risks the data')) && { refusal: message ?? 'allowed' };
  });
  expect(refusal).toContain(`risks the data of RaftCluster arc. Pod ${holder} holds streams.`);
  expect(refusal).not.toContain('quorum');
  return refusal;
}
