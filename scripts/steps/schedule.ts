import type { Step } from './step.ts';

/** How many steps of each kind run at once. */
export interface Concurrency {
  readonly cpuBound: number;
  readonly real: number;
}

/** Runs all CPU-bound steps, and then the steps with real servers, so that the two kinds never compete. */
export async function schedule<T>(
  steps: readonly Step[],
  concurrency: Concurrency,
  run: (step: Step) => Promise<T>,
): Promise<readonly T[]> {
  const [cpuBound, real] = [steps.filter((step) => step.real !== true), steps.filter((step) => step.real === true)];
  // Dependencies that were not selected are ignored.
  const unfinished = new Set(steps.map(({ name }) => name));
  const results: T[] = [];
  await runPhase(cpuBound, concurrency.cpuBound);
  await runPhase(real, concurrency.real);
  return results;

  async function runPhase(phase: readonly Step[], limit: number): Promise<void> {
    const queue = new Set(phase);
    const running = new Map<Step, Promise<void>>();
    const start = async (step: Step): Promise<void> => {
      results.push(await run(step));
      unfinished.delete(step.name);
      running.delete(step);
    };
    while (queue.size > 0 || running.size > 0) {
      const ready = [...queue].filter(({ after = [] }) => !after.some((name) => unfinished.has(name)));
      for (const step of ready.slice(0, limit - running.size)) {
        queue.delete(step);
        running.set(step, start(step));
      }
      if (running.size === 0)
        throw new Error(`These steps can never start: ${[...queue].map(({ name }) => name).join(', ')}`);
      await Promise.race(running.values());
    }
  }
}
