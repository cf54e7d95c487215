import { desiredPodsOf } from '../model/observation.ts';
import type { SetFacts } from '../model/observation.ts';
import { desiredPods, mayJoin, whyNotRunning } from './not-running.ts';
import type { NotRunning, PodEvidence } from './not-running.ts';
import { quorumOf } from './quorum.ts';

/** The desired pods, which stand in for the voters if no member shows a configuration and no status lists one. */
export interface PresumedVoters {
  readonly count: number;
  readonly notRunning: readonly NotRunning[];
  readonly uncreated: readonly string[];
  readonly sealed: readonly string[];
  /** Pods that report that they have no leader. */
  readonly leaderless: readonly string[];
  /** Most of them are verified to be out, for a cause that does not pass by itself. */
  readonly lacksQuorum: boolean;
}

export function presumedVoters(evidence: PodEvidence): PresumedVoters {
  const { facts, raft } = evidence;
  const pods = desiredPods(evidence).filter((pod) => mayJoin(pod, facts));
  const reporting = (failure: string) =>
    pods.filter((pod) => {
      const result = raft.newest.get(pod)?.result;
      return result?.kind === 'failed' && result.failure === failure;
    });
  const [sealed, leaderless] = [reporting('sealed'), reporting('leaderless')];
  const notRunning = pods.flatMap((pod) => whyNotRunning(pod, evidence) ?? []);
  const uncreated = pods.filter((pod) => typeof facts.pods.get(pod) !== 'object');
  const out = notRunning.length + uncreated.length + sealed.length + leaderless.length;
  // The pods of a new store are missing or starting too.
  const isLasting =
    notRunning.some(({ isStuck }) => isStuck) ||
    sealed.length > 0 ||
    leaderless.some((pod) => pod === startBlocker(evidence)?.pod);
  const lacksQuorum = isLasting && pods.length - out < quorumOf(pods.length);
  return { count: pods.length, notRunning, uncreated, sealed, leaderless, lacksQuorum };
}

export function reportsNoData(pod: string | undefined, { newest }: PodEvidence['raft']): boolean {
  const result = newest.get(String(pod))?.result;
  return result?.kind === 'notClustered' && result.isEmpty === true;
}

/**
 * Undefined unless most desired pods have no data, and another waits for a leader. A new store looks different: its only voter
 * is sealed, or elects itself.
 */
export function emptyMajority(
  evidence: PodEvidence,
): { empty: readonly string[]; others: readonly string[] } | undefined {
  const pods = desiredPods(evidence);
  const empty = pods.filter((pod) => reportsNoData(pod, evidence.raft));
  const others = pods.filter((pod) => !empty.includes(pod));
  const isWaiting = presumedVoters(evidence).leaderless.length > 0;
  return isWaiting && others.length < quorumOf(pods.length) ? { empty, others } : undefined;
}

/** A pod that must be Ready before its StatefulSet creates the next one. */
export interface Blocker {
  readonly set: string;
  readonly pod: string;
}

/** A running pod that is not Ready, and thereby keeps an OrderedReady StatefulSet from creating most of its pods. */
export function startBlocker(evidence: PodEvidence): Blocker | undefined {
  return evidence.settings.statefulSets
    .map(({ set }) => evidence.facts.sets.get(set))
    .map((set) => (typeof set === 'object' && set.isParallel !== true ? blockerIn(set, evidence) : undefined))
    .find((blocker) => blocker !== undefined);
}

function blockerIn(set: SetFacts, evidence: PodEvidence): Blocker | undefined {
  const existing = desiredPodsOf(set)
    .map((name) => evidence.facts.pods.get(name))
    .filter((pod) => typeof pod === 'object');
  const unready = existing.find(({ ready, name }) => ready === false && !whyNotRunning(name, evidence));
  return unready && existing.length < quorumOf(set.replicas) ? { set: set.name, pod: unready.name } : undefined;
}
