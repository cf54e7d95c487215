import { expect } from '@jest/globals';

import { waitUntil } from '../../testbed/wait-until.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../harness/traffic/acknowledged-writes.ts';
import { followPage } from '../harness/users/follow-page.ts';
import { ids } from '../harness/scene.ts';
import { bothGuards, guarded, onDeleteStrategy } from './guarded.ts';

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
    expectSafe(before).toEqual(expect.arrayContaining([...uids()]));
    await store.leadBy('arc-2');

    await raft.apply(bothGuards);
    await guard.kubectl('rollout', 'status', 'statefulset/arc', '--timeout=3m');
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    const evicted = guard.writes.filter(({ subresource, status }) => subresource === 'eviction' && status === 201);
    expectSafe(evicted.map(({ name }) => name)).toEqual(['arc-2', 'arc-1', 'arc-0']);
    const transfer = scene.requests.find(
      ({ path, pod, at }) =>
        path.endsWith('/transfer-leadership') && pod === 'arc-2' && at > (scene.deletions[0]?.receivedAt ?? 0),
    );
    expect(transfer).toMatchObject({ status: 200 });
    expect(transfer?.at).toBeLessThan(Date.parse(evicted[0]?.received ?? ''));
    expectSafe(await writes.end()).toMatchObject({ lost: [], members: 3 });
    scene.expectDeletes([{ member: 'arc-4' }, { member: 'arc-3' }]);
  },
);

export const onDelete = guarded(
  'with OnDelete, the guide works, and pods are updated with the command in the condition',
  async (scene, guard) => {
    const { store, raft } = await scene.healthy(3, {}, { leave: 'none' });
    raft.changedByOthers();
    await guard.patchSet(onDeleteStrategy);
    await followPage(scene.suite.bed, 'docs/guides/disruption-guard.md', 'Enable the guard', (script) =>
      script.replaceAll('etcd', 'arc').replaceAll(/^kubectl (?!apply)/gm, `kubectl -n ${scene.namespace} `),
    );
    await store.leadBy('arc-2');
    await raft.shows('the new leader', ({ leader }) => leader === 'arc-2');
    await store.restartAll();
    for (const pod of ['arc-1', 'arc-0', 'arc-2']) {
      await guard.needs(2, ids(3));
      await guard.follow(raft, new RegExp(String.raw`evict it \((.*/${pod}/eviction -f -)\)`));
      await raft.becomes(`${pod} to stop`, ({ liveVoters }) => liveVoters !== 3);
    }
    await guard.rolledOut();
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expectSafe(guard.evicted).toEqual([]);
  },
);

export const leaderEvictedLast = guarded(
  'a leader that cannot transfer leadership is evicted last',
  async (scene, guard) => {
    const { store, raft } = await scene.healthy(3, bothGuards, { leave: 'none' });
    await store.leadBy('arc-2');
    await guard.holds('arc-2');
    await store.restartAll();
    await guard.rolledOut();
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expectSafe(guard.evicted).toEqual(['arc-1', 'arc-0', 'arc-2']);
  },
);

export const separatedFollowers = guarded(
  'a rollout keeps the only voter that reaches both others',
  async (scene, guard) => {
    const { store, raft } = await scene.healthy(3, bothGuards, { etcd: { startup: 'fixedList' } });
    await store.leadBy('arc-0');
    await raft.becomes('the new leader', ({ leader }) => leader === 'arc-0');
    await guard.holds('arc-2');
    const writes = new AcknowledgedWrites(scene, store, 'arc-0');
    await writes.reach(50);
    // This takes effect as the rollout replaces them.
    scene.suite.bed.hosts?.separate(store.pod('arc-1'), store.pod('arc-2'));

    await guard.keepsThrough(store, ['arc-0'], async () => {
      await store.restartAll();
      await raft.becomes('a transfer of leadership', ({ leader = 'arc-0' }) => leader !== 'arc-0');
    });
    expectSafe([guard.evicted, raft.status.liveVoters]).toEqual([['arc-2', 'arc-1'], 2]);
    await guard.expectRefused('arc-0');
    await writes.more(50);
    expectSafe(await writes.end()).toMatchObject({ lost: [] });
  },
);

export const fixReachesLowestPod = guarded(
  'a fix reaches the lowest pod, once the strategy has a partition',
  async (scene, guard) => {
    const { store, raft } = await scene.healthy(3, bothGuards, { leave: 'none' });
    const { agent } = scene.suite.bed;
    await guard.holds('arc-2');
    await guard.patchSet({ updateStrategy: { type: 'RollingUpdate', rollingUpdate: null } });
    await store.leadBy('arc-1');
    await agent.killAndStayDown(store.pod('arc-0'));
    await guard.needs(2, ['arc-1', 'arc-2']);
    await store.restartAll();

    await guard.follow(raft, /set a partition \((.*?)\)\./);
    await waitUntil('an eviction', { timeout: 90_000 }, () => guard.evicted.length > 0);
    agent.release(store.pod('arc-0'));
    await guard.rolledOut();
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expectSafe(guard.evicted).toEqual(['arc-0', 'arc-2', 'arc-1']);
  },
);
