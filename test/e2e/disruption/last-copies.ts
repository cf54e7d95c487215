import { expect } from '@jest/globals';

import { EtcdNode } from '../../testbed/etcd-node.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../harness/traffic/acknowledged-writes.ts';
import { healthyNats } from '../harness/stores/nats-scenario.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import type { Store } from '../harness/stores/store.ts';
import { bothGuards, guarded } from './guarded.ts';
import type { Guard } from './guarded.ts';

export const survivorOnDeletedPvc = guarded(
  'the last voter is not replaced while its PVC is being deleted',
  async (scene, guard) => {
    const { store, raft, writes } = await scaledToOne(scene, guard);
    await guard.kubectl('delete', 'pvc', '--selector=app=arc', '--wait=false');
    await guard.keepsThrough(store, ['arc-0'], () => store.restartAll());
    await raft.conditionIs('DisruptionGuarded', { status: 'True', message: /data-arc-0/ });
    await guard.expectRefused('arc-0');
    expectSafe(await writes.end('serializable')).toMatchObject({ lost: [], members: 1 });
  },
);

export const soleSurvivor = guarded('the last voter is not replaced until quorum returns', async (scene, guard) => {
  const { store, raft, writes } = await scaledToOne(scene, guard);
  await guard.keepsThrough(store, ['arc-0'], () => store.restartAll());
  await raft.conditionIs('DisruptionGuarded', { reason: 'RolloutWaiting', message: /arc-0/ });
  expectSafe(await writes.end('serializable')).toMatchObject({ lost: [], members: 1 });

  await store.scaleTo(3);
  await guard.rolledOut();
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  expectSafe(guard.evicted).toEqual(['arc-0']);
  expectSafe(await writes.end()).toMatchObject({ lost: [], members: 3 });
});

export const emptyMajority = guarded(
  'the only voter is not replaced when two empty pods start a cluster beside it',
  async (scene, guard) => {
    const { store, raft } = await scene.healthy(1, bothGuards, { etcd: { startup: 'listFromReplicas' } });
    await guard.holds('arc-0');
    const writes = new AcknowledgedWrites(scene, store, 'arc-0');
    await writes.reach(50);

    await guard.keepsThrough(store, ['arc-0'], async () => {
      await store.create(3);
      await raft.conditionIs('QuorumHealthy', { status: 'False', reason: 'SplitBrain' });
      await raiseTerm(store, 'arc-1', 'arc-2');
    });
    await raft.conditionIs('QuorumHealthy', { message: /^(?=.*arc-0)(?=.*arc-1)(?=.*arc-2)/s });
    await guard.expectRefused('arc-0');
    await writes.more(50);

    await store.create(1);
    await store.allReady(1);
    await raft.settledAs({ voters: ids(1) }, store);
    expectSafe(guard.evicted).not.toContain('arc-0');
    expectSafe(await writes.end()).toMatchObject({ lost: [], members: 1 });
  },
);

/** On NATS, the scene reads every message back when it ends. */
export const natsOnDeletedPvcs = guarded(
  'no server is replaced while its PVC is being deleted',
  async (scene, guard) => {
    const { store, raft } = await healthyNats(scene, 3, {}, bothGuards);
    await guard.holds('arc-2');
    await guard.kubectl('delete', 'pvc', '--all', '--wait=false');
    await scene.pollsLater(1);
    const beforeRollout = raft.status.conditions?.map(({ message }) => message);
    await guard.keepsThrough(store, ids(3), () => store.restartAll());
    expect(beforeRollout).toContainEqual(expect.stringMatching(/arc-js-arc-\d/));
    await raft.conditionIs('DisruptionGuarded', { reason: 'RolloutWaiting', message: /arc-js-arc-\d/ });
  },
);

export const natsWithoutPvcs = guarded(
  'a server without a PVC is not replaced while it has the only copy of a stream',
  async (scene, guard) => {
    const { store, raft } = await healthyNats(scene, 3, { storage: 'emptyDir' }, bothGuards);
    await store.leadBy('arc-2');
    await guard.holds('arc-2');
    await guard.keepsThrough(store, ['arc-0'], () => store.restartAll());
    await raft.conditionIs('DisruptionGuarded', { reason: 'RolloutWaiting', message: /PVC/ });
  },
);

/** Three guarded voters with data, of which only arc-0 still runs. */
async function scaledToOne(scene: Scene, guard: Guard) {
  const { store, raft } = await scene.healthy(3, bothGuards);
  await guard.holds('arc-2');
  const writes = new AcknowledgedWrites(scene, store);
  await writes.reach(50);
  await writes.end();
  store.ungraceful();
  await store.scaleTo(1);
  await raft.conditionIs('QuorumHealthy', { status: 'False', reason: 'QuorumLost' });
  return { store, raft, writes };
}

/** Holds another election between two pods, so that their leader's claim is the newest of all. */
async function raiseTerm(store: Store, one: string, other: string): Promise<void> {
  const nodeOf = (pod: string) => new EtcdNode(store.running.find(({ key }) => key === store.pod(pod))?.address ?? '');
  await waitUntil('a transfer of leadership', { timeout: 60_000, interval: 250 }, async () => {
    const [leader, follower] = (await nodeOf(one).leader()) === one ? [one, other] : [other, one];
    await nodeOf(leader).transferLeadershipTo(follower);
    return true;
  });
}
