import type { RaftClusterStatus } from '../../../src/api/raftcluster.ts';
import type { ClusterObject, SetObject } from '../kubernetes/storage/objects-of.ts';

/** An update of a StatefulSet. */
export interface Update {
  readonly replicas: number;
  readonly changesTemplate: boolean;
}

/**
 * A model of the scale-down guard (`src/policies`) for updates that keep `ordinals.start`. Returns whether the API
 * server admits the update, given the operator's latest status.
 */
export function isAdmitted({ metadata, spec, status }: ClusterObject, set: SetObject, update: Update): boolean {
  const [before, after] = [set.spec.replicas, update.replicas];
  if (spec.scaleDownGuard !== 'Enforce' || metadata.deletionTimestamp !== undefined || after >= before) return true;
  const keepsPvcs = set.spec.persistentVolumeClaimRetentionPolicy?.whenScaled !== 'Delete';
  if (
    after === 0 &&
    keepsPvcs &&
    spec.suspend &&
    metadata.annotations?.['raftcluster.dev/allow-hibernation'] === 'true'
  )
    return true;
  const row = status?.statefulSets?.find(({ name }) => name === set.metadata.name);
  if (row === undefined || status?.observedGeneration !== metadata.generation || spec.suspend) return false;
  if ((row.uid !== undefined && row.uid !== set.metadata.uid) || row.replicas < before) return false;
  const minimum = Math.min(before, row.minSafeReplicas);
  if (after < minimum || (after === 0 && !fitsBesideOthers(status ?? {}, row.name))) return false;

  const restarted = restartedBy(set, update);
  if (restarted === 0 || minimum === 0) return true;
  const voters = (status?.members ?? []).filter(
    ({ suffrage, statefulSet }) => suffrage === 'Voter' && statefulSet === row.name,
  );
  const from = (replicas: number) =>
    voters.filter(({ ordinal = -1 }) => ordinal >= (set.spec.ordinals?.start ?? 0) + replicas);
  const liveFrom = (replicas: number) => from(replicas).filter(({ live }) => live).length;
  return voters.length === row.voters && (from(after).length === 0 || liveFrom(after) + restarted <= liveFrom(minimum));
}

/** Whether the cluster can spare this StatefulSet together with the later ones that may be scaled to 0. */
function fitsBesideOthers({ statefulSets = [], faultTolerance = 0 }: RaftClusterStatus, set: string): boolean {
  const [own = 0, ...later] = statefulSets
    .slice(statefulSets.findIndex(({ name }) => name === set))
    .map(({ minSafeReplicas, liveVoters }) => (minSafeReplicas === 0 ? liveVoters : 0));
  const others = later.reduce((sum, count) => sum + count, 0);
  return own === 0 || others === 0 || own + others <= faultTolerance;
}

/** How many of the remaining pods the rollout that an update starts may stop at once. */
export function restartedBy({ spec: { updateStrategy } }: SetObject, { replicas, changesTemplate }: Update): number {
  if (!changesTemplate || updateStrategy.type === 'OnDelete') return 0;
  const { partition = 0, maxUnavailable = 1 } = updateStrategy.rollingUpdate ?? {};
  const most =
    typeof maxUnavailable === 'number'
      ? maxUnavailable
      : Math.floor((Number.parseInt(maxUnavailable, 10) * replicas) / 100);
  return Math.min(Math.max(replicas - partition, 0), Math.max(most, 1));
}
