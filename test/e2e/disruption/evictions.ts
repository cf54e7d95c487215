import { expect } from '@jest/globals';

import { ids } from '../harness/scene.ts';
import { bothGuards, evictions, guarded } from './guarded.ts';

export const refusedThenAllowed = guarded(
  'five voters on three Ready pods refuse an eviction until the dead ones are removed',
  async (scene, guard) => {
    const { store, raft } = await scene.healthy(5, { ...evictions, removal: { mode: 'Observe' } });
    await store.leadBy('arc-0');
    await guard.needs(3, ids(5));
    store.ungraceful();
    await store.scaleTo(3);
    await store.allReady(3);
    await raft.conditionIs('DisruptionGuarded', {
      status: 'True',
      reason: 'EvictionsBlocked',
      message: /arc-3, arc-4/,
    });
    await guard.needs(3, ids(3));
    await guard.expectRefused(...ids(3));

    await raft.apply(evictions);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    await guard.needs(2, ids(3));
    scene.suite.bed.agent.hold(store.pod('arc-2'));
    await guard.evict('arc-2');
    await guard.expectRefused('arc-1');
    await guard.needs(2, ids(2));
    scene.suite.bed.agent.release(store.pod('arc-2'));
    await guard.needs(2, ids(3));
    await raft.conditionIs('DisruptionGuarded', { status: 'True', reason: 'EvictionsAllowed' });
    scene.expectDeletes([{ member: 'arc-4' }, { member: 'arc-3' }]);
  },
);

export const severalSets = guarded('two StatefulSets share one budget, with a spare voter', async (scene, guard) => {
  const arc = await scene.store(3, { leave: 'none' });
  const more = await scene.store(2, { name: 'more', seedSet: 'arc', leave: 'none' });
  await scene.operator();
  const members = [{ statefulSet: 'arc' }, { statefulSet: 'more' }];
  const raft = await scene.raftCluster({ members, disruptionGuard: { evictions: true, spareVoters: 1 } });
  const voters = [...ids(3), 'more-0', 'more-1'];
  await raft.settledAs({ voters, tolerance: 2 }, arc, more);
  await arc.leadBy('arc-0');
  await guard.needs(4, voters);

  for (const pod of ['more-1', 'arc-2']) scene.suite.bed.agent.hold(arc.pod(pod));
  await guard.evict('more-1');
  await guard.expectRefused('arc-2');
  await raft.conditionIs('DisruptionGuarded', { reason: 'EvictionsBlocked', message: /spareVoters is 1/ });

  await raft.apply({ members, ...evictions });
  await guard.needs(3, [...ids(3), 'more-0']);
  await guard.evict('arc-2');
  await guard.expectRefused('more-0');
});

export const atRestAndDeleted = guarded(
  'nothing is written at rest, and nothing remains of a deleted RaftCluster or namespace',
  async (scene, guard) => {
    const { store, raft, operator } = await scene.healthy(3, bothGuards);
    await guard.needs(2, ids(3));
    await raft.conditionIs('DisruptionGuarded', { status: 'True', reason: 'EvictionsAllowed' });
    await scene.pollsLater(1);
    const before = guard.writes;
    expect(before.map(({ verb, resource }) => `${verb} ${resource}`)).toContain('create poddisruptionbudgets');
    await scene.pollsLater(2);
    expect(guard.writes).toEqual(before);

    await guard.kubectl('delete', 'raft/arc');
    await guard.budgetsAre();
    await scene.raftCluster(bothGuards);
    await guard.needs(2, ids(3));
    await guard.holds('arc-2');
    await operator.stop();
    store.ungraceful();
    await guard.kubectl('delete', 'namespace', scene.namespace, '--timeout=2m');
    expect(await guard.budgets()).toEqual([]);
    expect(store.running).toEqual([]);
  },
);
