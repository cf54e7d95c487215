import { labelOf, someOf } from '../../../../api/text.ts';
import { describeMissingSeed } from '../../../assess/seeds.ts';
import { dataPolicyOf } from '../../../data/policies.ts';
import { desiredPodsOf } from '../../../model/observation.ts';
import type { SetFacts } from '../../../model/observation.ts';
import { neededForQuorum } from '../budget/desired-budget.ts';
import { isDown, runningPod, runningPods, votingSets } from '../budget/guard-context.ts';
import { isOutdated } from '../budget/outdated-pods.ts';
import type { RolloutStep } from '../budget/outdated-pods.ts';
import { controllerChecks } from './controller-checks.ts';
import { dataChecks, describeVolatile, keepsNoData } from './data-checks.ts';
import { wait } from './hold.ts';
import type { Hold, PodChecks } from './hold.ts';
import {
  describeUnhealthyPod,
  failedBesideQuorum,
  failingSinceOf,
  isBroken,
  isInSecondCluster,
  isOutsideQuorum,
  minFailureDuration,
  severity,
  severityOf,
  symptomOf,
  wasNeverLive,
} from './pod-health.ts';
import type { RolloutContext } from './pod-health.ts';

/**
 * The one rule for stopping a pod: in a guarded rollout, in a release to the StatefulSet controller, in a restart, and in
 * advice. A pod is stopped only if it will come back, and if the store can do without it meanwhile.
 */
export const stopRule = [
  ...dataChecks,
  ['logHeldElsewhere', logHeldElsewhere],
  ['emptyPodRejoins', emptyPodRejoins],
  ['seedRemains', seedRemains],
  ['othersAreBack', othersAreBack],
  ['templateWorks', templateWorks],
  ['quorumVerified', quorumVerified],
  ['notInSecondCluster', notInSecondCluster],
  ['noRemoval', noRemoval],
  ...controllerChecks,
  ['quorumRemains', quorumRemains],
  ['replicasRemain', replicasRemain],
  ['failureLasts', failureLasts],
] as const satisfies PodChecks;

export type StopCheck = (typeof stopRule)[number][0];

/** The rule for a caller to which some of its checks do not apply. */
export function stopRuleWithout(skipped: readonly StopCheck[]): PodChecks {
  return stopRule.filter(([name]) => !skipped.includes(name));
}

/** A pod that leads a stray cluster may have accepted writes, unless its role takes none. */
export function logHeldElsewhere({ pod }: RolloutStep, rolling: RolloutContext): Hold | undefined {
  const volatile = describeVolatile(pod, rolling.context);
  if (volatile === undefined || rolling.desiredBudget !== undefined) return undefined;
  if (rolling.verifiedCluster && keepsNoData(pod, rolling.context)) return undefined;
  return wait(`${volatile} No quorum is verified to hold that data too.`);
}

function emptyPodRejoins(step: RolloutStep, rolling: RolloutContext): Hold | undefined {
  const volatile = describeVolatile(step.pod, rolling.context);
  if (volatile === undefined) return undefined;
  if (rolling.context.traits.rejoins || step.set.startup?.kind === 'repairsItself') return undefined;
  if (isRepair(step, rolling) || wasNeverLive(step.pod, rolling)) return undefined;
  return { kind: 'lasting', message: `${volatile} An empty pod cannot rejoin by itself.` };
}

/** The pod is out of the cluster, and gets a template that works on another pod, as after a revert. */
function isRepair({ set, pod }: RolloutStep, rolling: RolloutContext): boolean {
  const updated = runningPods(set, rolling.context.facts).filter((other) => !isOutdated(other, set));
  return !isLive(pod.name, rolling) && updated.some(({ name }) => isLive(name, rolling));
}

/** A pod that is not live has left already, or cannot leave. */
export function seedRemains({ set, pod }: RolloutStep, rolling: RolloutContext): Hold | undefined {
  const message = describeMissingSeed(set.name, pod.name, rolling.context);
  return message !== undefined && isLive(pod.name, rolling) ? { kind: 'lasting', message } : undefined;
}

/** A live pod waits until every pod that is not going to be replaced does as well as it does. */
function othersAreBack(step: RolloutStep, rolling: RolloutContext): Hold | undefined {
  const { set, pod } = step;
  if (!isLive(pod.name, rolling)) return undefined;
  // The template may be the fix for an impaired pod, and pods of other StatefulSets show nothing about it.
  const sets = isBroken(pod, rolling) ? [set] : votingSets(rolling);
  const worse = sets
    .flatMap((each) => replacedPods(each, rolling.isPending, step, rolling))
    .find((name) => severityOf(name, rolling) > severityOf(pod.name, rolling));
  return worse === undefined ? undefined : waitFor(worse, rolling);
}

/** A template that has failed on every pod that it reached goes no further. This pod may still recover on its own one. */
function templateWorks(step: RolloutStep, rolling: RolloutContext): Hold | undefined {
  const { set, pod } = step;
  if (!isOutdated(pod, set)) return undefined;
  const updated = replacedPods(set, isOutdated, step, rolling);
  const [first] = updated;
  return first !== undefined && updated.every((name) => hasFailed(name, set, rolling))
    ? waitFor(first, rolling)
    : undefined;
}

function hasFailed(name: string, set: SetFacts, rolling: RolloutContext): boolean {
  // An impaired pod counts against its template only if another template does better.
  if (severityOf(name, rolling) === severity.impaired)
    return runningPods(set, rolling.context.facts).some((other) => !isBroken(other, rolling));
  const pod = runningPod(name, rolling.context.facts);
  return !pod || failedBesideQuorum(pod, rolling) || severityOf(name, rolling) === severity.stopped;
}

/** The pods that are not pending. A missing one is on its way, unless OrderedReady makes it wait for the pod of `step`. */
function replacedPods(
  set: SetFacts,
  isPending: RolloutContext['isPending'],
  step: RolloutStep,
  { context }: RolloutContext,
): readonly string[] {
  return desiredPodsOf(set).filter((name) => {
    const pod = runningPod(name, context.facts);
    return pod ? !isPending(pod, set) : !blocksCreation(step, name);
  });
}

/** With OrderedReady, no later pod is created until this one is Ready. */
export function blocksCreation({ set, pod }: RolloutStep, missing: string): boolean {
  const names = desiredPodsOf(set);
  return set.isParallel !== true && pod.ready !== true && names.slice(names.indexOf(pod.name)).includes(missing);
}

/** A running pod may be part of a quorum that cannot be read. Beside a stray cluster, only pods outside the real one may go. */
function quorumVerified({ pod }: RolloutStep, rolling: RolloutContext): Hold | undefined {
  if (rolling.desiredBudget !== undefined) return undefined;
  if (severityOf(pod.name, rolling) === severity.stopped) return undefined;
  if (rolling.verifiedCluster?.views.every(({ podUid }) => podUid !== pod.uid) === true) return undefined;
  return wait(`Pod ${pod.name} is running, and no quorum is verified without it.`);
}

function notInSecondCluster({ pod }: RolloutStep, rolling: RolloutContext): Hold | undefined {
  return isInSecondCluster(pod.name, rolling) ? wait(describeUnhealthyPod(pod.name, rolling)) : undefined;
}

/** A stopped pod takes no part in a removal, which may need it back for a quorum. */
function noRemoval({ pod }: RolloutStep, rolling: RolloutContext): Hold | undefined {
  const isRunning = severityOf(pod.name, rolling) < severity.stopped;
  return rolling.context.inFlight && isRunning ? wait('A member is being removed.') : undefined;
}

/** The budget counts the same for a healthy pod. An impaired one leaves the budget first, so only this check counts for it. */
function quorumRemains({ pod }: RolloutStep, rolling: RolloutContext): Hold | undefined {
  const liveVoters = rolling.desiredBudget?.pods;
  if (liveVoters?.has(pod.name) !== true || liveVoters.size > neededForQuorum(rolling)) return undefined;
  return { kind: 'budget', message: 'Stopping it would leave too few live voters.' };
}

/** Every replica that the pod may be serving is current on the other voters. */
export function replicasRemain({ pod }: RolloutStep, rolling: RolloutContext): Hold<string> | undefined {
  const { verifiedCluster, context } = rolling;
  if (!verifiedCluster || isDown(pod, context.facts)) return undefined;
  const others = dataPolicyOf(context)
    .impairedVoters({ ...context, raft: verifiedCluster })
    .filter((voter) => voter.pod !== pod.name);
  if (others.length === 0) return undefined;
  const message = `Pod ${pod.name} may be serving replicas that these voters cannot: ${someOf(others.map(labelOf))}.`;
  return { kind: isBroken(pod, rolling) ? 'wait' : 'budget', message };
}

/** A failure that would pass must not become one that lasts. */
function failureLasts({ pod }: RolloutStep, rolling: RolloutContext): Hold | undefined {
  // That pod is restarted whether or not it recovers, and the quorum does not depend on it.
  if (rolling.isOnePod && isOutsideQuorum(pod, rolling)) return undefined;
  const until = (failingSinceOf(pod, rolling) ?? -Infinity) + minFailureDuration;
  if (rolling.context.now.monotonic >= until) return undefined;
  const message = `Pod ${pod.name} ${symptomOf(pod.name, rolling)}, and may be replaced if that lasts ${minFailureDuration / 1000}s.`;
  return { kind: 'recentFailure', message, until };
}

function isLive(name: string, rolling: RolloutContext): boolean {
  return severityOf(name, rolling) < severity.notLive;
}

function waitFor(failingPod: string, rolling: RolloutContext): Hold {
  return { kind: 'wait', message: describeUnhealthyPod(failingPod, rolling), failingPod };
}
