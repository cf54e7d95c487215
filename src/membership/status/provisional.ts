import type { ConditionType } from '../../api/conditions.ts';
import { labelOf } from '../../api/label.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { formatTime } from '../../ports/wall-time.ts';
import { knownSet, marginOf, minSafeReplicas, sizeOf } from '../assess/min-safe-replicas.ts';
import type { Company } from '../assess/min-safe-replicas.ts';
import { podName } from '../model/observation.ts';
import type { Facts, Moment } from '../model/observation.ts';
import type { Finding } from '../model/records.ts';
import type { Settings } from '../model/settings.ts';
import { faultTolerance } from '../views/quorum.ts';
import { withCondition } from './conditions/conditions.ts';
import type { MemberRow } from './status.ts';

const noMargin = {
  status: 'False',
  reason: 'NoMargin',
  message: 'Pods have changed. Rechecking members.',
} as const;

/**
 * The published status as far as Kubernetes alone refutes it, before anybody is asked: without live voters whose pod is gone,
 * and with its floors raised for those, for a set that shrinks and for pods that are to join. Never lowers a floor; undefined:
 * it is right. `doubted` are pods of which nobody knows yet what became of their voter.
 */
export function raisedStatus(
  published: Facts,
  settings: Settings,
  doubted: ReadonlySet<string>,
  now: Moment,
): RaftClusterStatus | undefined {
  const status = withoutGone(published, doubted, now);
  const facts = { ...published, cluster: { ...published.cluster, status } };
  const { statefulSets: rows = [], conditions = [] } = status;
  const margin = marginOf(companyIn(facts, doubted), facts, settings);
  const raised = rows.map((row) => {
    const target = settings.targets.find(({ set }) => set === row.name);
    const set = target && knownSet(target, facts);
    if (!set) return row;
    const floor = margin ? minSafeReplicas(set, target, margin, settings.namespace) : set.replicas;
    if (floor <= row.minSafeReplicas) return row;
    const { start: _start, ...rest } = row;
    return { ...rest, ...sizeOf(set), minSafeReplicas: floor };
  });
  if (raised.every((row, index) => row === rows[index]))
    return status === published.cluster.status ? undefined : status;
  const isTight = raised.some(({ replicas, minSafeReplicas: floor }) => replicas > 0 && floor >= replicas);
  const was = conditions.find(({ type }) => type === 'ScaleDownSafe');
  return {
    ...status,
    statefulSets: raised,
    ...(isTight &&
      was?.status === 'True' && { conditions: withCondition(conditions, 'ScaleDownSafe', noMargin, { facts, now }) }),
  };
}

function nameIn({ id, name = id }: MemberRow): string {
  return name;
}

/** The members as they were last, less those whose pod is not what it was. */
function companyIn({ cluster: { status }, sets, pods }: Facts, doubted: ReadonlySet<string>): Company {
  const { members = [], voters: count = 0, removal, leader } = status;
  const all = members.filter(({ suffrage }) => suffrage === 'Voter');
  // A member whose removal is in flight is shown until its end is proven, also when it is no voter any more.
  const voters = all.length > count ? all.filter(({ id }) => id !== removal?.member) : all;
  const live = voters.filter((member) => {
    // Without a leader `live` says who answers.
    if (leader === undefined || !member.live || member.statefulSet === undefined || member.ordinal === undefined)
      return false;
    const name = podName(member.statefulSet, member.ordinal);
    const pod = pods.get(name);
    const isThere = pod !== undefined && pod !== 'absent' && !pod.terminating && !doubted.has(name);
    return isThere && knownSet({ set: member.statefulSet }, { sets }) !== undefined;
  });
  return {
    members: members.map(nameIn),
    voters: voters.map(nameIn),
    live: new Set(live.map(nameIn)),
  };
}

/**
 * The published status without live members whose pod has gone since, or is one of `doubted`: what can be said before the
 * others have been asked. Where they may be too few, or the leader is among those that went, that is doubt, not health.
 */
export function withoutGone(facts: Facts, doubted: ReadonlySet<string>, now: Moment): RaftClusterStatus {
  const { status } = facts.cluster;
  const { members = [], leader, voters = 0, quorum = 0 } = status;
  const went = members.filter((member) => member.live && isGone(member, facts, doubted));
  // Without a leader nobody is said to follow one, and the next pass is a matter of a second.
  if (went.length === 0 || leader === undefined) return status;
  const who = went.map(labelOf).join(', ');
  const asking = `${who} just became unavailable. Rechecking members.`;
  const live = members.filter((member) => member.suffrage === 'Voter' && member.live && !went.includes(member)).length;
  const isTight = live <= quorum && went.some(({ suffrage }) => suffrage === 'Voter');
  if (isTight || went.some(({ id, name }) => leader === id || leader === name)) {
    const { leader: _leader, liveVoters: _live, faultTolerance: _tolerance, ...known } = status;
    const finding = { status: 'Unknown', reason: 'AdminUnreachable', message: asking } as const;
    return told({ ...known, members }, members, ['Ready', 'QuorumHealthy', 'MembersInSync', 'ScaleDownSafe'], finding, {
      facts,
      now,
    });
  }
  const message = `${live} of ${voters} voters are live (quorum: ${quorum}). ${leader} is the leader. ${asking}`;
  const counts = { liveVoters: live, faultTolerance: faultTolerance(voters, live) };
  const isReady = status.conditions?.some(({ type, reason }) => type === 'Ready' && reason === 'Healthy') === true;
  const types: readonly ConditionType[] = isReady ? ['Ready', 'QuorumHealthy'] : ['QuorumHealthy'];
  return told(
    { ...status, ...counts, members },
    went,
    types,
    { status: 'True', reason: 'Healthy', message },
    { facts, now },
  );
}

function isGone({ statefulSet, ordinal }: MemberRow, { pods }: Facts, doubted: ReadonlySet<string>): boolean {
  if (statefulSet === undefined || ordinal === undefined) return false;
  const pod = podName(statefulSet, ordinal);
  return pods.get(pod) === 'absent' || doubted.has(pod);
}

/** `status` with `dead` not live any more, in their rows and in those of their sets, and with `finding` as these conditions. */
function told(
  {
    members,
    statefulSets = [],
    conditions = [],
    ...status
  }: RaftClusterStatus & { readonly members: readonly MemberRow[] },
  dead: readonly MemberRow[],
  types: readonly ConditionType[],
  finding: Finding,
  scene: { readonly facts: Facts; readonly now: Moment },
): RaftClusterStatus {
  const since = formatTime(scene.now.wall);
  const rows = members.map((row) => (row.live && dead.includes(row) ? { ...row, live: false, since } : row));
  const liveIn = (set: string) =>
    rows.filter(({ suffrage, live, statefulSet }) => suffrage === 'Voter' && live && statefulSet === set).length;
  return {
    ...status,
    members: [...rows],
    statefulSets: statefulSets.map((row) => ({ ...row, liveVoters: liveIn(row.name) })),
    conditions: types.reduce((all, type) => withCondition(all, type, finding, scene), conditions),
  };
}
