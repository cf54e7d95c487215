import { ARC_PORTS, ARCD_IMAGE, field, headlessService, hostOf, labelsOf } from './arc-cluster.ts';
import type { Manifest } from './kube-object.ts';

export interface ArcRelease {
  readonly namespace: string;
  /** The StatefulSets are `<name>-writer`, `<name>-reader` and `<name>-compactor`. */
  readonly name: string;
  readonly writers: number;
  readonly readers: number;
  readonly compactor: boolean;
  readonly generation: 'A' | 'B';
  /** The Secret whose key `bootstrap-token` is the admin token. */
  readonly tokenSecret: string;
}

type Role = 'writer' | 'reader' | 'compactor';

/** `arcd` as Arc's chart deploys Arc: one StatefulSet for each role, and only the writers as seeds. */
export function arcChart(release: ArcRelease): readonly Manifest[] {
  return [
    ...manifestsOf(release, 'writer', release.writers),
    ...manifestsOf(release, 'reader', release.readers),
    ...(release.compactor ? manifestsOf(release, 'compactor', 1) : []),
  ];
}

function manifestsOf(release: ArcRelease, role: Role, replicas: number): readonly Manifest[] {
  const { namespace } = release;
  const name = `${release.name}-${role}`;
  const labels = labelsOf(name);
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const pod = { automountServiceAccountToken: false, containers: [containerOf(release, role)] };
  const spec = {
    serviceName: `${name}-headless`,
    replicas,
    podManagementPolicy: role === 'reader' ? 'Parallel' : 'OrderedReady',
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: pod },
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
  };
  return [
    headlessService({ namespace, name }),
    { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name, namespace, labels }, spec },
  ];
}

function containerOf({ namespace, name, writers, generation, tokenSecret }: ArcRelease, role: Role): unknown {
  const host = `$(POD_NAME).${name}-${role}-headless.${namespace}.svc.cluster.local`;
  const seeds = Array.from({ length: writers }, (_, ordinal) => hostOf(namespace, `${name}-writer`, ordinal));
  return {
    name: 'arc',
    image: ARCD_IMAGE,
    imagePullPolicy: 'Never',
    args: [
      ...Object.entries(ARC_PORTS).map(([listener, port]) => `--${listener}-addr=0.0.0.0:${port}`),
      `--coordinator-advertise=${host}:${ARC_PORTS.coordinator}`,
      `--generation=${generation}`,
      '--data-dir=$(ARC_CLUSTER_RAFT_DATA_DIR)',
      '--commit-timeout=500ms',
      '--time-scale=3',
      ...(role === 'writer' ? ['--bootstrap-ordinal=0'] : []),
      // That chart gives the compactor no Raft address, so Arc runs it without clustering.
      ...(role === 'compactor' && generation === 'A' ? ['--clustered=false'] : []),
    ],
    env: [
      field('POD_NAME', 'metadata.name'),
      field('ARC_CLUSTER_NODE_ID', 'metadata.name'),
      { name: 'ARC_CLUSTER_ROLE', value: role },
      { name: 'ARC_CLUSTER_SEEDS', value: seeds.map((seed) => `${seed}:${ARC_PORTS.coordinator}`).join(',') },
      { name: 'ARC_CLUSTER_RAFT_ADVERTISE_ADDR', value: `${host}:${ARC_PORTS.raft}` },
      { name: 'ARC_CLUSTER_RAFT_DATA_DIR', value: '/app/data/raft' },
      { name: 'ARC_AUTH_BOOTSTRAP_TOKEN', valueFrom: { secretKeyRef: { name: tokenSecret, key: 'bootstrap-token' } } },
    ],
    ports: Object.entries(ARC_PORTS).map(([port, containerPort]) => ({ name: port, containerPort })),
    readinessProbe: { httpGet: { path: '/ready', port: 'http' } },
    volumeMounts: [{ name: 'data', mountPath: '/app/data' }],
  };
}
