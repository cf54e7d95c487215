import { availableParallelism } from 'node:os';

import { duration } from './cpu-time.ts';
import type { Result } from './step.ts';

/** A table with one row for each step, sorted by CPU time. */
export function timesTable(results: readonly Result[], elapsed: number): string {
  const cpu = results.reduce((sum, result) => sum + result.cpu, 0);
  const cores = availableParallelism();
  const utilization = Math.round((100 * cpu) / (elapsed * cores));
  const sorted = results.toSorted((a, b) => b.cpu - a.cpu);
  const rows = [
    ['CPU', 'wall', 'step'],
    ...sorted.map((result) => [duration(result.cpu), duration(result.elapsed), result.name]),
    [duration(cpu), duration(elapsed), `total: ${cores} CPUs, ${utilization} % busy`],
  ];
  return rows
    .map(([first = '', second = '', name]) => `${first.padStart(13)} ${second.padStart(13)}  ${name}`)
    .join('\n');
}
