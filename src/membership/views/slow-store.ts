import type { Reading } from '../model/evidence.ts';
import { problem } from './no-leader.ts';
import type { Problem } from './no-leader.ts';

/** Milliseconds for all reads of the store: the 3 s fence, less 1 s to write the record. */
const readBudget = 2000;
/** If no response took this long, the time went elsewhere, for example into waiting for a pod that hangs. Milliseconds. */
const slowResponse = 400;

/** Reports a store whose pods respond, but too slowly for any action to pass the fence. */
export function slowStore(readings: readonly Reading[]): Problem | undefined {
  const responses = readings.filter(({ result }) => result.kind === 'view');
  const [slowest] = responses.toSorted((a, b) => durationOf(b) - durationOf(a));
  if (!slowest || durationOf(slowest) < slowResponse) return undefined;
  const start = Math.min(...responses.map(({ askedAt }) => askedAt));
  const total = Math.max(...responses.map(({ answeredAt }) => answeredAt)) - start;
  if (total < readBudget) return undefined;
  // A new reason would make the status unreadable to older versions after a rollback.
  return problem(
    'AdminUnreachable',
    `The store is too slow: reading its members took ${seconds(total)}, and pod ${slowest.pod} alone took ` +
      `${seconds(durationOf(slowest))}. The operator acts only on reads that complete within ${seconds(readBudget)}. ` +
      'Check the load on the store, the network latency, and whether the operator is CPU-throttled.',
  );
}

function durationOf({ askedAt, answeredAt }: Reading): number {
  return answeredAt - askedAt;
}

function seconds(milliseconds: number): string {
  return `${Math.round(milliseconds / 100) / 10}s`;
}
