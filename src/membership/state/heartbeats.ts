import type { MemberRecord } from '../model/evidence.ts';
import type { PodView } from '../views/leadership.ts';

/** The heartbeat stamps that one leader reported for every member, oldest sample first. */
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

/** An open connection is checked again after this long. Milliseconds. */
export const connectionGrace = 5000;

/** A connection that has been silent this long counts as closed, whatever the store reports. Milliseconds. */
export const longestSilence = 10_000;

/** How old a report of `silentFor` may be, with a margin. Milliseconds. */
const reportAge = 2500;

/** Samples closer together than this add no information. Milliseconds. */
export const sampleSpacing = 250;

/**
 * Adds a sample from the leader's latest response, and drops those that no comparison needs. Another leader or term has
 * other records, so it starts a new series. `absentSince` is when the latest absence timer started: silence is measured
 * from the first sample after it.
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

/** Whether the leader's records count the bytes received on each connection. */
export function countsBytes({ view: { records } }: PodView): boolean {
  return records.values().some((record) => 'received' in record);
}

export type SignOfLife =
  | { readonly kind: 'notSeen' }
  | { readonly kind: 'seen'; readonly recheckAt: number }
  /** No sample from this leader and absence is old enough. `at` is when the oldest will be, if there is one. */
  | { readonly kind: 'notYetKnown'; readonly at: number | undefined }
  | { readonly kind: 'unsupported' };

/**
 * Whether the store still receives heartbeats from `id`. It compares the leader's latest record with the latest sample
 * that is two heartbeat intervals older, from the same leader and absence. Stamps are compared only for equality, so
 * only the store's clock matters.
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
  // A deleted record is no sign of life. A new one, or one that lost its stamp, is: a joining member is recorded before
  // its first heartbeat.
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

/** A record of a connection may have no stamp. Only its current state matters then. */
function stampIn(id: string, record: MemberRecord): [string, string | null][] {
  if ('lastHeard' in record) return [[id, record.lastHeard]];
  return 'silentFor' in record || record.received === undefined ? [] : [[id, record.received]];
}

function samplesOf({ view }: PodView, heartbeats: Heartbeats | undefined): readonly HeartbeatSample[] {
  return heartbeats?.leader === view.memberId && heartbeats.term === view.term ? heartbeats.samples : [];
}
