import { expect } from '@jest/globals';

import { AcknowledgedWrites } from '../harness/acknowledged-writes.ts';
import { ids } from '../harness/scene.ts';
import { bothGuards, guarded } from './guarded.ts';

export const guardedRollout = guarded(
  'a rollout waits for dead voters to be removed, and the leader is evicted only after a transfer',
  async (scene, guard) => {
    const { store, raft } = await scene.healthy(5, { ...bothGuards, removal: { mode: 'Observe' } });
    await store.leadBy('arc-2');
    await guard.holds('arc-2');
    const writes = new AcknowledgedWrites(scene, store);
    await writes.reach(100);
    const uids = (): readonly string[] => store.running.map(({ uid }) => uid);
    const before = uids();

    await store.upgradeTo(3);
    await raft.conditionIs('DisruptionGuarded', { reason: 'RolloutWaiting', message: /arc-2.*set spec.removal.mode/ });
    await guard.rolloutHeld();
    await scene.pollsLater(1);
    expect(before).toEqual(expect.arrayContaining([...uids()]));
    await store.leadBy('arc-2');

    await raft.apply(bothGuards);
    await guard.kubectl('rollout', 'status', 'statefulset/arc', '--timeout=3m');
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    const evicted = guard.writes.filter(({ subresource, status }) => subresource === 'eviction' && status === 201);
    expect(evicted.map(({ name }) => name)).toEqual(['arc-2', 'arc-1', 'arc-0']);
    const transfer = scene.requests.find(
      ({ path, pod, at }) =>
        path.endsWith('/transfer-leadership') && pod === 'arc-2' && at > (scene.deletions[0]?.receivedAt ?? 0),
    );
    expect(transfer).toMatchObject({ status: 200 });
    expect(transfer?.at).toBeLessThan(Date.parse(evicted[0]?.received ?? ''));
    expect(await writes.end()).toMatchObject({ lost: [], members: 3 });
    scene.expectDeletes([{ member: 'arc-4' }, { member: 'arc-3' }]);
  },
);

export const onDelete = guarded('with OnDelete, only evictions are protected', async (scene, guard) => {
  const { store, raft } = await scene.healthy(3, bothGuards, { leave: 'none' });
  await guard.needs(2, ids(3));
  const updateStrategy = { type: 'OnDelete', rollingUpdate: null };
  await guard.kubectl('patch', 'statefulset/arc', '-p', JSON.stringify({ spec: { updateStrategy } }));
  await store.restartAll();
  await raft.conditionIs('DisruptionGuarded', { status: 'False', reason: 'RolloutsUnprotected', message: /OnDelete/ });
  await scene.pollsLater(1);
  expect(guard.writes.filter(({ subresource }) => subresource === 'eviction')).toEqual([]);

  scene.suite.bed.agent.hold(store.pod('arc-2'));
  await guard.evict('arc-2');
  await guard.expectRefused('arc-1');
});
