import type { Message } from '../../api/advice/message.ts';
import type { Condition, ConditionType } from '../../api/conditions.ts';
import { counted } from '../../api/text.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { StoreType } from '../../api/stores.ts';
import { inRange } from '../../membership/model/observation.ts';
import { ordinalIn } from '../../membership/views/responses.ts';
import { faultTolerance } from '../../membership/views/quorum.ts';
import type { Verdict } from '../io/outcome.ts';
import type { Snapshot } from '../kube/snapshot.ts';
import { expiryWarning, hasExpiredCertificate } from './certificates.ts';
import { domainReport, lossOf } from './failure-domains.ts';
import type { DomainReport } from './failure-domains.ts';
import { otherPodsOf } from './members.ts';
import type { MemberReport, OtherPod } from './members.ts';
import type { Operation } from './operation.ts';
import type { Room } from './room.ts';

/** What `status` and `scan` print, and the schema of their JSON and YAML. A count that is not known is absent. */
export interface Report extends Counts {
  readonly namespace: string;
  readonly name: string;
  readonly store: StoreType;
  readonly statefulSets: readonly string[];
  readonly verdict: Verdict;
  readonly summary: string;
  readonly members: readonly MemberReport[];
  /** The desired pods that run no known member. Absent if there are none, or the store is healthy. */
  readonly otherPods?: readonly OtherPod[];
  readonly notes: readonly string[];
  /** Those `notes` that explain the verdict, most important first. */
  readonly causes: readonly string[];
  /** Only for a store that is configured without Raft. Nothing can be wrong with its members, so its verdict is healthy. */
  readonly usesRaft?: false;
  /** Why the operator removes no member of this version or configuration. */
  readonly unsupported?: string;
  /** The most urgent server, CA and client certificate. Absent if none is known. */
  readonly certificates?: NonNullable<RaftClusterStatus['certificates']>;
  /** Absent if no RaftCluster was found. */
  readonly operation?: Operation;
  readonly deletionGuard?: DeletionGuard;
  readonly removals?: NonNullable<RaftClusterStatus['removals']>;
  readonly preview?: Preview;
}

export interface DeletionGuard {
  /** `unverified`: the user may not read all that it depends on. `inactive`: it is enabled, but `check` fails it. */
  readonly state: 'off' | 'active' | 'unverified' | 'inactive';
  /** What it protects, or why it does not and the remedy. */
  readonly message?: Message;
}

export interface Preview {
  readonly statefulSet: string;
  readonly replicas: number;
  readonly minSafeReplicas?: number;
  /** Present if data sets `minSafeReplicas`. */
  readonly minSafeCause?: string;
  /** Every stream with a replica on a pod that would stop. Absent if the store has no streams, or they are unknown. */
  readonly streamsAtRisk?: readonly string[];
  /** Whether those streams fit on the other members. Absent if nothing would move. */
  readonly room?: Room;
  readonly verdict: Verdict;
  readonly summary: string;
  readonly notes: readonly string[];
}

interface Counts extends DomainReport {
  readonly voters?: number;
  readonly liveVoters?: number;
  readonly deadVoters?: number;
  readonly quorum?: number;
  /** Unknown members count as not live, so with any of them this is a lower bound. */
  readonly faultTolerance?: number;
}

export function conditionOf({ conditions = [] }: RaftClusterStatus, type: ConditionType): Condition | undefined {
  return conditions.find((condition) => condition.type === type);
}

/** Findings that the member table cannot show, because they need no verified leader. */
interface OtherFindings {
  readonly sealedPods: readonly string[];
  /** Desired pods whose store does not run. */
  readonly downPods: readonly string[];
  /** The state of a disruption guard that needs attention. */
  readonly guard?: string | undefined;
  /** Why no pod could be read, if they all fail alike. */
  readonly readFailure?: string | undefined;
}

/** The verdict on a status and its members, with the counts behind it. */
export function conclude(
  status: RaftClusterStatus,
  members: readonly MemberReport[],
  snapshot: Snapshot,
  { sealedPods, downPods, guard, readFailure }: OtherFindings,
): Counts & Pick<Report, 'verdict' | 'summary' | 'certificates' | 'members' | 'otherPods'> {
  const counts = countsOf(status, members);
  const sealed = [
    ...new Set([...sealedPods, ...members.flatMap(({ state, pod = '' }) => (state === 'sealed' ? pod : []))]),
  ];
  const findings = [
    ...(hasExpiredCertificate(status) ? ['A certificate has expired.'] : []),
    ...clusterFindings(status),
    ...memberFindings(members),
    ...podFinding('sealed', sealed),
    ...podFinding(
      'with unhealthy streams',
      members.flatMap(({ name, replicaProblem }) => (replicaProblem === undefined ? [] : name)),
    ),
    ...podFinding(
      'not running',
      downPods.filter((name) => !members.some(({ pod }) => pod === name)),
    ),
    ...podFinding('not joined', unjoinedPods(status, snapshot)),
  ];
  const unknown = members.filter(({ state }) => state === 'unknown').length;
  // Such a pod may lead a second cluster.
  const unqueried = (status.absentees ?? []).filter(
    ({ pod, why }) =>
      ['Unreachable', 'Unauthorized', 'NotAsked'].includes(why) && ![...sealed, ...downPods].includes(pod),
  );
  const health = conditionOf(status, 'QuorumHealthy');
  const isKnown = health !== undefined && health.status !== 'Unknown';
  const hasLeader = health?.status === 'True';
  const unknowns = [
    ...(isKnown || health?.reason === 'QuorumLost'
      ? []
      : [readFailure ?? `Cannot verify the leader${health ? ` (${health.reason})` : ''}.`]),
    ...(hasLeader && unknown > 0 ? [`${counted(unknown, 'member')} unknown.`] : []),
    ...(hasLeader && unqueried.length > 0 ? [`Cannot query ${unqueried.map(({ pod }) => pod).join(', ')}.`] : []),
  ];
  // Blocked evictions follow from any other problem.
  const isImplied = guard === 'EvictionsBlocked' && findings.length + unknowns.length > 0;
  const ofGuard = guard === undefined || isImplied ? [] : [`Disruption guard: ${guard}.`];
  const verdict = findings.length > 0 || guard !== undefined ? 'findings' : unknowns.length > 0 ? 'unknown' : 'healthy';
  // Spare voters are no comfort while writes fail.
  const hasMargin = hasLeader && conditionOf(status, 'Stalled')?.reason !== 'StoreAlarm';
  const margin = hasMargin ? toleranceSummary(counts, members) : [];
  const summary = [
    ...(verdict === 'healthy' ? ['Healthy.'] : []),
    ...findings,
    ...unknowns,
    ...ofGuard,
    ...margin,
    ...expiryWarning(status),
  ].join(' ');
  const otherPods = verdict === 'healthy' ? [] : otherPodsOf(members, snapshot);
  const { certificates } = status;
  return {
    verdict,
    summary,
    ...counts,
    ...(certificates && { certificates }),
    members,
    ...(otherPods.length > 0 && { otherPods }),
  };
}

/** What removing the dead voters would gain, if anything. */
export function toleranceGainNotes({
  voters = 0,
  liveVoters = 0,
  deadVoters = 0,
  faultTolerance: now,
}: Counts): readonly string[] {
  const after = faultTolerance(voters - deadVoters, liveVoters);
  if (now === undefined || now < 0 || after <= now) return [];
  const removed = ['the dead voter', 'both'][deadVoters - 1] ?? `all ${deadVoters}`;
  return [`Removing ${removed} raises fault tolerance from ${now} to ${after}.`];
}

function countsOf(status: RaftClusterStatus, members: readonly MemberReport[]): Counts {
  const { voters, quorum, liveVoters: known, leader } = status;
  if (voters === undefined || quorum === undefined) return {};
  const count = (memberState: MemberReport['state']) =>
    members.filter(({ isVoter, state }) => isVoter && state === memberState).length;
  const counts = { voters, deadVoters: count('dead'), quorum };
  if (known === undefined) return counts;
  const domains = leader === undefined ? {} : domainReport(members, voters);
  return { ...counts, liveVoters: count('live'), faultTolerance: faultTolerance(voters, count('live')), ...domains };
}

function memberFindings(members: readonly MemberReport[]): readonly string[] {
  const dead = members.filter(({ state }) => state === 'dead');
  const deadVoters = dead.filter(({ isVoter }) => isVoter).length;
  const notLive = members.filter(({ state }) => state === 'not live').length;
  return [
    deadVoters > 0 && `${counted(deadVoters, 'dead voter')}.`,
    dead.length > deadVoters && `${counted(dead.length - deadVoters, 'dead non-voter')}.`,
    notLive > 0 && `${counted(notLive, 'member')} not live.`,
  ].filter((finding) => finding !== false);
}

/** Desired pods that are in no cluster. Each adds a replica, but no fault tolerance. */
function unjoinedPods({ absentees = [] }: RaftClusterStatus, { sets }: Snapshot): readonly string[] {
  const isDesired = (pod: string) => sets.values().some((set) => inRange(set, ordinalIn(set.name, pod) ?? -1));
  return absentees.filter(({ pod, why }) => why === 'NotClustered' && isDesired(pod)).map(({ pod }) => pod);
}

function podFinding(what: string, pods: readonly string[]): readonly string[] {
  const names = pods.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true })).join(', ');
  return pods.length > 0 ? [`${counted(pods.length, 'pod')} ${what}: ${names}.`] : [];
}

const headlines: Readonly<Record<string, string>> = {
  QuorumLost: 'Quorum is lost.',
  NoLeader: 'There is no leader.',
  SplitBrain: 'The pods form more than one cluster.',
  MemberMissing: 'A pod is not a member.',
  StoreUnsupported: 'Removals are not supported (StoreUnsupported).',
  StoreAlarm: 'The store refuses writes.',
};

/** The conditions that report a fault, other than dead members. */
export function faultsIn(status: RaftClusterStatus): readonly Condition[] {
  const [health, sync, stalled] = (['QuorumHealthy', 'MembersInSync', 'Stalled'] as const).map((type) =>
    conditionOf(status, type),
  );
  const isAlarm = stalled?.reason === 'StoreAlarm';
  return [
    (health?.status === 'False' || health?.reason === 'QuorumLost') && health,
    isAlarm && stalled,
    sync?.reason === 'MemberMissing' && sync,
    // Without a healthy quorum, any other reason only repeats why the state is unknown.
    !isAlarm && health?.status === 'True' && stalled?.status === 'True' && stalled,
  ].filter((condition) => condition !== false);
}

function clusterFindings(status: RaftClusterStatus): readonly string[] {
  return faultsIn(status).map(({ type, reason, status: state }) =>
    state === 'Unknown' ? 'Quorum is probably lost.' : (headlines[reason] ?? `${type}: ${reason}.`),
  );
}

function toleranceSummary(
  { faultTolerance: tolerance = -1, criticalDomain: domain }: Counts,
  members: readonly MemberReport[],
): readonly string[] {
  const isExact = !members.some(({ isVoter, state }) => isVoter && state === 'unknown');
  const tolerates = (noun: string) => `Tolerates ${isExact ? '' : 'at least '}${counted(tolerance, noun)}.`;
  if (domain) return [tolerates('pod failure'), `Losing ${lossOf(domain, isExact)}`];
  if (tolerance > 0) return [tolerates('failure')];
  if (tolerance < 0) return [];
  const isReduced = members.some(({ isVoter, state }) => isVoter && state !== 'live');
  return [`One ${isReduced ? 'more ' : ''}failure ${isExact ? 'breaks' : 'may break'} quorum.`];
}
