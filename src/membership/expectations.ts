/** What spares a poll. None of it can cause an action: that still needs a decision on uncached reads. */
import type { RaftClusterStatus } from '../api/raftcluster.ts';
import type { Decision } from './decide.ts';
import { desiredPodsOf } from './model/observation.ts';
import type { Facts } from './model/observation.ts';
import { runningPod } from './plan/disruption/budget/guard-context.ts';
import type { Memory } from './state/memory.ts';
import { quorumOf } from './views/quorum.ts';

/**
 * Whether the caches alone suggest that the next decision loosens the budget: the guard is new and the pods are Ready, or
 * the budget was closed for a pod that the others can spare.
 */
export function expectsBudgetUpdate(facts: Facts, memory: Memory): boolean {
  const { budgets, sets, cluster } = facts;
  const { settings, status } = cluster;
  if ('invalid' in settings || settings.disruptionGuard === undefined || cluster.isGuardLifted === true) return false;
  // The first reconcile starts the watch of the budgets.
  if (budgets?.kind === 'unavailable' || (budgets?.others.length ?? 0) > 0 || isBusy(status, memory)) return false;
  const own = budgets?.own;
  if (!own) {
    const pods = [...sets.values()].flatMap((set) => (set === 'absent' ? [] : desiredPodsOf(set)));
    const areReady = pods.length > 0 && pods.every((pod) => runningPod(pod, facts)?.ready === true);
    return status.observedGeneration !== cluster.generation && status.disruptionGuard === undefined && areReady;
  }
  const left = [...own.pods].filter(([name, uid]) => runningPod(name, facts)?.uid === uid).length;
  const needed = quorumOf(status.voters ?? Infinity) + settings.disruptionGuard.spareVoters;
  return status.leader !== undefined && left < own.pods.size && left > needed;
}

/** A timer or a record counts each response once, and may need the leader's signs of life. */
export function isBusy({ removal, dataCheck }: RaftClusterStatus, memory: Memory): boolean {
  const open = [removal, dataCheck, memory.refusedBudget];
  return memory.absenceTimers.size > 0 || memory.isWritingBudget === true || open.some((each) => each !== undefined);
}

/** Whether a second decision on the same responses may stand. They age, so it must find the same members live, and change nothing. */
export function agreesWith(first: RaftClusterStatus, { status, action, budgetChange }: Decision): boolean {
  const liveIn = ({ members = [] }: RaftClusterStatus) => members.flatMap(({ id, live }) => (live ? id : [])).join();
  const isSame = liveIn(status) === liveIn(first) && status.leader !== undefined && status.leader === first.leader;
  return isSame && action === undefined && budgetChange === undefined;
}
