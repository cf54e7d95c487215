import type { Facts, PodOrdinal, StoreTraits } from '../model/observation.ts';
import type { ClusterState } from '../views/cluster-state.ts';
import type { PodView } from '../views/leadership.ts';
import type { RaftState } from '../views/raft-state.ts';
import { ordinalKey } from './absence-timers.ts';
import type { AbsenceTimers } from './absence-timers.ts';
import { longestGap } from './awake.ts';
import type { Awake } from './awake.ts';
import { contactIn, isCumulative, reportOn } from './signs-of-life.ts';
import type { Report } from './signs-of-life.ts';

/**
 * Measures the removal delay of one member: since when it has been absent and silent without a break, while the store
 * was awake. A sign of life restarts it, and so does a time in which one could have been missed. Times are monotonic
 * milliseconds.
 */
export interface SilenceTimer {
  readonly since: number;
  /** The start of the absence timer that it belongs to. */
  readonly absentSince: number;
  /** The last sign of life during this absence. */
  readonly heardAt: number | undefined;
  /** See `Contact.aliveAfter`. */
  readonly aliveAfter: number | undefined;
  /** False for a leftover. */
  readonly isMember: boolean;
  readonly report: Report;
}

/** By member ID. An absent member has none before the first report on it. */
export type SilenceTimers = ReadonlyMap<string, SilenceTimer>;

/** A member, or its leftover in the store's other records. */
interface Subject {
  readonly id: string;
  readonly absenceKey: string;
  readonly podOrdinal: PodOrdinal | undefined;
}

interface Timers {
  readonly absenceTimers: AbsenceTimers;
  readonly silenceTimers: SilenceTimers;
}

interface Inputs {
  readonly facts: Facts;
  readonly raft: RaftState;
  readonly state: ClusterState;
  readonly traits: StoreTraits;
}

/**
 * Applies the leader's report to the timers of the absent `subjects`. Without a report, no timer changes. A sole leader whose
 * quorum is not verified shows signs of life too: that quorum may rest on the very member that the operator cannot query.
 */
export function continueSilenceTimers(
  subjects: readonly Subject[],
  { awake, ...timers }: Timers & { readonly awake: Awake | undefined },
  inputs: Inputs,
): SilenceTimers {
  const { leader, claims } = inputs.raft;
  if (!leader || claims.claimants.length > 1 || leader.view.recordsError !== undefined) return timers.silenceTimers;
  // Such a leader may be a stray, so it changes only the timers of the members that it has records of.
  const isVerified = inputs.state.leader !== undefined;
  const continued = new Map(isVerified ? [] : timers.silenceTimers);
  for (const subject of subjects.filter(({ id }) => isVerified || leader.view.records.has(id))) {
    const absentSince = timers.absenceTimers.get(subject.absenceKey)?.since;
    if (absentSince === undefined) continue;
    const before = inheritedTimer(subject, absentSince, timers);
    // A response that was requested before the absence began says nothing about it.
    const timer =
      leader.queriedAt < absentSince ? before : afterReport(subject.id, before, { leader, absentSince, awake }, inputs);
    if (timer) continued.set(subject.id, timer);
  }
  return continued;
}

/** A change of `spec.decommission` begins another absence. If the pod has stayed away, what was reported still holds. */
function inheritedTimer(subject: Subject, absentSince: number, timers: Timers): SilenceTimer | undefined {
  const timer = timers.silenceTimers.get(subject.id);
  if (!timer || timer.absentSince === absentSince) return timer;
  const { podOrdinal } = subject;
  const ofPod = podOrdinal && timers.absenceTimers.get(ordinalKey(podOrdinal.set, podOrdinal.ordinal));
  const hasStayedAway = ofPod !== undefined && ofPod.since <= timer.absentSince;
  return hasStayedAway ? { ...timer, absentSince, since: Math.max(timer.since, absentSince) } : undefined;
}

function afterReport(
  id: string,
  before: SilenceTimer | undefined,
  {
    leader,
    absentSince,
    awake,
  }: { readonly leader: PodView; readonly absentSince: number; readonly awake: Awake | undefined },
  { facts, traits }: Inputs,
): SilenceTimer {
  const report = reportOn(id, leader, before?.report);
  const contact = contactIn(report, before?.report, absentSince);
  const responds = facts.readings.some(({ result }) => result.kind === 'view' && result.view.memberId === id);
  const heardAt = responds ? report.respondedAt : (contact?.latest ?? before?.heardAt);
  const isMember = leader.view.configuration.some((member) => member.id === id);
  // A member that was added after its ordinal became absent does not inherit that time.
  const isUnbroken = before
    ? leavesNoGap(before, report, traits) && (before.isMember || !isMember)
    : report.queriedAt - absentSince <= longestGap && wasListed(id, facts);
  const watchedSince = isUnbroken ? (before?.since ?? absentSince) : report.respondedAt;
  return {
    since: Math.max(watchedSince, awake?.since ?? -Infinity, heardAt ?? -Infinity),
    absentSince,
    heardAt,
    aliveAfter: contact?.aliveAfter ?? before?.aliveAfter,
    isMember,
    report,
  };
}

function leavesNoGap({ report: last, absentSince }: SilenceTimer, next: Report, traits: StoreTraits): boolean {
  // No report shows what a former leader heard last. Only an election that the scale-down itself causes is let pass.
  if (last.node !== next.node) return next.queriedAt - absentSince <= longestGap;
  if (next.queriedAt - last.respondedAt <= longestGap) return true;
  return last.leadership === next.leadership && [last, next].every((each) => isCumulative(each, traits));
}

function wasListed(id: string, { cluster: { status } }: Facts): boolean {
  return status.members?.some((row) => row.id === id) === true;
}

/** The timer of the member's current absence. Watch events end an absence, and thereby its silence timer. */
export function silenceTimerOf(
  { id, absenceKey }: Subject,
  { absenceTimers, silenceTimers }: Timers,
): SilenceTimer | undefined {
  const timer = silenceTimers.get(id);
  return timer?.absentSince === absenceTimers.get(absenceKey)?.since ? timer : undefined;
}

/** When the member's removal delay began, or its absence if no leader has reported on it. Undefined if it is not absent. */
export function delayStartOf(subject: Subject, timers: Timers): number | undefined {
  return (silenceTimerOf(subject, timers) ?? timers.absenceTimers.get(subject.absenceKey))?.since;
}
