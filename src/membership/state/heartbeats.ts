import type { MemberRecord } from '../model/evidence.ts';
import type { CountedView } from '../views/leadership.ts';

/** What one leader's records showed of every member, answer by answer, the oldest first. */
export interface Heard {
  readonly leader: string;
  readonly term: bigint;
  readonly answers: readonly HeardAnswer[];
}

interface HeardAnswer {
  readonly askedAt: number;
  readonly answeredAt: number;
  readonly lastHeard: ReadonlyMap<string, string | null>;
}

/** A connection that is still there is looked at again after so long. Milliseconds. */
export const connectionGrace = 5000;

/** Nothing has come over a connection for so long: there is none, whatever the store says. Milliseconds. */
export const longestSilence = 10_000;

/** How old a report of `silentFor` may be, with a margin. Milliseconds. */
const reportAge = 2500;

/** Answers closer together than this tell nothing new. Milliseconds. */
export const spacing = 250;

/**
 * Adds a leader's newest answer and drops those that no comparison needs any more. Another leader or term starts anew:
 * its records are others. `sightedAt`: when the last member was seen to be gone, whose silence counts from the first answer
 * after it.
 */
export function hear(
  heard: Heard | undefined,
  leader: CountedView,
  heartbeatInterval: number,
  absentSince: number,
): Heard {
  const { askedAt, answeredAt, view } = leader;
  const same = answersOf(leader, heard);
  const last = same.at(-1);
  const isFirst = last !== undefined && last.askedAt < absentSince && absentSince <= askedAt;
  if (heard && last && askedAt < last.answeredAt + spacing && !isFirst) return heard;
  const lastHeard = new Map([...view.records].flatMap(([id, record]) => stampIn(id, record)));
  const needed = same.findLastIndex((answer) => answer.answeredAt <= askedAt - 2 * heartbeatInterval);
  const answers = [...same.slice(Math.max(needed, 0)), { askedAt, answeredAt, lastHeard }];
  return { leader: view.memberId, term: view.term, answers };
}

/** Whether its records tell how much came over a connection. */
export function countsBytes({ view: { records } }: CountedView): boolean {
  return records.values().some((record) => 'received' in record);
}

export type SignOfLife =
  | { readonly kind: 'notSeen' }
  | { readonly kind: 'seen'; readonly askAgainAt: number }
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
  leader: CountedView,
  heard: Heard | undefined,
  absentSince: number,
  heartbeatInterval: number | null,
): SignOfLife {
  const record = leader.view.records.get(id);
  const answers = answersOf(leader, heard).filter(({ askedAt }) => askedAt >= absentSince);
  const before = (age: number) => answers.findLast(({ answeredAt }) => answeredAt <= leader.askedAt - age);
  if (record && 'isConnected' in record) {
    const { isConnected, received } = record;
    const isIdle = received !== undefined && received === before(longestSilence)?.lastHeard.get(id);
    return isConnected && !isIdle
      ? { kind: 'seen', askAgainAt: leader.answeredAt + connectionGrace }
      : { kind: 'notSeen' };
  }
  if (record && 'silentFor' in record) return bySilence(record, leader, absentSince);
  if (heartbeatInterval === null) return { kind: 'unsupported' };
  const older = before(2 * heartbeatInterval);
  if (!older) {
    const [oldest] = answers;
    return { kind: 'notYetKnown', at: oldest && oldest.answeredAt + 2 * heartbeatInterval };
  }
  // A record that went is no sign. One that came, or lost its stamp, is: a member that joins is recorded anew, and heard later.
  return record === undefined || record.lastHeard === older.lastHeard.get(id)
    ? { kind: 'notSeen' }
    : { kind: 'seen', askAgainAt: leader.answeredAt + 2 * heartbeatInterval };
}

/** A contact from before the pod was deleted is no sign of life, but the member counts as silent only after 10 s. */
function bySilence(
  { silentFor, isPresumed }: Extract<MemberRecord, { silentFor: number }>,
  { answeredAt }: CountedView,
  absentSince: number,
): SignOfLife {
  if (silentFor > longestSilence) return { kind: 'notSeen' };
  const heardAt = answeredAt - silentFor;
  const mayBeOld = isPresumed || (Number.isFinite(absentSince) && heardAt < absentSince + reportAge);
  return mayBeOld
    ? { kind: 'notYetKnown', at: Math.max(heardAt + longestSilence, answeredAt + reportAge / 2) }
    : { kind: 'seen', askAgainAt: answeredAt + connectionGrace };
}

/** A connection may have none: it is there or not, and what was is of no use. */
function stampIn(id: string, record: MemberRecord): [string, string | null][] {
  if ('lastHeard' in record) return [[id, record.lastHeard]];
  return 'silentFor' in record || record.received === undefined ? [] : [[id, record.received]];
}

function answersOf({ view }: CountedView, heard: Heard | undefined): readonly HeardAnswer[] {
  return heard?.leader === view.memberId && heard.term === view.term ? heard.answers : [];
}
