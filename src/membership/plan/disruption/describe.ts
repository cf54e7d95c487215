import { budgetNameOf } from '../../../api/disruption-guard.ts';
import { limits } from '../../../api/limits.ts';
import { withPaths } from '../../../api/links.ts';
import { counted, labelOf, someOf } from '../../../api/text.ts';
import type { Assessment } from '../../assess/assessment.ts';
import { describeLagging } from '../../assess/impaired-voters.ts';
import { isStarting } from '../../assess/non-members.ts';
import { isSameBudget } from '../../model/budget.ts';
import type { Budget } from '../../model/budget.ts';
import { desiredPodsOf, isDesired } from '../../model/observation.ts';
import type { ConditionReport } from '../../model/records.ts';
import { scaleCommand } from '../../model/scale-command.ts';
import { describeDeletingPvcs } from '../../views/volumes.ts';
import { joiningPods, neededForQuorum, strayedPods, unverifiedPods } from './budget/desired-budget.ts';
import { failedStarts } from './budget/failed-starts.ts';
import { evictionsAllowed, isReady, isVoter, runningPod, votingSets } from './budget/guard-context.ts';
import type { GuardContext } from './budget/guard-context.ts';
import { outdatedPods } from './budget/outdated-pods.ts';
import { describeRefusedWake, liftAdvice, plainLiftAdvice } from './guard-state.ts';
import type { Enabled } from './guard-state.ts';
import { describeBypass, describeOnDelete, describeOverrides, describeRollout } from './rollout/describe-rollout.ts';
import type { RolloutPlan } from './rollout/rollout.ts';

interface Situation {
  /** The budget that Kubernetes enforces. */
  readonly stored: Budget | undefined;
  /** The budget that it has to enforce for quorum to be safe. */
  readonly safe: Budget | undefined;
  /** Why the last write failed. */
  readonly failure: string | undefined;
  /** Undefined unless rollouts are guarded. */
  readonly rollout: RolloutPlan | undefined;
}

/** Of several forms, the first that fits is used. */
type Sentence = string | readonly string[] | false | undefined;

/** The `DisruptionGuarded` condition of a cluster whose guard is enabled. It is True only if the stored budget is the safe one. */
export function describeGuard(
  situation: Situation,
  guarded: GuardContext,
  { budgets, conflict }: Enabled,
): ConditionReport {
  const { stored, safe, failure, rollout } = situation;
  const { facts } = guarded.context;
  const name = `PodDisruptionBudget ${budgetNameOf(facts.cluster.name)}`;
  const lift = guarded.isActive && liftForms(guarded, rollout);
  const isStale = !isSameBudget(stored, safe);
  const stale = isStale && `${name} is ${stored ? 'out of date' : 'missing'}, so an eviction can break quorum.`;
  if (failure !== undefined) return inactive('BudgetUnavailable', failure, stale, lift);
  if (conflict !== undefined && stored) return inactive('BudgetConflict', conflict, lift);
  if (isStale) return inactive('BudgetPending', stale, 'The operator is writing it.');
  if (!stored) {
    const pending = `${name} is created once a leader and its live voters are verified. Keep any other budget until then.`;
    return inactive('BudgetPending', guarded.desiredBudget ? `Creating ${name}.` : pending);
  }
  if (budgets.problem !== undefined) return inactive('BudgetUnavailable', budgets.problem);
  const allowed = evictionsAllowed(stored, facts);
  const bypass = describeBypass(guarded);
  const isRollingOut = rollout?.next !== undefined;
  const details = [
    describeRefusedWake(guarded.context),
    ...(rollout ? describeRollout(rollout) : []),
    `${name} ${effectOf(stored, allowed, guarded)}`,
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

function liftForms(guarded: GuardContext, rollout: RolloutPlan | undefined): readonly string[] {
  const { facts, settings } = guarded.context;
  const risk = liftRisk(guarded, rollout);
  return [liftAdvice(facts, settings, risk), plainLiftAdvice(facts, settings, risk)];
}

/** The data is located only for outdated pods, but a drain erases the `emptyDir` of any pod. */
function liftRisk({ held, context: { facts } }: GuardContext, rollout: RolloutPlan | undefined): string {
  if (rollout?.risksData === true || describeDeletingPvcs(facts) !== undefined) return 'losing quorum and data';
  const hasEmptyDir = held.some((pod) => runningPod(pod, facts)?.hasEmptyDir === true);
  return hasEmptyDir ? 'losing quorum and any data in emptyDir volumes' : 'quorum';
}

/** A lifted guard leaves no budget at all. While a pod is failing, that is worse than the budget of a chart. */
function hasNothingToRepair(guarded: GuardContext): boolean {
  const voters = guarded.assessments.filter(isVoter);
  const isScaledAway = ({ target }: Assessment) => !isDesired(target.podOrdinal, guarded.context.facts);
  return (
    guarded.desiredBudget !== undefined &&
    voters.every((voter) => isScaledAway(voter) || isAvailable(voter, guarded)) &&
    joiningPods(guarded).length === 0 &&
    describeLagging(guarded) === undefined
  );
}

function isAvailable({ target: { pod } }: Assessment, { desiredBudget, context }: GuardContext): boolean {
  return desiredBudget?.pods.has(String(pod)) === true && isReady(String(pod), context.facts);
}

function active(reason: ConditionReport['reason'], ...sentences: readonly Sentence[]): ConditionReport {
  return { status: 'True', reason, message: joined(sentences) };
}

function inactive(reason: ConditionReport['reason'], ...sentences: readonly Sentence[]): ConditionReport {
  return { status: 'False', reason, message: joined(sentences) };
}

/** Leaves out what does not fit, because half a command is worse than none. */
function joined(sentences: readonly Sentence[]): string {
  const [first, ...rest] = sentences.flatMap((sentence) => (sentence ? [sentence] : []));
  return rest.reduce<string>((text, forms) => {
    const sentence = [forms].flat().find((form) => withPaths(text + form).length < limits.text);
    return sentence === undefined ? text : `${text} ${sentence}`;
  }, String(first));
}

function effectOf({ pods, minAvailable }: Budget, allowed: number, { desiredBudget, context }: GuardContext): string {
  if (desiredBudget === undefined) return `selects ${counted(pods.size, 'pod')}, and allows no eviction.`;
  const effect = allowed > 0 ? `allows ${counted(allowed, 'eviction')}` : 'refuses to evict a live voter';
  return `${effect}: it counts ${pods.size} of ${counted(context.raft.voters.length, 'voter')}, and ${minAvailable} must stay available.`;
}

export const addVoters =
  'A cluster needs three voters to spare one. Add them as in docs/guides/scaling.md, and not in the same release as another ' +
  'change: empty pods that are not set up to join can start a second cluster.';

/** Each cause with a remedy that keeps quorum. */
function whyBlocked(guarded: GuardContext): readonly Sentence[] {
  const { desiredBudget, guard, assessments, context } = guarded;
  const { settings, raft } = context;
  if (!desiredBudget) return [whyClosed(guarded)];
  const missing = assessments.filter((member) => isVoter(member) && !isAvailable(member, guarded));
  const groups = Map.groupBy(missing, (member) => whereaboutsOf(member, context));
  const missingWhere = (where: Whereabouts) => (groups.get(where) ?? []).map(({ target }) => labelOf(target));
  const remedy = settings.automatic ? '' : ' (set spec.removal.mode to Automatic)';
  return [
    listed('Not live or not Ready, and to be restored first', missingWhere('desired')),
    listed(`Scaled away, but counted toward quorum until removed${remedy}`, missingWhere('scaledAway')),
    listed('Counted toward quorum, but not known to run in any pod of spec.members', missingWhere('elsewhere')),
    describeLagging(guarded),
    desiredBudget.pods.size > neededForQuorum(guarded) &&
      listed('An evicted pod may not come back, because these pods have not', failedStarts(guarded)),
    ...describeJoining(guarded),
    guard.spareVoters > 0 && `spec.disruptionGuard.spareVoters is ${guard.spareVoters}: lower it, or add voters.`,
    raft.voters.length + joiningPods(guarded).length < 3 && addVoters,
  ];
}

type Whereabouts = 'desired' | 'scaledAway' | 'elsewhere';

/** A voter that may run elsewhere must not be offered for removal. */
function whereaboutsOf({ target, refusal }: Assessment, { facts }: GuardContext['context']): Whereabouts {
  if (isDesired(target.podOrdinal, facts)) return 'desired';
  return ['Unmanaged', 'StillAlive'].includes(refusal.reason) ? 'elsewhere' : 'scaledAway';
}

function whyClosed(guarded: GuardContext): Sentence {
  const unsure = 'No quorum of live voters is verified to stay. Fix the cause in the QuorumHealthy condition.';
  if (!guarded.context.state.committed) return unsure;
  return (
    listed(
      'The leader may belong to a stray cluster. Check these protected pods, which do not follow it',
      strayedPods(guarded),
    ) ??
    listed(
      'Several voters are impaired. Restore these first, which are running but not live',
      unverifiedPods(guarded),
    ) ??
    unsure
  );
}

function describeJoining(guarded: GuardContext): readonly Sentence[] {
  const joining = joiningPods(guarded);
  const crashing = joining.filter((pod) => runningPod(pod, guarded.context.facts)?.crashLooping === true);
  return [
    listed('Not voters yet, but counted toward the future quorum', joining),
    listed('Crash-looping', crashing),
    adviseScaleBack(guarded),
  ];
}

/**
 * Pods that are not members can be scaled away without changing the quorum, if they have the highest ordinals. During a rollout
 * such a pod may just have been replaced, and its failure is what keeps the template from the next one.
 */
function adviseScaleBack(guarded: GuardContext): Sentence {
  const { facts } = guarded.context;
  const sets = votingSets(guarded);
  if (sets.some((set) => outdatedPods(set, facts).length > 0)) return undefined;
  const members = new Set(guarded.assessments.map(({ target }) => target.pod));
  const isStuck = (pod: string) => !members.has(pod) && !isReady(pod, facts) && !isStarting(pod, guarded.context);
  const commands = sets.flatMap((set) => {
    const replicas = desiredPodsOf(set).findLastIndex((pod) => !isStuck(pod)) + 1;
    return replicas < set.replicas ? scaleCommand(set, replicas, guarded.context) : [];
  });
  return commands.length > 0 && `If they cannot join, scale back (${commands.join(' && ')}).`;
}

export function listed(what: string, names: readonly string[]): string | undefined {
  return names.length > 0 ? `${what}: ${someOf(names)}.` : undefined;
}
