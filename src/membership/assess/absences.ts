import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { outOfRange, podGone, specObserved } from '../checks/kubernetes-checks.ts';
import { hasLostDisk } from '../checks/disk-checks.ts';
import { asNamed, candidateOrdinalsOf, knownMembers, matchesEntry, podOrdinalOf } from '../model/identity.ts';
import type { Named } from '../model/identity.ts';
import type { Facts, PodOrdinal } from '../model/observation.ts';
import { isHibernating } from '../views/hibernation.ts';
import type { RaftState } from '../views/raft-state.ts';
import { podName } from '../model/observation.ts';
import type { Context } from '../state/context.ts';
import type { Settings } from '../model/settings.ts';
import { idKey, isGone, ordinalKey } from '../state/absence-timers.ts';
import type { Absence, AbsenceTimers } from '../state/absence-timers.ts';
import { decommissionedPod, memberTarget, targetOf } from '../state/target.ts';

/** The members to observe: current ones, those in the status or the leader's records, and decommissioned ones. */
export function membersOfInterest(
  facts: Pick<Facts, 'cluster'>,
  settings: Settings,
  raft: RaftState | undefined,
): readonly Named[] {
  const named = new Map<string, Named>();
  for (const id of settings.decommission) named.set(id, asNamed(id));
  raft?.claims.highest?.view.records.forEach((_, id) => named.set(id, asNamed(id)));
  // A member list has the best name for a member, so it overrides the bare IDs.
  for (const member of knownMembers(facts, [])) named.set(member.id, member);
  for (const member of raft?.configuration ?? []) named.set(member.id, member);
  return [...named.values()];
}

/** The StatefulSets to observe: those of the spec, and those that the names of decommissioned members point to. */
export function setsOfInterest(settings: Settings, { members = [] }: RaftClusterStatus): ReadonlySet<string> {
  const sets = new Set<string>();
  for (const { set } of settings.statefulSets) sets.add(set);
  for (const entry of settings.decommission)
    for (const { set } of candidateOrdinalsOf(members.find(({ id }) => id === entry)?.name ?? entry, settings))
      sets.add(set);
  return sets;
}

/** The pods whose absence a removal may depend on. An observation reports for each whether it exists. */
export function podsOfInterest(members: Iterable<Named>, settings: Settings): ReadonlySet<string> {
  const names = new Set<string>();
  for (const member of members) {
    const isDecommissioned = settings.decommission.some((entry) => matchesEntry(entry, member));
    const podOrdinal = podOrdinalOf(member.name, settings);
    const pod = isDecommissioned
      ? decommissionedPod(member.name, settings)
      : podOrdinal && podName(podOrdinal.set, podOrdinal.ordinal);
    if (pod !== undefined) names.add(pod);
  }
  return names;
}

/** While all pods exist, only `spec.decommission` or a lost disk can make a member absent. */
export function mayBeAbsent({ pods }: Facts, { decommission, removesLostDisks }: Settings): boolean {
  return removesLostDisks || decommission.length > 0 || [...pods.values()].includes('absent');
}

/** The current absences, for `continueAbsenceTimers`: scaled-away pods, decommissioned members and lost disks. */
export function absencesIn(
  context: Pick<Context, 'facts' | 'settings' | 'raft' | 'acceptedSets'>,
  before: AbsenceTimers,
): ReadonlyMap<string, Absence> {
  const { facts, settings, raft, acceptedSets } = context;
  const absences = new Map<string, Absence>();
  // A store that is scaled to 0 needs all its members back, so none is absent until it is scaled up.
  if (!mayBeAbsent(facts, settings) || isHibernating(facts, settings)) return absences;
  for (const { set: name, ordinal } of ordinalsOfInterest(facts, settings, raft, before)) {
    const set = facts.sets.get(name);
    if (!isGone(set, ordinal, facts.pods) || acceptedSets.get(name)?.uid !== set.uid) continue;
    const absence = { pod: podName(name, ordinal), set: name, setUid: set.uid, ordinal };
    const isListed = facts.cluster.status.members?.some((row) => row.statefulSet === name && row.ordinal === ordinal);
    absences.set(ordinalKey(name, ordinal), isListed === true ? absence : { ...absence, mayBeOlder: true });
  }
  for (const named of decommissioned(context)) {
    const target = targetOf({ ...named, kind: 'voter', address: '' }, facts, settings);
    // A rollout changes the spec too. Only a spec that desires the pod ends an absence that has begun.
    const checks = before.has(target.absenceKey) ? [outOfRange, podGone] : [outOfRange, specObserved, podGone];
    const isAbsent = checks.every((check) => check(target, context) === undefined);
    if (target.decommission === 'open' && isAbsent) absences.set(target.absenceKey, absenceOf(target, facts));
  }
  for (const key of lostDisksIn(context, before)) absences.set(key, diskAbsence);
  return absences;
}

/** A suspension only pauses the timers. Hibernation and a withdrawn entry of `spec.decommission` still end them. */
export function timersWhileSuspended({
  facts,
  settings,
  memory,
}: Pick<Context, 'facts' | 'settings' | 'memory'>): AbsenceTimers {
  if (isHibernating(facts, settings)) return new Map();
  const timers = new Map(memory.absenceTimers);
  for (const member of knownMembers(facts, []))
    if (!settings.decommission.some((entry) => matchesEntry(entry, member))) timers.delete(idKey(member.id));
  return timers;
}

/** A lost disk is not tied to a pod or StatefulSet, so their events do not reset its timer. */
const diskAbsence: Absence = {
  pod: undefined,
  set: undefined,
  setUid: undefined,
  ordinal: undefined,
  mayBeOlder: true,
};

function lostDisksIn(
  { facts, settings, raft }: Pick<Context, 'facts' | 'settings' | 'raft'>,
  absenceTimers: AbsenceTimers,
): readonly string[] {
  if (!settings.removesLostDisks) return [];
  return knownMembers(facts, raft.configuration)
    .map((member) => memberTarget(member, facts, settings))
    .filter((target) => hasLostDisk(target, { facts, memory: { absenceTimers } }))
    .map(({ absenceKey }) => absenceKey);
}

/** The members that `spec.decommission` matches. An entry that matches none is treated as an ID. */
function decommissioned({ facts, settings, raft }: Pick<Context, 'facts' | 'settings' | 'raft'>) {
  const members = knownMembers(facts, raft.configuration);
  return settings.decommission.flatMap((entry) => {
    const meant = members.filter((member) => matchesEntry(entry, member)).map(({ id, name }) => ({ id, name }));
    return meant.length > 0 ? meant : [asNamed(entry)];
  });
}

/** Includes the ordinals that already have a timer, so that a failed poll resets none. */
function ordinalsOfInterest(
  facts: Facts,
  settings: Settings,
  raft: RaftState,
  before: AbsenceTimers,
): readonly PodOrdinal[] {
  const podOrdinals = membersOfInterest(facts, settings, raft)
    .map(({ name }) => podOrdinalOf(name, settings))
    .filter((podOrdinal) => podOrdinal !== undefined);
  before.forEach(({ set, ordinal }, key) => {
    if (set !== undefined && ordinal !== undefined && key === ordinalKey(set, ordinal))
      podOrdinals.push({ set, ordinal });
  });
  return podOrdinals;
}

/** A pod that exists but responds under another ID is not recorded as the absent pod. */
function absenceOf({ podOrdinal, pod }: ReturnType<typeof targetOf>, { sets, pods }: Facts): Absence {
  const set = podOrdinal && sets.get(podOrdinal.set);
  return {
    pod: pod !== undefined && pods.get(pod) === 'absent' ? pod : undefined,
    set: podOrdinal?.set,
    setUid: set === undefined || set === 'absent' ? undefined : set.uid,
    ordinal: podOrdinal?.ordinal,
  };
}
