import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { Intent } from '../model/action.ts';
import type { CopyHistory } from '../model/copies.ts';
import type { Explanation } from '../model/explanation.ts';
import type { ClusterFacts } from '../model/observation.ts';
import type { AbsenceTimers } from './absence-timers.ts';
import type { Awake } from './awake.ts';
import type { RemovalAttempt } from './removal-progress.ts';
import type { SilenceTimers } from './silence-timers.ts';

/**
 * What the operator remembers about one RaftCluster between decisions. It is kept only in memory and is bound to the
 * UID. All times are monotonic milliseconds. Losing it in a restart or a change of leader costs time, never safety.
 */
export interface Memory extends RemovalMemory, ScalingMemory, ReplicaMemory, BudgetMemory, RolloutMemory {
  readonly uid: string;
  /** A problem that is polled more often than the poll interval. */
  readonly unsettled: Unsettled | undefined;
}

/** For removing dead voters. Every RaftCluster uses these, and the other groups serve optional features. */
interface RemovalMemory {
  readonly absenceTimers: AbsenceTimers;
  readonly silenceTimers: SilenceTimers;
  readonly awake: Awake | undefined;
  /** The IDs of the members that outlived their pod. The status lists them too. */
  readonly outlivedPods?: ReadonlySet<string> | undefined;
  /** Since when each node has claimed leadership in a term below the highest, by `claimKey`. */
  readonly staleClaims: ReadonlyMap<string, number>;
  /** The next removal, as the last decision predicted it. It only schedules a confirmation, and no check reads it. */
  readonly predictedRemoval: PredictedRemoval | undefined;
  /** Nothing is sent before this time, because a removal from an earlier operator process may still take effect. */
  readonly quietUntil: number;
  readonly attempt: RemovalAttempt | undefined;
  /** For each removal without a response, by `startedAt`: since when its receiver has been responding or gone, or Infinity. */
  readonly receivers?: ReadonlyMap<string, number> | undefined;
  /** By member ID. */
  readonly failures: ReadonlyMap<string, FailedRemovals>;
}

/** For scaling through `spec.replicas`, and adding members. */
interface ScalingMemory {
  /** Why the last scaling step was refused, its target replicas, when it may be retried, and since when the store refuses it. */
  readonly refusedStep?:
    | (RefusedRequest<Explanation> & { readonly to: number; readonly since?: number; readonly isLasting?: boolean })
    | undefined;
  /** The last request to add or promote a learner, and when it expires. `isOver` if it can no longer take effect. */
  readonly learnerChange?: { readonly startedAt: string; readonly until: number; readonly isOver: boolean } | undefined;
  /** When this process first saw each learner that has never run, by ID. */
  readonly unstartedLearners: ReadonlyMap<string, number>;
  /** The last request to transfer leadership. */
  readonly leadershipTransfer?: { readonly from: string; readonly at: number } | undefined;
}

/** For stores whose members hold replicas of other Raft groups, such as NATS streams. */
interface ReplicaMemory {
  /** The leaving members that may still hold replicas, by ID. */
  readonly evacuations?: ReadonlyMap<string, Evacuation> | undefined;
  /** The last request to evacuate a member, and why it failed. */
  readonly lastEvacuation?: { readonly member: string; readonly at: number; readonly failure?: string } | undefined;
  /** Since when each live member has had a problem with its replicas, by ID. */
  readonly replicaProblems?: ReadonlyMap<string, { readonly problem: string; readonly since: number }> | undefined;
  readonly copies?: CopyHistory | undefined;
}

/** For the disruption guard's PodDisruptionBudget. */
interface BudgetMemory {
  /** A write of the PodDisruptionBudget has not ended yet. */
  readonly isWritingBudget?: boolean | undefined;
  /** Unfinished work may wait for the PodDisruptionBudget to be written, or for its status. */
  readonly awaitsBudget?: true | undefined;
  /** The last write of the PodDisruptionBudget failed. */
  readonly refusedBudget?: RefusedRequest | undefined;
}

/** For guarded rollouts. */
interface RolloutMemory {
  readonly refusedEviction?: RefusedRequest | undefined;
  /** The controller of this StatefulSet could not be woken. `at` is the first failure, in wall milliseconds. */
  readonly refusedWake?: { readonly set: string; readonly cause: string; readonly at: number } | undefined;
  /** Since when each pod has been failing, by pod and symptom. */
  readonly failingSince?: ReadonlyMap<string, number> | undefined;
  /** The UID of the broken pod that may be evicted outside the budget. */
  readonly exemptPod?: string | undefined;
  /** Since when a guarded rollout has replaced no pod. */
  readonly rolloutWait?: Unsettled | undefined;
}

export interface Evacuation {
  /** When its absence timer started. Undefined while its pod runs. */
  readonly absentSince: number | undefined;
  readonly startedAt: number;
  /** The last progress: the end of the removal delay, the first request, or a group that left the member. */
  readonly since: number;
  /** The lowest number of groups that it has been in. */
  readonly fewest: number;
  readonly wasRequested: boolean;
  /** The groups that it was in at first. Undefined while that is unknown. */
  readonly original: ReadonlySet<string> | undefined;
}

interface RefusedRequest<Text = string> {
  readonly message: Text;
  /** The earliest time for a retry. */
  readonly until: number;
}

/** The removal that a cached observation would suggest at `at`, if only time passes until then. */
export interface PredictedRemoval {
  readonly intent: Intent;
  readonly at: number;
  /** The member whose removal starts first, if any. */
  readonly after: string | undefined;
}

/** A description of the current problems, and when it last changed. */
export interface Unsettled {
  readonly what: string;
  readonly since: number;
  /** The only problems are pods without an address, which cannot respond until a watch event reports one. */
  readonly awaitsPods?: true;
}

/** Nothing is sent for `quiet` milliseconds, because an earlier operator process may have a request in flight. */
export function newMemory(uid: string, now: number, quiet: number): Memory {
  return {
    uid,
    quietUntil: now + quiet,
    absenceTimers: new Map(),
    silenceTimers: new Map(),
    awake: undefined,
    staleClaims: new Map(),
    failures: new Map(),
    unstartedLearners: new Map(),
    attempt: undefined,
    unsettled: undefined,
    predictedRemoval: undefined,
  };
}

/** What outlasts a change of the operator's leader. Another replica may have polled, and the status has what it found. */
export function afterFailover(memory: Memory): Memory {
  const timers = [...memory.silenceTimers].map(([id, timer]) => [id, { ...timer, observed: undefined }] as const);
  return { ...memory, silenceTimers: new Map(timers), awake: undefined, outlivedPods: undefined, copies: undefined };
}

/** A member's removals that were verified as failed, since its last successful one. */
export interface FailedRemovals {
  readonly count: number;
  readonly firstAt: number;
  /** The member is not removed before this time. */
  readonly backoffUntil: number;
  /** `startedAt` of the last one, so that none is counted twice. */
  readonly startedAt: string;
}

const shortestBackoff = 20_000;
const longestBackoff = 300_000;

/** Counts one more failed removal. The backoff grows exponentially to five minutes. */
export function addFailure(before: FailedRemovals | undefined, startedAt: string, now: number): FailedRemovals {
  if (before?.startedAt === startedAt) return before;
  const count = (before?.count ?? 0) + 1;
  const backoff = Math.min(shortestBackoff * 2 ** (count - 1), longestBackoff);
  return { count, firstAt: before?.firstAt ?? now, backoffUntil: now + backoff, startedAt };
}

/** True if the last reconcile found the cluster healthy, and neither the pods nor the spec have changed since. */
export function isSteady(
  { status, generation, requestedAt }: Pick<ClusterFacts, 'status' | 'generation' | 'requestedAt'>,
  { absenceTimers, unsettled }: Memory,
  pods: readonly { readonly ready: boolean; readonly terminating: boolean }[],
): boolean {
  const { removal, scaling, members = [], observedGeneration, lastHandledReconcileAt } = status;
  return (
    observedGeneration === generation &&
    (requestedAt === undefined || requestedAt === lastHandledReconcileAt) &&
    removal === undefined &&
    !isResizing(scaling) &&
    absenceTimers.size === 0 &&
    unsettled === undefined &&
    members.length === pods.length &&
    members.every(({ live, verdict }) => live && verdict === 'Keep') &&
    pods.every(({ ready, terminating }) => ready && !terminating)
  );
}

/** Whether scaling is incomplete, or a learner is being added or promoted. */
export function isResizing(scaling: RaftClusterStatus['scaling']): boolean {
  if (!scaling) return false;
  const { wanted: desired, replicas, finishedAt, admission } = scaling;
  return replicas !== desired || finishedAt === undefined || admission !== undefined;
}
