import type { World } from '../../world/world.ts';
import { delayOf, type OpenWork, type Work } from './work.ts';

const minute = 60_000;

/** The documented deadlines, repeated here so that a change of the operator's table shows. */
const deadlines: Readonly<Record<Work['kind'], number>> = {
  removal: 15 * minute,
  'pod deletion': 10 * minute,
  scaling: 10 * minute,
  rollout: 10 * minute,
  start: 30 * minute,
  'pod creation': 2 * minute,
  join: 30 * minute,
  outage: 0,
  hold: Infinity,
};

/** For a grace period, a poll, a break at either end, and the difference between two operators' clocks. */
const slack = 3 * minute;

/** Milliseconds since the status had to call for the user. Negative before that. */
export function overdueBy({ kind, since }: OpenWork, world: World): number {
  return world.now - since - deadlines[kind] - (kind === 'removal' ? delayOf(world) : 0) - slack;
}

/** L6: overdue work is reported at every moment, because an interruption would reset the timer of its alert. */
export function missingPage(open: readonly OpenWork[], world: World): string | undefined {
  const overdue = open.filter((work) => overdueBy(work, world) > 0);
  const down = overdue.find(({ kind }) => kind === 'start' || kind === 'outage');
  if (down)
    return showsOutage(world) ? undefined : `${describe(down, world)}, but Ready has the reason ${readyReason(world)}`;
  const [first] = overdue;
  if (first?.kind === 'pod creation' || first?.kind === 'join')
    return readyOf(world)?.status === 'True' ? `${describe(first, world)}, but Ready is True` : undefined;
  return first && !stallOf(world) ? `${describe(first, world)}, but Stalled is not True` : undefined;
}

/** L6: no break resets the age on which `RaftClusterDeadVoterNotRemoved` fires. */
export function resetAge(open: readonly OpenWork[], world: World): string | undefined {
  const removal = open.find(({ kind, since }) => kind === 'removal' && world.now - since > slack);
  const age = removal && world.leaseHolder?.gauge('raftcluster_oldest_dead_voter_age_seconds');
  if (!removal || age === undefined || age * 1000 >= world.now - removal.since - slack) return undefined;
  return `${describe(removal, world)}, but the age of the oldest dead voter is ${Math.round(age)} s`;
}

/**
 * L7: a removal, its hold, a pod's deletion, a join or a start calls for no user before its deadline. The status has shown an outage for
 * `shownDown` milliseconds, which pages after a minute.
 */
export function earlyPage(open: readonly OpenWork[], shownDown: number, world: World): string | undefined {
  const work = open.filter(({ kind }) => kind !== 'outage');
  const [first] = work;
  const isInTime = (each: OpenWork) =>
    each.kind !== 'scaling' && each.kind !== 'rollout' && overdueBy(each, world) < -slack - minute;
  if (!first || world.raftCluster?.spec.replicas !== undefined || !work.every(isInTime)) return undefined;
  const reason = first.kind === 'start' && shownDown >= minute ? readyReason(world) : stallOf(world)?.reason;
  return reason && `${describe(first, world)}, and the status already reports ${reason}`;
}

/** L7: a pod that is slow to start is not missing before its deadline. The status has said so for `shown` milliseconds. */
export function earlyMissingMember(open: readonly OpenWork[], shown: number, world: World): string | undefined {
  const [first] = open;
  const isInTime = open.every((work) => work.kind === 'join' && overdueBy(work, world) < -slack - minute);
  if (!first || !isInTime || Math.min(shown, world.now - first.since) < minute) return undefined;
  return `${describe(first, world)}, and the status already reports MemberMissing`;
}

export function showsMissingMember(world: World): boolean {
  return readyReason(world) === 'MemberMissing';
}

/** The reasons of the critical alert `RaftClusterQuorumLost`. */
export function showsOutage(world: World): boolean {
  return ['QuorumLost', 'NoLeader'].includes(readyReason(world) ?? '');
}

function readyReason(world: World): string | undefined {
  return readyOf(world)?.reason;
}

function readyOf({ raftCluster }: World) {
  return raftCluster?.status?.conditions?.find(({ type }) => type === 'Ready');
}

function stallOf({ raftCluster }: World) {
  return raftCluster?.status?.conditions?.find(({ type, status }) => type === 'Stalled' && status === 'True');
}

function describe({ what, since }: OpenWork, { now }: World): string {
  return `${what} for ${Math.round((now - since) / 1000)} s`;
}
