import { expect } from '@jest/globals';

import { EtcdNode } from '../../testbed/etcd-node.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../harness/traffic/acknowledged-writes.ts';
import { fewestRunning } from '../harness/invariants/fewest-running.ts';
import { ids, type Scene } from '../harness/scene.ts';
import { bothGuards, type Guard, guarded } from './guarded.ts';

export const shortCrash = guarded(
  'a pod that is down for ten seconds is not given the template that stopped another',
  async (scene, guard) => {
    const { store, raft } = await scene.healthy(3, bothGuards);
    await store.leadBy('arc-0');
    await guard.holds('arc-2');
    const writes = new AcknowledgedWrites(scene, store);
    await writes.reach(50);
    const before = store.uidsOf(ids(2));
    await guard.addFlags('--no-such-flag');
    await guard.crashLoops('arc-2');

    await store.downFor('arc-1', 10_000);
    expectSafe(guard.evicted).toEqual(['arc-2']);
    await writes.more(50);
    const messages = raft.history.flatMap(({ object }) => object.status?.conditions?.map(({ message }) => message));
    expect(messages).not.toContainEqual(expect.stringMatching(/delete pod arc-[01]|arc-[01]\/eviction/));

    await guard.kubectl('rollout', 'undo', 'statefulset/arc');
    await guard.rolledOut();
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expectSafe([store.uidsOf(ids(2)), guard.evicted]).toEqual([before, ['arc-2', 'arc-2']]);
    expectSafe(await writes.end()).toMatchObject({ lost: [], members: 3 });
  },
);

export const wrongProbe = guarded(
  'a revert reaches a live voter that a wrong readiness path keeps unready',
  async (scene, guard) => {
    const { store, raft } = await scene.healthy(3, bothGuards, { leave: 'none' });
    await store.leadBy('arc-0');
    await raft.becomes('the new leader', ({ leader }) => leader === 'arc-0');
    await guard.holds('arc-2');
    const before = store.uidsOf(ids(2));
    await Promise.all([store.replaced('arc-2'), guard.probeAt('/typo')]);
    await scene.pollsLater(1);
    await raft.becomes('three live voters', ({ liveVoters }) => liveVoters === 3);
    await raft.conditionIs('DisruptionGuarded', { reason: 'RolloutWaiting', message: /arc-2.*revert/is });

    await guard.kubectl('rollout', 'undo', 'statefulset/arc');
    await guard.rolledOut();
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expectSafe([store.uidsOf(ids(2)), guard.evicted]).toEqual([before, ['arc-2', 'arc-2']]);
  },
);

const quota = 1_048_576;

export const largerQuota = guarded(
  'a larger quota rolls out while NOSPACE keeps every pod unready',
  async (scene, guard) => {
    const { store, raft, writes, nodes, overfill } = await outOfSpace(scene, guard, 'parallel');
    const fewest = fewestRunning(scene, store);
    const before = store.uidsOf(ids(3));
    await guard.addFlags(`--quota-backend-bytes=${64 * quota}`);
    await waitUntil(
      'three new pods',
      { timeout: 240_000 },
      () => store.running.filter(({ uid }) => !before.includes(uid)).length === 3,
    );
    await store.leader();
    await nodes()[0]?.disarm();
    for (const node of nodes()) await overfill(node);
    await guard.rolledOut();
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expectSafe([guard.evicted.map(String).toSorted(), fewest()]).toEqual([ids(3), 2]);
    expectSafe(await writes.end()).toMatchObject({ lost: [], members: 3 });
  },
);

export const largerQuotaInOrder = guarded(
  'with OrderedReady, a larger quota rolls out with the probe that the NOSPACE message names',
  async (scene, guard) => {
    const { store, raft, writes, nodes, overfill } = await outOfSpace(scene, guard, 'orderedReady');
    const fewest = fewestRunning(scene, store);
    // The condition has another message for a moment after a pod becomes unready.
    await raft.conditionIs('Ready', { message: /probe on \/health\?exclude=NOSPACE / });
    await guard.addFlagAndProbe(`--quota-backend-bytes=${64 * quota}`, '/health?exclude=NOSPACE');
    await guard.rolledOut();
    await nodes()[0]?.disarm();
    for (const node of nodes()) await overfill(node);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expectSafe([guard.evicted, fewest()]).toEqual([ids(3), 2]);
    expectSafe(await writes.end()).toMatchObject({ lost: [], members: 3 });
  },
);

async function outOfSpace(scene: Scene, guard: Guard, podManagement: 'parallel' | 'orderedReady') {
  const { store, raft } = await scene.healthy(3, bothGuards, {
    etcd: { podManagement, flags: [`--quota-backend-bytes=${quota}`] },
  });
  await guard.holds('arc-2');
  const writes = new AcknowledgedWrites(scene, store);
  await writes.reach(50);
  const nodes = () => store.running.map(({ address }) => new EtcdNode(address));
  const overfill = (node: EtcdNode) => node.call('/v3/kv/put', { key: btoa('large'), value: btoa('x'.repeat(quota)) });
  for (const node of nodes()) await expect(overfill(node)).rejects.toThrow('database space exceeded');
  await raft.conditionIs('Ready', { status: 'False', reason: 'StoreAlarm', message: /--quota-backend-bytes/ });
  await waitUntil('no Ready pod', { timeout: 60_000 }, async () => !(await store.object()).status?.readyReplicas);
  return { store, raft, writes, nodes, overfill };
}
