import { newMemory } from '../../../../src/membership/state/memory.ts';
import type { Memory } from '../../../../src/membership/state/memory.ts';
import type { RemovalAttempt as KnownFlight } from '../../../../src/membership/state/removal-progress.ts';
import { podName } from '../../../../src/membership/model/observation.ts';
import { ordinalKey } from '../../../../src/membership/state/absence-timers.ts';
import type { AbsenceTimer } from '../../../../src/membership/state/absence-timers.ts';
import type { SilenceTimer } from '../../../../src/membership/state/silence-timers.ts';
import type { Flight, State } from './state.ts';

/** The operator's memory, in the form that a state keeps. */
export interface CompactMemory extends Pick<State, 'absenceTimers' | 'flight' | 'isVerified' | 'failures'> {
  /** The DELETE that this process sent is no longer in flight. */
  readonly hasResponse: boolean;
}

export const clusterUid = 'cluster-uid';
export const setUid = 'set-uid';
export const tick = 10_000;
/**
 * The monotonic time at which the poll starts. It is the same in every decision, because states have no absolute time.
 */
export const pollStart = 100_000;
/** When the decision is made. */
export const decisionTime = pollStart + 10;
/** `startedAt` of `status.removal`. */
export const startedAt = '2027-01-01T00:00:00.000Z';

/** The state of an ordinal's absence timer and of its member's silence timer. A digit means absent since an earlier tick. */
export const timerCodes = {
  present: '-',
  justAbsent: 'y',
  unreported: '0',
  /** The delay began in this tick. */
  justSilent: '1',
  /** The delay has elapsed. So it has in the codes below. */
  silent: '2',
  reportedByFormerLeader: '3',
  justReportedByNewLeader: '4',
  /** The leader has a newer heartbeat timestamp than it last reported. */
  outdated: '5',
} as const;

const absentSince = decisionTime - 2 * tick;

export function expandTimers(absenceTimers: string): ReadonlyMap<string, AbsenceTimer> {
  const compact = new Map<string, AbsenceTimer>();
  for (const [ordinal, seen] of Array.from(absenceTimers).entries()) {
    if (seen === '-') continue;
    const since = seen === timerCodes.justAbsent ? decisionTime : absentSince;
    compact.set(ordinalKey('arc', ordinal), { pod: podName('arc', ordinal), set: 'arc', setUid, ordinal, since });
  }
  return compact;
}

/** Keeps the codes of the timers in `remaining`, and clears the others. */
export function keepTimers(codes: string, remaining: ReadonlyMap<string, unknown>): string {
  return Array.from(codes)
    .map((seen, ordinal) => (remaining.has(ordinalKey('arc', ordinal)) ? seen : '-'))
    .join('');
}

/**
 * Expands to the operator's `Memory`. `leader` is the leader that made the reports. The store has always been awake, and
 * reports never leave a gap, which allows every removal that the operator could make.
 */
export function expandMemory(
  compact: CompactMemory,
  removal: number | undefined,
  { leader, hasHeartbeats }: { readonly leader: number; readonly hasHeartbeats: boolean },
): Memory {
  const { absenceTimers, failures } = compact;
  const silenceTimers = Array.from(absenceTimers).flatMap((code, ordinal) =>
    /[1-5]/.test(code) ? [[podName('arc', ordinal), expandSilence(code, leader, hasHeartbeats)] as const] : [],
  );
  const failed = Array.from(failures).flatMap((code, ordinal) => {
    const backoffUntil = decisionTime + Math.max(Number(code) - 1, 0) * tick;
    return code === '0'
      ? []
      : [[podName('arc', ordinal), { count: 1, firstAt: 0, backoffUntil, startedAt: 'an earlier one' }] as const];
  });
  return {
    ...newMemory(clusterUid, 0, 0),
    absenceTimers: expandTimers(absenceTimers),
    silenceTimers: new Map(silenceTimers),
    awake: { since: 0, leadership: { id: '', since: 0 } },
    failures: new Map(failed),
    attempt: removal === undefined ? undefined : expandFlight(podName('arc', removal), compact),
  };
}

function expandSilence(code: string, leader: number, hasHeartbeats: boolean): SilenceTimer {
  const [thisTick, lastTick] = [pollStart + 5, pollStart + 5 - tick];
  const isNew = code === timerCodes.justSilent || code === timerCodes.justReportedByNewLeader;
  const respondedAt = isNew ? thisTick : lastTick;
  const isFormer = code === timerCodes.reportedByFormerLeader;
  return {
    since: code === timerCodes.justSilent ? thisTick : lastTick,
    observed: 0,
    resumedAt: undefined,
    wasInterrupted: false,
    absentSince,
    heardAt: undefined,
    outlivedIfGoneBy: undefined,
    isMember: true,
    report: {
      podUid: podName('uid', leader),
      stamps: new Map(),
      leadership: isFormer ? 'former' : `${podName('uid', leader)}/${podName('arc', leader)}/${term}`,
      record: { lastHeard: code === timerCodes.outdated && hasHeartbeats ? outdated : current },
      queriedAt: respondedAt - 1,
      respondedAt,
      firstAt: respondedAt,
      unchangedSince: respondedAt,
    },
  };
}

export const term = 2n;
/**
 * The heartbeat timestamp that the leader now has for a member. Responses from before that heartbeat have `outdated`.
 */
export const current = 'current';
const outdated = 'outdated';

function expandFlight(member: string, { flight, isVerified, hasResponse }: CompactMemory): KnownFlight | undefined {
  const proof = isVerified
    ? { member, startedAt, finishedAt: startedAt, result: 'Removed' as const, answer: '', evidence: '' }
    : undefined;
  const known = { member, startedAt, response: undefined, proof };
  const sent = (at: number) => ({ ...known, seenAt: at, sentAt: at, isOver: hasResponse });
  const found = (at: number) => ({ ...known, seenAt: at, sentAt: undefined, isOver: false });
  switch (flight) {
    case 'none':
    case 'unseen':
      return undefined;
    case 'sent':
      return sent(pollStart);
    case 'sent before':
      return sent(pollStart - tick);
    case 'found':
      return found(decisionTime);
    case 'found before':
      return found(decisionTime - tick);
    case 'overdue':
      return found(decisionTime - 3 * tick);
  }
}

export function compactMemory(memory: Memory, before: CompactMemory): Omit<CompactMemory, 'hasResponse'> {
  const { failures, attempt } = memory;
  return {
    absenceTimers: Array.from(before.absenceTimers)
      .map((code, ordinal) => compactTimers(memory, ordinal, code))
      .join(''),
    flight: compactFlight(attempt),
    isVerified: attempt?.proof !== undefined,
    failures: Array.from(before.failures)
      .map((_, ordinal) => {
        const failure = failures.get(podName('arc', ordinal));
        return failure
          ? String(1 + Math.min(Math.max(Math.ceil((failure.backoffUntil - decisionTime) / tick), 0), 2))
          : '0';
      })
      .join(''),
  };
}

function compactTimers({ absenceTimers, silenceTimers }: Memory, ordinal: number, before: string): string {
  const absenceTimer = absenceTimers.get(ordinalKey('arc', ordinal));
  if (!absenceTimer) return timerCodes.present;
  if (absenceTimer.since > absentSince) return timerCodes.justAbsent;
  const timer = silenceTimers.get(podName('arc', ordinal));
  if (!timer) return timerCodes.unreported;
  // There was no report, or only a late one, whose timestamps the model does not keep.
  if (timer.report.queriedAt < pollStart) return before;
  if (timer.since > pollStart) return timerCodes.justSilent;
  return timer.report.unchangedSince > pollStart ? timerCodes.justReportedByNewLeader : timerCodes.silent;
}

function compactFlight(flight: KnownFlight | undefined): Flight {
  if (!flight) return 'none';
  const ticks = Math.floor((decisionTime - (flight.sentAt ?? flight.seenAt)) / tick);
  if (ticks >= 2) return 'overdue';
  if (flight.sentAt !== undefined) return ticks === 1 ? 'sent before' : 'sent';
  return ticks === 1 ? 'found before' : 'found';
}
