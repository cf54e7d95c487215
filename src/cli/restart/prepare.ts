import { sentences, text } from '../../api/advice/text.ts';
import { someOf } from '../../api/text.ts';
import type { ClusterAssessment } from '../../membership/assess/assess.ts';
import { explain } from '../../membership/diagnose/advice/explain.ts';
import type { Moment } from '../../membership/model/observation.ts';
import { nonMemberPods, nonVoterPods } from '../../membership/plan/disruption/restart/request.ts';
import { planRestart, podsToRepair } from '../../membership/plan/disruption/restart/restart.ts';
import type { RestartPlan } from '../../membership/plan/disruption/restart/restart.ts';
import type { Hold } from '../../membership/plan/disruption/rollout/hold.ts';
import { RefusedError } from '../io/outcome.ts';
import { seedAdvice } from './rejoin.ts';
import type { PodSelection } from './selection.ts';
import type { Poll } from '../operation/store.ts';

export interface Prepared {
  readonly selection: PodSelection;
  readonly plan: RestartPlan;
  /** What the user has to know before confirming the plan. */
  readonly warnings: readonly string[];
}

/** Adapts the requested restart to the state of the store. What is decided here holds until the restart ends. */
export function prepareRestart(requested: PodSelection, poll: Poll, acceptsLosses: boolean, now: Moment): Prepared {
  const { cluster } = poll;
  const restartOf = (selection: PodSelection) => ({ ...selection, ...poll, failingSince: undefined, now });
  // A pod that only lacks a seed is meant to be a member.
  const nonMembers = nonMemberPods(cluster).filter((pod) => seedAdvice(pod, cluster) === undefined);
  const whole = { ...requested, nonVoters: nonVoterPods(cluster), nonMembers };
  const stopped = podsToRepair(cluster, restartOf(whole)).map(({ name }) => name);
  const narrowed = stopped.length > 0 ? repairOf(stopped, whole) : whole;
  const acceptedLosses = acceptsLosses ? planRestart(cluster, restartOf(narrowed)).losses : [];
  const selection = { ...narrowed, acceptedLosses };
  return { selection, plan: planRestart(cluster, restartOf(selection)), warnings: warningsOf(selection) };
}

/** Names the flag if that would lift the refusal. */
export function refusalFor(
  { message, isAcceptable }: Pick<Hold, 'message' | 'isAcceptable'>,
  { losses }: RestartPlan,
  cluster: ClusterAssessment,
): RefusedError {
  if (isAcceptable !== true) return new RefusedError(explain(message, cluster));
  const lost = explain(sentences(...losses.map((loss) => sentences(loss.message, loss.remedy))), cluster);
  return new RefusedError(text`${lost} To restart anyway and lose data, pass --accept-data-loss.`);
}

/** What a finished restart has verified. */
export function describeDone(selection: PodSelection): string {
  if (selection.isRepair === true)
    return 'Done. The stopped pods are back, and the store has a quorum. The rolling update continues with any others.';
  const outside = selectedNonMembers(selection);
  if (outside.length === 0) return 'Done. Every restarted pod is a live member.';
  return `Done. Every restarted member is live. Ready, but not verified to be a member: ${someOf(outside)}.`;
}

function repairOf(stopped: readonly string[], selection: PodSelection): PodSelection {
  const pods = selection.pods.filter(({ name }) => stopped.includes(name));
  const [scope, selected] = [pods.map(({ name }) => name), new Set(pods.map(({ uid }) => uid))];
  return { ...selection, pods, scope, selected, progress: new Map(), isRepair: true };
}

function warningsOf(selection: PodSelection): readonly string[] {
  const { isRepair, scope, acceptedLosses = [] } = selection;
  const outside = selectedNonMembers(selection);
  return [
    isRepair === true &&
      `A rolling update has no verified quorum, so only its stopped pods are replaced: ${someOf(scope)}.`,
    outside.length > 0 && `Warning: not a member, and only required to be Ready after the restart: ${someOf(outside)}.`,
    ...acceptedLosses.map((loss) => `Warning: --accept-data-loss accepts this loss. ${loss.message}`),
  ].filter((warning) => warning !== false);
}

function selectedNonMembers({ pods, nonMembers = [] }: PodSelection): readonly string[] {
  return nonMembers.filter((pod) => pods.some(({ name }) => name === pod));
}
