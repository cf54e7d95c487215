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
  /** The ends of the delays that a user has chosen, given the start of the wait. All in wall milliseconds. */
  readonly expectedUntil?: (since: number) => readonly number[];
}

/**
 * Starts or continues a wait in the status. Only a new goal, a new low of the remaining work or an expected delay moves its
 * deadline, so no fault that comes and goes does.
 */
export function continueWait(work: Work, { facts, now }: { readonly facts: Facts; readonly now: Moment }): Wait {
  const { kind, member, goal, expectedUntil } = work;
  const stored = storedWait(kind, facts, member);
  const since = stored?.since ?? formatMilliTime(now.wall);
  const same = stored?.goal === goal ? stored : undefined;
  const before = same?.remaining ?? Infinity;
  const remaining = Math.min(work.remaining ?? Infinity, before);
  const from = same && remaining === before ? countsFrom(kind, same) : now.wall;
  const expected = expectedUntil?.(Number(parseTime(since))) ?? [];
  return {
    kind,
    ...(member !== undefined && { member }),
    since,
    deadline: formatMilliTime(Math.max(from, ...expected) + waitKinds[kind].after),
    ...(goal !== undefined && { goal }),
    ...(remaining < Infinity && { remaining }),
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
