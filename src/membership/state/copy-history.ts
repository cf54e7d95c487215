/**
 * When the copies of replica groups are compared, and which differences last. A copy loses messages while its process is
 * down, and the lists are costly, so each process is compared once, and again only while a copy differs.
 */
import { clipped, limits } from '../../api/limits.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { messagesMissing } from '../../api/replica-problems.ts';
import { differencesAfter, comparisonFailureOf } from '../model/copies.ts';
import type { CopyDifference, CopyFacts, CopyHistory } from '../model/copies.ts';
import type { Reading } from '../model/evidence.ts';
import type { Context } from './context.ts';
import type { Memory } from './memory.ts';

/** Milliseconds. */
const reportAfter = 30_000;
const shortestPause = 10_000;
const longestPause = 600_000;
/** With the pauses between them, so many failures take 150 s. */
const lastingFailures = 5;

type Inputs = Pick<Context, 'facts' | 'raft' | 'state' | 'now'>;

/** The processes to compare now, by the UID of their pod. Undefined if no comparison is due. */
export function processesToCompare(
  readings: readonly Reading[],
  { copies: last }: Memory,
  now: number,
): ReadonlyMap<string, string> | undefined {
  const holders = processesIn(readings, 1);
  const hasNew = holders.size > 1 && holders.values().some((each) => last?.processes.has(each) !== true);
  if (!last || (last.differences.length === 0 && !last.failures)) return hasNew ? holders : undefined;
  const isDue = (hasNew && !last.failures) || now >= last.at + pauseAfter(last);
  // A member whose last group was deleted has to show that.
  const all = processesIn(readings, 0);
  return isDue && all.size > 0 ? all : undefined;
}

function processesIn(readings: readonly Reading[], leastGroups: number): ReadonlyMap<string, string> {
  const processes = new Map<string, string>();
  for (const { podUid, result } of readings) {
    const replicas = result.kind === 'view' && result.view.leaderId !== null ? result.view.replicas : undefined;
    // A member that is catching up has a problem, and is compared afterwards.
    if (replicas && replicas.count >= leastGroups && !replicas.problem)
      processes.set(podUid, `${podUid} ${replicas.startedAt}`);
    else processes.delete(podUid);
  }
  return processes;
}

function pauseAfter({ failures, differences }: CopyHistory): number {
  if (failures) return Math.min(shortestPause * 2 ** (failures.count - 1), longestPause);
  return differences.every(({ isLasting }) => isLasting) ? reportAfter : shortestPause;
}

/** Applies the comparisons of this observation. A placement includes one too. */
export function copyHistoryIn(inputs: Inputs, memory: Memory): CopyHistory | undefined {
  const { copies, replicaPlacement, cluster } = inputs.facts;
  const last = memory.copies ?? restoredHistory(cluster.status);
  if (!last && !copies && replicaPlacement?.kind !== 'known') return undefined;
  const before = last ?? neverCompared;
  const known = amongMembers(before.differences, inputs);
  const differences = differencesAfter(differencesAfter(known, replicaPlacement), copies?.comparison).map((each) => {
    const same = before.differences.find((other) => isSameDifference(other, each));
    // A restart of the operator does not withdraw what the status shows.
    const since = same?.since ?? (isPublished(each, cluster.status) ? -Infinity : inputs.now.monotonic);
    const isLasting = same?.isLasting === true || (copies !== undefined && inputs.now.monotonic - since >= reportAfter);
    return { ...each, since, isLasting };
  });
  return { ...(copies ? afterAttempt(copies, before, inputs.now.monotonic) : before), differences };
}

export const neverCompared: CopyHistory = { processes: new Set(), at: -Infinity, differences: [] };

function afterAttempt({ processes, comparison }: CopyFacts, before: CopyHistory, at: number) {
  const cause = comparisonFailureOf(comparison);
  if (cause === undefined) return { processes, at };
  const count = (before.failures?.count ?? 0) + 1;
  const isLasting = before.failures?.isLasting === true || count >= lastingFailures;
  return { processes: before.processes, at, failures: { count, cause, isLasting } };
}

/** The copy of a removed member is never compared again. */
function amongMembers(differences: readonly CopyDifference[], { raft, state }: Inputs): readonly CopyDifference[] {
  if (!state.leader) return differences;
  const remaining = (ids: readonly string[]) => ids.filter((id) => raft.configuration.some((each) => each.id === id));
  return differences
    .map((each) => ({ ...each, short: remaining(each.short), fuller: remaining(each.fuller) }))
    .filter(({ short, fuller }) => short.length > 0 && fuller.length > 0);
}

/** A difference lasts only while the same copies are short. */
function isSameDifference(one: CopyDifference, other: CopyDifference): boolean {
  return one.group === other.group && one.short.join() === other.short.join();
}

function isPublished({ short }: CopyDifference, { members = [] }: RaftClusterStatus): boolean {
  return members.some(({ id, replicaProblem }) => short.includes(id) && replicaProblem === messagesMissing);
}

/** What the previous operator leader knew. A difference that it had not reported yet is reported after one more comparison. */
function restoredHistory(status: RaftClusterStatus): CopyHistory | undefined {
  const { copyCheck } = status;
  if (!copyCheck) return undefined;
  const { differences = [], error } = copyCheck;
  return {
    ...neverCompared,
    ...(error !== undefined && { failures: { count: 1, cause: error, isLasting: true } }),
    differences: differences.map((each) => ({ ...each, since: -Infinity, isLasting: isPublished(each, status) })),
  };
}

/** What the status keeps for the next operator leader, and for the plugin. */
export function copyCheckAfter({ copies }: Memory): Pick<RaftClusterStatus, 'copyCheck'> {
  const differences = (copies?.differences ?? [])
    .toSorted((a, b) => Number(a.group > b.group) - Number(a.group < b.group))
    .slice(0, limits.copyDifferences)
    .map(({ group, short, fuller, isDamaged }) => ({
      group,
      short: [...short],
      fuller: [...fuller],
      ...(isDamaged === true && { isDamaged }),
    }));
  const error = lastingFailureIn({ copies });
  if (differences.length === 0 && error === undefined) return {};
  return { copyCheck: { ...(differences.length > 0 && { differences }), ...(error !== undefined && { error }) } };
}

/** Why the copies have not been compared for minutes. */
export function lastingFailureIn({ copies }: Pick<Memory, 'copies'>): string | undefined {
  return copies?.failures?.isLasting === true ? clipped(copies.failures.cause) : undefined;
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
