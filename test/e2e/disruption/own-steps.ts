import { expect } from '@jest/globals';

import { waitUntil } from '../../testbed/wait-until.ts';
import { follow } from '../guard/page.ts';
import { enforced, guard as scaleDownGuard, scaled } from '../guard/scaling.ts';
import { ApiProxy, type Held } from '../harness/operator/api-proxy.ts';
import { operatorBehind } from '../harness/operator/behind-proxy.ts';
import { ids } from '../harness/scene.ts';
import { scaleAndWait } from '../scenarios/47-member-first.ts';
import { bothGuards, evictions, guarded } from './guarded.ts';

export const conflictingWrite = guarded(
  'an eviction and a planned 3→2 write the budget at once, and only the eviction proceeds',
  async (scene, guard) => {
    const { suite } = scene;
    await suite.permit('rbac-scaling');
    const proxy = await ApiProxy.start(suite.bed.controlPlane.access);
    scene.onCleanup(() => proxy.close());
    const store = await scene.store(3);
    await store.leadBy('arc-0');
    const operator = await operatorBehind(proxy, scene, 'operator');
    const raft = await scene.raftCluster(evictions);
    await guard.needs(2, ids(3));
    raft.changedByOthers();
    suite.bed.agent.hold(store.pod('arc-1'));

    // A voter that was slow to respond may have changed the budget already.
    const earlierWrites = guard.writes.length;
    const firstUpdate = () =>
      guard.writes
        .slice(earlierWrites)
        .find(({ verb, resource }) => verb === 'update' && resource === 'poddisruptionbudgets');
    // The operator is paused until the API server has responded, so that it does not time out and abort the write.
    const whileHeld = async (intercepted: Promise<Held>, action: () => Promise<void>): Promise<void> => {
      const held = await intercepted;
      operator.freeze();
      await action();
      held.release();
      await waitUntil(
        'the response to the write',
        { timeout: 30_000, interval: 200 },
        () => firstUpdate() !== undefined,
      );
      operator.thaw();
    };
    const reservation = proxy.intercept('request', ({ path }) => path.includes('/poddisruptionbudgets/'));
    await guard.kubectl('scale', 'raft/arc', '--replicas=2');
    await whileHeld(reservation, () => guard.evict('arc-1'));
    await guard.needs(2, ['arc-0', 'arc-2']);
    await scene.pollsLater(1);
    expect(firstUpdate()).toMatchObject({ status: 409 });
    scene.expectDeletes([]);

    await guard.kubectl('scale', 'raft/arc', '--replicas=3');
    suite.bed.agent.release(store.pod('arc-1'));
    await guard.needs(2, ids(3));
    // etcd removes no member within 5 s of another one's return.
    await scene.pollsLater(1);

    // In the other order, the reservation is stored and the eviction is refused.
    const stored = proxy.intercept('response', ({ path }) => path.includes('/poddisruptionbudgets/'));
    await guard.kubectl('scale', 'raft/arc', '--replicas=2');
    await whileHeld(stored, () => guard.expectRefused('arc-1'));
    await scaleAndWait(scene, 2);
    await raft.settledAs({ voters: ids(2) }, store);
    scene.expectDeletes([{ member: 'arc-2', status: 200 }]);
  },
);

export const lastOfTwo = guarded('two voters refuse evictions, and a planned 2→1 works', async (scene, guard) => {
  await scene.suite.permit('rbac-scaling');
  const { store, raft } = await scene.healthy(2, { ...bothGuards, scaling: { removedMembersStayOut: true } });
  await guard.needs(2, ids(2));
  await guard.holds('arc-1');
  await guard.expectRefused(...ids(2));
  raft.changedByOthers();
  await scaleAndWait(scene, 1);
  await raft.settledAs({ voters: ids(1) }, store);
  await guard.needs(1, ids(1));
  await guard.expectRefused('arc-0');
  scene.expectDeletes([{ member: 'arc-1', status: 200 }]);
});

export const hibernation = guarded('a cluster hibernates and resumes as documented', async (scene, guard) => {
  const { suite, namespace } = scene;
  const { store, raft } = await scene.healthy(3, { ...bothGuards, ...enforced }, { leave: 'none' });
  await scaleDownGuard(scene);
  await guard.holds('arc-2');
  raft.changedByOthers();
  await follow(suite.bed, 'Hibernate', { namespace });
  await waitUntil(
    'the scale-down guard to allow 0',
    { timeout: 10_000 },
    async () => (await scaled(scene, 0)) === undefined,
  );
  await waitUntil('every pod to stop', { timeout: 60_000 }, () => store.running.length === 0);

  await scaled(scene, 3);
  await store.allReady(3);
  await follow(suite.bed, 'Resume', { namespace });
  await raft.settledAs({ voters: ids(3) }, store);
  await guard.needs(2, ids(3));
  await guard.holds('arc-2');
});
