import { formatTime, parseTime } from '../../ports/wall-time.ts';
import type { Refusal } from '../checks/refusal.ts';
import type { Moment } from '../model/moment.ts';

/**
 * When time alone ends a wait; undefined: something else does. `before` is what was told last: two clocks never agree to the
 * millisecond, and a time that is only a moment off is not worth a write.
 */
export function endOfWait(
  { verdict, until }: Refusal,
  { wall, monotonic }: Moment,
  before: string | undefined,
): string | undefined {
  if (verdict !== 'Waiting' || until === undefined) return undefined;
  const end = wall + until - monotonic;
  const known = before === undefined ? undefined : parseTime(before);
  return known !== undefined && Math.abs(known - end) <= 2000 ? before : formatTime(end);
}
