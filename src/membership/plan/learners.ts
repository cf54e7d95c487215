import { sentences } from '../../api/advice/text.ts';
import type { Assessment } from '../assess/assessment.ts';
import { rollingIn } from '../assess/min-safe-replicas.ts';
import type { Refusal } from '../model/check.ts';
import { symptom } from '../model/explanation.ts';
import { desiredPodsOf, inRange, podName } from '../model/observation.ts';
import { leavingPod } from '../state/planned-removal.ts';
import { planAddLearner } from './actions/add-learner.ts';
import { planPromoteLearner } from './actions/promote-learner.ts';
import { planRemoveLearner } from './actions/remove-learner.ts';
import { isVoter, runningPod } from './disruption/budget/guard-context.ts';
import { planStepDown } from './step-down.ts';
import { blocked, lastMember, lastPodOf, nextPodOf } from './step/context.ts';
import type { ScalingOutcome, ScalingContext } from './step/context.ts';

/**
 * With `spec.scaling.addMembers`, what a pod needs next in order to become a voter. `recreate` means that the last pod
 * has lost its member, so it is deleted and created again. Undefined if no pod needs anything before the next step.
 */
export function planLearners(scaling: ScalingContext): ScalingOutcome | 'recreate' | undefined {
  const { context, set, assessments, desired } = scaling;
  const { settings, facts, traits, state, raft } = context;
  const { learnerLeader: leader } = state;
  const isEnabled = settings.size?.addsMembers === true && traits.addsLearners === true;
  if (!isEnabled || !leader || (desired < set.replicas && !isNeededFirst(scaling))) return undefined;
  const to = set.replicas;
  const members = assessments.flatMap((member) => {
    const { podOrdinal } = member.target;
    const isDesired = podOrdinal?.set === set.name && inRange(set, podOrdinal.ordinal);
    return isDesired ? { to, member, pod: podName(podOrdinal.set, podOrdinal.ordinal) } : [];
  });

  const learner = members.find(({ member }) => member.suffrage !== 'Voter');
  if (learner) {
    const { id } = learner.member.target;
    const neverStarted = raft.configuration.some((each) => each.id === id && each.neverRan === true);
    if (neverStarted && !raft.live.has(id)) return planRemoveLearner(learner, scaling);
    return planPromoteLearner(learner, leader, scaling);
  }
  for (let ordinal = set.start; ordinal < set.start + set.replicas; ordinal++) {
    const pod = podName(set.name, ordinal);
    if (members.some((member) => member.pod === pod)) continue;
    return pod === leavingPod(facts, settings) ? 'recreate' : planAddLearner({ pod, to }, leader, scaling);
  }
  const pod = nextPodOf(set);
  const isNext = desired > set.replicas && assessments.every(({ target }) => target.pod !== pod);
  return isNext ? planAddLearner({ pod, to: to + 1 }, leader, scaling) : undefined;
}

/**
 * With OrderedReady, surplus pods are not deleted until every lower pod is Ready, which a pod is only as a voter. No voter is
 * added while members are about to leave, because they would all stop before any could be removed.
 */
export function scaleDownDeadlock({ set, assessments, context: { facts } }: ScalingContext): Refusal | undefined {
  const voters = new Set(assessments.filter(isVoter).map(({ target }) => target.pod));
  const pod = desiredPodsOf(set).find((name) => !voters.has(name) && runningPod(name, facts)?.ready !== true);
  const sizes = assessments.flatMap(({ target: { podOrdinal } }) => {
    const isSurplus = podOrdinal?.set === set.name && podOrdinal.ordinal >= set.start + set.replicas;
    return isSurplus && runningPod(podName(set.name, podOrdinal.ordinal), facts)
      ? podOrdinal.ordinal - set.start + 1
      : [];
  });
  if (set.isParallel === true || pod === undefined || sizes.length === 0) return undefined;
  return blocked(
    sentences(
      `Kubernetes deletes the surplus pods only when pod ${pod} is Ready, and that pod is made a voter only when they are gone.`,
      symptom({ kind: 'ScaleDownDeadlocked', size: { statefulSet: set.name, replicas: Math.max(...sizes) } }),
    ),
  );
}

/** A live voter is removed only once every remaining pod is one. Any other pod is deleted first if possible. */
function isNeededFirst(scaling: ScalingContext): boolean {
  const { set, desired, assessments } = scaling;
  const last = lastMember(scaling);
  const voters = new Set(assessments.filter(({ suffrage }) => suffrage === 'Voter').map(({ target }) => target.pod));
  const staying = desiredPodsOf({ ...set, replicas: desired });
  if (staying.every((pod) => voters.has(pod)))
    return last?.suffrage === 'Voter' ? waitsForEveryPod(last, scaling) : holdsUpRollout(scaling);
  return last ? last.suffrage === 'Voter' && last.live : !('action' in planStepDown(scaling));
}

/** The leader, or one of two voters, may have to stay until the pods that leave after it are live members too. */
function waitsForEveryPod({ target, live }: Assessment, scaling: ScalingContext): boolean {
  const { leader, voters } = scaling.context.raft;
  const isNeeded = leader?.view.memberId === target.id || voters.length === 2;
  return live && isNeeded && !('action' in planStepDown(scaling));
}

/** A last pod that is not a voter is never Ready, so the rollout waits for it while the step down waits for the rollout. */
function holdsUpRollout({ set, context: { facts, settings } }: ScalingContext): boolean {
  return rollingIn(set, facts, settings) > 0 && lastPodOf(set) !== leavingPod(facts, settings);
}
