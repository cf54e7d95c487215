import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { observed, outOfRange, podGone } from '../checks/kubernetes-checks.ts';
import { hasLostDisk } from '../checks/disk-checks.ts';
import { asNamed, isMeantBy, knownMembers, namedPlaces, placeOf } from '../model/identity.ts';
import type { Named } from '../model/identity.ts';
import type { Facts, Place } from '../model/observation.ts';
import type { Judgement } from '../views/raft-state.ts';
import { podName } from '../model/observation.ts';
import type { Context } from '../state/context.ts';
import type { Settings } from '../model/settings.ts';
import { isGone, placeKey } from '../state/absence-timers.ts';
import type { Absence, AbsenceTimers } from '../state/absence-timers.ts';
import { memberTarget, podToBeGone, targetOf } from '../state/target.ts';

/** All that matter: members now, members as status lists them, ids in the leader's other records, decommissioned ones. */
export function membersOfInterest(
  facts: Pick<Facts, 'cluster'>,
  settings: Settings,
  judgement: Judgement | undefined,
): readonly Named[] {
  const named = new Map<string, Named>();
  for (const id of settings.decommission) named.set(id, asNamed(id));
  judgement?.claims.highest?.view.records.forEach((_, id) => named.set(id, asNamed(id)));
  // Who lists a member knows best what it is called.
  for (const member of knownMembers(facts, [])) named.set(member.id, member);
  for (const member of judgement?.configuration ?? []) named.set(member.id, member);
  return [...named.values()];
}

/** The StatefulSets of which facts are needed: the spec's, and those that decommissioned members name. */
export function setsOfInterest(settings: Settings, { members = [] }: RaftClusterStatus): ReadonlySet<string> {
  const sets = new Set<string>();
  for (const { set } of settings.targets) sets.add(set);
  for (const entry of settings.decommission)
    for (const { set } of namedPlaces(members.find(({ id }) => id === entry)?.name ?? entry, settings)) sets.add(set);
  return sets;
}

/** The names of pods that may have to be absent, so that an observation says of each whether it is. */
export function podsOfInterest(members: Iterable<Named>, settings: Settings): ReadonlySet<string> {
  const names = new Set<string>();
  for (const member of members) {
    const isMeant = settings.decommission.some((entry) => isMeantBy(entry, member));
    const place = placeOf(member.name, settings);
    const pod = isMeant ? podToBeGone(member.name, settings) : place && podName(place.set, place.ordinal);
    if (pod !== undefined) names.add(pod);
  }
  return names;
}

/** Nobody is while all pods are there, unless a person or a lost disk says otherwise. */
export function mayBeAbsent({ pods }: Facts, { decommission, removesLostDisks }: Settings): boolean {
  return removesLostDisks || decommission.length > 0 || [...pods.values()].includes('absent');
}

/** What is out of range with its pod 404 now, for `continueAbsenceTimers`. */
export function absencesIn(
  context: Pick<Context, 'facts' | 'settings' | 'judgement' | 'trust'>,
  before: AbsenceTimers,
): ReadonlyMap<string, Absence> {
  const { facts, settings, judgement, trust } = context;
  const sighted = new Map<string, Absence>();
  if (!mayBeAbsent(facts, settings)) return sighted;
  for (const { set: name, ordinal } of placesOfInterest(facts, settings, judgement, before)) {
    const set = facts.sets.get(name);
    if (!isGone(set, ordinal, facts.pods) || trust.get(name)?.uid !== set.uid) continue;
    sighted.set(placeKey(name, ordinal), { pod: podName(name, ordinal), set: name, setUid: set.uid, ordinal });
  }
  for (const named of decommissioned(context)) {
    const target = targetOf({ ...named, kind: 'voter', address: '' }, facts, settings);
    const isSighted = [outOfRange, observed, podGone].every((holds) => holds(target, context) === undefined);
    if (target.intent === 'open' && isSighted) sighted.set(target.absenceKey, asSighted(target, facts));
  }
  for (const key of lostDisksIn(context, before)) sighted.set(key, nowhere);
  return sighted;
}

/** Of a disk no pod, and no wish, says how it is. */
const nowhere: Absence = { pod: undefined, set: undefined, setUid: undefined, ordinal: undefined };

function lostDisksIn(
  { facts, settings, judgement }: Pick<Context, 'facts' | 'settings' | 'judgement'>,
  absenceTimers: AbsenceTimers,
): readonly string[] {
  if (!settings.removesLostDisks) return [];
  return judgement.configuration
    .map((member) => memberTarget(member, facts, settings))
    .filter((target) => hasLostDisk(target, { facts, memory: { absenceTimers } }))
    .map(({ absenceKey }) => absenceKey);
}

/** Whom the entries of `spec.decommission` mean; one that means no member stands for itself. */
function decommissioned({ facts, settings, judgement }: Pick<Context, 'facts' | 'settings' | 'judgement'>) {
  const members = knownMembers(facts, judgement.configuration);
  return settings.decommission.flatMap((entry) => {
    const meant = members.filter((member) => isMeantBy(entry, member)).map(({ id, name }) => ({ id, name }));
    return meant.length > 0 ? meant : [asNamed(entry)];
  });
}

/** A absence timer goes on while its ordinal is of interest or was sighted before, so that a round that fails ends none. */
function placesOfInterest(
  facts: Facts,
  settings: Settings,
  judgement: Judgement,
  before: AbsenceTimers,
): readonly Place[] {
  const places = membersOfInterest(facts, settings, judgement)
    .map(({ name }) => placeOf(name, settings))
    .filter((place) => place !== undefined);
  before.forEach(({ set, ordinal }, key) => {
    if (set !== undefined && ordinal !== undefined && key === placeKey(set, ordinal)) places.push({ set, ordinal });
  });
  return places;
}

/** A pod that exists, but answers under another id, is not the one that is gone. */
function asSighted({ place, pod }: ReturnType<typeof targetOf>, { sets, pods }: Facts): Absence {
  const set = place && sets.get(place.set);
  return {
    pod: pod !== undefined && pods.get(pod) === 'absent' ? pod : undefined,
    set: place?.set,
    setUid: set === undefined || set === 'absent' ? undefined : set.uid,
    ordinal: place?.ordinal,
  };
}
