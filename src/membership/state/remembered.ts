import { limits } from '../../api/limits.ts';
import { parseTime } from '../../ports/wall-time.ts';
import type { Finished } from '../model/records.ts';

/** The hourly budget looks back so far. Milliseconds. */
export const hour = 3_600_000;

/**
 * When a removal was sent, by wall time, if that was within the last hour. A time in the future counts, and one that cannot be
 * read counts as now.
 */
export function recentStart({ startedAt }: Pick<Finished, 'startedAt'>, wall: number): number | undefined {
  const at = parseTime(startedAt) ?? wall;
  return at > wall - hour ? at : undefined;
}

/**
 * The finished removals that a status has room for. The hourly budget goes by them: room is made by one that is too old to
 * count, else by one of a member without a vote, which no voter waits for.
 */
export function remembered(removals: readonly Finished[], wall: number): Finished[] {
  if (removals.length <= limits.removals) return [...removals];
  const known = removals.slice(0, -1);
  const old = known.findIndex((removal) => recentStart(removal, wall) === undefined);
  const spare = old >= 0 ? old : known.findIndex(({ suffrage }) => suffrage === 'Nonvoter');
  return removals.toSpliced(Math.max(spare, 0), 1);
}
