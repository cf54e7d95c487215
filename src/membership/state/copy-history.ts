/**
 * When the copies of replica groups are compared, and which differences last. A copy loses messages while its process is
 * down, and the lists are costly, so each process is compared once, and again only while a copy differs.
 */
import { messagesMissing } from '../../api/replica-problems.ts';
import type { ComparedCopies, CopyDifference, CopyFacts, CopyHistory } from '../model/copies.ts';
import type { Reading } from '../model/evidence.ts';
import type { Context } from './context.ts';
import type { Memory } from './memory.ts';

/** Milliseconds. */
const reportAfter = 30_000;
const shortestPause = 10_000;
const longestPause = 600_000;

/** The processes to compare now, by the UID of their pod. Undefined if no comparison is due. */
export function processesToCompare(
  readings: readonly Reading[],
  { copies: last }: Memory,
  now: number,
): ReadonlyMap<string, string> | undefined {
  const processes = new Map<string, string>();
  for (const { podUid, result } of readings) {
    const replicas = result.kind === 'view' && result.view.leaderId !== null ? result.view.replicas : undefined;
    // A member that is catching up has a problem, and is compared afterwards.
    if (replicas && replicas.count > 0 && !replicas.problem) processes.set(podUid, `${podUid} ${replicas.startedAt}`);
    else processes.delete(podUid);
  }
  const hasNew = processes.size > 1 && processes.values().some((each) => last?.processes.has(each) !== true);
  if (!last || (hasNew && last.failures === 0)) return hasNew ? processes : undefined;
  return (hasNew || last.differences.length > 0) && now >= last.at + pauseAfter(last) ? processes : undefined;
}

function pauseAfter({ failures, differences }: CopyHistory): number {
  if (failures > 0) return Math.min(shortestPause * 2 ** (failures - 1), longestPause);
  return differences.every(({ isLasting }) => isLasting) ? reportAfter : shortestPause;
}

export function copyHistoryIn(
  { processes, comparison }: CopyFacts,
  { facts, now }: Pick<Context, 'facts' | 'now'>,
  { copies: last }: Memory,
): CopyHistory {
  const at = now.monotonic;
  const { differences: before = [], failures = 0, processes: compared = new Set<string>() } = last ?? {};
  if (comparison.kind === 'unknown' || isUndecided(comparison))
    return { processes: compared, at, failures: failures + 1, differences: before };
  // A restart of the operator does not withdraw what the status shows.
  const isPublished = (id: string) =>
    facts.cluster.status.members?.some((each) => each.id === id && each.replicaProblem === messagesMissing) === true;
  const differences = certainAmong(comparison.differences).map((difference) => {
    const known = before.find((each) => isSameDifference(each, difference));
    const since = known?.since ?? (!last && difference.short.some(isPublished) ? -Infinity : at);
    return { ...difference, since, isLasting: at - since >= reportAfter };
  });
  return { processes, at, failures: 0, differences };
}

/** A difference lasts only while the same copies are short. */
export function isSameDifference(one: CopyDifference, other: CopyDifference): boolean {
  return one.group === other.group && one.short.join() === other.short.join();
}

/** Copies seemed to differ, and the further reads neither confirmed that nor ruled it out. */
export function isUndecided({ differences = [] }: ComparedCopies): boolean {
  return certainAmong(differences).length === 0 && differences.some(({ doubt }) => doubt === 'unconfirmed');
}

export function certainAmong(differences: readonly CopyDifference[] = []): readonly CopyDifference[] {
  return differences.filter(({ doubt }) => doubt === undefined);
}

/** Every lasting difference, if this live member has a short copy in one of them. */
export function differencesIfShort(
  id: string,
  { memory, raft }: Pick<Context, 'memory' | 'raft'>,
): readonly CopyDifference[] | undefined {
  if (!memory.copies?.differences.length || !raft.live.has(id)) return undefined;
  const lasting = memory.copies.differences.filter(({ isLasting }) => isLasting);
  return lasting.some(({ short }) => short.includes(id)) ? lasting : undefined;
}
