import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { parseTime } from '../../ports/wall-time.ts';
import { formatDuration } from './duration.ts';
import type { Member } from '../source.ts';

/** What a picture shows of a member: one shape, one mark and one word for each, so that no colour is needed. */
export type MemberState = 'leader' | 'live' | 'doubtful' | 'dead' | 'unknown' | 'waiting' | 'blocked' | 'removing';

/** In the order in which pictures and lists put them: what moves or is in trouble comes first. */
export const memberStates: Readonly<Record<MemberState, string>> = {
  removing: 'being removed',
  blocked: 'blocked',
  waiting: 'waiting to be removed',
  doubtful: 'live, needs attention',
  dead: 'not live',
  unknown: 'liveness unknown',
  leader: 'leader',
  live: 'live',
};

/** While it is not known how many are live, who is not called live is not known to be dead. */
export function memberStateOf(member: Member, { leader, liveVoters }: RaftClusterStatus): MemberState {
  if (member.verdict === 'Removing') return 'removing';
  if (member.live && leader !== undefined && [member.id, member.name].includes(leader)) return 'leader';
  if (member.live) return member.verdict === 'Blocked' ? 'doubtful' : 'live';
  if (member.verdict === 'Waiting') return 'waiting';
  if (member.verdict === 'Blocked') return 'blocked';
  return liveVoters === undefined ? 'unknown' : 'dead';
}

/** `waiting, 12s left`, `not live`: the same in words. `now` is wall time in milliseconds. */
export function describeMemberState(member: Member, status: RaftClusterStatus, now: number): string {
  const left = timeLeft(member, now);
  if (left !== undefined) return left > 0 ? `waiting, ${formatDuration(left)} left` : 'rechecking now';
  return memberStates[memberStateOf(member, status)];
}

export function isSettling({ reason }: Pick<Member, 'reason'>): boolean {
  return reason === 'Settling';
}

/** Milliseconds until a member has waited long enough; negative: it has; undefined: no time alone ends it. */
export function timeLeft({ removableAt }: Pick<Member, 'removableAt'>, now: number): number | undefined {
  const end = removableAt === undefined ? undefined : parseTime(removableAt);
  return end === undefined ? undefined : end - now;
}
