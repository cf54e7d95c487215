import { text } from '../../../../api/advice/text.ts';
import { listed } from '../../../../api/text.ts';
import type { ClusterAssessment } from '../../../assess/assess.ts';
import { describeImpaired, describeLagging } from '../../../assess/impaired-voters.ts';
import type { EvictPod, TransferLeadership } from '../../../model/action.ts';
import { isSameBudget, unverified, verifiedIn } from '../../../model/budget.ts';
import type { OwnBudget } from '../../../model/budget.ts';
import { firstFailure } from '../../../model/check.ts';
import { symptom } from '../../../model/explanation.ts';
import type { Explanation } from '../../../model/explanation.ts';
import { desiredPodsOf } from '../../../model/observation.ts';
import type { PodFacts } from '../../../model/observation.ts';
import type { Memory } from '../../../state/memory.ts';
import { desiredBudgetOf, joiningPods, unverifiedPods, without } from '../budget/desired-budget.ts';
import { isStopped, knownSets, runningPod, runningPods } from '../budget/guard-context.ts';
import type { GuardContext } from '../budget/guard-context.ts';
import { isOutdated, setInRollout } from '../budget/outdated-pods.ts';
import type { RolloutStep } from '../budget/outdated-pods.ts';
import { onlyCopiesOn } from '../rollout/data-checks.ts';
import type { Loss } from '../rollout/data-checks.ts';
import type { Hold } from '../rollout/hold.ts';
import { actionFor, evictionChecks, nextRolloutStep } from '../rollout/next-step.ts';
import { brokenAmong, leaderLast, primaryPod, recreatableFirst } from '../rollout/order.ts';
import {
  failingSinceOf,
  isBroken,
  knownCause,
  severity,
  severityOf,
  symptomOf,
  withHealth,
} from '../rollout/pod-health.ts';
import type { RolloutContext } from '../rollout/pod-health.ts';
import { blocksCreation } from '../rollout/stop-rule.ts';
import { refusalOf } from './refusals.ts';
import { nonVoterPods } from './request.ts';
import type { Restart } from './request.ts';

/** Replaces a stopped pod without a quorum, when the operator's budget refuses every eviction. */
export interface DeletePod {
  readonly kind: 'DeletePod';
  readonly pod: string;
  readonly podUid: string;
}

/** `refused` needs the user to change something. `pod` is one that has to come back, for a cause that is not known here. */
type Next =
  | { readonly kind: 'done' }
  | { readonly kind: 'waiting'; readonly message: Explanation; readonly pod?: string }
  | ({ readonly kind: 'refused' } & Pick<Hold, 'message' | 'isAcceptable'>)
  | EvictPod
  | DeletePod
  | TransferLeadership;

export interface RestartPlan {
  /** The remaining pods, in the order that holds if nothing else changes. */
  readonly order: readonly {
    readonly pod: string;
    readonly role: 'broken' | 'follower' | 'leader' | 'non-voter' | 'unknown';
    readonly primary?: boolean;
  }[];
  readonly next: Next;
  /** The data that exists only in the remaining pods, and that the user has not accepted to lose. */
  readonly losses: readonly Loss[];
  readonly failingSince: Memory['failingSince'];
  /** The stop rule decides about the next pod, so it needs `Facts.storage` and the placement. */
  readonly isDue?: boolean;
}

/** Plans a restart as a rollout of the selected pods. The checks in this file only hold more back than the stop rule does. */
export function planRestart(cluster: ClusterAssessment, restart: Restart): RestartPlan {
  const rolling = asRollout(cluster, restart);
  const steps = stepsOf(rolling, restart);
  const losses = steps.flatMap((step) => onlyCopiesOn(step, rolling)).filter(({ isLasting }) => isLasting);
  const about = { order: orderOf(steps, rolling), losses, failingSince: rolling.failingSince };
  const refusal = refusalOf(steps, rolling, restart);
  if (refusal !== undefined) return { ...about, next: { kind: 'refused', ...refusal } };
  const previous = previousPod(steps, rolling, restart);
  if (previous) return { ...about, next: previous };
  const due = nextRolloutStep(steps, rolling);
  if (!due) return { ...about, next: rolling.desiredBudget ? { kind: 'done' } : waiting(whyUnverified(rolling)) };
  const wait = disturbance(due.step, rolling, restart);
  if (wait !== undefined) return { ...about, next: waiting(wait) };
  const next = due.hold ? waitingOn(due.hold, rolling) : replace(due.step, rolling, restart);
  return { ...about, next, isDue: true };
}

/**
 * The stopped pods of the selection, if a rolling update has no quorum. Neither Kubernetes nor the operator may replace them
 * then, so a restart of only these pods may (`Restart.isRepair`).
 */
export function podsToRepair(cluster: ClusterAssessment, restart: Restart): readonly PodFacts[] {
  const rolling = asRollout(cluster, restart);
  if (rolling.verifiedCluster || !setInRollout(rolling)) return [];
  return stepsOf(rolling, restart)
    .map(({ pod }) => pod)
    .filter(({ name }) => severityOf(name, rolling) === severity.stopped);
}

function stepsOf(rolling: RolloutContext, { selected }: Restart): readonly RolloutStep[] {
  const steps = knownSets(rolling.context).flatMap((set) =>
    runningPods(set, rolling.context.facts)
      .filter(({ uid }) => selected.has(uid))
      .map((pod) => ({ set, pod }))
      .toReversed(),
  );
  return recreatableFirst(leaderLast(steps, rolling));
}

/** The store as the stop rule sees it. The preview of a replacement and the verdict on advice use this too. */
export function asRollout(cluster: ClusterAssessment, restart: Omit<Restart, 'scope' | 'unreached'>): RolloutContext {
  const { selected, nonMembers, acceptedLosses, operator, failingSince, now } = restart;
  const context = { ...cluster.context, memory: { ...cluster.context.memory, failingSince }, now };
  const guard = { rollouts: true, spareVoters: operator?.spareVoters ?? 0 };
  const labels = operator?.budget?.labels ?? '';
  const base = { ...cluster, context, guard, labels, isActive: false, storedBudget: presumedVoters(cluster, restart) };
  const isPending = ({ uid }: PodFacts) => selected.has(uid);
  return withHealth(
    { ...base, desiredBudget: desiredBudgetOf(base), held: [] },
    { isPending, nonMembers, acceptedLosses, isOnePod: selected.size === 1 },
  );
}

/**
 * The operator's budget remembers the verified voters, so that a stray cluster is not taken for the real one. Any other pod
 * counts as a voter unless it is known to be a non-voter, but is no evidence of which cluster is real.
 */
function presumedVoters(
  cluster: ClusterAssessment,
  { operator, removed = [] }: Pick<Restart, 'operator' | 'removed'>,
): OwnBudget {
  const nonVoters = new Set([...nonVoterPods(cluster), ...removed]);
  const presumed = knownSets(cluster.context)
    .flatMap(desiredPodsOf)
    .filter((name) => !nonVoters.has(name))
    .map((name) => [name, unverified.voter] as const);
  const pods = new Map([...presumed, ...verifiedIn(operator?.budget)]);
  return { pods, minAvailable: pods.size, labels: '', healthy: undefined };
}

function orderOf(steps: readonly RolloutStep[], rolling: RolloutContext): RestartPlan['order'] {
  const broken = brokenAmong(steps, rolling).filter(({ pod }) => failingSinceOf(pod, rolling) !== undefined);
  const others = steps.filter((step) => !broken.includes(step)).map(({ pod }) => pod.name);
  return [
    ...broken.map(({ pod }) => ({ pod: pod.name, role: 'broken' }) as const),
    ...others.map((pod) => ({
      pod,
      role: roleOf(pod, rolling),
      ...(pod === primaryPod(rolling) && { primary: true }),
    })),
  ];
}

function roleOf(pod: string, { desiredBudget, context }: RolloutContext): RestartPlan['order'][number]['role'] {
  if (pod === context.state.leader?.pod) return 'leader';
  if (desiredBudget === undefined) return 'unknown';
  return desiredBudget.pods.has(pod) ? 'follower' : 'non-voter';
}

/**
 * Why a pod that was restarted does not count as back. Without a quorum it cannot come back by itself, and the stop rule
 * decides. With OrderedReady, a missing pod may be waiting for one of `steps`.
 */
function previousPod(
  steps: readonly RolloutStep[],
  guarded: RolloutContext,
  { scope, nonVoters = [] }: Restart,
): Next | undefined {
  const { desiredBudget, context } = guarded;
  if (desiredBudget === undefined) return undefined;
  const isAwaited = (name: string) =>
    !steps.some((step) => step.pod.name === name || (!runningPod(name, context.facts) && blocksCreation(step, name)));
  const awaited = scope.filter(isAwaited);
  // Pods that were not Ready before their restart need not be afterwards, as when an alarm must be cleared on all of them.
  const tolerated = steps.some(({ pod }) => severityOf(pod.name, guarded) === severity.impaired)
    ? severity.impaired
    : severity.healthy;
  const failing = awaited.find((name) => severityOf(name, guarded) > tolerated);
  if (failing !== undefined) return waitingFor(failing, guarded);
  const joining = awaited.find((name) => joiningPods(guarded).includes(name) && !nonVoters.includes(name));
  const message = joining === undefined ? describeLagging(guarded, awaited) : `Pod ${joining} is not a voter yet.`;
  return message === undefined ? undefined : waiting(message);
}

/** Something else is changing the store, or a pod that may be a live voter could not be queried. */
function disturbance(due: RolloutStep, guarded: GuardContext, { operator, unreached }: Restart): string | undefined {
  const { facts } = guarded.context;
  if (operator?.isChanging === true) return `The operator is changing the members of RaftCluster ${operator.name}.`;
  const pods = [...facts.pods.values()].filter((pod): pod is PodFacts => pod !== 'absent');
  const leaving = pods.find(({ terminating }) => terminating);
  if (leaving) return `Pod ${leaving.name} is terminating.`;
  // A pod that hangs on a bad template is Ready if it has no probe. A quorum without it makes its own update safe.
  const spared = guarded.desiredBudget !== undefined && isOutdated(due.pod, due.set) ? due.pod.name : undefined;
  const hidden = pods.find(({ name, ready }) => ready === true && unreached.has(name) && name !== spared);
  return hidden && `Pod ${hidden.name} is Ready, but its state is unknown. ${unreached.get(hidden.name)}`;
}

function waitingOn({ kind, message, failingPod }: Hold, rolling: RolloutContext): Next {
  if (rolling.desiredBudget === undefined) return waiting(text`${message} ${whyUnverified(rolling)}`);
  if (failingPod !== undefined) return waitingFor(failingPod, rolling);
  if (kind !== 'budget') return waiting(message);
  return waiting(
    describeLagging(rolling) ??
      describeImpaired(rolling) ??
      listed('No voter can be spared until these pods are voters', joiningPods(rolling)) ??
      'No voter can be spared: too few are live and Ready, or the budget does not count them yet.',
  );
}

/** For a step that has passed the stop rule. */
function replace(step: RolloutStep, rolling: RolloutContext, { operator }: Restart): Next {
  const { verifiedCluster, desiredBudget, context } = rolling;
  const { pod } = step;
  if (!verifiedCluster && !isStopped(pod, context))
    return waiting(`Pod ${pod.name} is starting, and may restore quorum.`);
  if (!verifiedCluster && operator?.budget) return { kind: 'DeletePod', pod: pod.name, podUid: pod.uid };
  const storedBudget = operator?.budget ?? budgetWithoutOperator(pod, rolling);
  const hold = firstFailure(evictionChecks, step, { ...rolling, storedBudget });
  if (!hold) return actionFor(step, rolling);
  if (!operator?.budget) return waitingOn(hold, rolling);
  const lags = symptom({ kind: 'BudgetLags', raftCluster: operator.name });
  if (isBroken(pod, rolling)) return waiting(text`The operator's budget still protects pod ${pod.name}. ${lags}`);
  if (isSameBudget(operator.budget, desiredBudget)) return waitingOn(hold, rolling);
  return waiting(text`The operator's budget does not match the live voters yet. ${lags}`);
}

/** The budget that the operator would write now. It would exempt a broken pod. */
function budgetWithoutOperator(pod: PodFacts, rolling: RolloutContext): OwnBudget | undefined {
  const { desiredBudget } = rolling;
  if (desiredBudget === undefined) return undefined;
  const pods = isBroken(pod, rolling) ? without(pod.name, desiredBudget.pods) : desiredBudget.pods;
  return { ...desiredBudget, pods, healthy: pods.size };
}

function whyUnverified(guarded: GuardContext): Explanation {
  const { state } = guarded.context;
  const [pod] = state.committed ? unverifiedPods(guarded) : [];
  if (pod !== undefined) return `Pod ${pod} is running but not live, and another voter is impaired too.`;
  const cause = (state.problem ?? state.disagreement)?.message ?? 'The leader may belong to a stray cluster.';
  return text`No quorum is verified. ${cause}`;
}

/** A rollout advises a revert here, but most restarts change no template. */
function waitingFor(pod: string, guarded: RolloutContext): Next {
  const cause = knownCause(pod, guarded);
  return cause === undefined
    ? { kind: 'waiting', message: `Pod ${pod} ${symptomOf(pod, guarded)} yet.`, pod }
    : waiting(cause);
}

function waiting(message: Explanation): Next {
  return { kind: 'waiting', message };
}
