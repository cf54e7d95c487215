import { sentences, text } from '../../../../api/advice/text.ts';
import { labelOf } from '../../../../api/text.ts';
import { symptom } from '../../../model/explanation.ts';
import type { Explanation } from '../../../model/explanation.ts';
import { desiredPodsOf } from '../../../model/observation.ts';
import type { SetFacts } from '../../../model/observation.ts';
import { joiningPods, neededForQuorum } from '../budget/desired-budget.ts';
import { knownSets, votingSets } from '../budget/guard-context.ts';
import type { GuardContext } from '../budget/guard-context.ts';
import { isOutdated, outdatedPods, setInRollout } from '../budget/outdated-pods.ts';
import type { RolloutStep } from '../budget/outdated-pods.ts';
import { lacksPvc } from '../rollout/controller-checks.ts';
import type { Hold } from '../rollout/hold.ts';
import { isOutsideQuorum } from '../rollout/pod-health.ts';
import type { RolloutContext } from '../rollout/pod-health.ts';
import { stopRule } from '../rollout/stop-rule.ts';
import { blockerOf } from '../rollout/stuck-pods.ts';
import type { Restart } from './request.ts';

/** Why waiting cannot help, so that a restart does not begin what it cannot finish. */
export function refusalOf(
  steps: readonly RolloutStep[],
  rolling: RolloutContext,
  restart: Restart,
): Pick<Hold, 'message' | 'isAcceptable'> | undefined {
  const rollout = otherRollout(steps, rolling, restart);
  if (rollout !== undefined) return { message: rollout };
  if (steps.length === 0) return undefined;
  const hold = lastingHold(steps, rolling);
  if (hold) return { message: hold.message, isAcceptable: hold.isAcceptable };
  const message = frozenBudget(restart) ?? tooFewPods(steps, rolling, restart);
  return message === undefined ? undefined : { message };
}

function otherRollout(
  steps: readonly RolloutStep[],
  rolling: RolloutContext,
  { isRepair }: Restart,
): Explanation | undefined {
  const set = setInRollout(rolling);
  if (!set || isRepair === true) return undefined;
  // The controller updates no pod of a StatefulSet while one lacks a new PVC.
  const isMoving = (each: SetFacts) => {
    const outdated = each.strategy === 'OnDelete' ? [] : outdatedPods(each, rolling.context.facts);
    return outdated.length > 0 && !outdated.some(({ pod }) => lacksPvc(pod, each));
  };
  if (!knownSets(rolling.context).some(isMoving) && steps.every((step) => lacksPvc(step.pod, step.set)))
    return undefined;
  // A rollout waits for a pod that hangs on the current template or is stuck on an old one, and never replaces it.
  const isStuck = (step: RolloutStep) => blockerOf(step.set, rolling.context)?.pod.uid === step.pod.uid;
  const isAwaited = (step: RolloutStep) =>
    (!isOutdated(step.pod, step.set) || isStuck(step)) && isOutsideQuorum(step.pod, rolling);
  if (rolling.isOnePod && steps.every(isAwaited)) return undefined;
  return text`StatefulSet ${set.name} is in a rollout. ${symptom({ kind: 'RolloutInProgress', statefulSet: set.name })}`;
}

function lastingHold(steps: readonly RolloutStep[], rolling: RolloutContext): Hold | undefined {
  const holds = steps.flatMap((step) => stopRule.map(([, check]) => check(step, rolling)));
  return holds.find((hold) => hold?.kind === 'lasting');
}

function frozenBudget({ operator }: Restart): Explanation | undefined {
  if (!operator?.budget || !operator.isSuspended) return undefined;
  const frozen = symptom({ kind: 'BudgetFrozen', raftCluster: operator.name });
  return text`RaftCluster ${operator.name} is suspended, so its budget is not updated. ${frozen}`;
}

function tooFewPods(steps: readonly RolloutStep[], guarded: GuardContext, restart: Restart): Explanation | undefined {
  if (!steps.some(({ pod }) => guarded.desiredBudget?.pods.has(pod.name))) return undefined;
  // A StatefulSet has no member while its only pod restarts, if members leave when they stop.
  const awaited = restart.scope.filter((pod) => ![restart.nonVoters, restart.nonMembers].flat().includes(pod));
  const pods = new Set([...votingSets(guarded).flatMap(desiredPodsOf), ...awaited]).size;
  const needed = neededForQuorum(guarded);
  if (pods > needed) return learnerRefusal(pods - needed, guarded, restart);
  return sentences(
    `The store cannot spare a voter: ${needed} must stay available, and it has pods for ${pods}.`,
    'Let the operator remove dead voters, or name every StatefulSet of the store.',
    pods < 3 && symptom({ kind: 'FewerThanThreeVoters' }),
  );
}

/** A learner may be promoted at any moment, so it counts toward the quorum. Where only a user promotes it, waiting is futile. */
function learnerRefusal(
  spare: number,
  guarded: GuardContext,
  { nonVoters = [], operator }: Restart,
): Explanation | undefined {
  const { joining } = guarded.context.traits;
  const pods = new Set(joiningPods(guarded)).intersection(new Set(nonVoters));
  const learners = guarded.assessments.filter(({ target }) => pods.has(String(target.pod)));
  // This one takes the last spare voter.
  const learner = learners[spare - 1];
  if (!joining || !learner || operator?.isChanging === true) return undefined;
  return sentences(
    `The store cannot spare a voter: ${labelOf(learner.target)} is a learner, and would raise the quorum if it were promoted`,
    'while a pod is down.',
    symptom({ kind: 'LearnerTakesSpareVoter', member: learner.target.id }),
  );
}
