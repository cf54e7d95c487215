import { classifyResponses, expectedNames } from './responses.ts';
import type { Responses } from './responses.ts';
import { verifyCommit, verifyReplicated, wasSeenInEarlierPoll } from './commit-proof.ts';
import type { CommitProof } from './commit-proof.ts';
import type { Member, View } from '../model/evidence.ts';
import { claimsAmong, isCoherentClaim, newestIndex, newestTerm } from './leadership.ts';
import type { Claims, PodView } from './leadership.ts';
import { notLiveReasonOf } from './liveness.ts';
import type { NotLiveReason } from './liveness.ts';
import type { Facts, RemovalFacts } from '../model/observation.ts';
import { quorumOf } from './quorum.ts';
import type { Settings } from '../model/settings.ts';
import { nameOf } from '../model/identity.ts';

/** What the responses of one poll show about the Raft cluster, before any single member is assessed. */
export interface RaftState extends Responses {
  /** When the responses were evaluated, in monotonic milliseconds. */
  readonly at: number;
  /** Every leadership claim. One from a view that does not count can still contradict one that does. */
  readonly claims: Claims;
  /** The claim with the highest term, if it counts and is coherent. `clusterState` verifies that voters follow it. */
  readonly leader: PodView | undefined;
  /** The leader's, or else that of the responding voter with the newest log. Empty if no node shows one. */
  readonly configuration: readonly Member[];
  readonly voters: readonly string[];
  readonly quorum: number;
  /** The evidence that the configuration is the leader's, and is committed. */
  readonly proof: CommitProof | undefined;
  /** Why each responding member is not live, by ID, or undefined if it is. Empty without a leader. */
  readonly notLiveReasons: ReadonlyMap<string, NotLiveReason | undefined>;
  /** Live members of any suffrage. */
  readonly live: ReadonlySet<string>;
  readonly liveVoters: readonly string[];
  /** Live voters whose pod is not Terminating. */
  readonly stayingVoters: ReadonlySet<string>;
  /** IDs of the voters whose pod returns 404. */
  readonly absentVoters: ReadonlySet<string>;
}

export function buildRaftState(facts: Facts, settings: Settings, now: number): RaftState {
  const expected = expectedNames(facts, settings);
  const { newest, views, misnamed, stale } = classifyResponses(facts, expected);
  const claims = claimsAmong([...views, ...misnamed, ...stale]);
  const leader = views.find((counted) => counted === claims.highest && isCoherentClaim(counted.view));
  const configuration = leader?.view.configuration ?? newestConfiguration(views);
  const voters = configuration.filter(({ suffrage }) => suffrage === 'Voter').map(({ id }) => id);
  const reads = facts.readings.filter(({ pod, podUid }) => pod === leader?.pod && podUid === leader.podUid);
  const notLiveReasons = new Map(
    leader &&
      views.map((counted) => [
        counted.view.memberId,
        notLiveReasonOf(counted, leader.view, reads, now, facts.latencyFactor),
      ]),
  );
  const live = new Set(
    configuration.map(({ id }) => id).filter((id) => notLiveReasons.has(id) && notLiveReasons.get(id) === undefined),
  );
  const liveVoters = voters.filter((id) => live.has(id));
  const needed = quorumOf(voters.length);
  const alive = views.map(({ view }) => view).filter(({ memberId }) => liveVoters.includes(memberId));
  const wasRead = facts.isSteady === true && leader !== undefined && wasSeenInEarlierPoll(facts.cluster.status, leader);
  const leaving = new Set(views.filter(({ pod }) => isTerminating(facts, pod)).map(({ view }) => view.memberId));
  const absent = new Set<string>();
  expected.forEach((name, pod) => {
    if (facts.pods.get(pod) === 'absent') absent.add(name);
  });
  return {
    at: now,
    newest,
    views,
    misnamed,
    stale,
    claims,
    leader,
    configuration,
    voters,
    quorum: needed,
    proof: leader && (verifyCommit(reads, leader.view, wasRead) ?? verifyReplicated(leader.view, alive, needed)),
    notLiveReasons,
    live,
    liveVoters,
    stayingVoters: new Set(liveVoters.filter((id) => !leaving.has(id))),
    absentVoters: new Set(voters.filter((id) => absent.has(nameOf(id, configuration)))),
  };
}

export function isTerminating({ pods }: Pick<RemovalFacts, 'pods'>, name: string): boolean {
  const pod = pods.get(name);
  return pod !== undefined && pod !== 'absent' && pod.terminating;
}

/** The configuration of the responding voter with the highest last log term, then last log index. */
function newestConfiguration(views: readonly PodView[]): readonly Member[] {
  const [newest] = views
    .map(({ view }) => view)
    .filter(isVoter)
    .toSorted((a, b) => compare(newestTerm(b), newestTerm(a)) || compare(newestIndex(b), newestIndex(a)));
  return newest?.configuration ?? [];
}

function isVoter({ configuration, memberId }: View): boolean {
  return configuration.some(({ id, suffrage }) => id === memberId && suffrage === 'Voter');
}

function compare(a: bigint, b: bigint): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
