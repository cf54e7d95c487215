import { isReignOf, sameConfiguration } from './commit-proof.ts';
import type { Reading, View } from '../model/evidence.ts';
import { newestIndex } from './leadership.ts';
import type { CountedView } from './leadership.ts';

/** A member whose last contact with the leader, plus the age of its answer, is older than this is not live. Milliseconds. */
const contactLimit = 2000;

/** Why a member that answers is not live, in words for people. */
export const dissents = {
  forwarded: 'only forwards requests to the leader',
  noLeader: 'has no leader',
  otherLeader: 'follows another leader',
  otherTerm: 'is in a different term',
  otherConfiguration: 'reports a different configuration',
  noContact: 'has had no recent contact with the leader',
  askAgain: 'has no response recent enough to evaluate',
  lagging: 'lags behind the leader',
} as const;

export type Dissent = keyof typeof dissents;

/**
 * Judges one member against the leader (removal rule §2, "live voter"); `undefined`: it is live. `reads` are the readings
 * of the leader's pod. A view asked for before any read of this leader ended says nothing of its log yet: `askAgain`.
 */
export function dissentOf(
  counted: CountedView,
  leader: View,
  reads: readonly Reading[],
  now: number,
): Dissent | undefined {
  const { view, askedAt } = counted;
  if (view.forwarded) return 'forwarded';
  if (view.leaderId === null) return 'noLeader';
  if (view.leaderId !== leader.memberId) return 'otherLeader';
  if (view.term !== leader.term) return 'otherTerm';
  if (isSilentLearner(view, leader)) return loggedBehind(counted, leader, reads);
  const isInferred = view.configurationInferred === true;
  if (!isInferred && !sameConfiguration(view.configuration, leader.configuration)) return 'otherConfiguration';
  if (view.leaderContact === null || view.leaderContact + (now - askedAt) > contactLimit) return 'noContact';
  if (isInferred) return appliedBehind(counted, leader, reads);
  if (view.memberId === leader.memberId || view.confirmed) return undefined;
  return loggedBehind(counted, leader, reads);
}

/** One without a vote whose store lets it show neither configuration nor contact. No quorum rests on it. */
function isSilentLearner({ configuration, memberId }: View, leader: View): boolean {
  const known = leader.configuration.find(({ id }) => id === memberId);
  return configuration.length === 0 && known !== undefined && known.suffrage !== 'Voter';
}

/**
 * A node that shows no configuration holds the leader's if it has applied the log up to where a quorum confirmed that
 * configuration. The end of its log does not count: it may hold a former leader's entries.
 */
function appliedBehind({ view, askedAt }: CountedView, leader: View, reads: readonly Reading[]): Dissent | undefined {
  const proofs = reads.filter(
    ({ result }) =>
      result.kind === 'view' &&
      result.view.confirmed &&
      sameConfiguration(result.view.configuration, leader.configuration),
  );
  const committed = committedBefore(askedAt, leader, proofs);
  if (committed === undefined) return 'askAgain';
  return view.commitIndex < committed ? 'lagging' : undefined;
}

function loggedBehind({ view, askedAt }: CountedView, leader: View, reads: readonly Reading[]): Dissent | undefined {
  const committed = committedBefore(askedAt, leader, reads);
  if (committed !== undefined) return newestIndex(view) < committed ? 'lagging' : undefined;
  return hadReached(newestIndex(view), askedAt, leader, reads) ? undefined : 'askAgain';
}

/**
 * Whether a log that ended there then had already reached what the leader shows as committed in a read begun since: it had not
 * committed more before.
 */
function hadReached(index: bigint, askedAt: number, leader: View, reads: readonly Reading[]): boolean {
  return reads.some(
    ({ askedAt: since, result }) =>
      since >= askedAt && result.kind === 'view' && isReignOf(leader, result.view) && result.view.commitIndex <= index,
  );
}

/** The commit index in the last read of this leader and term that ended before `askedAt`. */
function committedBefore(askedAt: number, leader: View, reads: readonly Reading[]): bigint | undefined {
  let last: { readonly answeredAt: number; readonly commitIndex: bigint } | undefined;
  for (const { answeredAt, result } of reads) {
    if (answeredAt > askedAt || answeredAt < (last?.answeredAt ?? -Infinity)) continue;
    if (result.kind === 'view' && isReignOf(leader, result.view))
      last = { answeredAt, commitIndex: result.view.commitIndex };
  }
  return last?.commitIndex;
}
