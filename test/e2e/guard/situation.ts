import type { Manifest } from '../../testbed/kube-object.ts';

/** A StatefulSet, and what a RaftCluster says and knows of it. What is left out is well, and of five voters. */
export interface Situation {
  readonly replicas?: number;
  readonly start?: number;
  /** `minSafeReplicas`; default 3. */
  readonly floor?: number;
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
  /** The RaftCluster names this set; default true. */
  readonly named?: boolean;
  /** Its namespace has the label; default true. */
  readonly labelled?: boolean;
  readonly spec?: Readonly<Record<string, unknown>>;
  /** Of all voters; default: as many as pods. */
  readonly voters?: number;
  /** Live voters of this set; default: all that are not `down`. The other pods are not members. */
  readonly live?: number;
  /** Ordinals that have a voter which is not live. */
  readonly down?: readonly number[];
  readonly updateStrategy?: object;
  /** Of the RaftCluster. */
  readonly annotations?: Readonly<Record<string, string>>;
  readonly protectedOrdinals?: readonly number[];
  /** The volumes go with the set; default false. */
  readonly dropsVolumes?: boolean;
  readonly deleted?: 'RaftCluster' | 'StatefulSet';
  /** The StatefulSet was deleted with `--cascade=orphan`; default false. */
  readonly orphaned?: boolean;
}

/** Keeps an object that is being deleted for as long as a test looks at it. */
const finalizer = 'raftcluster.dev/test';

/** A set whose pods find no node. */
export function statefulSet(namespace: string, name: string, situation: Situation): Manifest {
  const { replicas = 5, start, deleted, dropsVolumes = false, updateStrategy } = situation;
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
      ...(dropsVolumes && { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } }),
      ...(updateStrategy && { updateStrategy }),
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { containers: [container], nodeSelector: { 'kubernetes.io/hostname': 'nowhere' } },
      },
    },
  };
}

export function raftCluster(namespace: string, name: string, situation: Situation): Manifest {
  const { mode = 'Enforce', named = true, protectedOrdinals = [], spec, deleted, annotations = {} } = situation;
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

/** What the operator would have written; undefined: nothing yet. */
export function statusOf(name: string, uid: string | undefined, generation: number, situation: Situation): unknown {
  const { replicas = 5, start = 0, floor = 3, status = 'fresh', voters = replicas, down } = situation;
  const { live = replicas - (down?.length ?? 0) } = situation;
  if (status === 'none') return undefined;
  const row = {
    name,
    uid: status === 'of another set' ? crypto.randomUUID() : uid,
    replicas: replicas + (status === 'of fewer pods' ? -1 : status === 'of more pods' ? 1 : 0),
    start: start + (status === 'of other ordinals' ? 1 : 0),
    voters: live + (down?.length ?? 0),
    liveVoters: live,
    minSafeReplicas: floor,
    minSafeCause: situation.cause,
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
