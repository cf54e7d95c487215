import { Controller } from '../../../src/controller/controller.ts';
import { WorkQueue } from '../../../src/controller/queue/work-queue.ts';
import type { World } from './world.ts';

/** Within which events of StatefulSets and pods are answered by one pass. Milliseconds. */
export const debounce = 150;

/** A controller over the caches of `world`, all of whose passes are recorded and end as `pass` says. */
export function running(
  world: World,
  pass: (key: string) => Promise<number> = async () => Infinity,
  raiseMinSafeReplicas: () => Promise<boolean> = async () => true,
) {
  const { clock, random, logs, metrics, caches, memories, statuses } = world;
  const passes: string[] = [];
  const stop = new AbortController();
  const reconcile = async (key: string) => {
    passes.push(key);
    return { requeueAt: await pass(key) };
  };
  const queue = new WorkQueue(clock, random, metrics);
  const reconciler = {
    reconcile,
    raiseMinSafeReplicas,
    startAbsenceTimers: (key: string): boolean => world.reconciler.startAbsenceTimers(key),
  };
  const controller = new Controller({ queue, reconciler, clock, logs, metrics, caches, memories, statuses });
  const ended = controller.run(stop.signal);
  const next = async (within = 0): Promise<readonly string[]> => {
    await clock.advance(within);
    return passes.splice(0);
  };
  return { controller, queue, next, stop, ended, clock };
}
