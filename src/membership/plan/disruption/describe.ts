import { counted } from '../../../api/counted.ts';
import { budgetNameOf } from '../../../api/disruption-guard.ts';
import { labelOf } from '../../../api/label.ts';
import type { Assessment } from '../../assess/assessment.ts';
import type { Budget, KnownBudgets } from '../../model/budget.ts';
import type { Finding } from '../../model/finding.ts';
import { isWanted } from '../../model/observation.ts';
import { futureQuorum, joiningPods } from './desired-budget.ts';
import { evictionsAllowed, isVoter, runningPod, votingSets } from './guard-context.ts';
import type { GuardContext } from './guard-context.ts';
import { liftAdvice } from './guard-state.ts';
import type { RolloutPlan } from './rollout.ts';

/** The `DisruptionGuarded` condition of a cluster whose guard is enabled. */
export function describeGuard(guarded: GuardContext, budgets: KnownBudgets, rollout: RolloutPlan | undefined): Finding {
  const { current, desired, context } = guarded;
  const { facts, settings } = context;
  const name = `PodDisruptionBudget ${budgetNameOf(facts.cluster.name)}`;
  if (!current) {
    const message = desired
      ? `Creating ${name}.`
      : `${name} is created once a leader and its live voters are verified.`;
    return { status: 'False', reason: 'BudgetPending', message };
  }
  const allowed = evictionsAllowed(current, facts);
  const unprotected = guarded.guard.rollouts ? whyRolloutsUnprotected(guarded, budgets) : undefined;
  const message = [
    unprotected,
    rollout?.message,
    allowed > 0
      ? `${name} allows ${counted(allowed, 'eviction')}: ${counts(current, guarded)}`
      : `${name} refuses to evict a live voter: ${whyBlocked(current, guarded)}`,
    (allowed === 0 || rollout) && liftAdvice(facts, settings),
  ]
    .filter((part) => typeof part === 'string')
    .join(' ');
  if (unprotected !== undefined) return { status: 'False', reason: 'RolloutsUnprotected', message };
  const reason = allowed > 0 ? 'EvictionsAllowed' : 'EvictionsBlocked';
  return { status: 'True', reason: rollout ? 'RolloutWaiting' : reason, message };
}

function whyRolloutsUnprotected(guarded: GuardContext, { policyProblem }: KnownBudgets): string | undefined {
  const set = votingSets(guarded).find(({ strategy }) => strategy !== undefined);
  if (!set) return policyProblem;
  const advice = set.strategy === 'OnDelete' ? 'Replace its pods by evicting them, or use' : 'Use';
  return `Rollouts of StatefulSet ${set.name} are not protected, because its update strategy is ${set.strategy}. ${advice} RollingUpdate.`;
}

function counts({ pods, minAvailable }: Budget, { context: { judgement } }: GuardContext): string {
  return `it counts ${pods.size} of ${counted(judgement.voters.length, 'voter')}, and ${minAvailable} must stay available.`;
}

function whyBlocked(budget: Budget, guarded: GuardContext): string {
  const { desired, guard, assessments, context } = guarded;
  const { facts, settings, judgement } = context;
  if (!desired) return 'no quorum of live voters is verified to stay. See the QuorumHealthy condition.';
  const isAvailable = ({ target: { pod } }: Assessment) =>
    desired.pods.has(String(pod)) && runningPod(String(pod), facts)?.ready === true;
  const missing = assessments.filter((member) => isVoter(member) && !isAvailable(member));
  const missingWhere = (isDesired: boolean) =>
    missing.filter(({ target }) => isWanted(target.place, facts) === isDesired).map(({ target }) => labelOf(target));
  const remedy = settings.automatic ? '' : ' (set spec.removal.mode to Automatic)';
  const isRaised = futureQuorum(guarded) > judgement.quorum;
  return [
    counts(budget, guarded),
    listed('Not live or not Ready', missingWhere(true)),
    listed(`Scaled away, but counted toward quorum until removed${remedy}`, missingWhere(false)),
    isRaised && listed('Counted as future voters', joiningPods(guarded)),
    guard.spareVoters > 0 && `spec.disruptionGuard.spareVoters is ${guard.spareVoters}.`,
    judgement.voters.length < 3 && 'A cluster needs three voters to spare one.',
  ]
    .filter((part) => typeof part === 'string')
    .join(' ');
}

/** Short enough to leave room in the message for the command that lifts the guard. */
function listed(what: string, names: readonly string[]): string | undefined {
  const more = names.length > 3 ? ` and ${names.length - 3} more` : '';
  return names.length > 0 ? `${what}: ${names.slice(0, 3).join(', ')}${more}.` : undefined;
}
