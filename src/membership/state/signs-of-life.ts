/** What the leader's records say about one member. Times are monotonic milliseconds. */
import type { MemberRecord } from '../model/evidence.ts';
import type { StoreTraits } from '../model/store-traits.ts';
import type { PodView } from '../views/leadership.ts';

/** A member that runs is heard at least this often, so a connection that is idle for longer counts as closed. */
export const longestSilence = 10_000;

/** How old a report of `silentFor` may be, with a margin. */
const reportAge = 2500;

/** A leader's latest record of a member, and how long that leader has been reporting. */
export interface LeaderReport {
  /** The pod that reported. Another pod has other records. */
  readonly podUid: string;
  /** Pod, member and term. The node may have restarted between two, so only reports of one leadership show silence. */
  readonly leadership: string;
  readonly record: MemberRecord | undefined;
  /** The member's stamp on each pod that showed one in this poll, by pod UID. Empty for a stamp that a restart leaves. */
  readonly stamps: ReadonlyMap<string, string>;
  readonly queriedAt: number;
  readonly respondedAt: number;
  /** When the first report of this leadership arrived. */
  readonly firstAt: number;
  /** When the first report with the current heartbeat stamp or byte count arrived. */
  readonly unchangedSince: number;
}

/** Changes with every election, on a store that reports its term. */
export function leadershipOf({ podUid, view }: PodView): string {
  return `${podUid}/${view.memberId}/${view.term}`;
}

export function reportOn(
  id: string,
  leader: PodView,
  views: readonly PodView[],
  last: LeaderReport | undefined,
): LeaderReport {
  const { podUid, view, queriedAt, respondedAt } = leader;
  const leadership = leadershipOf(leader);
  const record = view.records.get(id);
  const previous = last?.leadership === leadership ? last : undefined;
  const isUnchanged = previous !== undefined && (record === undefined || stampOf(record) === stampOf(previous.record));
  return {
    podUid,
    leadership,
    record,
    stamps: stampsOn(id, [...views, leader]),
    queriedAt,
    respondedAt,
    firstAt: previous?.firstAt ?? respondedAt,
    unchangedSince: isUnchanged ? previous.unchangedSince : respondedAt,
  };
}

function stampsOn(id: string, views: readonly PodView[]): LeaderReport['stamps'] {
  const stamps = new Map<string, string>();
  for (const { podUid, view } of views) {
    const stamp = stampOf(view.records.get(id));
    if (stamp !== undefined) stamps.set(podUid, stamp === null || stamp === '0' ? '' : stamp);
  }
  return stamps;
}

/** Stamps are compared only for equality, so only the store's clock matters. */
function stampOf(record: MemberRecord | undefined): string | null | undefined {
  if (record === undefined || 'silentFor' in record) return undefined;
  return 'lastHeard' in record ? record.lastHeard : record.received;
}

/** When the leader heard from a member. */
export interface Contact {
  /** The latest time at which that may have been. */
  readonly latest: number;
  /** The member certainly ran after this time. Undefined if a stale or recreated record could explain the report too. */
  readonly aliveAfter: number | undefined;
}

/** The contact that `report` shows since `absentSince`, if any. `last` is the report before it. */
export function contactIn(
  report: LeaderReport,
  last: LeaderReport | undefined,
  absentSince: number,
): Contact | undefined {
  const { record, queriedAt, respondedAt } = report;
  const previous = last?.leadership === report.leadership ? last : undefined;
  if (record === undefined) return undefined;
  if ('silentFor' in record) return contactByAge(record, report, previous, absentSince);
  if ('isConnected' in record && record.received === undefined)
    return record.isConnected ? { latest: respondedAt, aliveAfter: queriedAt } : undefined;
  if (previous === undefined) return last && contactAcrossElection(report, last);
  if (stampOf(record) === stampOf(previous.record)) return undefined;
  if ('isConnected' in record && stampOf(previous.record) === undefined) return undefined;
  // A joining member is recorded before its first heartbeat, and so is every member when a log is replayed.
  return { latest: respondedAt, aliveAfter: stampOf(record) === null ? undefined : previous.queriedAt };
}

/**
 * Without pre-vote, a member's return causes an election. The contact still shows on any pod that had a stamp in both
 * polls: a leader that won again, or on Arc every node.
 */
function contactAcrossElection({ stamps, respondedAt }: LeaderReport, last: LeaderReport): Contact | undefined {
  const changed = [...stamps].filter(([pod, stamp]) => stamp !== '' && stamp !== (last.stamps.get(pod) ?? stamp));
  if (changed.length === 0) return undefined;
  return { latest: respondedAt, aliveAfter: changed.some(([pod]) => pod === last.podUid) ? last.queriedAt : undefined };
}

type AgeRecord = Extract<MemberRecord, { silentFor: number }>;

/** A new leader may count from the start of its leadership, and a report that is no longer updated repeats one age. */
function contactByAge(
  { silentFor, isPresumed }: AgeRecord,
  { queriedAt, respondedAt, firstAt }: LeaderReport,
  previous: LeaderReport | undefined,
  absentSince: number,
): Contact | undefined {
  const latest = respondedAt - silentFor;
  if (isPresumed || latest < absentSince + reportAge) return undefined;
  const before = previous?.record && 'silentFor' in previous.record ? previous.record.silentFor : silentFor;
  // The previous report has dated this contact. Dating it again would move it as the two clocks drift apart.
  if (previous && silentFor > before && latest < previous.queriedAt - reportAge) return undefined;
  const earliest = queriedAt - silentFor - reportAge;
  return { latest, aliveAfter: silentFor !== before && earliest > firstAt ? earliest : undefined };
}

/** Whether the next report of this leadership will show as much as any number of reports in between. */
export function isCumulative({ record }: LeaderReport, { probesMembers }: Pick<StoreTraits, 'probesMembers'>): boolean {
  const isStateOnly = record !== undefined && 'isConnected' in record && record.received === undefined;
  return probesMembers !== true && !isStateOnly;
}

export type Silence =
  | { readonly kind: 'verified' }
  /** `at` is when another report can decide it. */
  | { readonly kind: 'notYetKnown'; readonly at: number }
  | { readonly kind: 'unsupported' };

/** Whether this leader alone shows that the member has stopped. */
export function silenceIn(report: LeaderReport, heartbeatInterval: number | null): Silence {
  const { record, queriedAt, respondedAt, unchangedSince } = report;
  const unchangedFor = (time: number): Silence =>
    queriedAt >= unchangedSince + time ? { kind: 'verified' } : { kind: 'notYetKnown', at: unchangedSince + time };
  if (record && 'isConnected' in record) {
    if (!record.isConnected) return { kind: 'verified' };
    return record.received === undefined
      ? { kind: 'notYetKnown', at: respondedAt + longestSilence }
      : unchangedFor(longestSilence);
  }
  if (record && 'silentFor' in record) {
    const wait = Math.max(longestSilence - record.silentFor, reportAge / 2);
    return record.silentFor > longestSilence ? { kind: 'verified' } : { kind: 'notYetKnown', at: respondedAt + wait };
  }
  return heartbeatInterval === null ? { kind: 'unsupported' } : unchangedFor(2 * heartbeatInterval);
}

/** Whether a single record shows that the member is in contact. */
export function showsContact(record: MemberRecord | undefined): boolean {
  if (record === undefined || 'lastHeard' in record) return false;
  return 'isConnected' in record ? record.isConnected : !record.isPresumed && record.silentFor <= longestSilence;
}
