import { availableParallelism } from 'node:os';

import { duration } from './processor-time.ts';
import type { Result } from './step.ts';

/** Where the table of the last run is: `make test-times` shows it. */
export const timesFile = 'dist/test-times.txt';

/** Where the time went: a line a step, the one that took most processor time first. */
export function timesOf(results: readonly Result[], elapsed: number): string {
  const processor = results.reduce((sum, result) => sum + result.processor, 0);
  const cores = availableParallelism();
  const sorted = results.toSorted((a, b) => b.processor - a.processor);
  const rows = [
    ['processor', 'wall', 'step'],
    ...sorted.map((result) => [duration(result.processor), duration(result.elapsed), result.name]),
    [duration(processor), duration(elapsed), `total: ${cores} CPUs, ${busy(processor, elapsed, cores)} busy`],
  ];
  return rows
    .map(([first = '', second = '', name]) => `${first.padStart(13)} ${second.padStart(13)}  ${name}`)
    .join('\n');
}

function busy(processor: number, elapsed: number, cores: number): string {
  return `${Math.round((100 * processor) / (elapsed * cores))} %`;
}
