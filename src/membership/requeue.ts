import type { Assessment } from './assess/assessment.ts';
import { delayElapsed, noHeartbeat } from './checks/delay-checks.ts';
import { removalChecks } from './checks/removal-checks.ts';
import { intentToRemove } from './model/action.ts';
import type { Context } from './state/context.ts';
import type { PredictedRemoval, Unsettled } from './state/memory.ts';
import type { InFlight } from './state/removal-progress.ts';
import { isCumulative, longestSilence } from './state/signs-of-life.ts';
import { silenceTimerOf } from './state/silence-timers.ts';
import { byRemovalOrder, memberTargets, recordedTargets } from './state/target.ts';
import type { Target } from './state/target.ts';
import { stallAfter } from './diagnose/conditions/progress.ts';
import { unservedAt } from './diagnose/conditions/serving.ts';
import { staleClaimGrace } from './views/cluster-state.ts';

/** A wait that ends this shortly before a predicted removal gets no reconcile of its own. Milliseconds. */
const skipWindow = 5000;
/** A problem is polled again after a quarter of its age, within these bounds. Milliseconds. */
const soonest = 250;
const latest = 15_000;
/** The bounds for a removal that is being verified, until its request expires. */
const verifySoonest = 20;
const verifyLatest = 2000;

/** The next time at which something can change without an event, in monotonic milliseconds. Always later than now. */
export function requeueAt(
  context: Context,
  assessments: readonly Assessment[],
  planned: readonly (number | undefined)[] = [],
): number {
  const now = context.now.monotonic;
  const { settings, removalProgress, memory } = context;
  // Round up: a timer that accumulates fractions may fire slightly early.
  const due = Math.ceil(memory.predictedRemoval?.at ?? Infinity);
  const waitEnds = [
    ...assessments
      .map(({ refusal }) => refusal.until)
      .filter((until) => until !== undefined)
      .map((until) => (until > now ? until : now + soonest)),
    ...[...memory.absenceTimers.values(), ...memory.silenceTimers.values()].map(({ since }) => since + settings.delay),
  ];
  const moments = [
    now + settings.pollInterval,
    ...waitEnds.filter((at) => Math.ceil(at) < due - skipWindow || at > due),
    ...planned.filter((at) => at !== undefined),
    ...[...memory.staleClaims.values()].map((since) => since + staleClaimGrace),
    ...[...memory.failures.values()].map(({ firstAt }) => firstAt + stallAfter),
    ...(removalProgress.kind === 'inFlight'
      ? [removalProgress.until, now + pacedVerification(removalProgress, now)]
      : []),
    ...(memory.unsettled ? [now + pauseFor(memory.unsettled, context)] : []),
    ...nextReports(context),
    now + unservedAt(context) - context.now.wall,
  ];
  return Math.min(Math.max(due, now + 1), ...moments.filter((at) => at > now && (at < due - batchWindow || at > due)));
}

/** Whether anything but the regular poll is scheduled, however far ahead. */
export function hasTimer(
  context: Context,
  assessments: readonly Assessment[],
  planned: readonly (number | undefined)[],
): boolean {
  const settings = { ...context.settings, pollInterval: Infinity };
  return requeueAt({ ...context, settings }, assessments, planned) < Infinity;
}

function pauseFor({ since, awaitsPods }: Unsettled, context: Context): number {
  return awaitsPods ? latest : paced(context.now.monotonic - since, shortestPause(context), latest);
}

/** A store without a leader, or with a member that is catching up, is busy already. Evacuations make members catch up. */
function shortestPause({ traits: { pauseUnderStrain = soonest }, state, raft, memory }: Context): number {
  const isCatchingUp = !memory.evacuations && raft.views.some(({ view }) => view.replicas?.isCurrent === false);
  return !state.leader || isCatchingUp ? pauseUnderStrain : soonest;
}

function paced(age: number, least: number, most: number): number {
  return Math.min(Math.max(age / 4, least), most);
}

function pacedVerification({ attempt, until }: InFlight, now: number): number {
  return paced(now - (attempt.sentAt ?? attempt.seenAt), verifySoonest, now < until ? verifyLatest : latest);
}

/** The time before and after a break counts only from report to report, so a store in trouble is polled this often. */
const troubledInterval = longestSilence / 2;

/** When the leader must report on each absent member again, so that its silence timer runs. */
function nextReports(context: Context): readonly number[] {
  const { memory, state, settings, traits, now } = context;
  if (memory.absenceTimers.size === 0) return [];
  if (!state.leader) return [now.monotonic + troubledInterval];
  const hasFailed = state.leader.view.recordsError !== undefined;
  return recordedTargets(context).flatMap((target) => {
    if (!memory.absenceTimers.has(target.absenceKey) || !memory.awake) return [];
    if (hasFailed) return now.monotonic + troubledInterval;
    const timer = silenceTimerOf(target, memory);
    if (!timer) return now.monotonic + soonest;
    const end = timer.since + settings.delay;
    if (timer.wasInterrupted && now.monotonic < end) return now.monotonic + troubledInterval;
    const next = now.monotonic + longestSilence;
    // After the delay, a missed election costs less than polling a blocked member's store forever.
    return next >= end && isCumulative(timer.report, traits) ? [] : next;
  });
}

/** Members that become due this close together are taken in removal order. Milliseconds. */
const batchWindow = 100;

/**
 * The member to remove after `chosen`, if it waits only for the removal delay or for its heartbeats to stop. This lets
 * the reconciler skip the cached poll and go straight to confirmation, where every check runs again on uncached reads.
 */
export function predictRemoval(chosen: Target | undefined, context: Context): PredictedRemoval | undefined {
  if (context.memory.absenceTimers.size === 0) return undefined;
  const waiting = memberTargets(context)
    .filter(({ id, absenceKey }) => id !== chosen?.id && context.memory.absenceTimers.has(absenceKey))
    .map((target) => ({ target, at: dueAt(target, context) }))
    .filter(({ at }) => at < Infinity);
  const earliest = Math.min(...waiting.map(({ at }) => at));
  const [next] = waiting
    .filter(({ at }) => at <= earliest + batchWindow)
    .toSorted((a, b) => byRemovalOrder(context)(a.target, b.target));
  if (!next) return undefined;
  return { intent: intentToRemove(next.target), at: next.at, after: chosen?.id };
}

/** When the checks that wait only for time will pass. Infinity if another check fails, or the time is unknown. */
function dueAt(target: Target, context: Context): number {
  const waits = [delayElapsed, noHeartbeat].map((check) => check(target, context));
  const isOnlyWaiting = waits.every((refusal) => refusal === undefined || refusal.reason === 'Settling');
  const others = removalChecks.filter(([, check]) => check !== delayElapsed && check !== noHeartbeat);
  if (!isOnlyWaiting || others.some(([, check]) => check(target, context) !== undefined)) return Infinity;
  return Math.max(context.now.monotonic, ...waits.map((refusal) => (refusal ? (refusal.until ?? Infinity) : 0)));
}
