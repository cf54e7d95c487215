import type { EvictPod, TransferLeadership } from '../../model/action.ts';
import { podName } from '../../model/observation.ts';
import type { PodFacts, SetFacts } from '../../model/observation.ts';
import type { Memory } from '../../state/memory.ts';
import { recipient } from '../../views/leadership.ts';
import { electionTime, successorsOf, transferRequestedAt, transferRetryAfter } from '../successors.ts';
import { desiredPodsOf, isDown, runningPod, votingSets } from './guard-context.ts';
import type { GuardContext } from './guard-context.ts';
import { rolloutChecks, updatedPodsReady } from './rollout-checks.ts';
import type { RolloutStep } from './rollout-checks.ts';

/** How a rolling update gets past the next pod that the admission policy holds. */
export interface RolloutPlan {
  readonly action?: EvictPod | TransferLeadership;
  /** For the `DisruptionGuarded` condition. */
  readonly message: string;
  /** When time alone may change the outcome, in monotonic milliseconds. */
  readonly until?: number | undefined;
  /** A selected pod that the StatefulSet controller may delete, because there is no quorum to protect. */
  readonly released?: string;
  readonly outage?: Memory['rolloutOutage'];
}

/** Undefined if no rolling update is waiting for a selected pod. Other pods are left to the StatefulSet controller. */
export function planRollout(guarded: GuardContext): RolloutPlan | undefined {
  const step = votingSets(guarded)
    .flatMap((set) => nextStepOf(set, guarded) ?? [])
    .find(({ pod }) => guarded.current?.pods.has(pod.name));
  if (!step) return undefined;
  const waiting = `The rollout of StatefulSet ${step.set.name} is waiting to replace pod ${step.pod.name}.`;
  const duringOutage = planOutage(step, waiting, guarded);
  if (duringOutage) return duringOutage;
  for (const [, check] of rolloutChecks) {
    const wait = check(step, guarded);
    if (wait) return { ...wait, message: `${waiting} ${wait.message}`.trim() };
  }
  const { name: pod, uid: podUid } = step.pod;
  return { message: waiting, ...(planTransfer(step, guarded) ?? { action: { kind: 'EvictPod', pod, podUid } }) };
}

/** The pod that the StatefulSet controller replaces next: the highest outdated one at or above the partition. */
function nextStepOf(set: SetFacts, { context: { facts } }: GuardContext): RolloutStep | undefined {
  if (set.strategy !== undefined || set.revision === undefined || set.deleting) return undefined;
  const pod = desiredPodsOf(set)
    .slice(set.partition)
    .map((name) => facts.pods.get(name))
    .findLast((each): each is PodFacts => typeof each === 'object' && each.revision !== set.revision);
  return pod && { set, pod };
}

/** Longer than an election, and than a restarted pod takes to restore quorum. Milliseconds. */
const outagePatience = 30_000;

/**
 * A new template may be what restores quorum, so it rolls out one pod at a time while there is none. Without a PVC, the pod
 * may hold the last copy of the data.
 */
function planOutage(step: RolloutStep, waiting: string, guarded: GuardContext): RolloutPlan | undefined {
  const { set, pod } = step;
  const { facts, state, memory, now } = guarded.context;
  const isOutage = state.quorumHealthy === 'False' || (!state.leader && isDown(pod, facts));
  if (!isOutage || set.claims.length === 0 || updatedPodsReady(step, guarded)) return undefined;
  const { rolloutOutage: before } = memory;
  const outage = before?.podUid === pod.uid ? before : { podUid: pod.uid, since: now.monotonic };
  const until = outage.since + outagePatience;
  if (now.monotonic < until)
    return { message: `${waiting} It continues after ${outagePatience / 1000}s without a leader.`, until, outage };
  const message = `The cluster has no leader, so the rollout of StatefulSet ${set.name} may replace pod ${pod.name}.`;
  return { message, released: pod.name, outage };
}

/** A leader whose transfer failed is evicted anyway: that costs one election. */
function planTransfer(step: RolloutStep, guarded: GuardContext): Omit<RolloutPlan, 'message'> | undefined {
  const { facts, state, traits, memory, now } = guarded.context;
  const { leader } = state;
  if (leader?.pod !== step.pod.name || traits.transfersLeadership !== true) return undefined;
  const requestedAt = transferRequestedAt(leader.view.memberId, memory);
  if (now.monotonic < requestedAt + electionTime) return { until: requestedAt + electionTime };
  if (now.monotonic < requestedAt + transferRetryAfter) return undefined;
  // A pod that is up to date does not have to pass leadership on again.
  const isUpdated = ({ set, ordinal }: { readonly set: string; readonly ordinal: number }) =>
    runningPod(podName(set, ordinal), facts)?.revision === step.set.revision;
  const [transfer] = successorsOf(leader.view.memberId, guarded)
    .toSorted((a, b) => Number(isUpdated(b)) - Number(isUpdated(a)))
    .map(({ id }) => ({ action: { kind: 'TransferLeadership', leader: recipient(leader), to: id } as const }));
  return transfer;
}
