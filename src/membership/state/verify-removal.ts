import { clipped } from '../../api/limits.ts';
import { formatMilliTime } from '../../ports/wall-time.ts';
import type { Memory } from './memory.ts';
import type { InFlight, RemovalAttempt, RemovalProgress } from './removal-progress.ts';
import { knownMembers, nameOf, podOfMember } from '../model/identity.ts';
import type { StoreTraits } from '../model/store-traits.ts';
import type { Context } from './context.ts';
import type { Settings } from '../model/settings.ts';
import type { CommitProof } from '../views/commit-proof.ts';
import { firstPodNotLive } from '../views/history.ts';
import type { FinishedRemoval, RemovalRecord } from '../model/records.ts';

/**
 * The longest time between the first uncached read and sending a request. Another process may therefore have sent its
 * request this long after writing the record. Milliseconds.
 */
export const fenceWindow = 3000;

type Inputs = Pick<Context, 'facts' | 'settings' | 'raft' | 'state' | 'traits' | 'now'>;

export function removalProgressOf(context: Inputs, memory: Memory): RemovalProgress {
  const { facts, settings, traits, now } = context;
  const record = facts.cluster.status.removal;
  if (!record) return { kind: 'none' };
  const attempt = attemptOf(record, memory.attempt, now.monotonic);
  const from = attempt.sentAt ?? attempt.seenAt + fenceWindow;
  const until = from + maxRequestLifetime(settings, traits) + (record.phase === 'CleaningUp' ? fenceWindow : 0);
  const inFlight: InFlight = {
    kind: 'inFlight',
    record,
    attempt,
    overdue: now.monotonic >= from + settings.removeTimeout,
    until,
  };
  return record.phase === 'CleaningUp' ? progressOfCleanUp(context, inFlight) : progressOfRemoval(context, inFlight);
}

/** Until when another process's record blocks requests. That process may act even if the record disappears. */
export function quietAfter(removalProgress: RemovalProgress): number {
  return removalProgress.kind === 'inFlight' && removalProgress.attempt.sentAt === undefined
    ? removalProgress.until
    : 0;
}

/** How long a request may take effect while its receiver is running, in milliseconds. */
export function maxRequestLifetime(settings: Settings, traits: StoreTraits): number {
  return Math.max(settings.removeTimeout, traits.maxRequestLifetime);
}

function attemptOf(
  { member, startedAt }: RemovalRecord,
  known: RemovalAttempt | undefined,
  now: number,
): RemovalAttempt {
  if (known?.member === member && known.startedAt === startedAt) return known;
  return { member, startedAt, seenAt: now, sentAt: undefined, response: undefined, isOver: false, proof: undefined };
}

function progressOfRemoval(context: Inputs, inFlight: InFlight): RemovalProgress {
  const { record, attempt } = inFlight;
  const proof = attempt.proof ?? proofOfRemoval(context, inFlight);
  if (proof) {
    // Keep the record. Otherwise an untracked request could hit a successor, or a member that rejoins.
    if (mayStillAct(context, inFlight)) return { ...inFlight, attempt: { ...attempt, proof }, overdue: false };
    return { kind: 'removed', record, attempt, finished: { ...proof, answer: responseOf(attempt.response) } };
  }
  const finished = proofOfFailure(context, inFlight);
  return finished ? { kind: 'notRemoved', record, attempt, finished } : inFlight;
}

/** A request without a response may take effect until it expires, even if the removal is already verified. */
function mayStillAct({ now }: Inputs, { attempt, until }: InFlight): boolean {
  return !attempt.isOver && now.monotonic < until;
}

/** A verified leader's live voters are a quorum that shows its configuration, so they need no separate check. */
function proofOfRemoval(context: Inputs, { record, attempt }: InFlight): FinishedRemoval | undefined {
  const { configuration, voters, liveVoters } = context.raft;
  const { leader, committed } = context.state;
  if (!leader || !committed || isBehind(committed, record, context)) return undefined;
  if (configuration.some(({ id }) => id === record.member)) return undefined;
  const witnesses = `${liveVoters.length} of ${voters.length} voters`;
  return finishRemoval(
    context,
    record,
    attempt.response,
    'Removed',
    `absent from ${describeCommit(committed)}, and confirmed by ${witnesses}`,
  );
}

function proofOfFailure(context: Inputs, { record, attempt, until }: InFlight): FinishedRemoval | undefined {
  const { leader, committed } = context.state;
  const isListed = context.raft.configuration.some(({ id }) => id === record.member);
  if (!leader || !committed || !isListed || leader.queriedAt < until) return undefined;
  return finishRemoval(context, record, attempt.response, 'NotRemoved', `still in ${describeCommit(committed)}`);
}

/** The entry of `status.removals` for a removal whose result has just been verified. */
export function finishRemoval(
  context: Inputs,
  { member, suffrage, planned, lostDisk, dataExpiresAt, startedAt, pod: recorded }: RemovalRecord | FinishedRemoval,
  response: string | undefined,
  result: FinishedRemoval['result'],
  evidence: string,
): FinishedRemoval {
  const finishedAt = formatMilliTime(context.now.wall);
  const pod = result === 'Removed' ? (recorded ?? podLeftBehind(member, context)) : undefined;
  const running = planned && pod !== undefined ? context.facts.pods.get(pod) : undefined;
  const finished = { member, startedAt, finishedAt, result, answer: responseOf(response), evidence: clipped(evidence) };
  return {
    ...finished,
    ...(suffrage !== undefined && { suffrage }),
    ...(planned !== undefined && { planned }),
    ...(lostDisk !== undefined && { lostDisk }),
    ...(result === 'Removed' && dataExpiresAt !== undefined && { dataExpiresAt }),
    ...(pod !== undefined && { pod }),
    ...(typeof running === 'object' && { podUid: running.uid }),
  };
}

/** The removed member's pod, if the store cannot restart a removed member on its old data. */
function podLeftBehind(member: string, { facts, settings, traits }: Inputs): string | undefined {
  return traits.rejoins ? undefined : podOfMember(nameOf(member, knownMembers(facts, [])), settings);
}

function responseOf(response: string | undefined): string {
  return clipped(response ?? 'not known');
}

export function describeCommit({ leader, term, commitIndex }: CommitProof): string {
  const when = term > 0n ? ` in term ${term}` : '';
  return `the configuration committed by leader ${leader}${when} (commit index ${commitIndex})`;
}

/**
 * Terms and commit indexes only grow, so a leader that is behind the record belongs to another cluster. For example,
 * the first pod may have returned empty and bootstrapped itself while no other pod responds. The member's absence from
 * that configuration is no evidence while any pod could still belong to the original cluster.
 */
function isBehind(
  { term, commitIndex }: CommitProof,
  { term: was, commitIndex: had }: RemovalRecord,
  { facts, settings, raft }: Inputs,
): boolean {
  const isLess = (was !== undefined && term < BigInt(was)) || (had !== undefined && commitIndex < BigInt(had));
  return isLess && firstPodNotLive(facts, settings, raft) !== undefined;
}

/** A cleanup ends when it expires, or earlier if the request is over and the ID has left the leader's records. */
function progressOfCleanUp(context: Inputs, inFlight: InFlight): RemovalProgress {
  const { record, attempt, until } = inFlight;
  const { leader } = context.state;
  const hasLeft = leader !== undefined && !leader.view.records.has(record.member);
  const isOver = context.now.monotonic >= until || (hasLeft && attempt.isOver);
  return isOver ? { kind: 'cleanedUp', record, attempt } : inFlight;
}
