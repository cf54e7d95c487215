import { waitKinds } from '../../api/deadlines.ts';
import type { WaitKind } from '../../api/deadlines.ts';
import type { Wait } from '../../api/status-waits.ts';
import { formatMilliTime, parseTime } from '../../ports/wall-time.ts';
import type { Facts, Moment } from './observation.ts';

/** Unfinished work, as one reconcile sees it. */
interface Work {
  readonly kind: WaitKind;
  readonly member?: string;
  readonly goal?: string;
  /** Undefined if it is unknown. */
  readonly remaining?: number | undefined;
  /** It cannot continue before an outage ends or a user releases it. Other conditions report that. */
  readonly isHeld?: boolean;
  /** Milliseconds that it is meant to wait whenever it starts. */
  readonly delay?: number;
  /** The ends of other delays that a user has chosen, given the start of the wait. All in wall milliseconds. */
  readonly expectedUntil?: (since: number) => readonly number[];
}

/** Every deadline has room for a shorter hold, such as an election. Milliseconds. */
const longHold = 300_000;

/**
 * Starts or continues a wait in the status. Only a new goal, a new low of the remaining work, the end of a long hold or an
 * expected delay moves its deadline, so no fault that comes and goes does.
 */
export function continueWait(work: Work, { facts, now }: { readonly facts: Facts; readonly now: Moment }): Wait {
  const { kind, member, goal, isHeld = false, delay = 0, expectedUntil } = work;
  const stored = storedWait(kind, facts, member);
  const since = stored?.since ?? formatMilliTime(now.wall);
  const same = stored?.goal === goal ? stored : undefined;
  const before = same?.remaining ?? Infinity;
  const remaining = Math.min(work.remaining ?? Infinity, before);
  const heldSince = stored?.heldSince ?? formatMilliTime(now.wall);
  const isReleased = !isHeld && now.wall - Number(parseTime(heldSince)) >= longHold;
  const from = same && remaining === before && !isReleased ? countsFrom(kind, same) : now.wall + delay;
  const expected = expectedUntil?.(Number(parseTime(since))) ?? [];
  return {
    kind,
    ...(member !== undefined && { member }),
    since,
    deadline: formatMilliTime(Math.max(from, ...expected) + waitKinds[kind].after),
    ...(goal !== undefined && { goal }),
    ...(remaining < Infinity && { remaining }),
    ...(isHeld && { heldSince }),
  };
}

export function storedWait(kind: WaitKind, { cluster }: Facts, member?: string): Wait | undefined {
  return cluster.status.waits?.find((wait) => wait.kind === kind && wait.member === member);
}

/** The last progress, or the end of the last expected delay. Wall milliseconds. */
export function countsFrom(kind: WaitKind, { deadline }: Wait): number {
  return Number(parseTime(deadline)) - waitKinds[kind].after;
}

/** Milliseconds until the deadline. Negative after it. */
export function timeLeft({ deadline }: Wait, now: Moment): number {
  return Number(parseTime(deadline)) - now.wall;
}

export function isOverdue(kind: WaitKind, waits: readonly Wait[], now: Moment, member?: string): boolean {
  return waits.some((wait) => wait.kind === kind && wait.member === member && timeLeft(wait, now) <= 0);
}

/** `10 minutes` */
export function describeDeadline(kind: WaitKind): string {
  return `${waitKinds[kind].after / 60_000} minutes`;
}
