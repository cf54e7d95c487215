import { text } from '../../../../api/advice/text.ts';
import { nounOf } from '../../../data/evacuation-checks.ts';
import { verifiedIn } from '../../../model/budget.ts';
import { memberOfPod } from '../../../model/identity.ts';
import { symptom } from '../../../model/explanation.ts';
import type { Explanation } from '../../../model/explanation.ts';
import { desiredPodsOf } from '../../../model/observation.ts';
import type { PodFacts, SetFacts } from '../../../model/observation.ts';
import type { Memory } from '../../../state/memory.ts';
import { quorumOf } from '../../../views/quorum.ts';
import { buildRaftState } from '../../../views/raft-state.ts';
import type { RaftState } from '../../../views/raft-state.ts';
import { silenceOf } from '../../../views/replicas.ts';
import { isDown, isReady, isStopped, knownSets, runningPod, runningPods } from '../budget/guard-context.ts';
import type { GuardContext } from '../budget/guard-context.ts';
import { isOutdated } from '../budget/outdated-pods.ts';
import type { RolloutStep } from '../budget/outdated-pods.ts';

/** What differs between a guarded rollout and a restart. */
interface Scope {
  /** Whether the pod is still to be replaced. */
  readonly isPending: (pod: PodFacts, set: SetFacts) => boolean;
  /** The pods that are not expected to become members. Their readiness alone shows their health. */
  readonly nonMembers?: readonly string[] | undefined;
  /** The data losses that a user has accepted. */
  readonly acceptedLosses?: readonly { readonly key: string }[] | undefined;
  /** A user has requested the restart of a single pod. */
  readonly isOnePod?: boolean;
}

/** A guarded cluster, with the health of its pods. */
export interface RolloutContext extends GuardContext, Scope {
  /** The guarded cluster, if a quorum of it is verified. Unlike `desiredBudget`, this can exist beside a second cluster. */
  readonly verifiedCluster: RaftState | undefined;
  readonly failingSince: Memory['failingSince'];
}

type Untimed = Omit<RolloutContext, 'failingSince'>;

/** How badly a pod fails. Each level includes those below it. `impaired` is live, but not Ready or behind in its replicas. */
export const severity = { healthy: 0, impaired: 1, notLive: 2, stopped: 3 } as const;

/** Longer than an election, and than a restarted pod takes to catch up or restore quorum. Milliseconds. */
export const minFailureDuration = 30_000;

export function withHealth(guarded: GuardContext, scope: Scope): RolloutContext {
  const { facts, raft, memory, now } = guarded.context;
  const verifiedCluster = guarded.desiredBudget === undefined ? quorumBesideOthers(guarded) : raft;
  const untimed = { ...guarded, ...scope, verifiedCluster };
  const timers = knownSets(guarded.context)
    .flatMap((set) => desiredPodsOf(set).map((name) => ({ set, name })))
    .flatMap(({ set, name }) => {
      const pod = runningPod(name, facts);
      const stopped = severityOf(name, untimed) === severity.stopped ? [stoppedKey(name)] : [];
      return pod ? [...stopped, ...runningTimers({ set, pod }, untimed), ...neverLiveTimer(pod, untimed)] : stopped;
    })
    .map((key) => [key, memory.failingSince?.get(key) ?? now.monotonic] as const);
  return { ...untimed, failingSince: new Map(timers) };
}

function runningTimers({ set, pod }: RolloutStep, untimed: Untimed): readonly string[] {
  const level = severityOf(pod.name, untimed);
  const levels = Array.from({ length: level }, (_, index) => timerKey(pod, index + 1));
  const besideQuorum = timerKey(pod, 'besideQuorum');
  if (untimed.verifiedCluster) return level >= severity.notLive ? [...levels, besideQuorum] : levels;
  const hasFailed = untimed.context.memory.failingSince?.has(besideQuorum) === true;
  const remembered = hasFailed ? [besideQuorum] : [];
  if (level === severity.stopped) return [...levels, ...remembered];
  // Without a quorum no pod is live, which is no evidence against any of them.
  return hasFailed && keepsFailing({ set, pod }, untimed)
    ? [timerKey(pod, severity.notLive), besideQuorum]
    : remembered;
}

/**
 * Whether time without a quorum counts against a running, outdated pod that failed beside one. Some servers are silent only until they find
 * a quorum, so the pod must have failed for long enough already, or be due for a template on which another pod responds.
 */
function keepsFailing({ set, pod }: RolloutStep, { context: { facts, memory, now } }: Untimed): boolean {
  const since = (level: number) => memory.failingSince?.get(timerKey(pod, level));
  // A container that has just started gets its own time.
  if (!isOutdated(pod, set) || !isDown(pod, facts) || since(severity.stopped) !== undefined) return false;
  if (now.monotonic >= (since(severity.notLive) ?? Infinity) + minFailureDuration) return true;
  return runningPods(set, facts).some((other) => !isOutdated(other, set) && !isDown(other, facts));
}

/** Starts when a pod follows a missing or stopped one. Ends when the pod is live, or may be without the guard's knowledge. */
function neverLiveTimer(pod: PodFacts, untimed: Untimed): readonly string[] {
  const key = timerKey(pod, 'neverLive');
  const had = (each: string) => untimed.context.memory.failingSince?.has(each) === true;
  const isWatched = had(key) || (had(stoppedKey(pod.name)) && !had(timerKey(pod, severity.stopped)));
  const isOut = untimed.verifiedCluster
    ? severityOf(pod.name, untimed) >= severity.notLive
    : isDown(pod, untimed.context.facts);
  return isWatched && isOut ? [key] : [];
}

/** By name, so that it outlasts a pod that is replaced between two polls. */
function stoppedKey(pod: string): string {
  return `${pod} stopped`;
}

function timerKey({ uid }: PodFacts, level: number | 'besideQuorum' | 'neverLive'): string {
  return `${uid} ${level}`;
}

/** A missing pod counts as stopped. So does a crash-looping one in the moments in which it runs without responding. */
export function severityOf(name: string, { verifiedCluster, nonMembers, context }: Untimed): number {
  const pod = runningPod(name, context.facts);
  if (!pod || isStopped(pod, context)) return severity.stopped;
  if (pod.crashLooping === true && isDown(pod, context.facts)) return severity.stopped;
  const live = verifiedCluster?.views.find((each) => each.pod === name && verifiedCluster.live.has(each.view.memberId));
  if (!live && nonMembers?.includes(name) !== true) return severity.notLive;
  if (pod.ready !== true) return severity.impaired;
  // A health check that timed out reports no problem, and says nothing about the pod.
  const replicas = live?.view.replicas;
  return replicas?.isCurrent === false && replicas.problem !== undefined ? severity.impaired : severity.healthy;
}

export function isBroken({ name }: PodFacts, rolling: RolloutContext): boolean {
  return severityOf(name, rolling) > severity.healthy;
}

/** A quorum is verified, and the pod is no live member of it. */
export function isOutsideQuorum({ name }: PodFacts, rolling: RolloutContext): boolean {
  return rolling.verifiedCluster !== undefined && severityOf(name, rolling) >= severity.notLive;
}

/** Since when the pod has failed at least as badly as now, in monotonic milliseconds. Undefined if it is not known to fail. */
export function failingSinceOf(pod: PodFacts, rolling: RolloutContext): number | undefined {
  return rolling.failingSince?.get(timerKey(pod, severityOf(pod.name, rolling)));
}

/** The pod was not live when a quorum was last verified, so the lack of a quorum does not explain its failure. */
export function failedBesideQuorum(pod: PodFacts, { failingSince }: RolloutContext): boolean {
  return failingSince?.has(timerKey(pod, 'besideQuorum')) === true;
}

/** The pod has been watched since it was created and was live in no poll, or the leader has not heard from it since then. */
export function wasNeverLive(pod: PodFacts, rolling: RolloutContext): boolean {
  return rolling.failingSince?.has(timerKey(pod, 'neverLive')) === true || isUnheardSinceCreation(pod, rolling);
}

/** Covers the age of the leader's report and the rounding of `createdAt`. No pod joins and takes on data that quickly. */
const creationMargin = 3000;

/** Unlike the timers, the leader's record survives a restart of the operator. */
function isUnheardSinceCreation({ name, createdAt = -Infinity }: PodFacts, rolling: RolloutContext): boolean {
  const { verifiedCluster, context } = rolling;
  if (!verifiedCluster) return false;
  const member = memberOfPod(name, verifiedCluster.configuration, context.settings);
  if (!member) return false;
  const age = context.now.wall - createdAt;
  // A short silence is normal for a live member, however young its pod is.
  return silenceOf(member.id, verifiedCluster) >= Math.max(age - creationMargin, creationMargin);
}

/** What is wrong with a pod that is not healthy. */
export function describeUnhealthyPod(name: string, rolling: RolloutContext): Explanation {
  return (
    knownCause(name, rolling) ??
    text`Pod ${name} ${symptomOf(name, rolling)} yet. ${symptom({ kind: 'PodFailing', pod: name })}`
  );
}

/** Completes "Pod db-0 …". */
export function symptomOf(name: string, rolling: RolloutContext): string {
  if (!isReady(name, rolling.context.facts)) return 'is not Ready';
  if (severityOf(name, rolling) === severity.impaired) return `is not current in all its ${nounOf(rolling.context)}s`;
  return 'is not a live member';
}

/** Undefined unless the pod's response shows one. */
export function knownCause(name: string, rolling: RolloutContext): Explanation | undefined {
  const result = rolling.context.raft.newest.get(name)?.result;
  if (result?.kind === 'failed' && result.failure === 'sealed')
    return text`Pod ${name} is sealed. ${symptom({ kind: 'PodSealed', pod: name })}`;
  if (isInSecondCluster(name, rolling))
    return text`Pod ${name} belongs to a second cluster. ${symptom({ kind: 'PodInSecondCluster', pod: name })}`;
  return undefined;
}

/** A cluster of one is the usual effect of a bad template, and does not count. A larger one may be where the clients write. */
export function isInSecondCluster(name: string, { verifiedCluster, context: { raft } }: RolloutContext): boolean {
  const isOutside = verifiedCluster?.views.every(({ pod }) => pod !== name) === true;
  return (
    isOutside && raft.views.some(({ pod, view }) => pod === name && view.leaderId && view.configuration.length > 1)
  );
}

/**
 * A pod that starts a cluster of its own keeps any leader from being verified, so each leader is tried with its followers alone.
 * Names do not show which cluster is the guarded one, because empty pods can form a second cluster under the same names. The
 * evidence is that of the very pods that were verified as voters and still exist, most are live in it.
 */
function quorumBesideOthers({
  storedBudget,
  context: { facts, settings, raft, now },
}: GuardContext): RaftState | undefined {
  const verified = verifiedIn(storedBudget);
  const remaining = [...verified].flatMap(([name, uid]) => (runningPod(name, facts)?.uid === uid ? uid : []));
  return raft.claims.claimants
    .map(({ view: { memberId, clusterName } }) => {
      const followers = raft.views.filter(({ view }) => view.leaderId === memberId && view.clusterName === clusterName);
      const readings = facts.readings.filter(({ pod }) => followers.some((follower) => follower.pod === pod));
      return buildRaftState({ ...facts, readings }, settings, now.monotonic);
    })
    .find(({ views, stayingVoters, quorum }) => {
      const known = views.filter(({ podUid, view }) => remaining.includes(podUid) && stayingVoters.has(view.memberId));
      return (
        stayingVoters.size >= Math.max(quorum, quorumOf(verified.size)) && known.length >= quorumOf(remaining.length)
      );
    });
}
