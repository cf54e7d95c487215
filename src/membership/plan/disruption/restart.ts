import type { ClusterAssessment } from '../../assess/assess.ts';
import { knownSet } from '../../assess/min-safe-replicas.ts';
import type { EvictPod, TransferLeadership } from '../../model/action.ts';
import { isSameBudget } from '../../model/budget.ts';
import type { OwnBudget } from '../../model/budget.ts';
import { desiredPodsOf } from '../../model/observation.ts';
import type { Moment, PodFacts, SetFacts } from '../../model/observation.ts';
import type { Memory } from '../../state/memory.ts';
import { desiredBudget, futureQuorum, joiningPods } from './desired-budget.ts';
import { isVoter, runningPod, votingSets } from './guard-context.ts';
import type { GuardContext } from './guard-context.ts';
import { describeImpaired, describeLagging, unverifiedPods } from './replica-groups.ts';
import { notLiveWait, notReadyWait } from './rollout-checks.ts';
import type { RolloutStep } from './rollout-checks.ts';
import { leaderLast, outdatedPods, planEviction, planRelease, releasesAmong } from './rollout.ts';
import type { RolloutPlan } from './rollout.ts';

/** A restart that a user requested. */
export interface Restart {
  /** The pods that must be live members when it ends. */
  readonly scope: readonly string[];
  /** The UIDs of the pods that it replaces. */
  readonly selected: ReadonlySet<string>;
  /** By pod name, why a pod could not be queried, if the store is not the cause. */
  readonly unreached: ReadonlyMap<string, string>;
  /** Undefined if no RaftCluster covers the store. */
  readonly operator: OperatorFacts | undefined;
  /** From the previous plan. */
  readonly releaseTimer: Memory['releaseTimer'];
  readonly now: Moment;
}

export interface OperatorFacts {
  readonly name: string;
  readonly budget: OwnBudget | undefined;
  readonly spareVoters: number;
  readonly isSuspended: boolean;
  /** It is removing a member or scaling, or a removal may still take effect. */
  readonly isChanging: boolean;
}

/** `refused` needs the user to change something. */
type Next =
  | { readonly kind: 'done' }
  | { readonly kind: 'waiting' | 'refused'; readonly message: string }
  | EvictPod
  | TransferLeadership;

export interface RestartPlan {
  /** The remaining pods, in the order that holds if nothing else changes. */
  readonly order: readonly { readonly pod: string; readonly role: 'broken' | 'follower' | 'leader' | 'unknown' }[];
  readonly next: Next;
  readonly releaseTimer?: Memory['releaseTimer'];
}

/**
 * Plans a restart as a rollout in which the selected pods are the outdated ones. Every eviction passes the checks of a
 * guarded rollout. The checks in this file only hold more back.
 */
export function planRestart(cluster: ClusterAssessment, restart: Restart): RestartPlan {
  const guarded = asRollout(cluster, restart);
  const steps = setsOf(cluster).flatMap((set) =>
    desiredPodsOf(set)
      .flatMap((name) => runningPod(name, guarded.context.facts) ?? [])
      .filter(({ uid }) => restart.selected.has(uid))
      .map((pod) => ({ set, pod }))
      .toReversed(),
  );
  // A live non-voter is outside the budget, but is not broken.
  const suspects = steps.filter(({ pod }) => !guarded.desired || notLiveWait(pod.name, guarded));
  const order = orderOf(steps, suspects, guarded);
  const refusal =
    otherRollout(cluster) ?? (steps.length > 0 ? refusalOf(steps, suspects, guarded, restart) : undefined);
  if (refusal !== undefined) return { order, next: { kind: 'refused', message: refusal } };
  const last = leaderLast(steps, guarded);
  const wait = previousPod(steps, guarded, restart) ?? (last && disturbance(guarded, restart));
  if (wait !== undefined) return { order, next: { kind: 'waiting', message: wait } };
  if (!last) return { order, next: guarded.desired ? { kind: 'done' } : waiting(unverified(guarded)) };
  const plan = planStep(last, suspects, guarded, restart);
  return { order, next: nextIn(plan, guarded, restart), releaseTimer: plan.releaseTimer };
}

function setsOf({ context: { facts, settings } }: ClusterAssessment): readonly SetFacts[] {
  return settings.statefulSets.flatMap((target) => knownSet(target, facts) ?? []);
}

function asRollout(cluster: ClusterAssessment, { selected, operator, releaseTimer, now }: Restart): GuardContext {
  const { facts, memory } = cluster.context;
  const pods = new Map(facts.pods);
  for (const set of setsOf(cluster))
    for (const pod of desiredPodsOf(set).flatMap((name) => runningPod(name, facts) ?? []))
      pods.set(pod.name, { ...pod, revision: selected.has(pod.uid) ? 'selected' : set.revision });
  const context = { ...cluster.context, facts: { ...facts, pods }, memory: { ...memory, releaseTimer }, now };
  const guard = { rollouts: true, spareVoters: operator?.spareVoters ?? 0 };
  const labels = operator?.budget?.labels ?? '';
  const base = { ...cluster, context, guard, labels, isActive: false, own: presumedVoters(cluster) };
  return { ...base, desired: desiredBudget(base), held: [] };
}

/**
 * The operator's budget remembers the voters, so that a stray cluster is not taken for the real one. Without that
 * history, every pod that is not known to be a non-voter has to count as a voter.
 */
function presumedVoters(cluster: ClusterAssessment): OwnBudget {
  const nonVoters = new Set(cluster.assessments.filter((member) => !isVoter(member)).map(({ target }) => target.pod));
  const pods = votingSets(cluster)
    .flatMap(desiredPodsOf)
    .filter((name) => !nonVoters.has(name))
    .map((name) => [name, runningPod(name, cluster.context.facts)?.uid ?? ''] as const);
  return { pods: new Map(pods), minAvailable: pods.length, labels: '', healthy: undefined };
}

/** Against the operator's budget, or else the one that it would write now, which would not select a released pod. */
function planStep(
  voter: RolloutStep,
  suspects: readonly RolloutStep[],
  guarded: GuardContext,
  { operator }: Restart,
): RolloutPlan {
  const { desired } = guarded;
  const stored = operator?.budget;
  const own = stored ?? (desired && { ...desired, healthy: desired.pods.size });
  return planRelease(suspects, guarded, stored) ?? planEviction(voter, { ...guarded, own });
}

function orderOf(
  steps: readonly RolloutStep[],
  suspects: readonly RolloutStep[],
  guarded: GuardContext,
): RestartPlan['order'] {
  const broken = new Set(releasesAmong(suspects, guarded).map(({ step }) => step.pod.name));
  const others = steps.map(({ pod }) => pod.name).filter((pod) => !broken.has(pod));
  const leader = guarded.context.state.leader?.pod;
  const role = guarded.desired ? 'follower' : 'unknown';
  return [
    ...[...broken].map((pod) => ({ pod, role: 'broken' }) as const),
    ...others.filter((pod) => pod !== leader).map((pod) => ({ pod, role }) as const),
    ...others.filter((pod) => pod === leader).map((pod) => ({ pod, role: 'leader' }) as const),
  ];
}

/** Kubernetes or the operator replaces outdated pods by itself, unless the strategy is OnDelete. */
function otherRollout(cluster: ClusterAssessment): string | undefined {
  const set = setsOf(cluster).find((each) => each.strategy !== 'OnDelete' && outdatedPods(each, cluster).length > 0);
  if (!set) return undefined;
  const status = `kubectl rollout status sts/${set.name} -n ${cluster.context.settings.namespace}`;
  return `StatefulSet ${set.name} is in a rollout. Wait for it with \`${status}\`.`;
}

function refusalOf(
  steps: readonly RolloutStep[],
  suspects: readonly RolloutStep[],
  guarded: GuardContext,
  { operator }: Restart,
): string | undefined {
  const { desired, context } = guarded;
  if (operator?.budget && operator.isSuspended) {
    const resume = `kubectl raft resume ${operator.name} -n ${context.settings.namespace}`;
    return `RaftCluster ${operator.name} is suspended, so its budget is not updated. Run \`${resume}\`.`;
  }
  const pods = votingSets(guarded).flatMap(desiredPodsOf).length;
  const needed = futureQuorum(guarded) + guarded.guard.spareVoters;
  if (!desired || pods > needed || steps.length === suspects.length) return undefined;
  return (
    `The store cannot spare a voter: ${needed} must stay available, and it has pods for ${pods}. ` +
    'Add voters, remove dead ones, or name every StatefulSet of the store.'
  );
}

/**
 * Why a pod that was restarted does not count as back. Without a quorum it cannot come back by itself, and the release
 * checks decide. With OrderedReady, a missing pod may be waiting for one of `steps`.
 */
function previousPod(steps: readonly RolloutStep[], guarded: GuardContext, { scope }: Restart): string | undefined {
  const { desired, context } = guarded;
  if (!desired && steps.length > 0) return undefined;
  const mayBlock = ({ set, pod }: RolloutStep, name: string) =>
    set.isParallel !== true && pod.ready !== true && desiredPodsOf(set).includes(name);
  const isAwaited = (name: string) =>
    !steps.some((step) => step.pod.name === name || (!runningPod(name, context.facts) && mayBlock(step, name)));
  const notVoter = (name: string) =>
    joiningPods(guarded).includes(name) ? { message: `Pod ${name} is not a voter yet.` } : undefined;
  const awaited = scope.filter(isAwaited);
  const wait = awaited
    .map((name) => notReadyWait(name, guarded) ?? notLiveWait(name, guarded) ?? notVoter(name))
    .find((each) => each !== undefined);
  return wait?.message ?? describeLagging(guarded, awaited);
}

/** Something else is changing the store, or a pod that may be a live voter could not be queried. */
function disturbance({ context: { facts } }: GuardContext, { operator, unreached }: Restart): string | undefined {
  if (operator?.isChanging === true) return `The operator is changing the members of RaftCluster ${operator.name}.`;
  const pods = [...facts.pods.values()].filter((pod): pod is PodFacts => pod !== 'absent');
  const leaving = pods.find(({ terminating }) => terminating);
  if (leaving) return `Pod ${leaving.name} is terminating.`;
  const hidden = pods.find(({ name, ready }) => ready === true && unreached.has(name));
  return hidden && `Pod ${hidden.name} is Ready, but its state is unknown. ${unreached.get(hidden.name)}`;
}

/** A rollout leaves it to the condition to explain a wait for the budget. */
function nextIn(plan: RolloutPlan, guarded: GuardContext, { operator }: Restart): Next {
  const { step, action, message, isReleased } = plan;
  const { desired, context } = guarded;
  if (action) return action;
  if (isReleased !== true && message !== undefined) return waiting(message, !desired && unverified(guarded));
  if (!operator?.budget || (isReleased !== true && isSameBudget(operator.budget, desired)))
    return waiting(
      describeLagging(guarded) ??
        describeImpaired(guarded) ??
        'No voter can be spared: too few are live and Ready, or the budget does not count them yet.',
    );
  const target = `${operator.name} -n ${context.settings.namespace}`;
  return waiting(
    isReleased === true
      ? `${message} The operator's budget still protects pod ${step.pod.name}.`
      : "The operator's budget does not match the live voters yet.",
    `If this lasts, see \`kubectl raft status ${target}\`, or run \`kubectl raft guard lift ${target}\`.`,
  );
}

function unverified(guarded: GuardContext): string {
  const { state } = guarded.context;
  const [pod] = state.committed ? unverifiedPods(guarded) : [];
  if (pod !== undefined) return `Pod ${pod} is running but not live, and another voter is impaired too.`;
  const cause = (state.problem ?? state.disagreement)?.message ?? 'The leader does not list most pods as members.';
  return `No quorum is verified. ${cause}`;
}

function waiting(...sentences: readonly (string | false)[]): Next {
  return { kind: 'waiting', message: sentences.filter(Boolean).join(' ') };
}
