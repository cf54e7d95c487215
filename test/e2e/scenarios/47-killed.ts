import { expect } from '@jest/globals';

import { expectSafe } from '../harness/invariants/unsafe.ts';
import { ApiProxy } from '../harness/operator/api-proxy.ts';
import type { Write } from '../harness/operator/api-proxy.ts';
import { leastTolerance } from '../harness/invariants/least-tolerance.ts';
import { OperatorKiller } from '../harness/operator/operator-killer.ts';
import type { SpecOptions } from '../harness/raft-cluster.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';
import type { Scenario } from '../harness/scenario.ts';
import { statusIn } from '../harness/operator/status-writes.ts';
import type { Store, StoreOptions } from '../harness/stores/store.ts';
import { longestOutage, watchAvailability } from '../harness/traffic/availability.ts';

/** The step that a write belongs to, if any. */
function stepIn(write: Write): string | undefined {
  if (write.path.includes('/statefulsets/') && !write.path.includes('dryRun')) return JSON.stringify(write.body);
  const { removal, removals = [], scaling } = statusIn(write) ?? {};
  if (removal) return `removal of ${removal.member}`;
  if (scaling?.admission) return `admission of ${scaling.admission.pod} ${scaling.admission.member ?? ''}`;
  return scaling && `${scaling.replicas} pods after ${removals.at(-1)?.member ?? 'none'}`;
}

interface Variant {
  readonly spec?: SpecOptions;
  readonly options?: StoreOptions;
  /** Additional StatefulSets with one non-voter each. */
  readonly beside?: readonly StoreOptions[];
}

/** Scales through `sizes`, and kills the operator at each step. */
async function throughKills(
  scene: Scene,
  [from = 0, ...sizes]: readonly number[],
  { spec, options, beside = [] }: Variant,
  run: (store: Store, scale: () => Promise<void>) => Promise<void>,
): Promise<void> {
  const proxy = await ApiProxy.start(scene.suite.bed.controlPlane.access);
  try {
    scene.skipTimings();
    const store = await scene.store(from, options);
    for (const others of beside) await scene.store(1, others);
    const operators = await OperatorKiller.start(scene, proxy, stepIn);
    await scene.suite.permit('rbac-scaling');
    const raft = await scene.raftCluster({ ...spec, admin: { removeTimeout: '15s' } });
    raft.beside(beside.map(({ name }) => `${name}-0`));
    await raft.settledAs({ voters: ids(from) }, store);
    raft.changedByOthers();

    const isReached = (size: number) =>
      raft.status.scaling?.wanted === size &&
      raft.status.conditions?.some(({ type, status }) => type === 'Scaled' && status === 'True');
    const scaleTo = async (size: number): Promise<void> => {
      await scene.suite.kubectl(['scale', 'raft/arc', `--replicas=${size}`, '-n', scene.namespace]);
      await operators.killUntil(`${size} pods`, () => isReached(size));
      await raft.settledAs({ voters: ids(size) }, store);
    };
    await run(store, async () => {
      for (const size of sizes) await scaleTo(size);
    });
    console.log(`${[from, ...sizes].join('→')} through kills`, operators.steps);
    const steps = sizes.reduce((sum, size, index) => sum + Math.abs(size - (sizes[index - 1] ?? from)), 0);
    expect(operators.steps.length).toBeGreaterThanOrEqual(2 * steps);
    const smallest = Math.min(...sizes);
    const removed = ids(from).slice(smallest).toReversed();
    scene.expectDeletes(removed.map((member) => ({ member, status: 200 })));
  } finally {
    proxy.close();
  }
}

/** Runs the scaling while a client writes. */
function whileWriting(scene: Scene): (store: Store, scale: () => Promise<void>) => Promise<void> {
  return async (store, scale) => {
    const stopWatching = watchAvailability(scene, store);
    await scale();
    const { outage, tolerance } = await stopWatching();
    console.log('availability', { outage, tolerance });
    expectSafe(tolerance).toBe(0);
    expect(outage).toBeLessThan(longestOutage());
  };
}

export const downThroughKills = scenario('47q: planned 5→1, and the operator is killed at each step', (scene) =>
  throughKills(scene, [5, 1], { spec: { scaling: { removedMembersStayOut: true } } }, whileWriting(scene)),
);

export const upThroughKills = scenario('47r: planned 1→3, and the operator is killed at each step', (scene) =>
  throughKills(
    scene,
    [1, 3],
    { spec: { scaling: { addMembers: true } }, options: { etcd: { addsItself: false } } },
    whileWriting(scene),
  ),
);

const reader = { name: 'arc-reader', role: 'reader', seedSet: 'arc' } as const;
const compactor = { name: 'arc-compactor', role: 'compactor', seedSet: 'arc' } as const;

export const writersThroughKills: Scenario = {
  ...scenario(
    '47u: planned 5→2→5 of writers with a reader and a compactor, and the operator is killed at each step',
    (scene) => {
      const members = ['arc', reader.name, compactor.name].map((statefulSet) => ({ statefulSet }));
      const variant = { spec: { members, scaling: { statefulSet: 'arc' } }, beside: [reader, compactor] };
      return throughKills(scene, [5, 2, 5], variant, async (store, scale) => {
        store.ungraceful();
        const tolerance = leastTolerance(scene, store, store.node('arc-0'));
        await scale();
        expectSafe(await tolerance()).toBe(0);
      });
    },
  ),
  generation: 'B',
  skipsSnapshots: true,
};
