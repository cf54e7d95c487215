import { step } from '../../../api/advice/step.ts';
import { text } from '../../../api/advice/text.ts';
import { labelOf, listed } from '../../../api/text.ts';
import type { Assessment } from '../../assess/assessment.ts';
import { describeLagging } from '../../assess/impaired-voters.ts';
import { isStarting } from '../../assess/non-members.ts';
import { symptom } from '../../model/explanation.ts';
import { desiredPodsOf, isDesired } from '../../model/observation.ts';
import {
  joiningPods,
  neededForQuorum,
  strayedPods,
  unverifiedPods,
} from '../../plan/disruption/budget/desired-budget.ts';
import { failedStarts } from '../../plan/disruption/budget/failed-starts.ts';
import { isReady, isVoter, runningPod, votingSets } from '../../plan/disruption/budget/guard-context.ts';
import type { GuardContext } from '../../plan/disruption/budget/guard-context.ts';
import { outdatedPods } from '../../plan/disruption/budget/outdated-pods.ts';
import { podsStuckOnOldTemplate } from '../../plan/disruption/rollout/stuck-pods.ts';
import type { Sentence } from './fitted.ts';

/** Why the budget allows no eviction. Each remedy keeps quorum. */
export function whyBlocked(guarded: GuardContext): readonly Sentence[] {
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
    guard.spareVoters > 0 &&
      step(
        { kind: 'LowerSpareVoters', namespace: settings.namespace },
        { lead: `spec.disruptionGuard.spareVoters is ${guard.spareVoters}: lower it, or add voters` },
      ),
    raft.voters.length + joiningPods(guarded).length < 3 && symptom({ kind: 'FewerThanThreeVoters' }),
  ];
}

type Whereabouts = 'desired' | 'scaledAway' | 'elsewhere';

/** A voter that may run elsewhere must not be offered for removal. */
function whereaboutsOf({ target, refusal }: Assessment, { facts }: GuardContext['context']): Whereabouts {
  if (isDesired(target.podOrdinal, facts)) return 'desired';
  return ['Unmanaged', 'StillAlive'].includes(refusal.reason) ? 'elsewhere' : 'scaledAway';
}

function whyClosed(guarded: GuardContext): Sentence {
  const { namespace } = guarded.context.settings;
  const restore = step({ kind: 'RestoreQuorum', namespace }, { lead: 'Fix the cause in the QuorumHealthy condition' });
  const unsure = text`No quorum of live voters is verified to stay. ${restore}`;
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
  const sizes = sets.flatMap((set) => {
    const replicas = desiredPodsOf(set).findLastIndex((pod) => !isStuck(pod)) + 1;
    return replicas < set.replicas ? { statefulSet: set.name, replicas } : [];
  });
  return symptom({ kind: 'SizeNeeded', need: 'NonMembersLeave', sizes });
}

/** A lifted guard leaves no budget at all. While a pod is failing, that is worse than the budget of a chart. */
export function hasNothingToRepair(guarded: GuardContext): boolean {
  const voters = guarded.assessments.filter(isVoter);
  const isScaledAway = ({ target }: Assessment) => !isDesired(target.podOrdinal, guarded.context.facts);
  return (
    guarded.desiredBudget !== undefined &&
    voters.every((voter) => isScaledAway(voter) || isAvailable(voter, guarded)) &&
    joiningPods(guarded).length === 0 &&
    describeLagging(guarded) === undefined &&
    podsStuckOnOldTemplate(guarded.context).length === 0
  );
}

function isAvailable({ target: { pod } }: Assessment, { desiredBudget, context }: GuardContext): boolean {
  return desiredBudget?.pods.has(String(pod)) === true && isReady(String(pod), context.facts);
}
