import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { dataRisk } from '../../membership/checks/data-checks.ts';
import { inRange, podName } from '../../membership/model/observation.ts';
import type { Context } from '../../membership/state/context.ts';
import { memberTarget } from '../../membership/state/target.ts';
import type { MemberRow } from '../../membership/status/status.ts';
import { formatDuration } from '../../page/time.ts';
import type { Snapshot } from '../kube/snapshot.ts';

export interface MemberReport {
  readonly name: string;
  readonly id: string;
  readonly isVoter: boolean;
  readonly role: 'leader' | 'follower' | 'voter' | 'non-voter';
  /** Absent if the member belongs to none of the StatefulSets. */
  readonly pod?: string;
  readonly podStatus: string;
  /**
   * - `dead`: its pod was scaled away and is gone.
   * - `not live`: it responds without following the leader, or its desired pod does not exist.
   * - `unknown`: its pod exists and was not reached, or it has no known pod.
   */
  readonly state: 'live' | 'dead' | 'not live' | 'unknown';
  /** The member's reason in the status. Set only in a report on a RaftCluster. */
  readonly reason?: string;
}

/** With these reasons, an absent pod does not show that the member is dead. */
const inconclusiveReasons: ReadonlySet<string> = new Set([
  'IdentityAmbiguous',
  'StillAlive',
  'Hibernating',
  'TargetReplaced',
]);

/** Combines a member's status row with its current pod. `hasResponded` is true if the member itself returned a view. */
export function memberReport(
  row: MemberRow,
  status: RaftClusterStatus,
  snapshot: Snapshot,
  hasResponded: boolean,
): MemberReport {
  const { id, name = id, statefulSet, ordinal } = row;
  const pod = statefulSet === undefined || ordinal === undefined ? undefined : podName(statefulSet, ordinal);
  const { podStatus, state } = stateOf(row, status, snapshot, hasResponded);
  const isVoter = row.suffrage === 'Voter';
  const liveRole = [id, name].includes(status.leader ?? '') ? 'leader' : 'follower';
  const voterRole = state === 'live' && status.leader !== undefined ? liveRole : 'voter';
  return { name, id, isVoter, role: isVoter ? voterRole : 'non-voter', ...(pod && { pod }), podStatus, state };
}

function stateOf(
  { statefulSet = '', ordinal, live, reason }: MemberRow,
  status: RaftClusterStatus,
  { sets, pods }: Snapshot,
  hasResponded: boolean,
): Pick<MemberReport, 'podStatus' | 'state'> {
  const set = sets.get(statefulSet);
  if (!set || ordinal === undefined) return { podStatus: '-', state: live ? 'live' : 'unknown' };
  const pod = pods.get(podName(set.name, ordinal));
  if (pod) {
    const isAssessed = hasResponded && status.liveVoters !== undefined;
    return { podStatus: pod.phase, state: live ? 'live' : isAssessed ? 'not live' : 'unknown' };
  }
  if (inRange(set, ordinal)) return { podStatus: 'missing', state: 'not live' };
  // A StatefulSet without pods cannot confirm its member IDs, and has no pod that could own this one either.
  const isMisread = reason === 'IdentityMismatch' && set.statusReplicas > 0;
  return { podStatus: 'scaled away', state: inconclusiveReasons.has(reason) || isMisread ? 'unknown' : 'dead' };
}

/** One line for each of these members whose removal could lose data, according to the operator's data check. */
export function dataRisks(members: readonly MemberReport[], context: Context): readonly string[] {
  const { facts, settings, raft, traits } = context;
  return raft.configuration
    .filter((member) => members.some(({ id }) => id === member.id))
    .flatMap((member) => {
      if (traits.data.kind !== 'files') return dataRisk(memberTarget(member, facts, settings), context) ?? [];
      if (raft.leader?.view.mayHoldUnpublished?.has(member.id) !== true) return [];
      const retention = formatDuration(traits.data.retention);
      return `${member.name} may hold unpublished files, which the store can delete ${retention} after its removal.`;
    })
    .toSorted();
}

export function byName(a: MemberReport, b: MemberReport): number {
  return a.name.localeCompare(b.name, 'en', { numeric: true });
}
