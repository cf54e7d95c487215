import { messagesMissing, refusesWrites } from '../../api/replica-problems.ts';
import { replicasOf } from '../views/replicas.ts';
import type { Context } from './context.ts';
import { differencesIfShort } from './copy-history.ts';
import type { Memory } from './memory.ts';

/** Replicas fall behind for moments under load, and catch up after a restart. Milliseconds. */
const reportAfter = 30_000;

/** The live members that have reported a problem with their replicas in every poll since some time. */
export function replicaProblemsIn(
  { facts, raft, now }: Pick<Context, 'facts' | 'raft' | 'now'>,
  { replicaProblems: before }: Memory,
): Memory['replicaProblems'] {
  if (!raft.views.some(({ view }) => view.replicas)) return undefined;
  const entries = [...raft.live].flatMap((id) => {
    const { isCurrent = true, problem: reported } = replicasOf(id, raft) ?? {};
    if (isCurrent && reported === undefined) return [];
    // A restart of the operator does not withdraw what the status shows.
    const published = facts.cluster.status.members?.find((member) => member.id === id)?.replicaProblem;
    const known =
      before?.get(id) ??
      (published === undefined || published === messagesMissing ? undefined : { problem: published, since: -Infinity });
    // A health check that timed out neither starts nor ends a problem.
    const problem = reported ?? known?.problem;
    return problem === undefined ? [] : [[id, { problem, since: known?.since ?? now.monotonic }] as const];
  });
  return entries.length > 0 ? new Map(entries) : undefined;
}

/** The member's problem, once it is known not to be a brief one. */
export function lastingProblemOf(id: string, context: Pick<Context, 'memory' | 'now' | 'raft'>): string | undefined {
  const { memory, now } = context;
  const found = memory.replicaProblems?.get(id);
  return found && (refusesWrites(found.problem) || now.monotonic - found.since >= reportAfter)
    ? found.problem
    : differencesIfShort(id, context) && messagesMissing;
}
