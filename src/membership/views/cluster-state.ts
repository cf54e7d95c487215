import { text } from '../../api/advice/text.ts';
import { someOf } from '../../api/text.ts';
import type { Reading, View } from '../model/evidence.ts';
import { symptom } from '../model/explanation.ts';
import { labelIn, viewLabel } from '../model/identity.ts';
import type { Facts } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import { unlessStarting } from './cold-start.ts';
import type { CommitProof } from './commit-proof.ts';
import { dataProblem, lostHistory } from './history.ts';
import type { RaftState } from './raft-state.ts';
import { isCredibleClaim, isInOwnConfiguration, newestTerm } from './leadership.ts';
import type { PodView } from './leadership.ts';
import { leaderless, problem, whyUnknown } from './no-leader.ts';
import type { Problem } from './no-leader.ts';
import { strayLeader } from './omitted-voters.ts';
import { quotation } from './quotation.ts';
import { operatorShortOfCpu } from './short-of-cpu.ts';

/** Whether the cluster has a verified leader. The checks `leaderAccepts` and `viewsAgree` read this. */
export type ClusterState = WithLeader | WithoutLeader;

/** A quorum of live voters follows a leader. */
interface WithLeader {
  readonly leader: PodView;
  readonly problem: undefined;
  /** Why no action may rest on these reads: the configuration is not `committed`, or the store is too slow. */
  readonly disagreement: Problem | undefined;
  /** The evidence that its configuration is committed. Undefined if a node contradicts it. */
  readonly committed: CommitProof | undefined;
  /** The leader that may add and promote learners. Set once its configuration is committed. */
  readonly learnerLeader: PodView | undefined;
  readonly quorumHealthy: 'True';
}

interface WithoutLeader {
  readonly leader: undefined;
  /** Why there is no verified leader. */
  readonly problem: Problem;
  readonly disagreement: undefined;
  readonly committed: undefined;
  /** A leader that is not trusted yet may need to add the missing pods in order to become trusted. */
  readonly learnerLeader: PodView | undefined;
  readonly quorumHealthy: 'False' | 'Unknown';
}

/** A node that still claims a lower term after so long is a second cluster, not an ex-leader. Milliseconds. */
export const staleClaimGrace = 1000;

/** Verifies the leader step by step. The first failure says why there is none, or why it cannot be relied on yet. */
export function clusterState(
  facts: Facts,
  settings: Settings,
  raft: RaftState,
  staleClaims: ReadonlyMap<string, number>,
): ClusterState {
  // 1. All voters and all responding nodes belong to one cluster, and at most one claims leadership.
  const foreign = foreignVoters(raft);
  if (foreign) return withoutLeader(foreign, 'Unknown');
  const split = splitBrain(raft, staleClaims);
  if (split) return withoutLeader(split, split.reason === 'SplitBrain' ? 'False' : 'Unknown');
  // 2. The claim counts: its pod still exists, has the expected name, and reports itself as the leader.
  const { leader, claims } = raft;
  if (claims.highest && !leader) return withoutLeader(unusableClaim(claims.highest, raft), 'Unknown');
  if (!leader) {
    const { quorumHealthy, ...why } = unlessStarting(leaderless(facts, settings, raft), { facts, settings, raft });
    return withoutLeader(why, quorumHealthy);
  }
  // 3. A quorum of live voters follows it, itself included.
  if (!isFollowed(raft, leader)) return withoutLeader(notFollowed(facts, settings, raft, leader), 'Unknown');
  // 4. No node contradicts it, and its configuration is verified as committed.
  const disagreement = contradiction(raft, leader) ?? uncommitted(raft, leader);
  const committed = disagreement ? undefined : raft.proof;
  const data = dataProblem(facts, settings, raft);
  const learnerLeader = data ? undefined : committed && leader;
  if (data?.reason === 'SplitBrain') return withoutLeader(data, 'False');
  // 5. It has the known history, or no pod or former voter remains that could hold that history.
  const other = lostHistory(facts, settings, raft, leader) ?? strayLeader(facts, settings, raft, leader);
  if (other) return withoutLeader(other, 'Unknown', learnerLeader);
  // 6. After a sign of another history, the voters hold the same data.
  if (data) return withoutLeader(data, 'Unknown');
  const unreliable = disagreement ?? slowStore(facts, raft.at);
  return { leader, problem: undefined, disagreement: unreliable, committed, learnerLeader, quorumHealthy: 'True' };
}

/** Whether a quorum of live voters, including the leader, follows it. */
export function isFollowed({ liveVoters, quorum }: RaftState, { view }: PodView): boolean {
  return liveVoters.includes(view.memberId) && liveVoters.length >= quorum;
}

function withoutLeader(why: Problem, quorumHealthy: 'False' | 'Unknown', learnerLeader?: PodView): WithoutLeader {
  return {
    leader: undefined,
    problem: why,
    disagreement: undefined,
    committed: undefined,
    learnerLeader,
    quorumHealthy,
  };
}

/** The key of a claim in `Memory.staleClaims`. */
export function claimKey({ pod, podUid, view }: PodView): string {
  return `${pod}/${podUid}/${view.term}`;
}

/** Leadership claims in terms below the highest. A former leader gives these up within moments. */
export function staleClaimsIn({ claims: { claimants } }: RaftState): readonly PodView[] {
  const [first, ...others] = claimants;
  return others.filter(({ view }) => first !== undefined && view.term < first.view.term);
}

/** Such voters cannot be queried, and would be mistaken for dead ones. */
function foreignVoters({ newest }: RaftState): Problem | undefined {
  for (const { pod, result } of newest.values())
    if (result.kind === 'failed' && result.hasForeignVoters)
      return problem('StoreUnsupported', text`${pod}: ${quotation(pod, result.message)}.`);
  return undefined;
}

function splitBrain(
  { claims, views, misnamed, newest }: RaftState,
  staleClaims: ReadonlyMap<string, number>,
): Problem | undefined {
  const named = [...views, ...misnamed].map(({ pod, view }) => ({ pod, cluster: view.clusterName }));
  for (const { pod, result } of newest.values())
    if (result.kind === 'failed' && result.clusterName !== undefined) named.push({ pod, cluster: result.clusterName });
  if (named.some(({ cluster }) => cluster !== named[0]?.cluster)) {
    const clusters = [...Map.groupBy(named, ({ cluster }) => cluster)]
      .map(([cluster, members]) => `${cluster} (${someOf(members.map(({ pod }) => pod))})`)
      .toSorted();
    return problem('SplitBrain', text`The nodes belong to different clusters: ${clusters.join(', ')}. ${twoClusters}`);
  }
  if (claims.claimants.length < 2) return undefined;
  const leaders = claims.claimants
    .map(({ view }) => describeClaim(view))
    .toSorted()
    .join(', ');
  const backed = claims.claimants.filter(({ view }) => isCredibleClaim(view));
  const highest = backed[0]?.view.term;
  const isPersistent = backed.slice(1).some((claim) => {
    const since = staleClaims.get(claimKey(claim));
    return claim.view.term === highest || (since !== undefined && claim.queriedAt >= since + staleClaimGrace);
  });
  return isPersistent
    ? problem('SplitBrain', text`More than one node is acting as leader: ${leaders}. ${twoClusters}`)
    : problem(
        'ViewsDisagree',
        `More than one node claims leadership: ${leaders}. A stale leader normally steps down within seconds.`,
      );
}

const twoClusters = symptom({ kind: 'TwoClusters' });

/** The voter count reveals a first pod that bootstrapped itself. */
function describeClaim(view: View): string {
  const { term, configuration } = view;
  const voters = configuration.filter(({ suffrage }) => suffrage === 'Voter').length;
  const when = term > 0n ? `term ${term}, ` : '';
  return `${viewLabel(view)} (${when}${voters} ${voters === 1 ? 'voter' : 'voters'})`;
}

function unusableClaim(claim: PodView, { misnamed, stale }: RaftState): Problem {
  const { pod, view } = claim;
  if (misnamed.includes(claim)) {
    const why = text`which does not match spec.members[].memberId. ${symptom({ kind: 'NameMismatch', pod, name: view.name })}`;
    return problem(
      'IdentityMismatch',
      text`Pod ${pod} is the leader, but reports the ID ${quotation(pod, view.name)}, ${why}`,
    );
  }
  return stale.includes(claim)
    ? problem('ViewsDisagree', `Pod ${pod} was the leader, but has since been replaced.`)
    : problem(
        'ViewsDisagree',
        `${viewLabel(view)} claims to be the leader, but reports another leader or is missing from its own ` +
          'configuration.',
      );
}

function notFollowed(facts: Facts, settings: Settings, raft: RaftState, leader: PodView): Problem {
  // Slow responses are too old to show a live voter by the time the last one arrives.
  const slow = slowStore(facts, raft.at);
  if (slow) return slow;
  const { voters, liveVoters, quorum, notLiveReasons, configuration } = raft;
  const disagreeing = voters
    .filter((id) => notLiveReasons.get(id) !== undefined)
    .map((id) => labelIn(configuration, id));
  const counts =
    `${viewLabel(leader.view)} claims to be the leader, but only ${liveVoters.length} of ${voters.length} voters ` +
    `are known to follow it (quorum: ${quorum})`;
  if (liveVoters.length + disagreeing.length >= quorum) {
    return problem('ViewsDisagree', `${counts}. Voters that disagree: ${disagreeing.join(', ')}.`);
  }
  const { reason, message } = whyUnknown(facts, settings, raft);
  return problem(reason, text`${counts}. ${message}`);
}

/**
 * Finds a node that is in its own configuration but follows another leader. It lags, or belongs to a cluster whose
 * leader does not respond. An empty first pod that bootstrapped itself is a verified leader of one voter. Only such a
 * node reveals that, or a log with entries from a later term than the leader's (Raft thesis §3.6: a leader's log is the
 * newest).
 */
function contradiction({ views, configuration }: RaftState, leader: PodView): Problem | undefined {
  const others = views.flatMap(({ view }) =>
    view.leaderId !== null &&
    view.leaderId !== leader.view.memberId &&
    (view.configurationInferred === true || isInOwnConfiguration(view))
      ? `${viewLabel(view)} follows ${labelIn(configuration, view.leaderId)}`
      : [],
  );
  if (others.length > 0) {
    return problem('ViewsDisagree', `${viewLabel(leader.view)} is the leader, but ${others.join(', ')}.`);
  }
  const newer = views.find(({ view }) => newestTerm(view) > leader.view.term && isInOwnConfiguration(view));
  if (newer === undefined) return undefined;
  const why = `its log reaches term ${newestTerm(newer.view)}, which had a different leader`;
  return problem(
    'ViewsDisagree',
    `${viewLabel(leader.view)} is the leader in term ${leader.view.term}, but ${viewLabel(newer.view)} has newer ` +
      `data: ${why}.`,
  );
}

function uncommitted({ proof, voters }: RaftState, { view }: PodView): Problem | undefined {
  if (proof) return undefined;
  const message = `The configuration reported by leader ${viewLabel(view)} (${voters.length} voters) is not verified as committed.`;
  return problem('ViewsDisagree', message);
}

/** Milliseconds for all reads of the store: the 3 s fence, less 1 s to write the record. */
const readBudget = 2000;
/** If no response took this long, the time went elsewhere, for example into waiting for a pod that hangs. Milliseconds. */
const slowResponse = 400;

/**
 * Reports a store whose pods respond, but too slowly for any action to pass the fence. The time counts until `now`, as it does
 * for the fence and for the age of a live voter's response.
 */
export function slowStore(
  { readings, placement, latencyFactor = 1 }: Pick<Facts, 'readings' | 'placement' | 'latencyFactor'>,
  now: number,
): Problem | undefined {
  const responses = readings.filter(({ result }) => result.kind === 'view');
  const [slowest] = responses.toSorted((a, b) => durationOf(b) - durationOf(a));
  if (!slowest) return undefined;
  const lastResponse = Math.max(...responses.map(({ respondedAt }) => respondedAt));
  // The wait for a pod that failed afterwards is not the slowness of those that responded.
  const end = readings.some(({ respondedAt }) => respondedAt > lastResponse) ? lastResponse : now;
  const total = end - Math.min(...responses.map(({ queriedAt }) => queriedAt));
  const [part, duration, read] =
    placement && end - lastResponse > durationOf(slowest)
      ? ['the shard placement', end - lastResponse, placement]
      : [`pod ${slowest.pod}`, durationOf(slowest), slowest.result];
  if (total < readBudget * latencyFactor || duration < slowResponse) return undefined;
  if ('wasShortOfCpu' in read && read.wasShortOfCpu)
    return problem(
      'AdminUnreachable',
      `Reading the store took over ${seconds(readBudget)} while ${operatorShortOfCpu}.`,
    );
  const state =
    `The store is too slow: reading its members took ${seconds(total)}, and ${part} alone took ` +
    `${seconds(duration)}. The operator acts only on reads that complete within ${seconds(readBudget)}.`;
  // A new reason would make the status unreadable to older versions after a rollback.
  return problem('AdminUnreachable', text`${state} ${symptom({ kind: 'StoreSlow' })}`);
}

function durationOf({ queriedAt, respondedAt }: Reading): number {
  return respondedAt - queriedAt;
}

function seconds(milliseconds: number): string {
  return `${Math.round(milliseconds / 100) / 10}s`;
}
