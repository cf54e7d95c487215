import { dataPolicyOf } from '../data/policies.ts';
import { claimKey, clusterState, staleClaimsIn } from '../views/cluster-state.ts';
import { nameOf, podOrdinalOf } from '../model/identity.ts';
import { buildRaftState } from '../views/raft-state.ts';
import type { RaftState } from '../views/raft-state.ts';
import type { FailedRemovals, Memory } from '../state/memory.ts';
import { isDesired } from '../model/observation.ts';
import type { Moment, Observation } from '../model/observation.ts';
import type { StoreTraits } from '../model/store-traits.ts';
import type { Context } from '../state/context.ts';
import { quietAfter, removalProgressOf } from '../state/verify-removal.ts';
import type { RemovalProgress } from '../state/removal-progress.ts';
import type { Settings } from '../model/settings.ts';
import { setsAfterScaleDown } from '../state/planned-removal.ts';
import { awakeAfter } from '../state/awake.ts';
import { outlivedPodsIn } from '../state/outlived-pods.ts';
import { continueSilenceTimers } from '../state/silence-timers.ts';
import { absencesIn } from './absences.ts';
import { continueAbsenceTimers } from '../state/absence-timers.ts';
import { acceptStatefulSet } from '../state/accepted-statefulset.ts';
import { addFailure } from '../state/memory.ts';
import { hasLostDisk } from '../checks/disk-checks.ts';
import { memberTarget, recordedTargets } from '../state/target.ts';
import { learnerChangeIn, unstartedLearnersIn } from '../state/learners.ts';
import { pendingRemovalsIn } from '../state/pending-removals.ts';
import { copyHistoryIn } from '../state/copy-history.ts';
import { replicaProblemsIn } from '../state/replica-problems.ts';

/** What a decision needs besides the observation and the memory. */
export interface DecisionOptions {
  readonly traits: StoreTraits;
  /** The identity of this process, as written in removal records. */
  readonly holder: string;
}

/** Evaluates the responses, updates the memory, and returns everything that the checks read. */
export function buildContext(
  facts: Observation,
  settings: Settings,
  before: Memory,
  now: Moment,
  { traits }: DecisionOptions,
): Context {
  const raft = buildRaftState(facts, settings, now.monotonic);
  const staleClaims = rememberClaims(raft, before);
  const state = clusterState(facts, settings, raft, staleClaims);
  const acceptedSets = new Map(
    settings.statefulSets.map((memberSet) => [memberSet.set, acceptStatefulSet(memberSet, facts, raft, state)]),
  );
  const context = { facts, settings, raft, state, acceptedSets, traits, now };
  const removalProgress = removalProgressOf(context, before);
  const { pendingRemovals, receivers } = pendingRemovalsIn(context, removalProgress, before);
  const timers = timersAfter(context, before);
  const memory: Memory = {
    ...before,
    staleClaims: orNothing(staleClaims),
    ...timers,
    outlivedPods: outlivedPodsIn(context, { ...timers, outlivedPods: before.outlivedPods }),
    failures: orNothing(rememberFailures(context, removalProgress, before)),
    // Keep the send time even if the status does not show the record yet, or no longer does.
    attempt: removalProgress.kind === 'none' ? before.attempt : removalProgress.attempt,
    receivers,
    quietUntil: Math.max(before.quietUntil, quietAfter(removalProgress)),
    learnerChange: learnerChangeIn(context, before),
    unstartedLearners: orNothing(unstartedLearnersIn(context, before)),
    evacuations: dataPolicyOf(context).evacuation?.track(context, { ...before, ...timers }),
    replicaProblems: replicaProblemsIn(context, before),
    predictedRemoval: undefined,
  };
  const copies = copyHistoryIn(context, before);
  const inFlight = removalProgress.kind === 'inFlight';
  return {
    ...context,
    raft: withoutPending(raft, pendingRemovals),
    removalProgress,
    inFlight,
    pendingRemovals,
    memory: copies ? { ...memory, copies } : memory,
  };
}

function timersAfter(
  context: Pick<Context, 'facts' | 'settings' | 'raft' | 'state' | 'acceptedSets' | 'traits' | 'now'>,
  before: Memory,
): Pick<Memory, 'awake' | 'absenceTimers' | 'silenceTimers'> {
  const awake = awakeAfter(context, before.awake);
  const absences = absencesIn(context, before.absenceTimers);
  if (absences.size === 0) return { awake, absenceTimers: nothing, silenceTimers: nothing };
  const absenceTimers = continueAbsenceTimers(before.absenceTimers, absences, context.now.monotonic);
  const timers = { awake, absenceTimers, silenceTimers: before.silenceTimers };
  return { ...timers, silenceTimers: continueSilenceTimers(recordedTargets(context), timers, context) };
}

/** A voter that a late request may still remove is live, but does not count as one that stays. */
function withoutPending(raft: RaftState, pending: Context['pendingRemovals']): RaftState {
  if (pending.length === 0) return raft;
  return { ...raft, stayingVoters: raft.stayingVoters.difference(new Set(pending.map(({ member }) => member))) };
}

/** Nearly all of thousands of RaftClusters have nothing to remember, so they share one empty map. */
const nothing: ReadonlyMap<never, never> = new Map<never, never>();

function orNothing<K, V>(map: ReadonlyMap<K, V>): ReadonlyMap<K, V> {
  return map.size === 0 ? nothing : map;
}

function rememberClaims(raft: RaftState, { staleClaims }: Memory): ReadonlyMap<string, number> {
  return new Map(
    staleClaimsIn(raft).map((claim) => [claimKey(claim), staleClaims.get(claimKey(claim)) ?? claim.queriedAt]),
  );
}

/**
 * Keeps the failures of members that are still to be removed. A member that left the configuration cannot fail again,
 * and one that is desired again must not mark a healthy cluster as stalled.
 */
function rememberFailures(
  { facts, settings, raft: { configuration }, now }: Pick<Context, 'facts' | 'settings' | 'raft' | 'now'>,
  removalProgress: RemovalProgress,
  before: Memory,
): ReadonlyMap<string, FailedRemovals> {
  const failures = new Map(before.failures);
  if (removalProgress.kind === 'notRemoved') {
    const { member, startedAt } = removalProgress.record;
    failures.set(member, addFailure(failures.get(member), startedAt, now.monotonic));
  }
  if (failures.size === 0) return failures;
  const isMember = (id: string) => configuration.length === 0 || configuration.some((member) => member.id === id);
  const hasLost = (id: string) =>
    configuration.some(
      (member) => member.id === id && hasLostDisk(memberTarget(member, facts, settings), { facts, memory: before }),
    );
  const isToStay = (id: string): boolean => {
    // A learner that never starts is removed although its pod is desired.
    if (before.unstartedLearners.has(id)) return false;
    const podOrdinal = podOrdinalOf(nameOf(id, configuration), settings);
    return isDesired(podOrdinal, { sets: setsAfterScaleDown(facts, settings) }) && !hasLost(id);
  };
  return new Map([...failures].filter(([id]) => isMember(id) && !isToStay(id)));
}
