import { isGuardLifted, requestCommand } from '../../api/annotations.ts';
import { decodeRaftCluster } from '../../api/decode.ts';
import type { RaftClusterSpec, RaftClusterStatus } from '../../api/raftcluster.ts';
import { describeReplicaProblems } from '../../api/replica-problems.ts';
import { sh } from '../../api/shell.ts';
import type { SelfReport } from '../../api/status-members.ts';
import type { KubeObject } from '../../kube/kube-object.ts';
import { podName } from '../../membership/model/observation.ts';
import { settingsOf } from '../../membership/model/settings.ts';
import type { MemberRow } from '../../membership/status/status.ts';
import { CommandError } from '../io/outcome.ts';
import { storeArgumentsOf, storeWords, withStoreArguments } from '../io/printed-commands.ts';
import type { Snapshot } from '../kube/snapshot.ts';
import { certificateNotes, hasExpiredCertificate } from './certificates.ts';
import { byName, distinct, grouped, memberReport, outdatedNotes, responds, withoutResponders } from './members.ts';
import type { MemberReport, Response } from './members.ts';
import { operationOf } from './operation.ts';
import { failureNotes, podFailures, withoutImplied } from './pod-failure.ts';
import type { PodFailure } from './pod-failure.ts';
import { conclude, conditionOf, faultsIn, toleranceGainNotes } from './report.ts';
import type { Report } from './report.ts';

export interface StoredCluster {
  readonly name: string;
  readonly generation: number;
  readonly spec: RaftClusterSpec;
  readonly status: RaftClusterStatus;
  readonly isGuardLifted?: boolean;
}

const shownRemovals = 5;
const sealed: SelfReport = 'Sealed';

/** The report on a store as the operator last saw it, checked against the pods that exist now. */
export function reportFromRaftCluster(cluster: StoredCluster, snapshot: Snapshot): Report {
  const { name, spec, status } = cluster;
  const rows = status.members ?? [];
  const sealedPods = (status.absentees ?? []).filter(({ selfReport }) => selfReport === sealed).map(({ pod }) => pod);
  const down = podFailures(snapshot, settingsOf(snapshot.namespace, spec));
  const members = rows
    .map((row) => ({
      ...memberReport(row, status, snapshot, responseIn(row, down)),
      ...(row.reason !== 'InRange' && { reason: row.reason }),
    }))
    .toSorted(byName);
  const health = conditionOf(status, 'QuorumHealthy');
  const operation = operationOf(name, spec, status);
  const { state: guardState, problem } = operation.disruptionGuard;
  const conclusion = conclude(status, members, snapshot, {
    sealedPods,
    downPods: [...down.keys()],
    guard: problem && guardState,
  });
  const isBehind = members.some((member) => !responds(member) && rows.some((row) => row.id === member.id && row.live));
  const faults = [...faultsIn(status), ...(health?.status === 'Unknown' ? [health] : [])].map(({ message }) => message);
  const store = storeArgumentsOf(spec);
  const request = requestCommand(cluster, snapshot.namespace);
  const query = sh`kubectl raft status ${storeWords(store)} -n ${snapshot.namespace}`;
  const failures = failureNotes(withoutResponders(down, members));
  const messages = [
    ...failures.causes,
    ...faults,
    ...[describeReplicaProblems(members) ?? []].flat(),
    ...podNotes(status, members, down, faults),
    ...failures.look,
    ...(isBehind ? [`The status does not show the latest pod changes. Run \`${request}\`.`] : []),
    ...(health?.reason === 'AdminUnreachable' && !hasExpiredCertificate(status)
      ? [`To query the pods without the operator, run \`${query}\`.`]
      : []),
  ];
  const causes = distinct(messages).map((message) => withStoreArguments(message, store));
  const remarks = [
    ...certificateNotes(status, causes),
    ...toleranceGainNotes(conclusion),
    ...outdatedNotes(snapshot).map((note) => withStoreArguments(note, store)),
  ];
  const stale = staleness(cluster, snapshot.namespace);
  return {
    namespace: snapshot.namespace,
    name,
    store: spec.store.type,
    statefulSets: spec.members.map(({ statefulSet }) => statefulSet),
    ...conclusion,
    ...(stale !== undefined && { verdict: 'unknown', summary: stale }),
    notes: [...causes, ...remarks],
    causes,
    operation,
    removals: (status.removals ?? []).slice(-shownRemovals).toReversed(),
  };
}

/** Why members are not live and pods are not members. Leaves out what one of `faults` says already. */
function podNotes(
  status: RaftClusterStatus,
  members: readonly MemberReport[],
  down: ReadonlyMap<string, PodFailure>,
  faults: readonly string[],
): readonly string[] {
  // Without a verified leader, the health message gives the cause for all pods.
  const hasLeader = conditionOf(status, 'QuorumHealthy')?.status === 'True';
  const absentees = hasLeader ? (status.absentees ?? []) : [];
  const messages = new Map(
    absentees.flatMap(({ pod, why, message }) =>
      down.has(pod) && ['Unreachable', 'NotAsked'].includes(why) ? [] : [[pod, message]],
    ),
  );
  for (const { id, name, pod = '', state } of members) {
    const row = status.members?.find((each) => each.id === id);
    // A live member whose streams lag has its repair in its message.
    if (row && (!row.live || row.replicaProblem === 'NotCurrent') && (hasLeader || state === 'dead'))
      messages.set(name, withoutImplied(row.message, down.has(pod)));
  }
  for (const [name, message] of messages)
    if (message === '' || faults.some((fault) => fault.includes(message))) messages.delete(name);
  return grouped([...messages].toSorted(([a], [b]) => a.localeCompare(b, 'en', { numeric: true })));
}

/** Only a member that returned a view has a version. An older operator writes no `selfReport`, which gives `unknown`. */
function responseIn(
  { statefulSet = '', ordinal = -1, version, selfReport }: MemberRow,
  down: ReadonlyMap<string, PodFailure>,
): Response {
  if (down.has(podName(statefulSet, ordinal))) return 'down';
  if (selfReport === sealed) return 'sealed';
  if (selfReport === ('Leaderless' satisfies SelfReport)) return 'view';
  if (selfReport !== undefined) return 'not live';
  return version === undefined ? 'none' : 'view';
}

/** Why the status is stale, or undefined if it is current. */
function staleness({ name, generation, spec, status }: StoredCluster, namespace: string): string | undefined {
  if (status.observedGeneration !== generation)
    return `The operator has not reconciled the current spec. If this persists, run \`${sh`kubectl raft check -n ${namespace}`}\`.`;
  return spec.suspend
    ? `Suspended: the operator does not poll the store. To resume, run \`${sh`kubectl raft resume ${name} -n ${namespace}`}\`.`
    : undefined;
}

/** Throws `CommandError` for a RaftCluster that this version cannot read. */
export function readRaftCluster(object: KubeObject): StoredCluster {
  const { metadata, spec, status } = decodeRaftCluster(object);
  const unreadable = (cause: string) =>
    new CommandError(
      `Cannot read RaftCluster ${metadata.name}: ${cause}. If the operator is newer, upgrade this plugin.`,
    );
  if ('invalid' in spec) throw unreadable(spec.invalid);
  if ('invalid' in status) throw unreadable(status.invalid);
  const { name, generation, annotations } = metadata;
  return { name, generation, spec, status, isGuardLifted: isGuardLifted(annotations) };
}
