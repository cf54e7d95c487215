import { RecentCache } from './recent-cache.ts';

/**
 * Durations in a spec: whole hours, minutes and seconds, each with its unit (`60s`, `5m`, `1m30s`). Every match is also
 * a Go duration, so CEL's `duration()` accepts it.
 */
export const durationPattern = /^([0-9]{1,5}[hms]){1,3}$/;

const milliseconds: Readonly<Record<string, number>> = { h: 3_600_000, m: 60_000, s: 1_000 };

/** Every request parses the same few durations. */
const parsed = new RecentCache<string, number>(100);

/**
 * Returns milliseconds. Throws a RangeError unless `text` matches `durationPattern`, which a decoded spec guarantees.
 */
export function parseDuration(text: string): number {
  return parsed.get(text, readDuration);
}

function readDuration(text: string): number {
  if (!durationPattern.test(text)) throw new RangeError(`"${text}" is not a duration such as 60s, 5m or 1m30s`);
  return (text.match(/[0-9]+[hms]/g) ?? [])
    .map((part) => Number(part.slice(0, -1)) * (milliseconds[part.slice(-1)] ?? Number.NaN))
    .reduce((sum, part) => sum + part, 0);
}
