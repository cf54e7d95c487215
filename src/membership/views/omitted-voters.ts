import { text } from '../../api/advice/text.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { someOf } from '../../api/text.ts';
import { symptom } from '../model/explanation.ts';
import { knownMembers, podOfMember, viewLabel } from '../model/identity.ts';
import type { Facts } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import { isOtherTerm } from './leadership.ts';
import type { PodView } from './leadership.ts';
import { problem } from './no-leader.ts';
import type { Problem } from './no-leader.ts';
import { whyNotRunning } from './not-running.ts';
import type { RaftState } from './raft-state.ts';

type Omitted = NonNullable<RaftClusterStatus['dataCheck']>['omitted'];

/**
 * A sole voter elects itself, so its leadership does not show that the other voters were removed. After a scale-down or a
 * recovery, it continues the recorded terms and the others have stopped. Otherwise they may hold the real data, and only the
 * user can give them up.
 */
export function strayLeader(facts: Facts, settings: Settings, raft: RaftState, leader: PodView): Problem | undefined {
  const { names = [], otherHistory = false } = omittedVoters(facts, raft) ?? {};
  if (names.some((name) => isListed(name, raft))) return undefined;
  const { leaderPodUid, decommissioned = [] } = facts.cluster.status;
  const members = names
    .filter((name) => !settings.decommission.includes(name) || decommissioned.includes(name))
    .filter((name) => otherHistory || (leaderPodUid !== leader.podUid && isRunning(name, facts, settings, raft)));
  if (members.length === 0) return undefined;
  const sign = otherHistory ? "Its terms do not continue the previous leader's" : 'Their pods still run';
  const state =
    `${viewLabel(leader.view)} leads a cluster without these former voters: ${someOf(members)}. ` +
    `${sign}, so it may be a second cluster that lacks their data.`;
  return problem('ViewsDisagree', text`${state} ${symptom({ kind: 'VotersOmitted', members })}`);
}

/**
 * The last known voters that a sole voter did not list. The status keeps them until a leader is verified, because
 * `status.members` then shows that node's configuration, and its term passes the recorded one after a few restarts.
 */
export function omittedVoters(facts: Facts, raft: RaftState): Omitted {
  const { status } = facts.cluster;
  const stored = status.dataCheck?.omitted;
  if (status.leaderPodUid === undefined || raft.voters.length !== 1) return stored;
  const names =
    stored?.names ??
    knownMembers(facts, [])
      .filter(({ name, suffrage }) => suffrage === 'Voter' && !isListed(name, raft))
      .map(({ name }) => name)
      .toSorted();
  if (names.length === 0) return undefined;
  return stored?.otherHistory === true || isOtherTerm(status, raft.leader) ? { names, otherHistory: true } : { names };
}

/** By name, because a second cluster may give its members other IDs. */
function isListed(name: string, { configuration }: RaftState): boolean {
  return configuration.some((member) => member.name === name);
}

function isRunning(name: string, facts: Facts, settings: Settings, raft: RaftState): boolean {
  const pod = facts.pods.get(String(podOfMember(name, settings)));
  if (typeof pod !== 'object' || pod.terminating || pod.stopped !== undefined) return false;
  return whyNotRunning(pod.name, { facts, settings, raft }) === undefined;
}
