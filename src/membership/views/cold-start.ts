import { text } from '../../api/advice/text.ts';
import { alertDeadlines } from '../../api/deadlines.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { someOf } from '../../api/text.ts';
import { parseTime } from '../../ports/wall-time.ts';
import { podOfMember } from '../model/identity.ts';
import { desiredPodsOf } from '../model/observation.ts';
import type { Facts, Moment } from '../model/observation.ts';
import { unschedulable } from '../model/pod-problem.ts';
import type { Settings } from '../model/settings.ts';
import { downSince, lastQuorumReason } from '../model/stored-conditions.ts';
import { isOverdue } from '../model/wait.ts';
import { leaderlessVoters } from './leaderless-voters.ts';
import type { NoLeaderProblem } from './no-leader.ts';
import { describeNotRunning, desiredPods, failureOf, isSilent, mayJoin, whyNotRunning } from './not-running.ts';
import type { PodEvidence } from './not-running.ts';
import { quorumOf } from './quorum.ts';
import type { RaftState } from './raft-state.ts';

// The pods of a store that starts look like those of one that has lost all its nodes. Only its history tells them apart.
// Where that is missing, the store counts as down.

/** The reason of a store that is starting. Older versions could not read a new one after a rollback. */
export const startingReason = 'ScalingUp';

interface Seen extends PodEvidence {
  readonly facts: Facts;
  readonly raft: RaftState;
}

/** Replaces the diagnosis of a store in a cold start that lacks a quorum only because its pods have not started yet. */
export function unlessStarting(found: NoLeaderProblem, seen: Seen): NoLeaderProblem {
  const isLoss = found.reason === 'QuorumLost';
  if ((!isLoss && found.reason !== 'AdminUnreachable') || !isColdStart(seen)) return found;
  if (seen.facts.cluster.status.coldStart === false) return found;
  const { usable, quorum } = voterPods(seen);
  // Silence alone is reported with its error, which may show a wrong address or port.
  const waiting = usable.filter((pod) => hasYetToRun(pod, seen) || (isLoss && isBooting(pod, seen)));
  if (usable.length < quorum || usable.length - waiting.length >= quorum) return found;
  const stuck = describeNotRunning(desiredPods(seen).flatMap((pod) => whyNotRunning(pod, seen) ?? []));
  return {
    reason: startingReason,
    message: text`The store is starting, and has no quorum yet. Waiting for ${someOf(waiting.toSorted())}.${stuck}`,
    isOfStoppedPods: !isLoss || found.isOfStoppedPods === true,
    quorumHealthy: 'Unknown',
  };
}

interface History extends Pick<Seen, 'facts' | 'settings'> {
  readonly now: Moment;
}

/** What the status keeps, so that a restart of the operator turns neither a start into an outage nor an outage into a start. */
export function coldStartAfter(seen: History): Pick<RaftClusterStatus, 'coldStart'> {
  if (!isColdStart(seen)) return {};
  const { coldStart, waits = [] } = seen.facts.cluster.status;
  return { coldStart: coldStart !== false && !isOverdue('Start', waits, seen.now) && !wasStoppedWhileDown(seen) };
}

/** Whether the store has no leader yet, and still has time to start. */
export function isStartPending(seen: History & { readonly state: { readonly leader?: unknown } }): boolean {
  return seen.state.leader === undefined && coldStartAfter(seen).coldStart === true;
}

/** An election does not count, nor the moment without quorum while a store is scaled to 0 in steps. */
function wasStoppedWhileDown({ facts, settings, now }: History): boolean {
  const { statefulSets = [], quorum = 0 } = facts.cluster.status;
  const since = downSince(facts);
  if (since === undefined || !isScaledToZero(facts, settings)) return false;
  const desiredVoters = statefulSets.reduce((sum, { replicas, voters }) => sum + Math.min(replicas, voters), 0);
  const hadFailed = lastQuorumReason(facts) === 'QuorumLost' && desiredVoters >= quorum;
  return hadFailed || now.wall - since >= alertDeadlines.RaftClusterQuorumLost;
}

/** The store is new or was scaled to 0, and has not been up since. Ready pods show that even if they cannot be queried. */
function isColdStart(seen: Pick<Seen, 'facts' | 'settings'>): boolean {
  const { facts, settings } = seen;
  const { coldStart, voters = 0 } = facts.cluster.status;
  if (coldStart === undefined && !isScaledToZero(facts, settings) && !isNew(facts, settings)) return false;
  const pods = desiredPods(seen).map((name) => facts.pods.get(name));
  const ready = pods.filter((pod) => typeof pod === 'object' && pod.ready === true && !pod.terminating);
  return ready.length < quorumOf(Math.max(voters, pods.length));
}

/** A StatefulSet that was deleted does not count, because that may be the outage. */
function isScaledToZero({ sets }: Facts, { statefulSets }: Settings): boolean {
  return statefulSets.every(({ set: name }) => {
    const set = sets.get(name);
    return typeof set === 'object' && set.replicas === 0;
  });
}

/** How far apart the RaftCluster and the StatefulSet of a new store may be created. Milliseconds. */
const installation = 600_000;

/**
 * This is the first reconcile of a RaftCluster that was installed before its StatefulSets, or together with them. The one that
 * the plugin makes up is dated 1970, so a direct query finds no store new.
 */
function isNew({ cluster, sets }: Facts, { statefulSets }: Settings): boolean {
  if (cluster.status.statefulSets !== undefined) return false;
  const createdAt = Number(parseTime(cluster.createdAt));
  return statefulSets.every(({ set: name }) => {
    const set = sets.get(name);
    return set === 'absent' || Math.abs(Number(set?.createdAt) - createdAt) <= installation;
  });
}

/** The desired pods of voters that run or are on their way. Without known voters, every desired pod stands for one. */
function voterPods(seen: Seen): { readonly usable: readonly string[]; readonly quorum: number } {
  const { facts, settings, raft } = seen;
  const { configuration, voters } = leaderlessVoters(facts, settings, raft);
  const known = configuration.filter(({ id }) => voters.includes(id)).map(({ name }) => podOfMember(name, settings));
  const desired = desiredPods(seen);
  const pods = voters.length > 0 ? known : desired.filter((pod) => mayJoin(pod, facts));
  const usable = desired.filter((pod) => pods.includes(pod) && !hasFailed(pod, seen) && !isHeldBack(pod, seen));
  return { usable, quorum: quorumOf(pods.length) };
}

/** The kubelet, a node autoscaler, a registry or the controller of a Secret normally ends these. */
const passing: ReadonlySet<string> = new Set([
  'Pending',
  'Terminating',
  unschedulable,
  'SchedulingGated',
  'ImagePullBackOff',
  'CreateContainerConfigError',
]);

function hasYetToRun(pod: string, seen: Seen): boolean {
  const why = whyNotRunning(pod, seen);
  return why ? passing.has(why.reason) : typeof seen.facts.pods.get(pod) !== 'object';
}

function hasFailed(pod: string, seen: Seen): boolean {
  if (whyNotRunning(pod, seen)) return !hasYetToRun(pod, seen);
  const failure = failureOf(pod, seen);
  return failure === 'sealed' || failure === 'removed';
}

/** The process runs, but has neither been Ready nor opened its port, as while it loads its data. */
function isBooting(name: string, { facts, raft }: Seen): boolean {
  const pod = facts.pods.get(name);
  return typeof pod === 'object' && pod.startingSince !== undefined && isSilent(name, raft);
}

/** An OrderedReady StatefulSet creates no pod after one that is not Ready. If that one has run, it may be waiting for quorum. */
function isHeldBack(name: string, seen: Seen): boolean {
  const { sets, pods } = seen.facts;
  const blocks = (other: string) => {
    const pod = pods.get(other);
    return typeof pod === 'object' && pod.ready === false && !hasYetToRun(other, seen);
  };
  const ordered = [...sets.values()].filter((set) => set !== 'absent').filter(({ isParallel }) => isParallel !== true);
  const siblings = ordered.map(desiredPodsOf).find((names) => names.includes(name)) ?? [];
  return typeof pods.get(name) !== 'object' && siblings.some(blocks);
}
