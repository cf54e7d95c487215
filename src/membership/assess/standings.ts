/** The definition of Healthy, for the operator and the plugin: where each desired pod and each member stands. */
import type { RaftClusterStatus } from '../../api/status.ts';
import type { Moment, PodFacts } from '../model/observation.ts';
import { isDesired, podName } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import { desiredPods, whyNotRunning } from '../views/not-running.ts';
import type { PodEvidence } from '../views/not-running.ts';
import { expectedName, ordinalIn } from '../views/responses.ts';
import { isStarting } from './non-members.ts';

export type PodStanding =
  /** The store lists its member, which has a standing of its own. */
  | 'Listed'
  /** Its spec keeps it out of the cluster. */
  | 'Outside'
  /** It does not exist, because its StatefulSet waits for another pod. */
  | 'Queued'
  /** It does not exist, although its StatefulSet could create it. */
  | 'Uncreated'
  /** It exists, and may still join by itself. */
  | 'Joining'
  /** Its member is live and is meant to vote, but is still a learner. */
  | 'Unpromoted'
  /** Its member is live, but the leader refuses its changes. */
  | 'Unregistered'
  /** A planned scale-down has removed its member. */
  | 'Leaving'
  /** It should be a member by now. */
  | 'Missing';

export type MemberStanding =
  | 'Live'
  /** A non-voter outside the listed StatefulSets. Nothing depends on it. */
  | 'Observer'
  /** It is meant to vote. The standing of its pod says what it waits for. */
  | 'Learner'
  | 'NotLive'
  /** It is live, but its replicas have a lasting problem. */
  | 'Behind'
  /** A voter outside the listed StatefulSets. */
  | 'Unmanaged'
  /** Its pod is not desired, or it is not verified to stay. */
  | 'Departing';

export interface Standings {
  /** By name, in the order in which each StatefulSet creates them. */
  readonly pods: ReadonlyMap<string, PodStanding>;
  /** By ID. */
  readonly members: ReadonlyMap<string, MemberStanding>;
}

/** What a poll found, in the terms of a status. */
export interface Roster {
  readonly members: readonly RosterMember[];
  readonly absentees: readonly { readonly pod: string; readonly why: string }[];
}

type StoredMember = NonNullable<RaftClusterStatus['members']>[number];

type RosterMember = Pick<
  StoredMember,
  'id' | 'name' | 'statefulSet' | 'ordinal' | 'suffrage' | 'live' | 'verdict' | 'replicaProblem'
> & { readonly isUnregistered?: boolean };

interface Seen extends PodEvidence {
  readonly now: Pick<Moment, 'wall'>;
}

export function standingsOf(roster: Roster, seen: Seen): Standings {
  return {
    pods: new Map(desiredPods(seen).map((pod) => [pod, podStanding(pod, roster, seen)])),
    members: new Map(roster.members.map((member) => [member.id, memberStanding(member, roster, seen)])),
  };
}

/** A store is Healthy only if this holds, it has a verified leader, and no work is unfinished. */
export function isWhole({ pods, members }: Standings): boolean {
  return (
    pods.values().every((standing) => standing === 'Listed' || standing === 'Outside') &&
    members.values().every((standing) => standing === 'Live' || standing === 'Observer')
  );
}

export type JoinStanding = 'Queued' | 'Uncreated' | 'Joining' | 'Unpromoted';

/** Whether the pod is on its way to becoming a full member, which has a deadline. */
export function isJoining(standing: PodStanding): standing is JoinStanding {
  return standing === 'Queued' || standing === 'Uncreated' || standing === 'Joining' || standing === 'Unpromoted';
}

function memberStanding(member: RosterMember, roster: Roster, { facts, settings }: Seen): MemberStanding {
  const { statefulSet: set = '', ordinal = -1, suffrage, verdict, live, replicaProblem } = member;
  const isListed = settings.statefulSets.some((each) => each.set === set);
  if (verdict === 'Unmanaged' || (verdict === 'Keep' && !isListed))
    return suffrage === 'Voter' ? 'Unmanaged' : 'Observer';
  if (!isDesired({ set, ordinal }, facts)) return 'Departing';
  if (awaitsPromotion(member, roster, settings)) return 'Learner';
  if (!live) return 'NotLive';
  if (replicaProblem !== undefined) return 'Behind';
  return verdict === 'Keep' ? 'Live' : 'Departing';
}

/** Pods of one template are meant to be alike. Permanent learners therefore need a StatefulSet of their own. */
function awaitsPromotion({ suffrage, statefulSet }: RosterMember, { members }: Roster, { store }: Settings): boolean {
  if (suffrage === 'Voter' || !store.capabilities.promotesLearners) return false;
  return members.some((other) => other.statefulSet === statefulSet && other.suffrage === 'Voter');
}

function podStanding(name: string, roster: Roster, seen: Seen): PodStanding {
  const { facts, settings } = seen;
  const pod = facts.pods.get(name);
  const why = roster.absentees.find((absentee) => absentee.pod === name)?.why;
  const memberName = expectedName(name, settings);
  const member = roster.members.find((each) => (each.name ?? each.id) === memberName);
  if (why === 'OtherId') return 'Missing';
  if (member && member.isUnregistered !== true && !awaitsPromotion(member, roster, settings)) return 'Listed';
  if (typeof pod !== 'object') return isQueued(name, seen) ? 'Queued' : 'Uncreated';
  if (!member) return nonMemberStanding(pod, why, roster, seen);
  if (member.isUnregistered === true) return pod.terminating || isStarting(name, seen) ? 'Joining' : 'Unregistered';
  return member.live ? 'Unpromoted' : 'Joining';
}

/** The causes for which a pod has tried to join, or cannot join without help. */
const strayCauses: ReadonlySet<string> = new Set(['Joining', 'OldData', 'CrashLooping', 'Removed']);

/** `why` is undefined for a pod that is newer than the poll. */
function nonMemberStanding(pod: PodFacts, why: string | undefined, { members }: Roster, seen: Seen): PodStanding {
  if (why === 'Leaving') return 'Leaving';
  if (why === undefined || why === 'RejoinDelay') return 'Joining';
  if (strayCauses.has(why)) return 'Missing';
  const notRunning = whyNotRunning(pod.name, seen);
  if (notRunning) return notRunning.isStuck ? 'Missing' : 'Joining';
  // A member that matches no pod could run in this one.
  const mayBeMember = members.some(({ statefulSet }) => statefulSet === undefined);
  if (why === 'NotClustered' ? pod.staysOutside : pod.staysOutside === 'certainly' && !mayBeMember) return 'Outside';
  // No sibling shows how long such a pod takes to load its data.
  const isFirst = members.every(({ statefulSet = '' }) => ordinalIn(statefulSet, pod.name) === undefined);
  const isLoading = isFirst && seen.settings.store.capabilities.rejoins && pod.startingSince !== undefined;
  return pod.ip === null || isLoading || isStarting(pod.name, seen) ? 'Joining' : 'Missing';
}

/** With OrderedReady, a pod is created only once all those before it are available. */
function isQueued(name: string, { facts: { sets, pods } }: Seen): boolean {
  return sets.values().some((set) => {
    const ordinal = set === 'absent' ? undefined : ordinalIn(set.name, name);
    if (set === 'absent' || ordinal === undefined) return false;
    if (set.observedGeneration < set.generation) return true;
    if (set.isParallel === true) return false;
    for (let before = set.start; before < ordinal; before++) {
      const pod = pods.get(podName(set.name, before));
      if (typeof pod !== 'object' || pod.ready !== true || pod.terminating) return true;
    }
    return (set.available ?? Infinity) < set.statusReplicas;
  });
}
