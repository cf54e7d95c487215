import type { MemberRecord } from '../model/evidence.ts';
import type { PodView } from '../views/leadership.ts';

/** What one leader's records showed of every member, answer by answer, the oldest first. */
export interface Heartbeats {
  readonly leader: string;
  readonly term: bigint;
  readonly samples: readonly HeartbeatSample[];
}

interface HeartbeatSample {
  readonly queriedAt: number;
  readonly respondedAt: number;
  readonly lastHeard: ReadonlyMap<string, string | null>;
}

/** A connection that is still there is looked at again after so long. Milliseconds. */
export const connectionGrace = 5000;

/** Nothing has come over a connection for so long: there is none, whatever the store says. Milliseconds. */
export const longestSilence = 10_000;

/** How old a report of `silentFor` may be, with a margin. Milliseconds. */
const reportAge = 2500;

/** Answers closer together than this tell nothing new. Milliseconds. */
export const sampleSpacing = 250;

/**
 * Adds a leader's newest answer and drops those that no comparison needs any more. Another leader or term starts anew:
 * its records are others. `sightedAt`: when the last member was seen to be gone, whose silence counts from the first answer
 * after it.
 */
export function recordHeartbeats(
  heartbeats: Heartbeats | undefined,
  leader: PodView,
  heartbeatInterval: number,
  absentSince: number,
): Heartbeats {
  const { queriedAt, respondedAt, view } = leader;
  const same = samplesOf(leader, heartbeats);
  const last = same.at(-1);
  const isFirst = last !== undefined && last.queriedAt < absentSince && absentSince <= queriedAt;
  if (heartbeats && last && queriedAt < last.respondedAt + sampleSpacing && !isFirst) return heartbeats;
  const lastHeard = new Map([...view.records].flatMap(([id, record]) => stampIn(id, record)));
  const needed = same.findLastIndex((sample) => sample.respondedAt <= queriedAt - 2 * heartbeatInterval);
  const samples = [...same.slice(Math.max(needed, 0)), { queriedAt, respondedAt, lastHeard }];
  return { leader: view.memberId, term: view.term, samples };
}

/** Whether its records tell how much came over a connection. */
export function countsBytes({ view: { records } }: PodView): boolean {
  return records.values().some((record) => 'received' in record);
}

export type SignOfLife =
  | { readonly kind: 'notSeen' }
  | { readonly kind: 'seen'; readonly recheckAt: number }
  /** No answer of this leader and absence timer is old enough; `at` when the oldest will be, undefined: there is none yet. */
  | { readonly kind: 'notYetKnown'; readonly at: number | undefined }
  | { readonly kind: 'unsupported' };

/**
 * Whether the store itself still hears `id` (removal rule §2): its record in the leader's newest answer against the newest
 * one of the same leader and absence timer that is two heartbeat intervals older. The stamps are the store's own and are
 * compared for equality alone, so that no clock but the store's matters.
 */
export function signOfLife(
  id: string,
  leader: PodView,
  heartbeats: Heartbeats | undefined,
  absentSince: number,
  heartbeatInterval: number | null,
): SignOfLife {
  const record = leader.view.records.get(id);
  const samples = samplesOf(leader, heartbeats).filter(({ queriedAt }) => queriedAt >= absentSince);
  const before = (age: number) => samples.findLast(({ respondedAt }) => respondedAt <= leader.queriedAt - age);
  if (record && 'isConnected' in record) {
    const { isConnected, received } = record;
    const isIdle = received !== undefined && received === before(longestSilence)?.lastHeard.get(id);
    return isConnected && !isIdle
      ? { kind: 'seen', recheckAt: leader.respondedAt + connectionGrace }
      : { kind: 'notSeen' };
  }
  if (record && 'silentFor' in record) return bySilence(record, leader, absentSince);
  if (heartbeatInterval === null) return { kind: 'unsupported' };
  const older = before(2 * heartbeatInterval);
  if (!older) {
    const [oldest] = samples;
    return { kind: 'notYetKnown', at: oldest && oldest.respondedAt + 2 * heartbeatInterval };
  }
  // A record that went is no sign. One that came, or lost its stamp, is: a member that joins is recorded anew, and heard later.
  return record === undefined || record.lastHeard === older.lastHeard.get(id)
    ? { kind: 'notSeen' }
    : { kind: 'seen', recheckAt: leader.respondedAt + 2 * heartbeatInterval };
}

/** A contact from before the pod was deleted is no sign of life, but the member counts as silent only after 10 s. */
function bySilence(
  { silentFor, isPresumed }: Extract<MemberRecord, { silentFor: number }>,
  { respondedAt }: PodView,
  absentSince: number,
): SignOfLife {
  if (silentFor > longestSilence) return { kind: 'notSeen' };
  const heardAt = respondedAt - silentFor;
  const mayBeOld = isPresumed || (Number.isFinite(absentSince) && heardAt < absentSince + reportAge);
  return mayBeOld
    ? { kind: 'notYetKnown', at: Math.max(heardAt + longestSilence, respondedAt + reportAge / 2) }
    : { kind: 'seen', recheckAt: respondedAt + connectionGrace };
}

/** A connection may have none: it is there or not, and what was is of no use. */
function stampIn(id: string, record: MemberRecord): [string, string | null][] {
  if ('lastHeard' in record) return [[id, record.lastHeard]];
  return 'silentFor' in record || record.received === undefined ? [] : [[id, record.received]];
}

function samplesOf({ view }: PodView, heartbeats: Heartbeats | undefined): readonly HeartbeatSample[] {
  return heartbeats?.leader === view.memberId && heartbeats.term === view.term ? heartbeats.samples : [];
}
