import type { Message } from '../../../api/advice/message.ts';
import { detail } from '../../../api/advice/text.ts';
import { budgetNameOf } from '../../../api/disruption-guard.ts';
import { counted } from '../../../api/text.ts';
import { isSameBudget } from '../../model/budget.ts';
import type { Budget } from '../../model/budget.ts';
import type { ConditionReport } from '../../model/records.ts';
import { evictionsAllowed, runningPod } from '../../plan/disruption/budget/guard-context.ts';
import type { GuardContext } from '../../plan/disruption/budget/guard-context.ts';
import type { Maintained } from '../../plan/disruption/outcome.ts';
import type { RolloutPlan } from '../../plan/disruption/rollout/rollout.ts';
import { describeDeletingPvcs } from '../../views/volumes.ts';
import { hasNothingToRepair, whyBlocked } from './blocked.ts';
import { describeConflict } from './conflict.ts';
import { fitted } from './fitted.ts';
import type { Sentence } from './fitted.ts';
import { describeRefusedWake, liftAdvice, plainLiftAdvice } from './overrides.ts';
import type { Stakes } from './overrides.ts';
import { describeBypass, describeOnDelete, describeOverrides, describeRollout } from './rollout.ts';

/** The `DisruptionGuarded` condition of a cluster whose guard is enabled. It is True only if the stored budget is the safe one. */
export function describeBudget(outcome: Maintained): ConditionReport<Message> {
  const { guarded, budgets, conflict, stored, safe, failure, rollout } = outcome;
  const report =
    (status: 'True' | 'False') =>
    (reason: ConditionReport['reason'], ...sentences: readonly Sentence[]) => ({
      status,
      reason,
      message: fitted(sentences, guarded),
    });
  const [active, inactive] = [report('True'), report('False')];
  const { facts } = guarded.context;
  const name = `PodDisruptionBudget ${budgetNameOf(facts.cluster.name)}`;
  const lift = guarded.isActive && liftForms(guarded, rollout);
  const isStale = !isSameBudget(stored, safe);
  const stale = isStale && `${name} is ${stored ? 'out of date' : 'missing'}, so an eviction can break quorum.`;
  if (failure !== undefined) return inactive('BudgetUnavailable', failure, stale, lift);
  if (conflict !== undefined && stored)
    return inactive('BudgetConflict', describeConflict(conflict, guarded.context), lift);
  if (isStale) return inactive('BudgetPending', stale, 'The operator is writing it.');
  if (!stored) {
    const pending = `${name} is created once a leader and its live voters are verified. Keep any other budget until then.`;
    return inactive('BudgetPending', guarded.desiredBudget ? `Creating ${name}.` : pending);
  }
  if (budgets.problem !== undefined) return inactive('BudgetUnavailable', budgets.problem);
  const allowed = evictionsAllowed(stored, facts);
  const bypass = describeBypass(guarded);
  const isRollingOut = rollout?.next !== undefined;
  const effect = `${name} ${effectOf(stored, allowed, guarded)}`;
  const details = [
    describeRefusedWake(guarded.context),
    ...(rollout ? describeRollout(rollout) : []),
    isRollingOut ? detail(effect) : effect,
    ...(allowed > 0 ? [] : [describeDeletingPvcs(facts), ...whyBlocked(guarded)]),
    ...(rollout ? [...describeOverrides(rollout), describeOnDelete(rollout.rolling)] : []),
    budgets.pvcProblem,
  ];
  const unprotected = budgets.policyProblem ?? bypass;
  if (unprotected !== undefined) return inactive('RolloutsUnprotected', unprotected, ...details);
  if (isRollingOut) return active('RolloutWaiting', ...details);
  if (allowed > 0) return active('EvictionsAllowed', ...details);
  return active('EvictionsBlocked', ...details, hasNothingToRepair(guarded) && lift);
}

function liftForms(guarded: GuardContext, rollout: RolloutPlan | undefined): readonly Message[] {
  const stakes = stakesOf(guarded, rollout);
  return [liftAdvice(guarded.context, stakes), plainLiftAdvice(guarded.context, stakes)];
}

/** The data is located only for outdated pods, but a drain erases the `emptyDir` of any pod. */
function stakesOf({ held, context: { facts } }: GuardContext, rollout: RolloutPlan | undefined): Stakes {
  if (rollout?.risksData === true || describeDeletingPvcs(facts) !== undefined) return 'data';
  const hasEmptyDir = held.some((pod) => runningPod(pod, facts)?.hasEmptyDir === true);
  return hasEmptyDir ? 'emptyDirs' : 'quorum';
}

function effectOf({ pods, minAvailable }: Budget, allowed: number, { desiredBudget, context }: GuardContext): string {
  if (desiredBudget === undefined) return `selects ${counted(pods.size, 'pod')}, and allows no eviction.`;
  const effect = allowed > 0 ? `allows ${counted(allowed, 'eviction')}` : 'refuses to evict a live voter';
  return `${effect}: it counts ${pods.size} of ${counted(context.raft.voters.length, 'voter')}, and ${minAvailable} must stay available.`;
}
