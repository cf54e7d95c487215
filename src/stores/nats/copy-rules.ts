/**
 * Whether two copies of a stream are equal, or one lacks messages of the other. Servers are never read at the same moment,
 * and each applies acknowledgements and expiry by itself, so under traffic only a series of reads can show either.
 */
import { z } from 'zod';

import { parseTime } from '../../ports/wall-time.ts';

export const stateSchema = z.object({
  messages: z.number().default(0),
  bytes: z.number().default(0),
  first_seq: z.number().default(0),
  last_seq: z.number().default(0),
  first_ts: z.string().optional(),
});
export type State = z.output<typeof stateSchema>;

/** The states of one copy, the oldest first. */
export type CopyStates = readonly [State, ...State[]];

/** What may delete the messages of a stream. */
export interface StreamRetention {
  readonly config: Readonly<Record<string, unknown>>;
  /** A server's time at the first read. */
  readonly now: string | undefined;
}

/**
 * Whether the copies were read in the same state. Under traffic, it suffices that each has passed where the other began,
 * and that both always had the same number of gaps, or of messages.
 */
export function areEqual(one: CopyStates, other: CopyStates, { config }: StreamRetention): boolean {
  if (one.some((state) => other.some((each) => isSame(state, each)))) return true;
  if ([one, other].every((series) => series.at(-1)?.messages === 0)) return true;
  if (![one, other].every(isExact) || !hasPassed(one, other) || !hasPassed(other, one)) return false;
  const isConstant = (measure: (state: State) => number) => new Set([...one, ...other].map(measure)).size === 1;
  // A size limit gives a copy with a gap as many messages as the others.
  return isConstant(gapsIn) || (isConstant(({ messages }) => messages) && !dropsOldest(config));
}

function isSame(one: State, other: State): boolean {
  return one.messages === other.messages && one.last_seq === other.last_seq && startOf(one) === startOf(other);
}

function hasPassed(copy: CopyStates, other: CopyStates): boolean {
  return hasReached(copy, other) && copy.some((state) => startOf(state) >= startOf(other[0]));
}

/** Whether `short` has seemed to lack messages of `fuller` in all these reads. */
export function seemsToLack(short: CopyStates, fuller: CopyStates, retention: StreamRetention): boolean {
  if (fuller[0].messages === 0 || ![short, fuller].every(isExact)) return false;
  if (hasGapInsteadOfNewer(short, fuller, retention)) return true;
  if (isExpiring(short[0], fuller[0], retention) || isTrimmed(short, fuller, retention)) return false;
  return hasMoreDeleted(short, fuller) || hasFewer(short, fuller, retention);
}

/** Whether lag does not explain what `seemsToLack` found. A copy that is behind has not applied the same deletions either. */
export function isConfirmed(short: CopyStates, fuller: CopyStates, retention: StreamRetention): boolean {
  if (!hasReached(fuller, short)) return false;
  if (hasMoreDeleted(short, fuller)) return true;
  if (hasFewer(short, fuller, retention)) return hasReached(short, fuller);
  // A copy that is not behind cannot begin earlier, unless it has kept other messages.
  return short.some((own) => fuller.some((each) => own.last_seq >= each.last_seq && own.first_seq < each.first_seq));
}

/** A fuller copy that is stuck, as on a full volume, needs the restart that a suspicion would hold. */
export function isCatchingUp(fuller: CopyStates, short: CopyStates): boolean {
  return !hasReached(fuller, short) && fuller.some(({ last_seq }) => last_seq > fuller[0].last_seq);
}

/** Whether `short` lacks more than all the messages of `fuller` up to the sequence number `consumed`. */
export function lacksMoreThan(consumed: number, short: CopyStates, fuller: CopyStates): boolean {
  const explained = (state: State) => absentFrom(state) + Math.max(consumed - state.first_seq + 1, 0);
  return fuller.every((state) => explained(state) < absentFrom(short[0]));
}

/** A deleted message never returns, so a copy that only lags soon has as many deleted as the other had at first. */
function hasMoreDeleted(short: CopyStates, fuller: CopyStates): boolean {
  return fuller.every((state) => absentFrom(state) < absentFrom(short[0]));
}

/** For constant deletion, as in a busy KV bucket. It is sound only while every deletion is an entry of the stream's log. */
function hasFewer(short: CopyStates, fuller: CopyStates, retention: StreamRetention): boolean {
  const { retention: policy, allow_msg_ttl } = retention.config;
  const isLogged = policy === 'limits' && !allow_msg_ttl && !mayBeDue(fuller[0], retention);
  return isLogged && short.every(({ messages }) => fuller.every((state) => messages < state.messages));
}

/** The share of `max_bytes` above which the oldest messages may have been dropped for a large one. */
const nearlyFull = 0.8;

/** In a full stream, a copy that has lost messages has room to keep older ones, so its count shows nothing. */
function hasGapInsteadOfNewer(short: CopyStates, fuller: CopyStates, retention: StreamRetention): boolean {
  const { config } = retention;
  if (config['retention'] !== 'limits' || !dropsOldest(config) || mayBeDue(short[0], retention)) return false;
  const { messages, bytes } = fuller[0];
  const isFull = messages >= limitOf(config['max_msgs']) || bytes >= nearlyFull * limitOf(config['max_bytes']);
  return isFull && short.every((own) => fuller.every((each) => gapsIn(own) > gapsIn(each)));
}

/** How many messages of average size may still fit into a stream that has just dropped a larger one. */
const spareMessages = 4;

/** Whether `max_bytes` explains why a copy without gaps has dropped old messages that a copy with a gap has kept. */
function isTrimmed(copy: CopyStates, other: CopyStates, retention: StreamRetention): boolean {
  const [first] = copy;
  const room = limitOf(retention.config['max_bytes']) - first.bytes;
  const isFull = room < (spareMessages * first.bytes) / first.messages;
  return isFull && gapsIn(first) === 0 && hasGapInsteadOfNewer(other, copy, retention);
}

function dropsOldest({ discard, max_msgs, max_bytes }: StreamRetention['config']): boolean {
  return discard !== 'new' && Math.min(limitOf(max_msgs), limitOf(max_bytes)) < Infinity;
}

/** NATS writes -1 or 0 for no limit. */
function limitOf(setting: unknown): number {
  return typeof setting === 'number' && setting > 0 ? setting : Infinity;
}

/** Whether `copy` has since received everything that `other` had at the first read. */
function hasReached(copy: CopyStates, other: CopyStates): boolean {
  return copy.some(({ last_seq }) => last_seq >= other[0].last_seq);
}

/** Milliseconds by which the clocks and the expiry timers of two servers may differ. */
const expiryMargin = 60_000;

/** Whether `max_age` explains the difference: only the oldest messages are missing, and they are due. */
function isExpiring(short: State, fuller: State, retention: StreamRetention): boolean {
  const left = timeLeft(fuller, retention);
  const isExempt = left <= -expiryMargin && retention.config['allow_msg_ttl'] === true;
  return gapsIn(short) <= gapsIn(fuller) && left < expiryMargin && !isExempt;
}

function mayBeDue(state: State, retention: StreamRetention): boolean {
  const left = timeLeft(state, retention);
  return Number.isNaN(left) || left < expiryMargin;
}

/** Milliseconds until `max_age` deletes the oldest message. NaN if its age is unknown. */
function timeLeft({ first_ts }: State, { config, now }: StreamRetention): number {
  const nanoseconds = limitOf(config['max_age']);
  return nanoseconds === Infinity ? Infinity : timeOf(first_ts) + nanoseconds / 1e6 - timeOf(now);
}

function timeOf(text = ''): number {
  return parseTime(text) ?? NaN;
}

function isExact([{ last_seq }]: CopyStates): boolean {
  return Number.isSafeInteger(last_seq);
}

/** How many sequence numbers up to its last have no message. */
function absentFrom({ last_seq, messages }: State): number {
  return last_seq - messages;
}

/** The same between its first and its last. */
function gapsIn(state: State): number {
  return absentFrom(state) - startOf(state) + 1;
}

/** An empty copy has no first message. */
function startOf({ messages, first_seq, last_seq }: State): number {
  return messages === 0 ? last_seq + 1 : first_seq;
}
