import { claimKey, clusterState, lesserClaimsIn } from '../views/cluster-state.ts';
import { nameOf, placeOf } from '../model/identity.ts';
import { judge } from '../views/raft-state.ts';
import type { Judgement } from '../views/raft-state.ts';
import type { Failure, Memory } from '../state/memory.ts';
import { isWanted } from '../model/observation.ts';
import type { Moment, Observation, StoreTraits } from '../model/observation.ts';
import type { Context } from '../state/context.ts';
import { lifeOf, quietAfter } from '../state/verify-removal.ts';
import type { RecordLife } from '../state/removal-progress.ts';
import type { Settings } from '../model/settings.ts';
import { setsAfterwards } from '../state/planned-removal.ts';
import { countsBytes, hear, longestSilence } from '../state/heartbeats.ts';
import { absencesIn } from './absences.ts';
import { continueAbsenceTimers } from '../state/absence-timers.ts';
import { trustIn } from '../state/accepted-statefulset.ts';
import { failAgain } from '../state/memory.ts';
import { hasLostDisk } from '../checks/disk-checks.ts';
import { memberTarget } from '../state/target.ts';
import { admissionIn, awaitedIn } from '../state/learners.ts';
import { pendingRemovalsIn } from '../state/pending-removals.ts';

/** What a decision needs besides the observation and the memory. */
export interface Environment {
  readonly traits: StoreTraits;
  /** The identity of this process, as records name it. */
  readonly holder: string;
}

/** Judges the answers, brings the memory up to date with them, and lays out what the clauses look at. */
export function contextOf(
  facts: Observation,
  settings: Settings,
  before: Memory,
  now: Moment,
  { traits }: Environment,
): Context {
  const judgement = judge(facts, settings, now.monotonic);
  const lesserClaims = rememberClaims(judgement, before);
  const state = clusterState(facts, settings, judgement, lesserClaims);
  const trust = new Map(settings.targets.map((target) => [target.set, trustIn(target, facts, judgement, state)]));
  const scene = { facts, settings, judgement, state, trust, traits, now };
  const life = lifeOf(scene, before);
  const { pendingRemovals, receivers } = pendingRemovalsIn(scene, life, before);
  const { leader } = state;
  const { heartbeatInterval } = traits;
  const absenceTimers = continueAbsenceTimers(
    before.absenceTimers,
    absencesIn(scene, before.absenceTimers),
    now.monotonic,
  );
  const absentSince = Math.max(...Array.from(absenceTimers.values(), ({ since }) => since));
  const isHeard = absenceTimers.size > 0 && leader !== undefined && (heartbeatInterval !== null || countsBytes(leader));
  const heard = isHeard
    ? hear(before.heard, leader, heartbeatInterval ?? longestSilence / 2, absentSince)
    : before.heard;
  const memory: Memory = {
    ...before,
    lesserClaims: orNothing(lesserClaims),
    absenceTimers: orNothing(absenceTimers),
    // Silence counts from the first answer after somebody was seen to be gone.
    heard: absenceTimers.size === 0 ? undefined : heard,
    failures: orNothing(rememberFailures(scene, life, before)),
    // A status that does not show the record yet, or any more, is no reason to forget when it was sent.
    flight: life.kind === 'none' ? before.flight : life.flight,
    receivers,
    quietUntil: Math.max(before.quietUntil, quietAfter(life)),
    admission: admissionIn(scene, before),
    awaited: orNothing(awaitedIn(scene, before)),
    upcoming: undefined,
  };
  const inFlight = life.kind === 'inFlight';
  return { ...scene, judgement: withoutPending(judgement, pendingRemovals), life, inFlight, pendingRemovals, memory };
}

/** A voter that a late request may still remove is live, but does not count as one that stays. */
function withoutPending(judgement: Judgement, pending: Context['pendingRemovals']): Judgement {
  if (pending.length === 0) return judgement;
  return { ...judgement, lasting: judgement.lasting.difference(new Set(pending.map(({ member }) => member))) };
}

/** Of thousands of RaftClusters nearly all have nothing to remember: they share one empty map. */
const nothing: ReadonlyMap<never, never> = new Map<never, never>();

function orNothing<K, V>(map: ReadonlyMap<K, V>): ReadonlyMap<K, V> {
  return map.size === 0 ? nothing : map;
}

function rememberClaims(judgement: Judgement, { lesserClaims }: Memory): ReadonlyMap<string, number> {
  return new Map(
    lesserClaimsIn(judgement).map((claim) => [claimKey(claim), lesserClaims.get(claimKey(claim)) ?? claim.askedAt]),
  );
}

/**
 * Of members that are still to go: who is gone from the configuration has nothing left to fail, and one that is wanted again
 * must not make a cluster stalled in which all is well.
 */
function rememberFailures(
  { facts, settings, judgement: { configuration }, now }: Pick<Context, 'facts' | 'settings' | 'judgement' | 'now'>,
  life: RecordLife,
  before: Memory,
): ReadonlyMap<string, Failure> {
  const failures = new Map(before.failures);
  if (life.kind === 'notRemoved') {
    const { member, startedAt } = life.record;
    failures.set(member, failAgain(failures.get(member), startedAt, now.monotonic));
  }
  if (failures.size === 0) return failures;
  const isMember = (id: string) => configuration.length === 0 || configuration.some((member) => member.id === id);
  const hasLost = (id: string) =>
    configuration.some(
      (member) => member.id === id && hasLostDisk(memberTarget(member, facts, settings), { facts, memory: before }),
    );
  const isToStay = (id: string): boolean => {
    // A learner that never starts is removed although its pod is desired.
    if (before.awaited.has(id)) return false;
    const place = placeOf(nameOf(id, configuration), settings);
    return isWanted(place, { sets: setsAfterwards(facts, settings) }) && !hasLost(id);
  };
  return new Map([...failures].filter(([id]) => isMember(id) && !isToStay(id)));
}
