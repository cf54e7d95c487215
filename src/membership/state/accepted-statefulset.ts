import type { ClusterState } from '../views/cluster-state.ts';
import type { RaftState } from '../views/raft-state.ts';
import { podName } from '../model/observation.ts';
import type { Facts, SetFacts } from '../model/observation.ts';
import type { MemberSet } from '../model/settings.ts';

/** What is known about a StatefulSet's identity. The status keeps it across restarts and a scale to 0. */
export interface AcceptedStatefulSet {
  /** The UID under which the StatefulSet is accepted. */
  readonly uid: string | undefined;
  /** The `memberId` template that a pod has confirmed under that UID, by responding with the matching ID. */
  readonly confirmedMemberId: string | undefined;
}

/** Accepts a recreated StatefulSet only once all its pods are live members, and records a confirmed template. */
export function acceptStatefulSet(
  memberSet: MemberSet,
  facts: Facts,
  raft: RaftState,
  state: ClusterState,
): AcceptedStatefulSet {
  const { uid, confirmedMemberId } =
    facts.cluster.status.statefulSets?.find(({ name }) => name === memberSet.set) ?? {};
  const set = facts.sets.get(memberSet.set);
  if (set === undefined || set === 'absent') return { uid, confirmedMemberId };
  const isReplaced = uid !== undefined && uid !== set.uid;
  if (isReplaced && !(state.committed && isFullyLive(set, facts, raft))) return { uid, confirmedMemberId };
  const isConfirmed =
    (!isReplaced && confirmedMemberId === memberSet.template) ||
    raft.views.some(({ pod }) => ownerOf(pod, facts) === set.uid);
  return { uid: set.uid, confirmedMemberId: isConfirmed ? memberSet.template : undefined };
}

/** The StatefulSet has at least one replica, and each desired pod is a live member. */
function isFullyLive(set: SetFacts, facts: Facts, { views, live }: RaftState): boolean {
  const serving = new Set(views.filter(({ view }) => live.has(view.memberId)).map(({ pod }) => pod));
  for (let ordinal = set.start; ordinal < set.start + set.replicas; ordinal++) {
    const pod = podName(set.name, ordinal);
    if (ownerOf(pod, facts) !== set.uid || !serving.has(pod)) return false;
  }
  return set.replicas > 0;
}

function ownerOf(name: string, { pods }: Facts): string | null | undefined {
  const pod = pods.get(name);
  return pod === undefined || pod === 'absent' ? undefined : pod.ownerUid;
}
