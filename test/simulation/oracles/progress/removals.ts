import type { Span } from '../absences/spans.ts';
import type { OpenWork } from './work.ts';

// Milliseconds.

/** A shorter healthy period is part of the break around it. */
const shortestPeriod = 30_000;
/** What a break may cost beyond its own length. */
const costOfBreak = 30_000;
/** For noticing the absence, and for the requests that remove every dead member. */
const handling = 5_000;

/** L5: says why a dead member should be gone by now, given the healthy periods since it died. */
export function lateRemoval({ what, since }: OpenWork, healthy: readonly Span[], delay: number): string | undefined {
  const long = healthy.filter(({ from, to }) => to - from >= shortestPeriod);
  const resumed = long.filter(({ from }) => from > since);
  const total = lengthOf([...healthy.filter(({ from }) => from === since), ...resumed]);
  const isLate =
    total > delay + handling + resumed.length * costOfBreak || lengthOf(long) > Math.max(2 * delay, 60_000);
  if (!isLate) return undefined;
  return `${what} for ${Math.round(total / 1000)} s of health and ${resumed.length} breaks, with a delay of ${delay / 1000} s`;
}

function lengthOf(spans: readonly Span[]): number {
  return spans.reduce((sum, { from, to }) => sum + to - from, 0);
}
