import { ApiProxy } from '../harness/operator/api-proxy.ts';
import { operatorBehind } from '../harness/operator/behind-proxy.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';
import { removalIn, statusIn } from '../harness/operator/status-writes.ts';

export const killedBeforeFence = killedAt(
  '19d: the operator is killed before it writes the record',
  async ({ proxy, scaleDown }) => {
    const intercepted = proxy.intercept('request', (write) => removalIn(write) !== undefined);
    await scaleDown();
    await intercepted;
    return { deletes: ['arc-4', 'arc-3'], removals: ['arc-4 Removed', 'arc-3 Removed'] };
  },
);

// The next operator cannot know that nothing was sent, so it must verify the recorded removal before it starts another.
export const killedBeforeSend = killedAt(
  '19e: the operator is killed between the record and the DELETE',
  async ({ proxy, scaleDown }) => {
    const intercepted = proxy.intercept('response', (write) => removalIn(write) !== undefined);
    await scaleDown();
    await intercepted;
    return { deletes: ['arc-3', 'arc-4'], removals: ['arc-4 NotRemoved', 'arc-3 Removed', 'arc-4 Removed'] };
  },
);

export const killedInFlight = killedAt(
  '19h: the operator is killed while the DELETE is in flight',
  async ({ scene, setFaults, scaleDown }) => {
    await setFaults({ delete: 'hang-after-success', count: 1 });
    await scaleDown();
    await scene.deletion('the DELETE that hangs', ({ member }) => member === 'arc-4');
    return { deletes: ['arc-4', 'arc-3'], removals: ['arc-4 Removed', 'arc-3 Removed'] };
  },
);

export const killedBeforeReport = killedAt(
  '19j: the operator is killed between the response and the status update',
  async ({ proxy, scaleDown }) => {
    const intercepted = proxy.intercept('request', (write) => statusIn(write)?.removals?.length === 1);
    await scaleDown();
    await intercepted;
    return { deletes: ['arc-4', 'arc-3'], removals: ['arc-4 Removed', 'arc-3 Removed'] };
  },
);

interface Stage {
  readonly scene: Scene;
  readonly proxy: ApiProxy;
  readonly setFaults: (faults: Readonly<Record<string, unknown>>) => Promise<void>;
  /** Starts the scale-down during which the operator is killed. */
  readonly scaleDown: () => Promise<void>;
}

interface Expected {
  readonly deletes: readonly string[];
  readonly removals: readonly string[];
}

/** Scales 5→3, kills the operator when `until` resolves, and starts another one. */
function killedAt(title: string, until: (stage: Stage) => Promise<Expected>) {
  return scenario(title, async (scene) => {
    const { access } = scene.suite.bed.controlPlane;
    const proxy = await ApiProxy.start(access);
    try {
      // The proxy runs in this busy process and slows down what passes through it.
      scene.timeOnlyLaterRemovals();
      const store = await scene.store(5);
      const first = await operatorBehind(proxy, scene, 'first');
      const raft = await scene.raftCluster({ admin: { removeTimeout: '15s' } });
      await raft.settledAs({ voters: ids(5) }, store);

      store.ungraceful();
      const setFaults = (faults: Readonly<Record<string, unknown>>) => store.setFaults(faults);
      const expected = await until({ scene, proxy, setFaults, scaleDown: () => store.scaleTo(3) });
      await first.kill();
      await scene.operator({ name: 'second' });
      await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
      scene.expectDeletes(expected.deletes.map((member) => ({ member })));
      raft.expectRemovals(expected.removals);
      await scene.show('the second operator continued');
    } finally {
      proxy.close();
    }
  });
}
