import { detail, text } from '../../api/advice/text.ts';
import { limits } from '../../api/limits.ts';
import { someOf } from '../../api/text.ts';
import type { ReadFailure } from '../model/evidence.ts';
import type { Explanation } from '../model/explanation.ts';
import { desiredPodsOf } from '../model/observation.ts';
import type { Facts, PodFacts } from '../model/observation.ts';
import { crashLoop, nodeLost } from '../model/pod-problem.ts';
import type { Settings } from '../model/settings.ts';
import type { Responses } from './responses.ts';

// What Kubernetes reports about pods informs verdicts and advice. It is no evidence for any action.

/** What `whyNotRunning` reads. A `Context` has it all. */
export interface PodEvidence {
  readonly facts: Pick<Facts, 'sets' | 'pods'>;
  readonly settings: Settings;
  readonly raft: Pick<Responses, 'newest'>;
}

export interface NotRunning {
  readonly pod: string;
  /** As kubectl shows it, such as `CrashLoopBackOff`. */
  readonly reason: string;
  /** The pod is not merely starting or stopping. */
  readonly isStuck: boolean;
}

/** Why the store is not running in an existing pod, according to Kubernetes. A response from the pod overrules that. */
export function whyNotRunning(name: string, { facts, settings, raft }: PodEvidence): NotRunning | undefined {
  const pod = facts.pods.get(name);
  if (typeof pod !== 'object' || (raft.newest.has(name) && !isSilent(name, raft))) return undefined;
  const { problem, stopped = [], terminating, failing } = pod;
  const stuck = (reason: string) => ({ pod: name, reason, isStuck: true });
  if (problem === nodeLost) return stuck(problem);
  // A stopped sidecar is not enough.
  const isStopped = stopped === 'all' || stopped.includes(settings.adminPort);
  if (!isStopped && !isCrashing(pod)) return undefined;
  if (terminating) return { pod: name, reason: 'Terminating', isStuck: false };
  if (failing?.state === 'exited') return { pod: name, reason: 'Restarting', isStuck: false };
  const reason = failing?.problem ?? problem ?? (pod.crashLooping === true ? crashLoop : undefined);
  return reason === undefined ? { pod: name, reason: 'Pending', isStuck: false } : stuck(reason);
}

/** Such a container also runs for moments. */
function isCrashing({ crashLooping, ready }: PodFacts): boolean {
  return crashLooping === true && ready !== true;
}

/** The pod was queried, and nothing in it responded. */
export function isSilent(pod: string, { newest }: PodEvidence['raft']): boolean {
  const result = newest.get(pod)?.result;
  if (result?.kind !== 'failed' || result.failsClients) return false;
  return result.failure === 'unreachable' || result.failure === 'timeout';
}

/** A poll does not wait long for a pod that hangs, so a missing response counts as a timeout. */
export function failureOf(pod: string, { raft }: Pick<PodEvidence, 'raft'>): ReadFailure | undefined {
  const result = raft.newest.get(pod)?.result;
  if (result === undefined) return 'timeout';
  return result.kind === 'failed' ? result.failure : undefined;
}

export function desiredPods({ facts, settings }: Omit<PodEvidence, 'raft'>): readonly string[] {
  return settings.statefulSets.flatMap(({ set: name }) => {
    const set = facts.sets.get(name);
    if (typeof set !== 'object' || set.deleting) return [];
    // An uncached read can show a size that has not been refused yet.
    return desiredPodsOf(set.replicas > limits.replicas ? { ...set, replicas: limits.replicas } : set);
  });
}

/** False if the pod's spec keeps it out of the cluster. */
export function mayJoin(name: string, { pods }: Pick<Facts, 'pods'>): boolean {
  const pod = pods.get(name);
  return typeof pod !== 'object' || pod.staysOutside === undefined;
}

/** The desired pods that do not start, or do not stay up, without help. */
export function stuckPods(evidence: PodEvidence): readonly NotRunning[] {
  return desiredPods(evidence)
    .flatMap((pod) => whyNotRunning(pod, evidence) ?? [])
    .filter(({ isStuck }) => isStuck);
}

/** ` Not running: a (Unschedulable), b (CrashLoopBackOff).` Leaves out pods that are only starting or stopping. */
export function describeNotRunning(pods: readonly NotRunning[]): Explanation {
  const each = pods
    .filter(({ isStuck }) => isStuck)
    .map(({ pod, reason }) => `${pod} (${reason})`)
    .toSorted();
  return each.length > 0 ? text`${detail(` Not running: ${someOf(each)}.`)}` : '';
}
