import { parseDuration } from '../../api/duration.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { messagesMissing } from '../../api/replica-problems.ts';
import type { Moment } from '../../membership/model/observation.ts';
import { timeLeft } from '../../membership/model/wait.ts';
import { idKey, ordinalKey } from '../../membership/state/absence-timers.ts';
import type { Memory } from '../../membership/state/memory.ts';
import type { Sample, Sampled } from '../../ports/metrics.ts';
import { parseTime } from '../../ports/wall-time.ts';
import type { CachedCluster } from '../cache/projections.ts';
import { keyOf } from '../cache/resource.ts';

/** The in-memory state of a RaftCluster that its metrics need. */
interface ClusterState {
  readonly memory: Memory | undefined;
  readonly removals: Counts;
  readonly now: Moment;
}

/** A sample value, with any labels besides those of its RaftCluster. */
type Value = number | readonly [value: number, labels: Sample['labels']];

/**
 * The metrics of each RaftCluster, computed at scrape time. Member IDs are never labels, because their cardinality is
 * unbounded. There may be thousands of RaftClusters, so samples are generated lazily. Each has at least `suspended`, so
 * that a query can find those with no other series.
 */
export function clusterSamples(
  clusters: () => Iterable<CachedCluster>,
  known: (cluster: CachedCluster) => ClusterState,
): Sampled {
  const sampled = Object.entries(metrics).map(([metric, valuesOf]) => {
    const read = function* (): Generator<Sample> {
      for (const cluster of clusters()) {
        const { namespace, name } = cluster;
        for (const each of valuesOf(cluster, known(cluster))) {
          const [value, labels] = typeof each === 'number' ? [each] : each;
          yield { labels: { namespace, name, ...labels }, value };
        }
      }
    };
    return [`raftcluster_${metric}`, read] as const;
  });
  return Object.fromEntries(sampled);
}

type ValuesOf<T> = (of: T, known: ClusterState) => readonly Value[];

/** An unknown value has no series. For example, live voters are unknown without a leader. */
const metrics: Readonly<Record<string, ValuesOf<CachedCluster>>> = {
  suspended: ({ status }) => [+(!('invalid' in status) && isSuspended(status))],
  removal_delay_seconds: ({ spec, status }) =>
    'invalid' in spec || 'invalid' in status ? [] : [parseDuration(spec.removal.delay) / 1000],
  voters: unlessSuspended(({ voters }) => ifKnown(voters)),
  live_voters: unlessSuspended(({ voters, liveVoters }) => (voters === undefined ? [] : ifKnown(liveVoters))),
  dead_voters: unlessSuspended(({ voters, liveVoters }) =>
    voters === undefined || liveVoters === undefined ? [] : [voters - liveVoters],
  ),
  fault_tolerance: unlessSuspended(({ voters, faultTolerance }) =>
    voters === undefined ? [] : ifKnown(faultTolerance),
  ),
  node_fault_tolerance: unlessSuspended(({ nodeFaultTolerance }) => ifKnown(nodeFaultTolerance)),
  zone_fault_tolerance: unlessSuspended(({ zoneFaultTolerance }) => ifKnown(zoneFaultTolerance)),
  oldest_dead_voter_age_seconds: unlessSuspended((status, known) =>
    status.voters === undefined ? [] : [oldestDeadVoter(status, known)],
  ),
  wait_remaining_seconds: unlessSuspended(({ waits = [] }, { now }) =>
    [...Map.groupBy(waits, ({ kind }) => kind)].map(([kind, alike]) => [
      Math.min(...alike.map((wait) => timeLeft(wait, now))) / 1000,
      { kind },
    ]),
  ),
  members: unlessSuspended(membersByReason),
  ready: unlessSuspended(({ conditions = [] }) =>
    conditions.filter(({ type }) => type === 'Ready').map(({ status, reason }) => [+(status === 'True'), { reason }]),
  ),
  removal_blocked: unlessSuspended((status) => whileTrue(status, 'RemovalBlocked')),
  stalled: unlessSuspended((status) => whileTrue(status, 'Stalled')),
  members_behind: unlessSuspended(({ members = [] }) => {
    const { length } = members.filter(
      ({ replicaProblem }) => replicaProblem === 'NotCurrent' || replicaProblem === messagesMissing,
    );
    return length > 0 ? [length] : [];
  }),
  writes_refused: unlessSuspended(writesRefused),
  disruption_guarded: unlessSuspended((status) =>
    guardIn(status).map(({ status: is, reason }) => [+(is === 'True'), { reason }]),
  ),
  evictions_allowed: unlessSuspended(({ disruptionGuard }) => ifKnown(disruptionGuard?.evictionsAllowed)),
  disruption_blocked: unlessSuspended(blockedDisruptions),
  certificate_expiration_timestamp_seconds: unlessSuspended(({ certificates = [] }) =>
    certificates.map(({ role, notAfter }) => [
      (parseTime(notAfter) ?? NaN) / 1000,
      { certificate: role.toLowerCase() },
    ]),
  ),
  certificate_expiring: unlessSuspended(({ certificates = [] }) =>
    certificates.map(({ role, state }) => [+(state !== 'Valid'), { certificate: role.toLowerCase() }]),
  ),
  removals_total: ({ status }, { removals }) =>
    'invalid' in status ? [] : Object.entries(removals).map(([result, count]) => [count, { result }]),
};

/** A suspended RaftCluster is not polled, so its status is outdated. */
function unlessSuspended(valuesOf: ValuesOf<RaftClusterStatus>): ValuesOf<CachedCluster> {
  return ({ status }, known) => ('invalid' in status || isSuspended(status) ? [] : valuesOf(status, known));
}

function isSuspended({ conditions = [] }: RaftClusterStatus): boolean {
  return conditions.some(({ type }) => type === 'Suspended');
}

function whileTrue(
  { conditions = [] }: RaftClusterStatus,
  conditionType: 'RemovalBlocked' | 'Stalled',
): readonly Value[] {
  return conditions
    .filter(({ type, status }) => type === conditionType && status === 'True')
    .map(({ reason }) => [1, { reason }]);
}

/** Without a leader or an alarm, the value is unknown. */
function writesRefused({ conditions = [], leader }: RaftClusterStatus): readonly Value[] {
  if (conditions.some(({ type, reason }) => type === 'Stalled' && reason === 'StoreAlarm')) return [1];
  return leader === undefined ? [] : [0];
}

function guardIn({ conditions = [] }: RaftClusterStatus) {
  return conditions.filter(({ type }) => type === 'DisruptionGuarded');
}

function blockedDisruptions(status: RaftClusterStatus): readonly Value[] {
  if (!status.disruptionGuard) return [];
  const isHeld = status.waits?.some(({ kind }) => kind === 'Rollout') === true;
  return [
    [+(status.disruptionGuard.evictionsAllowed === 0), { operation: 'eviction' }],
    [+(isHeld || guardIn(status).some(({ reason }) => reason === 'RolloutWaiting')), { operation: 'rollout' }],
  ];
}

function ifKnown(value: number | undefined): readonly Value[] {
  return value === undefined ? [] : [value];
}

/** For how many seconds the oldest dead voter has awaited its removal, or 0 if there is none. */
function oldestDeadVoter(
  { members = [], waits = [], leader }: RaftClusterStatus,
  { memory, now }: ClusterState,
): number {
  const ages = members
    .filter(({ live, suffrage }) => !live && suffrage === 'Voter')
    .map(({ id, statefulSet = '', ordinal = 0 }) => {
      const wait = waits.find(({ kind, member }) => kind === 'Removal' && member === id);
      if (wait) return now.wall - Number(parseTime(wait.since));
      // An outdated CRD drops `status.waits`, which must not silence the alert.
      const timer = memory?.absenceTimers.get(ordinalKey(statefulSet, ordinal)) ?? memory?.absenceTimers.get(idKey(id));
      return timer && leader !== undefined ? now.monotonic - timer.since : 0;
    });
  return Math.max(0, ...ages) / 1000;
}

function membersByReason({ members = [] }: RaftClusterStatus): readonly Value[] {
  const groups = Map.groupBy(members, ({ verdict, reason }) => `${verdict} ${reason}`);
  return [...groups.values()].flatMap(([first, ...others]): Value[] =>
    first ? [[1 + others.length, { verdict: first.verdict, reason: first.reason }]] : [],
  );
}

type Result = NonNullable<RaftClusterStatus['removals']>[number]['result'];

type Counts = Readonly<Record<Result, number>>;

const none: Counts = { Removed: 0, NotRemoved: 0 };

/** Counts the removals that this process saw finish, per RaftCluster UID. A recreated RaftCluster starts at zero. */
export class RemovalCounts {
  readonly #known = new Map<string, { readonly uid: string; readonly counts: Counts }>();

  of(cluster: CachedCluster): Counts {
    const known = this.#known.get(keyOf(cluster));
    return known?.uid === cluster.uid ? known.counts : none;
  }

  count(cluster: CachedCluster, result: Result): void {
    const counts = this.of(cluster);
    this.#known.set(keyOf(cluster), { uid: cluster.uid, counts: { ...counts, [result]: counts[result] + 1 } });
  }

  forget(key: string): void {
    this.#known.delete(key);
  }
}
