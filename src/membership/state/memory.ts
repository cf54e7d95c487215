import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { Intent } from '../model/action.ts';
import type { ClusterFacts } from '../model/observation.ts';
import type { AbsenceTimers } from './absence-timers.ts';
import type { RemovalAttempt } from './removal-progress.ts';
import type { Heartbeats } from './heartbeats.ts';

/**
 * What the operator keeps between the decisions about one RaftCluster: in memory only, bound to its UID, all times
 * monotonic milliseconds. Losing it (a restart, another leader) costs time, never safety.
 */
export interface Memory {
  readonly uid: string;
  /** Nothing is sent before: a removal that a predecessor sent may still take effect. */
  readonly quietUntil: number;
  readonly absenceTimers: AbsenceTimers;
  readonly heartbeats: Heartbeats | undefined;
  /** Nodes that claim leadership with a term that is not the highest: since when, by `claimKey`. */
  readonly staleClaims: ReadonlyMap<string, number>;
  /** By member id. */
  readonly failures: ReadonlyMap<string, Failure>;
  readonly attempt: RemovalAttempt | undefined;
  /** For each removal without a response, by `startedAt`: since when its receiver has been responding or gone, or Infinity. */
  readonly receivers?: ReadonlyMap<string, number> | undefined;
  /** Why the last step towards the wanted size was refused, to how many pods it led, and until when it is not tried again. */
  readonly refusedStep?:
    | { readonly message: string; readonly to: number; readonly until: number; readonly isLasting?: boolean }
    | undefined;
  /** The last admission that was asked for, and when nothing of it can take effect any more; `isOver`: that is known already. */
  readonly learnerChange?: { readonly startedAt: string; readonly until: number; readonly isOver: boolean } | undefined;
  /** Members that have a place without a vote and have never run: since when this process has seen that, by id. */
  readonly unstartedLearners: ReadonlyMap<string, number>;
  /** Since when scaling to `desired` replicas has been waiting for something that time alone does not end. */
  readonly scalingWait?: { readonly desired: number; readonly since: number } | undefined;
  /** The last leader that was asked to hand over, and when. */
  readonly leadershipTransfer?: { readonly from: string; readonly at: number } | undefined;
  /** A write of the PodDisruptionBudget has not ended yet. */
  readonly isWritingBudget?: boolean | undefined;
  /** The last write of the PodDisruptionBudget failed. */
  readonly refusedBudget?: RefusedRequest | undefined;
  readonly refusedEviction?: RefusedRequest | undefined;
  /** Since when one release check has applied to one outdated pod. */
  readonly releaseTimer?: { readonly key: string; readonly since: number } | undefined;
  /** Since when something has been looking wrong, which is looked at more often than the poll. */
  readonly unsettled: Unsettled | undefined;
  /** Who is next, as far as the last decision could tell. Never a fact for a removal. */
  readonly predictedRemoval: PredictedRemoval | undefined;
}

interface RefusedRequest {
  readonly message: string;
  /** It is not tried again before. */
  readonly until: number;
}

/** Whom cached reads will suggest at `at`, monotonic milliseconds, if nothing but time changes until then. */
export interface PredictedRemoval {
  readonly intent: Intent;
  readonly at: number;
  /** The member whose removal is begun before; undefined: nobody's. */
  readonly after: string | undefined;
}

/** What looks wrong, and since when exactly that. */
export interface Unsettled {
  readonly what: string;
  readonly since: number;
}

/** `quiet`: how long nothing may be sent, milliseconds (removal rule §4: a RaftCluster without status waits). */
export function newMemory(uid: string, now: number, quiet: number): Memory {
  return {
    uid,
    quietUntil: now + quiet,
    absenceTimers: new Map(),
    heartbeats: undefined,
    staleClaims: new Map(),
    failures: new Map(),
    unstartedLearners: new Map(),
    attempt: undefined,
    unsettled: undefined,
    predictedRemoval: undefined,
  };
}

/** The removals of a member that were proven not to have happened, since the last that did. */
export interface Failure {
  readonly count: number;
  readonly firstAt: number;
  /** The member is no candidate before this moment. */
  readonly backoffUntil: number;
  /** `startedAt` of the last one, so that none is counted twice. */
  readonly startedAt: string;
}

const shortestBackoff = 20_000;
const longestBackoff = 300_000;

/** A member's failures after one more removal was proven not to have happened. Exponential to five minutes. */
export function addFailure(before: Failure | undefined, startedAt: string, now: number): Failure {
  if (before?.startedAt === startedAt) return before;
  const count = (before?.count ?? 0) + 1;
  const backoff = Math.min(shortestBackoff * 2 ** (count - 1), longestBackoff);
  return { count, firstAt: before?.firstAt ?? now, backoffUntil: now + backoff, startedAt };
}

/**
 * Whether all was well at the last look, as the status and the memory have it, every pod is as it should be since, and nobody
 * wants anything new.
 */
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

/** Whether a size is still to be reached, or a new pod is being taken in. */
function isResizing(scaling: RaftClusterStatus['scaling']): boolean {
  if (!scaling) return false;
  const { wanted, replicas, finishedAt, admission } = scaling;
  return replicas !== wanted || finishedAt === undefined || admission !== undefined;
}
