/** The headlines on a store's members. They rest on the conditions and the members, which an older operator reports too. */
import type { Finding, FindingSource } from '../../api/advice/finding.ts';
import { ranked } from '../../api/advice/ranking.ts';
import type { Condition } from '../../api/conditions.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { counted } from '../../api/text.ts';
import { inRange } from '../../membership/model/observation.ts';
import { startingReason } from '../../membership/views/cold-start.ts';
import { faultTolerance } from '../../membership/views/quorum.ts';
import { ordinalIn } from '../../membership/views/responses.ts';
import type { CommandOutcome } from '../io/outcome.ts';
import type { Snapshot } from '../kube/snapshot.ts';
import { expiryWarning, hasExpiredCertificate } from './certificates.ts';
import { domainReport, lossOf } from './failure-domains.ts';
import { found } from './findings.ts';
import { otherPodsOf } from './members.ts';
import type { MemberReport } from './members.ts';
import { conditionOf, isHealthy } from './report.ts';
import type { Counts, DraftReport } from './report.ts';
import { describePods } from './standings.ts';
import type { StandingReport } from './standings.ts';

/** Findings that the member table cannot show, because they need no verified leader. */
interface OtherFindings {
  readonly sealedPods: readonly string[];
  /** Desired pods whose store does not run. */
  readonly downPods: readonly string[];
  readonly standings: StandingReport;
  /** The state of a disruption guard that needs attention. */
  readonly guard?: string | undefined;
  /** Why no pod could be read, if they all fail alike. */
  readonly readFailure?: string | undefined;
  /** A copy of a stream may lack messages, which no health check shows. */
  readonly hasUncomparedCopies?: boolean;
}

/** The headlines for a status and its members, with the counts behind them. */
export function conclude(
  status: RaftClusterStatus,
  members: readonly MemberReport[],
  snapshot: Snapshot,
  { sealedPods, downPods, standings, guard, readFailure, hasUncomparedCopies }: OtherFindings,
): Counts & Pick<DraftReport, 'headlines' | 'certificates' | 'members' | 'otherPods'> {
  const { outsiders, shortfall } = standings;
  const counts = countsOf(status, members);
  const sealed = [
    ...new Set([...sealedPods, ...members.flatMap(({ state, pod = '' }) => (state === 'sealed' ? pod : []))]),
  ];
  const findings = [
    ...(hasExpiredCertificate(status) ? ['A certificate has expired.'] : []),
    ...clusterFindings(status),
    ...memberFindings(members),
    ...describePods('sealed', sealed),
    ...describePods(
      'with unhealthy streams',
      members.flatMap(({ name, replicaProblem }) => (replicaProblem === undefined ? [] : name)),
    ),
    ...describePods(
      'not running',
      downPods.filter((name) => !members.some(({ pod }) => pod === name)),
    ),
    ...describePods(
      'not joined',
      unjoinedPods(status, snapshot).filter((pod) => !outsiders.has(pod)),
    ),
    ...standings.faults,
  ];
  const unknown = members.filter(({ state }) => state === 'unknown').length;
  // Such a pod may lead a second cluster.
  const unqueried = (status.absentees ?? []).filter(
    ({ pod, why }) =>
      ['Unreachable', 'Unauthorized', 'NotAsked'].includes(why) &&
      ![...sealed, ...downPods, ...outsiders].includes(pod),
  );
  const health = conditionOf(status, 'QuorumHealthy');
  const isKnown = health !== undefined && health.status !== 'Unknown';
  const hasLeader = health?.status === 'True';
  const unknowns = [
    ...(isKnown || health?.reason === 'QuorumLost' ? [] : [readFailure ?? unknownHeadline(health)]),
    ...(hasLeader && unknown > 0 ? [`${counted(unknown, 'member')} unknown.`] : []),
    ...(hasLeader && unqueried.length > 0 ? [`Cannot query ${unqueried.map(({ pod }) => pod).join(', ')}.`] : []),
    ...(hasUncomparedCopies ? ['Cannot compare the copies of the streams.'] : []),
  ];
  if (findings.length + unknowns.length === 0 && guard === undefined && shortfall !== undefined)
    unknowns.push(shortfall);
  // Blocked evictions follow from any other problem.
  const isImplied = guard === 'EvictionsBlocked' && findings.length + unknowns.length > 0;
  const ofGuard = { verdict: 'findings', ...(!isImplied && { text: `Disruption guard: ${guard}.` }) } as const;
  // Spare voters are no comfort while writes fail.
  const hasMargin =
    hasLeader && !faultsIn(status).some(({ source }) => source === 'StoreAlarm' || source === 'Serving');
  const margin = hasMargin ? toleranceSummary(counts, members) : [];
  const as = (verdict: CommandOutcome, texts: readonly string[]) => texts.map((text) => ({ verdict, text }));
  const headlines = [
    ...as('findings', findings),
    ...as('unknown', unknowns),
    ...(guard === undefined ? [] : [ofGuard]),
    ...as('healthy', [...margin, ...expiryWarning(status)]),
  ];
  const otherPods = isHealthy({ headlines }) ? [] : otherPodsOf(members, snapshot);
  const { certificates } = status;
  return {
    headlines,
    ...counts,
    ...(certificates && { certificates }),
    members,
    ...(otherPods.length > 0 && { otherPods }),
  };
}

function unknownHeadline(health: Condition | undefined): string {
  if (health?.reason === startingReason) return 'The store is starting.';
  return `Cannot verify the leader${health ? ` (${health.reason})` : ''}.`;
}

/** What removing the dead voters would gain, if anything. */
export function toleranceGain({
  voters = 0,
  liveVoters = 0,
  deadVoters = 0,
  faultTolerance: now,
}: Counts): readonly Finding[] {
  const after = faultTolerance(voters - deadVoters, liveVoters);
  if (now === undefined || now < 0 || after <= now) return [];
  const removed = ['the dead voter', 'both'][deadVoters - 1] ?? `all ${deadVoters}`;
  return [found('Remark', 'ToleranceReduced', `Removing ${removed} raises fault tolerance from ${now} to ${after}.`)];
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

const faultHeadlines: Readonly<Record<string, string>> = {
  QuorumLost: 'Quorum is lost.',
  NoLeader: 'There is no leader.',
  SplitBrain: 'The pods form more than one cluster.',
  NoPodReady: 'No pod is Ready.',
  StoreUnsupported: 'Removals are not supported (StoreUnsupported).',
  StoreAlarm: 'The store refuses writes.',
};

export interface Fault {
  readonly source: FindingSource;
  readonly condition: Condition;
}

/** The conditions that report a fault other than dead members, each with the source of its findings. Ranked. */
export function faultsIn(status: RaftClusterStatus): readonly Fault[] {
  const [ready, health, sync, stalled] = (['Ready', 'QuorumHealthy', 'MembersInSync', 'Stalled'] as const).map((type) =>
    conditionOf(status, type),
  );
  const isAlarm = stalled?.reason === 'StoreAlarm';
  const faults = [
    ['QuorumLost', health?.status === 'False' && health],
    ['QuorumUnknown', health?.status === 'Unknown' && health.reason === 'QuorumLost' && health],
    ['StoreAlarm', isAlarm && stalled],
    ['Serving', ready?.reason === 'NoPodReady' && ready],
    ['Membership', sync?.reason === 'MemberMissing' && sync],
    // Without a healthy quorum, any other reason only repeats why the state is unknown.
    ['Stalled', !isAlarm && health?.status === 'True' && stalled?.status === 'True' && stalled],
  ] as const;
  return ranked(faults.flatMap(([source, condition]) => (condition ? { source, condition } : [])));
}

function clusterFindings(status: RaftClusterStatus): readonly string[] {
  return faultsIn(status).map(({ source, condition: { type, reason } }) => {
    if (source === 'QuorumUnknown') return 'Quorum is probably lost.';
    if (source !== 'Membership') return faultHeadlines[reason] ?? `${type}: ${reason}.`;
    const isListed = status.findings?.some(({ cause }) => cause === 'NotRegistered' || cause === 'NotPromoted');
    return `A pod is not a ${isListed === true ? 'full ' : ''}member.`;
  });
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
