import { labelOf, someOf } from '../../../api/text.ts';
import { dataPolicyOf } from '../../data/policies.ts';
import type { CheckTable } from '../../model/check.ts';
import { desiredPodsOf } from '../../model/observation.ts';
import type { PodFacts, SetFacts } from '../../model/observation.ts';
import { lastKnownVoters } from '../../views/no-leader.ts';
import { futureQuorum } from './desired-budget.ts';
import { isDown, isStopped, runningPod, votingSets } from './guard-context.ts';
import { describeFailure, failingSinceOf, severity, severityOf } from './pod-health.ts';
import type { RolloutContext } from './pod-health.ts';

/** The replacement of one pod. */
export interface RolloutStep {
  readonly set: SetFacts;
  readonly pod: PodFacts;
}

export interface Hold {
  /** Absent if the state of the budget, which the condition also reports, explains the wait. */
  readonly message?: string;
  /** Another pod that has to recover first. */
  readonly failingPod?: string;
  /** When time alone may change the outcome, in monotonic milliseconds. */
  readonly until?: number;
  /** What a user risks by deleting the pod anyway. Absent if that could not help. Follows the command and "which". */
  readonly risk?: string;
  /** Stopping the pod may lose data. */
  readonly risksData?: boolean;
  /** Only a user can end it. */
  readonly isLasting?: boolean;
  /** Nothing is wrong, but the evidence is too recent. */
  readonly isEarly?: boolean;
}

/** The one rule for stopping a pod: in a guarded rollout, in a restart, and in advice to do either by hand. */
const stopRule: CheckTable<RolloutStep, RolloutContext, Hold> = [
  ['dataSurvives', dataSurvives],
  ['templateWorks', templateWorks],
  ['quorumRemains', quorumRemains],
  ['failureLasts', failureLasts],
];

/** Every reason why the pod must not be stopped now. */
export function holdsOn(step: RolloutStep, rolling: RolloutContext): readonly Hold[] {
  return stopRule.flatMap(([, check]) => check(step, rolling) ?? []);
}

/** Milliseconds until storage and placement are read again. No event reports their changes. */
const rereadAfter = 5000;

/** The pod returns with its data, or that data is verified to be complete on other members of the same cluster. */
function dataSurvives({ pod }: RolloutStep, { desired, context }: RolloutContext): Hold | undefined {
  const until = context.now.monotonic + rereadAfter;
  const storage = context.facts.storage?.get(pod.uid);
  if (!storage) return { message: `Checking the storage of pod ${pod.name}.`, until };
  if (storage.kind === 'unknown')
    return { message: `Cannot check the storage of pod ${pod.name}: ${storage.cause}.`, until };
  const state =
    storage.kind === 'kept' ? [] : [`The data of pod ${pod.name} may not survive a restart: ${storage.cause}.`];
  const hold = (message: string) => ({ message: [...state, message].join(' '), until, risksData: true });
  const risk = 'erases that data, which may be the last copy';
  if (storage.kind === 'deleting')
    return { ...hold('The volume is deleted once the pod stops. Back up its data first.'), risk, isLasting: true };
  const isVolatile = storage.kind === 'volatile';
  const loss = dataPolicyOf(context).stopRisk(pod, isVolatile, context);
  if (loss) return { ...hold(loss.message), ...(loss.isLasting && { risk, isLasting: true }) };
  return isVolatile && !desired ? { ...hold('No quorum is verified to hold that data too.'), risk } : undefined;
}

/**
 * The new template has done no worse elsewhere than this pod is doing. A live pod needs that of every pod that was replaced
 * before it. For any other pod one is enough, because the rest may be waiting for it.
 */
function templateWorks({ set, pod }: RolloutStep, rolling: RolloutContext): Hold | undefined {
  const { facts } = rolling.context;
  const own = severityOf(pod.name, rolling);
  const isLive = own < severity.notLive;
  const isOutdated = pod.revision !== set.revision;
  if (!isLive && !isOutdated) return undefined;
  // The template may be the fix for a broken pod, and pods of other StatefulSets show nothing about it.
  const replaced = (own > severity.healthy && isOutdated ? [set] : votingSets(rolling)).flatMap((each) =>
    desiredPodsOf(each).filter((name, index, names) => {
      const other = runningPod(name, facts);
      if (other) return isLive ? !rolling.isPending(other, each) : other.revision === set.revision;
      // With OrderedReady, no later pod is created until this one is Ready.
      return each.isParallel === true || pod.ready === true || !names.slice(0, index).includes(pod.name);
    }),
  );
  const worse = replaced.filter((name) => severityOf(name, rolling) > own);
  const [first] = worse;
  const hasFailed = first !== undefined && (isLive || worse.length === replaced.length);
  return hasFailed ? { message: describeFailure(first, rolling), failingPod: first } : undefined;
}

/** A verified quorum of the same cluster remains without the pod, unless the pod is not running anyway. */
function quorumRemains({ pod }: RolloutStep, rolling: RolloutContext): Hold | undefined {
  const { quorum, desired, guard, context } = rolling;
  if (isStopped(pod, context)) return undefined;
  if (!quorum) return withoutQuorum(pod, rolling);
  if (desired?.pods.has(pod.name) === true && desired.pods.size <= futureQuorum(rolling) + guard.spareVoters) return {};
  const view = context.raft.views.find(({ podUid }) => podUid === pod.uid)?.view;
  const isInside = quorum.views.some(({ podUid }) => podUid === pod.uid);
  if (!desired && isInside) return withoutQuorum(pod, rolling);
  // A cluster of one is the usual effect of a bad template. A larger one may be where the clients write.
  if (!isInside && view?.leaderId && !desired)
    return view.configuration.length === 1 ? undefined : { message: describeFailure(pod.name, rolling) };
  const impaired = dataPolicyOf(context)
    .impairedVoters({ ...context, raft: quorum })
    .filter((voter) => voter.pod !== pod.name);
  if (impaired.length === 0 || isDown(pod, context.facts)) return undefined;
  if (pod.ready === true && desired?.pods.has(pod.name) === true) return {};
  return {
    message: `Pod ${pod.name} may be serving replicas that these voters cannot: ${someOf(impaired.map(labelOf))}.`,
    risk: 'can make those replicas unavailable',
  };
}

/** A restart can help only if enough pods are desired for a quorum. While any node leads, one may exist. */
function withoutQuorum({ name }: PodFacts, rolling: RolloutContext): Hold {
  const { facts, settings, raft } = rolling.context;
  const pods = votingSets(rolling).flatMap(desiredPodsOf).length;
  const mayHelp = raft.claims.claimants.length === 0 && pods >= lastKnownVoters(facts, settings).quorum;
  return {
    message: `Pod ${name} is running, and no quorum is verified without it.`,
    ...(mayHelp && {
      risk: 'breaks a quorum that the operator cannot see, and the pod may not respond again until one exists',
    }),
  };
}

/** Longer than an election, and than a restarted pod takes to catch up or restore quorum. Milliseconds. */
const minDuration = 30_000;

const failures = ['', 'is not Ready', 'is not a live member', 'is not running'];

/** A failure that would pass must not become one that lasts. */
function failureLasts({ pod }: RolloutStep, rolling: RolloutContext): Hold | undefined {
  const until = (failingSinceOf(pod, rolling) ?? -Infinity) + minDuration;
  if (rolling.context.now.monotonic >= until) return undefined;
  const failure = failures[severityOf(pod.name, rolling)];
  return {
    message: `Pod ${pod.name} ${failure}, and is replaced if that lasts ${minDuration / 1000}s.`,
    until,
    isEarly: true,
  };
}
