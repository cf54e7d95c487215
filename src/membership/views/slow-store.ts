import type { Reading } from '../model/evidence.ts';
import type { Facts } from '../model/observation.ts';
import { problem } from './no-leader.ts';
import type { Problem } from './no-leader.ts';

/** Milliseconds for all reads of the store: the 3 s fence, less 1 s to write the record. */
const readBudget = 2000;
/** If no response took this long, the time went elsewhere, for example into waiting for a pod that hangs. Milliseconds. */
const slowResponse = 400;

/**
 * Reports a store whose pods respond, but too slowly for any action to pass the fence. The time counts until `now`, as it does
 * for the fence and for the age of a live voter's response.
 */
export function slowStore(
  { readings, placement }: Pick<Facts, 'readings' | 'placement'>,
  now: number,
): Problem | undefined {
  const responses = readings.filter(({ result }) => result.kind === 'view');
  const [slowest] = responses.toSorted((a, b) => durationOf(b) - durationOf(a));
  if (!slowest) return undefined;
  const lastResponse = Math.max(...responses.map(({ answeredAt }) => answeredAt));
  // The wait for a pod that failed afterwards is not the slowness of those that responded.
  const end = readings.some(({ answeredAt }) => answeredAt > lastResponse) ? lastResponse : now;
  const total = end - Math.min(...responses.map(({ askedAt }) => askedAt));
  const [part, duration] =
    placement && end - lastResponse > durationOf(slowest)
      ? ['the shard placement', end - lastResponse]
      : [`pod ${slowest.pod}`, durationOf(slowest)];
  if (total < readBudget || duration < slowResponse) return undefined;
  // A new reason would make the status unreadable to older versions after a rollback.
  return problem(
    'AdminUnreachable',
    `The store is too slow: reading its members took ${seconds(total)}, and ${part} alone took ` +
      `${seconds(duration)}. The operator acts only on reads that complete within ${seconds(readBudget)}. ` +
      'Check the load on the store, the network latency, and whether the operator is CPU-throttled.',
  );
}

function durationOf({ askedAt, answeredAt }: Reading): number {
  return answeredAt - askedAt;
}

function seconds(milliseconds: number): string {
  return `${Math.round(milliseconds / 100) / 10}s`;
}
