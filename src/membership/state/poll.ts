import { clusterState, isFollowed } from '../views/cluster-state.ts';
import { needsQuorumRead } from '../views/leadership.ts';
import type { PodView } from '../views/leadership.ts';
import type { Memory } from './memory.ts';
import { buildRaftState } from '../views/raft-state.ts';
import type { Facts } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';

/** Which pods an admin round asks once more, and whether it knows enough to end early. */
export interface PollNeeds {
  readonly again: readonly string[];
  /**
   * How much longer to wait for others, milliseconds: who has not answered by then is unknown. Undefined: until all have
   * answered, or their time is up.
   */
  readonly patience: number | undefined;
}

export interface PollAssessment extends PollNeeds {
  /** Who claims to lead, in the highest term. */
  readonly claim: PodView | undefined;
}

/** Once the leader, q(n) live voters and the commit proof are there. Milliseconds. */
const grace = 250;
/** Once it is proven that no quorum can be anywhere: whoever still hangs changes only how many answer. Milliseconds. */
const lostGrace = 1000;

/** A follower is asked at most so often in one round, a leader until its configuration is proven. */
const followerReads = 3;
const leaderReads = 20;

/** What a round still needs after the answers in `facts.readings` (removal rule §3, "Cached and fresh"). */
export function pollNeeds(facts: Facts, settings: Settings, memory: Memory, now: number): PollAssessment {
  const raft = buildRaftState(facts, settings, now);
  const { leader, views, notLiveReasons, proof, claims } = raft;
  const claim = claims.highest;
  if (!leader) {
    const { quorumHealthy } = clusterState(facts, settings, raft, memory.staleClaims);
    return { again: [], patience: quorumHealthy === 'False' ? lostGrace : undefined, claim };
  }
  const reads = (pod: string) => facts.readings.filter((reading) => reading.pod === pod).length;
  const notLive = views
    .filter(({ view, pod }) => pod !== leader.pod && notLiveReasons.get(view.memberId) !== undefined)
    .map(({ pod }) => pod)
    .filter((pod) => reads(pod) < followerReads);
  // Where only a quorum can vouch for an answer, comparing many of them leads nowhere.
  const most = needsQuorumRead(leader.view) ? followerReads : leaderReads;
  const isUnverified = proof === undefined && reads(leader.pod) < most;
  return {
    again: isUnverified ? [leader.pod, ...notLive] : notLive,
    patience: proof && isFollowed(raft, leader) ? grace : undefined,
    claim,
  };
}
