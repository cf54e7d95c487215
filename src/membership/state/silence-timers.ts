import type { StoredSilence } from '../../api/status-members.ts';
import type { Facts, Moment, PodOrdinal } from '../model/observation.ts';
import type { StoreTraits } from '../model/store-traits.ts';
import type { Settings } from '../model/settings.ts';
import type { ClusterState } from '../views/cluster-state.ts';
import type { PodView } from '../views/leadership.ts';
import type { RaftState } from '../views/raft-state.ts';
import { ordinalKey } from './absence-timers.ts';
import type { AbsenceTimers } from './absence-timers.ts';
import { longestGap } from './awake.ts';
import type { Awake } from './awake.ts';
import { contactIn, isCumulative, longestSilence, reportOn } from './signs-of-life.ts';
import type { Contact, LeaderReport } from './signs-of-life.ts';
import { restoredSilence, storedSilenceOf, toStoredSilence } from './stored-silence.ts';

/**
 * Measures the removal delay of one member: how long it has been observed to be absent and silent. A sign of life restarts
 * it. A break pauses it: any time in which the store was not awake, or a sign of life could have been missed. Times are
 * monotonic milliseconds.
 */
export interface SilenceTimer {
  /** When the silence began, moved forward by the length of each break that has ended. */
  readonly since: number;
  /** The silence up to the last report of a verified leader. Undefined if another operator may have led since. */
  readonly observed: number | undefined;
  /** When the last break ended. */
  readonly resumedAt: number | undefined;
  /** Whether there has been a break other than a late first report, which a busy operator causes on a healthy store. */
  readonly wasInterrupted: boolean;
  /** The start of the absence timer that it belongs to. */
  readonly absentSince: number;
  /** The last sign of life during this absence. */
  readonly heardAt: number | undefined;
  /** If its pod was gone by this time, the member has outlived it by the delay that applied when it was heard. */
  readonly outlivedIfGoneBy: number | undefined;
  /** False for a leftover. */
  readonly isMember: boolean;
  readonly report: LeaderReport;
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
  readonly settings: Settings;
  readonly traits: StoreTraits;
  readonly now: Moment;
}

/**
 * Applies the leader's report to the timers of the absent `subjects`. A sole leader whose quorum is not verified shows
 * signs of life too: that quorum may rest on the very member that the operator cannot query.
 */
export function continueSilenceTimers(
  subjects: readonly Subject[],
  { awake, ...timers }: Timers & { readonly awake: Awake | undefined },
  inputs: Inputs,
): SilenceTimers {
  const { leader, claims } = inputs.raft;
  if (!leader || claims.claimants.length > 1 || leader.view.recordsError !== undefined)
    return withoutReport(timers.silenceTimers, inputs);
  // Such a leader may be a stray, so it changes only the timers of the members that it has records of.
  const isVerified = inputs.state.leader !== undefined;
  const continued = new Map(isVerified ? [] : timers.silenceTimers);
  for (const subject of subjects.filter(({ id }) => isVerified || leader.view.records.has(id))) {
    const { since: absentSince, mayBeOlder = false } = timers.absenceTimers.get(subject.absenceKey) ?? {};
    if (absentSince === undefined) continue;
    const before = inheritedTimer(subject, absentSince, timers);
    // A response that was requested before the absence began says nothing about it.
    const timer =
      leader.queriedAt < absentSince
        ? before
        : afterReport(subject, before, { leader, absentSince, mayBeOlder, awake }, inputs);
    if (timer) continued.set(subject.id, timer);
  }
  return continued;
}

/** No silence is observed, but a member can still show that it runs: it may be the leader that cannot be queried. */
function withoutReport(timers: SilenceTimers, inputs: Inputs): SilenceTimers {
  const now = inputs.now.monotonic;
  return new Map(
    [...timers].map(([id, timer]) => [
      id,
      respondsOrLeads(id, inputs) ? { ...timer, since: now, observed: 0, heardAt: now } : timer,
    ]),
  );
}

function respondsOrLeads(id: string, { facts, raft }: Inputs): boolean {
  const isFollowed = raft.views.some(({ view }) => view.leaderId === id && (view.leaderContact ?? 0) < longestSilence);
  return responds(id, facts) || (isFollowed && !raft.leader);
}

function responds(id: string, { readings }: Facts): boolean {
  return readings.some(({ result }) => result.kind === 'view' && result.view.memberId === id);
}

/** A change of `spec.decommission` begins another absence. If the pod has stayed away, what was reported still holds. */
function inheritedTimer(subject: Subject, absentSince: number, timers: Timers): SilenceTimer | undefined {
  const timer = timers.silenceTimers.get(subject.id);
  if (!timer || timer.absentSince === absentSince) return timer;
  const { podOrdinal } = subject;
  const ofPod = podOrdinal && timers.absenceTimers.get(ordinalKey(podOrdinal.set, podOrdinal.ordinal));
  const hasStayedAway = ofPod !== undefined && ofPod.since <= timer.absentSince;
  return hasStayedAway ? { ...timer, absentSince, since: Math.max(timer.since, absentSince), observed: 0 } : undefined;
}

interface Poll {
  readonly leader: PodView;
  readonly absentSince: number;
  readonly mayBeOlder: boolean;
  readonly awake: Awake | undefined;
}

function afterReport(subject: Subject, before: SilenceTimer | undefined, poll: Poll, inputs: Inputs): SilenceTimer {
  const { id } = subject;
  const { leader, absentSince } = poll;
  const { facts, raft, state, settings } = inputs;
  const report = reportOn(id, leader, raft.views, before?.report);
  const contact = contactIn(report, before?.report, absentSince);
  const heardAt = responds(id, facts) ? report.respondedAt : (contact?.latest ?? before?.heardAt);
  const isMember = leader.view.configuration.some((member) => member.id === id);
  // A member that was added after its ordinal became absent does not inherit that time.
  const isNew = before ? isMember && !before.isMember : !wasListed(id, facts);
  const isInterrupted = before
    ? followsBreak(report, before, poll, inputs.traits)
    : beganInBreak(subject, poll, inputs);
  const hasResumed = isInterrupted || (!before && leader.queriedAt - absentSince > longestGap);
  const kept = isNew ? 0 : keptSilence(subject, before, { report, contact }, inputs);
  const start = isNew || hasResumed ? report.respondedAt - kept : (before?.since ?? absentSince);
  const since = Math.max(start, heardAt ?? -Infinity);
  const elapsed = Math.max(report.respondedAt - since, 0);
  return {
    since,
    observed: state.leader ? elapsed : Math.min(kept, elapsed),
    resumedAt: hasResumed ? report.respondedAt : before?.resumedAt,
    wasInterrupted: isInterrupted || before?.wasInterrupted === true,
    absentSince,
    heardAt,
    outlivedIfGoneBy:
      contact?.aliveAfter === undefined ? before?.outlivedIfGoneBy : contact.aliveAfter - settings.delay,
    isMember,
    report,
  };
}

/** The silence before `report` that still counts. */
function keptSilence(
  subject: Subject,
  before: SilenceTimer | undefined,
  { report, contact }: { readonly report: LeaderReport; readonly contact: Contact | undefined },
  inputs: Inputs,
): number {
  if (before && contact) return 0;
  return before?.observed ?? restoredSilence(subject, report, inputs);
}

/** Whether the absence began before this process saw the store awake. */
function beganInBreak(subject: Subject, { absentSince, awake }: Poll, inputs: Inputs): boolean {
  if (!awake || awake.since > absentSince) return true;
  // Only a poll shows a lost disk, so a new operator leader finds it after the store is awake.
  return absentSince - awake.since <= longestGap && storedSilenceOf(subject, inputs) !== undefined;
}

function followsBreak(next: LeaderReport, before: SilenceTimer, poll: Poll, traits: StoreTraits): boolean {
  const { absentSince, awake, mayBeOlder } = poll;
  if (awake && awake.since > before.report.respondedAt) return true;
  // The election that a scale-down itself causes is let pass.
  if (!mayBeOlder && next.queriedAt - absentSince <= longestGap && before.resumedAt === undefined) return false;
  // No report shows what a former leader heard last.
  if (before.report.leadership !== next.leadership) return true;
  const last = before.report;
  const isCovered = isCumulative(last, traits) && isCumulative(next, traits);
  return next.queriedAt - last.respondedAt > longestGap && !isCovered;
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

/** What the status keeps of the member's timer. Until this operator leader has a report, that is its predecessor's record. */
export function silenceToStore(subject: Subject, timers: Timers, inputs: Inputs): StoredSilence | undefined {
  if (!timers.absenceTimers.has(subject.absenceKey)) return undefined;
  const timer = silenceTimerOf(subject, timers);
  if (timer?.observed !== undefined) return toStoredSilence(subject, timer.observed, timer.report, inputs);
  return respondsOrLeads(subject.id, inputs) ? undefined : storedSilenceOf(subject, inputs);
}
