import type { ConditionType } from '../../api/conditions.ts';
import { labelOf } from '../../api/label.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { formatTime } from '../../ports/wall-time.ts';
import type { Moment } from '../model/moment.ts';
import { podName } from '../model/observation.ts';
import type { Facts } from '../model/observation.ts';
import { faultTolerance } from '../views/quorum.ts';
import { withCondition } from './conditions/conditions.ts';
import type { MemberRow } from './rows.ts';
import type { Finding } from '../model/finding.ts';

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
