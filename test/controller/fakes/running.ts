import { Controller } from '../../../src/controller/controller.ts';
import { WorkQueue } from '../../../src/controller/queue/work-queue.ts';
import type { World } from './world.ts';

/** StatefulSet and pod events within this many milliseconds cause a single reconcile. */
export const debounce = 150;

/** Runs a controller on the caches of `world`. Each reconcile is recorded and delegated to `reconcileKey`. */
export function running(
  world: World,
  reconcileKey: (key: string) => Promise<number> = async () => Infinity,
  raiseMinSafeReplicas: () => Promise<boolean> = async () => true,
) {
  const { clock, random, logs, metrics, caches, memories, statuses } = world;
  const reconciled: string[] = [];
  const stop = new AbortController();
  const reconcile = async (key: string) => {
    reconciled.push(key);
    return { requeueAt: await reconcileKey(key) };
  };
  const queue = new WorkQueue(clock, random, metrics);
  const reconciler = {
    reconcile,
    raiseMinSafeReplicas,
    upkeep: world.reconciler.upkeep,
    startAbsenceTimers: (key: string): boolean => world.reconciler.startAbsenceTimers(key),
  };
  const controller = new Controller({
    queue,
    reconciler,
    waker: world.waker,
    clock,
    logs,
    metrics,
    caches,
    memories,
    statuses,
  });
  const ended = controller.run(stop.signal);
  const next = async (within = 0): Promise<readonly string[]> => {
    await clock.advance(within);
    return reconciled.splice(0);
  };
  return { controller, queue, next, stop, ended, clock };
}
