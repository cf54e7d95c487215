import type { Condition, ConditionType } from '../../api/conditions.ts';
import { domainTolerances, liveVotersIn } from '../../api/failure-domains.ts';
import { labelOf } from '../../api/text.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { formatTime } from '../../ports/wall-time.ts';
import { knownSet, marginOf, minSafeReplicas, sizeOf, withRetention } from '../assess/min-safe-replicas.ts';
import type { MemberNames } from '../assess/min-safe-replicas.ts';
import { sizeWithoutNonMembers } from '../assess/non-members.ts';
import { isDesired, podName } from '../model/observation.ts';
import type { Facts, Moment } from '../model/observation.ts';
import type { ConditionReport } from '../model/records.ts';
import type { Settings } from '../model/settings.ts';
import { faultTolerance } from '../views/quorum.ts';
import { withCondition } from './conditions.ts';
import { withoutLiveCounts } from './status.ts';
import type { MemberRow } from './status.ts';

const noMargin = {
  status: 'False',
  reason: 'NoMargin',
  message: 'Pods have changed. Rechecking members.',
} as const;

/**
 * The published status, corrected from Kubernetes facts before the store is polled. Voters whose pod is deleted are no
 * longer live, and `minSafeReplicas` rises for them, for a shrinking StatefulSet and for joining pods. It is never
 * lowered. `unverifiedPods` are pods whose voters are in an unknown state. Undefined if the status needs no correction.
 */
export function provisionalStatus(
  published: Facts,
  settings: Settings,
  unverifiedPods: ReadonlySet<string>,
  now: Moment,
): RaftClusterStatus | undefined {
  const status = withDepartures(withoutUnavailable(published, unverifiedPods, now), published, now);
  const facts = { ...published, cluster: { ...published.cluster, status } };
  const { statefulSets: rows = [], conditions = [] } = status;
  const names = memberNamesIn(facts, unverifiedPods);
  const margin = marginOf(names, facts, settings);
  const raised = rows.map((row) => {
    const memberSet = settings.statefulSets.find(({ set }) => set === row.name);
    const set = memberSet && knownSet(memberSet, facts);
    if (!set) return row;
    const byMargin = margin ? minSafeReplicas(set, memberSet, margin, settings.namespace) : set.replicas;
    // Only a poll can show that the pods of a new range are not members.
    const isSameRange = row.replicas >= set.replicas && (row.start ?? 0) === set.start;
    const byMembers = isSameRange ? sizeWithoutNonMembers(set, names.members, { facts, settings, now }) : set.replicas;
    const minSafe = Math.min(byMargin, byMembers);
    if (minSafe <= row.minSafeReplicas) return withRetention(row, set);
    const { start: _start, minSafeCause: _cause, lastOrdinals: _last, ...rest } = withRetention(row, set);
    return { ...rest, ...sizeOf(set), minSafeReplicas: minSafe };
  });
  if (raised.every((row, index) => row === rows[index]))
    return status === published.cluster.status ? undefined : status;
  const isTight = raised.some(({ replicas, minSafeReplicas: minSafe }) => replicas > 0 && minSafe >= replicas);
  const was = conditions.find(({ type }) => type === 'ScaleDownSafe');
  return {
    ...status,
    statefulSets: raised,
    ...(isTight &&
      was?.status === 'True' && { conditions: withCondition(conditions, 'ScaleDownSafe', noMargin, { facts, now }) }),
  };
}

/** `status`, no longer in sync if the pod of a member has been scaled away. */
function withDepartures(status: RaftClusterStatus, facts: Facts, now: Moment): RaftClusterStatus {
  const { members = [], conditions = [] } = status;
  if (!conditions.some((each) => each.type === 'MembersInSync' && each.status === 'True')) return status;
  const departing = members.filter(
    ({ statefulSet: set, ordinal }) =>
      set !== undefined && ordinal !== undefined && !isDesired({ set, ordinal }, facts),
  );
  if (departing.length === 0) return status;
  const message = `Members not yet removed: ${departing.map(labelOf).join(', ')}. Rechecking members.`;
  const finding = { status: 'False', reason: 'SetNotObserved', message } as const;
  const outOfSync = withCondition(conditions, 'MembersInSync', finding, { facts, now });
  return { ...status, conditions: withoutHealthy(outOfSync, finding, { facts, now }) };
}

/** The store stays Ready, but only a poll can show that it is Healthy again. */
function withoutHealthy(
  conditions: Condition[],
  why: Omit<ConditionReport<string>, 'status'>,
  context: { readonly facts: Facts; readonly now: Moment },
): Condition[] {
  const wasHealthy = conditions.some(({ type, reason }) => type === 'Ready' && reason === 'Healthy');
  return wasHealthy ? withCondition(conditions, 'Ready', { ...why, status: 'True' }, context) : conditions;
}

function nameIn({ id, name = id }: MemberRow): string {
  return name;
}

/** The last known members. A member whose pod has changed does not count as live. */
function memberNamesIn({ cluster: { status }, sets, pods }: Facts, unverifiedPods: ReadonlySet<string>): MemberNames {
  const { members = [], voters: count = 0, removal, leader } = status;
  const all = members.filter(({ suffrage }) => suffrage === 'Voter');
  // A member that is being removed is listed until that is verified, even if it is no longer a voter.
  const voters = all.length > count ? all.filter(({ id }) => id !== removal?.member) : all;
  const live = voters.filter((member) => {
    // Without a leader, `live` only means that the member responds.
    if (leader === undefined || !member.live || member.statefulSet === undefined || member.ordinal === undefined)
      return false;
    const name = podName(member.statefulSet, member.ordinal);
    const pod = pods.get(name);
    const isThere = pod !== undefined && pod !== 'absent' && !pod.terminating && !unverifiedPods.has(name);
    return isThere && knownSet({ set: member.statefulSet }, { sets }) !== undefined;
  });
  return {
    members: members.map(nameIn),
    voters: voters.map(nameIn),
    live: new Set(live.map(nameIn)),
  };
}

/**
 * The published status, with members marked as not live if their pod was deleted since or is in `unverifiedPods`. If
 * too few voters may remain, or the leader is affected, health becomes Unknown.
 */
export function withoutUnavailable(facts: Facts, unverifiedPods: ReadonlySet<string>, now: Moment): RaftClusterStatus {
  const { status } = facts.cluster;
  const { members = [], leader, voters = 0, quorum = 0 } = status;
  const unavailable = members.filter((member) => member.live && isGone(member, facts, unverifiedPods));
  // Without a leader the status shows no followers, and the next reconcile is within a second.
  if (unavailable.length === 0 || leader === undefined) return status;
  const names = unavailable.map(labelOf).join(', ');
  const rechecking = `${names} just became unavailable. Rechecking members.`;
  const remaining = liveVotersIn({ leader, members: members.filter((member) => !unavailable.includes(member)) });
  const live = remaining.length;
  const isTight = live <= quorum && unavailable.some(({ suffrage }) => suffrage === 'Voter');
  if (isTight || unavailable.some(({ id, name }) => leader === id || leader === name)) {
    const finding = { status: 'Unknown', reason: 'AdminUnreachable', message: rechecking } as const;
    return withNotLive(
      { ...withoutLiveCounts(status), members },
      members,
      ['Ready', 'QuorumHealthy', 'MembersInSync', 'ScaleDownSafe'],
      finding,
      {
        facts,
        now,
      },
    );
  }
  const message = `${live} of ${voters} voters are live (quorum: ${quorum}). ${leader} is the leader. ${rechecking}`;
  const counts = {
    liveVoters: live,
    faultTolerance: faultTolerance(voters, live),
    ...domainTolerances(remaining, quorum),
  };
  const health = { status: 'True', reason: 'Healthy', message } as const;
  const after = withNotLive({ ...status, ...counts, members }, unavailable, ['QuorumHealthy'], health, { facts, now });
  const reason = unavailable.some((member) => hasDesiredPod(member, facts)) ? 'VoterNotLive' : 'SetNotObserved';
  return { ...after, conditions: withoutHealthy(after.conditions, { reason, message }, { facts, now }) };
}

function hasDesiredPod({ statefulSet, ordinal }: MemberRow, facts: Facts): boolean {
  return isDesired({ set: String(statefulSet), ordinal: Number(ordinal) }, facts);
}

function isGone({ statefulSet, ordinal }: MemberRow, { pods }: Facts, unverifiedPods: ReadonlySet<string>): boolean {
  if (statefulSet === undefined || ordinal === undefined) return false;
  const pod = podName(statefulSet, ordinal);
  return pods.get(pod) === 'absent' || unverifiedPods.has(pod);
}

/** Marks `dead` as not live in the member and StatefulSet rows, and sets the conditions of `types` to `finding`. */
function withNotLive(
  {
    members,
    statefulSets = [],
    conditions = [],
    ...status
  }: RaftClusterStatus & { readonly members: readonly MemberRow[] },
  dead: readonly MemberRow[],
  types: readonly ConditionType[],
  finding: ConditionReport<string>,
  context: { readonly facts: Facts; readonly now: Moment },
): RaftClusterStatus & { readonly conditions: Condition[] } {
  const since = formatTime(context.now.wall);
  const rows = members.map((row) => (row.live && dead.includes(row) ? { ...row, live: false, since } : row));
  const liveIn = (set: string) =>
    rows.filter(({ suffrage, live, statefulSet }) => suffrage === 'Voter' && live && statefulSet === set).length;
  return {
    ...status,
    members: [...rows],
    statefulSets: statefulSets.map((row) => ({ ...row, liveVoters: liveIn(row.name) })),
    conditions: types.reduce((all, type) => withCondition(all, type, finding, context), conditions),
  };
}
