/**
 * Whether one copy of a stream lacks messages of another. Servers are never read at the same moment, and each applies
 * acknowledgements and expiry by itself, so only a series of reads can show that.
 */
import { z } from 'zod';

import { parseTime } from '../../ports/wall-time.ts';

export const stateSchema = z.object({
  messages: z.number().default(0),
  first_seq: z.number().default(0),
  last_seq: z.number().default(0),
  first_ts: z.string().optional(),
});
export type State = z.output<typeof stateSchema>;

/** The states of one copy, the oldest first. */
export type Series = readonly [State, ...State[]];

type Config = Readonly<Record<string, unknown>>;

/**
 * Whether `short` has lacked messages of `fuller` in all these reads. Once false, it stays false with further reads.
 *
 * A deleted message never returns, so a copy that only lags soon has as many gaps as the other had at first. Constant
 * deletion, as in a busy KV bucket, hides a loss from that test, so the numbers of messages are compared too. That is sound
 * only where every deletion is an entry of the stream's own log.
 */
export function lacks(short: Series, fuller: Series, config: Config): boolean {
  if (![short[0], fuller[0]].every(({ last_seq }) => Number.isSafeInteger(last_seq))) return false;
  if (hasMoreGaps(short, fuller)) return true;
  const isLogged = config['retention'] === 'limits' && !config['max_age'] && !config['allow_msg_ttl'];
  return isLogged && short.every(({ messages }) => fuller.every((state) => messages < state.messages));
}

/** No lag of `short` explains this. */
export function hasMoreGaps(short: Series, fuller: Series): boolean {
  return fuller.every((state) => absentFrom(state) < absentFrom(short[0]));
}

/** Whether `copy` has since received everything that `other` had at the first read. */
export function hasReached(copy: Series, other: Series): boolean {
  return copy.some(({ last_seq }) => last_seq >= other[0].last_seq);
}

export function isAdvancing(copy: Series): boolean {
  return copy.some(({ last_seq }) => last_seq > copy[0].last_seq);
}

/** Milliseconds by which the clocks and the expiry timers of two servers may differ. */
const expiryMargin = 60_000;

/** Whether `max_age` explains the difference: only the oldest messages are missing, and they are due at `now`. */
export function isExpiring(short: State, fuller: State, config: Config, now: string | undefined): boolean {
  const { max_age: nanoseconds, allow_msg_ttl: mayNeverExpire } = config;
  if (typeof nanoseconds !== 'number' || nanoseconds <= 0 || gapsIn(short) > gapsIn(fuller)) return false;
  const left = timeOf(fuller.first_ts) + nanoseconds / 1e6 - timeOf(now);
  return left < expiryMargin && (left > -expiryMargin || mayNeverExpire !== true);
}

function timeOf(text = ''): number {
  return parseTime(text) ?? NaN;
}

/** How many sequence numbers up to its last have no message. */
function absentFrom({ last_seq, messages }: State): number {
  return last_seq - messages;
}

/** The same between its first and its last. */
function gapsIn(state: State): number {
  return state.messages === 0 ? 0 : absentFrom(state) - state.first_seq + 1;
}
