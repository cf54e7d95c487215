import { decodeRaftCluster } from '../../api/decode.ts';
import type { RaftClusterSpec, RaftClusterStatus } from '../../api/raftcluster.ts';
import type { KubeObject } from '../../kube/kube-object.ts';
import { CommandError } from '../io/outcome.ts';
import type { Snapshot } from '../kube/snapshot.ts';
import { byName, memberReport } from './members.ts';
import { conclude, conditionOf, faultsIn, toleranceGainNotes } from './report.ts';
import type { Report } from './report.ts';

export interface StoredCluster {
  readonly name: string;
  readonly generation: number;
  readonly spec: RaftClusterSpec;
  readonly status: RaftClusterStatus;
}

const shownRemovals = 5;

/** The report on a store as the operator last saw it, checked against the pods that exist now. */
export function reportFromRaftCluster(cluster: StoredCluster, snapshot: Snapshot): Report {
  const { name, spec, status } = cluster;
  const rows = status.members ?? [];
  // Only a member that responded has a version.
  const members = rows
    .map((row) => ({
      ...memberReport(row, status, snapshot, row.version !== undefined),
      ...(row.reason !== 'InRange' && { reason: row.reason }),
    }))
    .toSorted(byName);
  const conclusion = conclude(status, members);
  const health = conditionOf(status, 'QuorumHealthy');
  const notLive = members.flatMap(({ id, state, name: member }) => {
    const row = rows.find((each) => each.id === id);
    return row && !row.live && (health?.status === 'True' || state === 'dead') ? { member, message: row.message } : [];
  });
  const isBehind = members.some(({ id, state }) => state !== 'live' && rows.some((row) => row.id === id && row.live));
  const faults = faultsIn(status).map(({ message }) => message);
  // Without a verified leader, the health message gives the cause for all pods.
  const absent = (health?.status === 'True' ? (status.absentees ?? []) : [])
    .filter(({ message }) => !faults.some((fault) => fault.includes(message)))
    .map(({ pod, message }) => ({ member: pod, message }));
  const notes = [
    ...faults,
    ...(health?.status === 'Unknown' ? [health.message] : []),
    ...[...Map.groupBy([...notLive, ...absent], ({ message }) => message)].map(
      ([message, alike]) => `${alike.map(({ member }) => member).join(', ')}: ${message}`,
    ),
    ...toleranceGainNotes(conclusion),
    ...(isBehind
      ? ['The status does not show the latest pod changes. If this persists, run `kubectl raft check`.']
      : []),
  ];
  const stale = staleness(cluster);
  return {
    namespace: snapshot.namespace,
    name,
    store: spec.store.type,
    statefulSets: spec.members.map(({ statefulSet }) => statefulSet),
    ...conclusion,
    ...(stale !== undefined && { verdict: 'unknown', summary: stale }),
    notes,
    removals: (status.removals ?? []).slice(-shownRemovals).toReversed(),
  };
}

/** Why the status is stale, or undefined if it is current. */
function staleness({ generation, spec, status }: StoredCluster): string | undefined {
  if (status.observedGeneration !== generation)
    return 'The operator has not reconciled the current spec. If this persists, run `kubectl raft check`.';
  return spec.suspend ? 'Suspended: the operator does not poll the store while spec.suspend is true.' : undefined;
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
  return { name: metadata.name, generation: metadata.generation, spec, status };
}
