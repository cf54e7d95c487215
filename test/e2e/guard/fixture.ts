import type { Manifest } from '../../testbed/kube-object.ts';

/** A StatefulSet, and the spec and status of its RaftCluster. The defaults describe five healthy voters. */
export interface Fixture {
  readonly replicas?: number;
  readonly start?: number;
  /** Default: 3. */
  readonly minSafeReplicas?: number;
  /** `minSafeCause`. */
  readonly cause?: string;
  readonly mode?: 'Off' | 'Warn' | 'Enforce';
  readonly status?:
    | 'fresh'
    | 'none'
    | 'no row'
    | 'no members'
    | 'of an older spec'
    | 'of fewer pods'
    | 'of more pods'
    | 'of other ordinals'
    | 'of another set';
  /** Whether the RaftCluster lists this StatefulSet. Default: true. */
  readonly named?: boolean;
  /** Whether its namespace has the guard's label. Default: true. */
  readonly labelled?: boolean;
  readonly spec?: Readonly<Record<string, unknown>>;
  /** The number of voters in the cluster. Default: one for each pod. */
  readonly voters?: number;
  /** Live voters of this StatefulSet. Default: all that are not `down`. The other pods are not members. */
  readonly live?: number;
  /** Ordinals whose voter is not live. */
  readonly down?: readonly number[];
  readonly updateStrategy?: object;
  /** The RaftCluster's annotations. */
  readonly annotations?: Readonly<Record<string, string>>;
  readonly protectedOrdinals?: readonly number[];
  /** When the PVCs are deleted. Default: never. */
  readonly deletesPvcs?: 'whenDeleted' | 'whenScaled';
  /** Replaces fields of the StatefulSet's entry in the status. */
  readonly row?: object;
  readonly deleted?: 'RaftCluster' | 'StatefulSet';
  /** The StatefulSet was deleted with `--cascade=orphan`; default false. */
  readonly orphaned?: boolean;
}

/** Keeps a deleted object in place while the test needs it. */
const finalizer = 'raftcluster.dev/test';

/** A StatefulSet whose pods are never scheduled. */
export function statefulSet(namespace: string, name: string, fixture: Fixture): Manifest {
  const { replicas = 5, start, deleted, deletesPvcs, updateStrategy } = fixture;
  const labels = { app: name };
  const container = { name: 'store', image: 'none' };
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name, namespace, labels, ...(deleted === 'StatefulSet' && { finalizers: [finalizer] }) },
    spec: {
      serviceName: name,
      replicas,
      ...(start !== undefined && { ordinals: { start } }),
      ...(deletesPvcs && { persistentVolumeClaimRetentionPolicy: { [deletesPvcs]: 'Delete' } }),
      ...(updateStrategy && { updateStrategy }),
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { containers: [container], nodeSelector: { 'kubernetes.io/hostname': 'nowhere' } },
      },
    },
  };
}

export function raftCluster(namespace: string, name: string, fixture: Fixture): Manifest {
  const { mode = 'Enforce', named = true, protectedOrdinals = [], spec, deleted, annotations = {} } = fixture;
  return {
    apiVersion: 'raftcluster.dev/v1alpha1',
    kind: 'RaftCluster',
    metadata: { name, namespace, annotations, ...(deleted === 'RaftCluster' && { finalizers: [finalizer] }) },
    spec: {
      store: { type: 'Arc' },
      members: [{ statefulSet: named ? name : `${name}-other`, protectedOrdinals }],
      scaleDownGuard: mode,
      ...spec,
    },
  };
}

/** The status that the operator would write. Undefined if there is none yet. */
export function statusOf(name: string, uid: string | undefined, generation: number, fixture: Fixture): unknown {
  const { replicas = 5, start = 0, minSafeReplicas = 3, status = 'fresh', voters = replicas, down } = fixture;
  const { live = replicas - (down?.length ?? 0) } = fixture;
  if (status === 'none') return undefined;
  const row = {
    name,
    uid: status === 'of another set' ? crypto.randomUUID() : uid,
    replicas: replicas + (status === 'of fewer pods' ? -1 : status === 'of more pods' ? 1 : 0),
    start: start + (status === 'of other ordinals' ? 1 : 0),
    voters: live + (down?.length ?? 0),
    liveVoters: live,
    minSafeReplicas,
    minSafeCause: fixture.cause,
    scaleDownDeletesPVCs: fixture.deletesPvcs === 'whenScaled',
    ...fixture.row,
  };
  const members = Array.from({ length: live + (down?.length ?? 0) }, (_, index) => ({
    id: `${name}-${start + index}`,
    suffrage: 'Voter',
    statefulSet: name,
    ordinal: start + index,
    live: down?.includes(start + index) !== true,
    verdict: 'Keep',
    reason: 'InRange',
    since: '2026-01-01T00:00:00Z',
    message: 'Pod is desired.',
  }));
  return {
    ...(status !== 'no members' && { members }),
    observedGeneration: status === 'of an older spec' ? generation - 1 : generation,
    voters,
    liveVoters: voters,
    statefulSets: status === 'no row' ? [] : [row],
  };
}
