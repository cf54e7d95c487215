import { ApiProxy } from '../harness/operator/api-proxy.ts';
import type { Write } from '../harness/operator/api-proxy.ts';
import { operatorBehind } from '../harness/operator/behind-proxy.ts';
import type { SceneOperator } from '../harness/operator/operator-process.ts';
import { ids } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';
import { removalIn } from '../harness/operator/status-writes.ts';

// The other operator cannot know that nothing was sent, so it first verifies the paused operator's record.
export const pausedBeforeSend = withPausedOperator(
  '20a: two operators are active, and one is paused between the fence and the DELETE',
  'response',
  {
    deletes: ['arc-3', 'arc-4'],
    removals: ['arc-4 NotRemoved', 'arc-3 Removed', 'arc-4 Removed'],
  },
);

// When the paused write arrives, its resourceVersion is stale.
export const pausedDuringRecord = withPausedOperator(
  '20b: two operators are active, and one is paused while it writes its record',
  'request',
  {
    deletes: ['arc-4', 'arc-3'],
    removals: ['arc-4 Removed', 'arc-3 Removed'],
  },
);

interface Expected {
  readonly deletes: readonly string[];
  readonly removals: readonly string[];
}

/** Scales 5→3. The first operator to start a removal is paused until the other has finished. */
function withPausedOperator(title: string, withholds: 'request' | 'response', { deletes, removals }: Expected) {
  return scenario(title, async (scene) => {
    const { access } = scene.suite.bed.controlPlane;
    const proxies = await Promise.all([ApiProxy.start(access), ApiProxy.start(access)]);
    try {
      scene.timeOnlyLaterRemovals();
      const store = await scene.store(5);
      await scene.suite.crds();
      const pairs = await Promise.all(
        proxies.map(async (proxy, index) => ({
          proxy,
          operator: await operatorBehind(proxy, scene, `operator-${index + 1}`),
        })),
      );
      const raft = await scene.raftCluster({ admin: { removeTimeout: '15s' } });
      await raft.settledAs({ voters: ids(5) }, store);

      store.ungraceful();
      const first = Promise.race(pairs.map(async (pair) => pauseAtRecord(pair, withholds)));
      await store.scaleTo(3);
      const { operator, held } = await first;
      for (const proxy of proxies) proxy.disarm();
      await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
      scene.expectDeletes(deletes.map((member) => ({ member })));

      held.release();
      operator.thaw();
      await operator.readyzIs(200, /ok/);
      await scene.pollsLater(2);
      await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
      scene.expectDeletes(deletes.map((member) => ({ member })));
      raft.expectRemovals(removals);
      await scene.show('the paused operator resumed and changed nothing');
    } finally {
      for (const proxy of proxies) proxy.close();
    }
  });
}

interface Pair {
  readonly proxy: ApiProxy;
  readonly operator: SceneOperator;
}

/** Resolves when the operator is frozen in the middle of writing its own record. */
async function pauseAtRecord({ proxy, operator }: Pair, withholds: 'request' | 'response') {
  const isOwn = (write: Write) => removalIn(write)?.holder.startsWith(operator.name) === true;
  const held = await proxy.intercept(withholds, isOwn);
  operator.freeze();
  return { operator, held };
}
