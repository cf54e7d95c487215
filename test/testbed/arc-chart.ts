/**
 * `arcd` in the shape of Arc's chart `arc-enterprise`: 0.3.1 for generation A, and for B the changes of 26.09.2, which gives
 * the compactor a Raft address. The chart has no PodDisruptionBudget, and leaves every policy at its default, except that
 * readers start in parallel.
 *
 * Left out: the object store, resources, security contexts, Helm's own labels, and variables that neither we nor `arcd`
 * read. The `ARCD_` variables set what Arc has built in, on this test bed's network. `ARC_CLUSTER_RAFT_DATA_DIR` is
 * explicit, because no process runs in `/app` here.
 */
import { ARC_PORTS, field, hostOf } from './arc-cluster.ts';
import type { Manifest } from './kube-object.ts';

/** Both run `arcd`. */
export const ARC_IMAGES = {
  A: 'registry.example.com/basekick-labs/arc:26.06.3',
  B: 'registry.example.com/basekick-labs/arc:26.09.2',
} as const;

/** The admin token of a release without `tokenSecret`. Only the first writer's log shows it. */
export const GENERATED_TOKEN = 'canary_generated-admin-token-of-Arc-0123456=';

export interface ArcRelease {
  readonly namespace: string;
  /** The StatefulSets are `<name>-writer`, `<name>-reader` and `<name>-compactor`. */
  readonly name: string;
  /** The chart's default is 1 in generation A, and 3 in B. */
  readonly writers: number;
  /** The chart's default is 2. */
  readonly readers: number;
  /** The chart's default is true. */
  readonly compactor: boolean;
  readonly generation: keyof typeof ARC_IMAGES;
  /** Default `shared`, with readers on `emptyDir`. */
  readonly storage?: 'shared' | 'local';
  /** The Secret whose key `bootstrap-token` is the admin token. By default Arc generates one. */
  readonly tokenSecret?: string;
  /** Added to the readers' variables, like `reader.extraEnv`. */
  readonly readerEnv?: Readonly<Record<string, string>>;
}

type Role = 'writer' | 'reader' | 'compactor';

export function arcChart(release: ArcRelease): readonly Manifest[] {
  const secret = (suffix: string, key: string): Manifest => ({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: `${release.name}-${suffix}`, namespace: release.namespace },
    stringData: { [key]: `canary-${key}-is-not-a-token` },
  });
  return [
    secret('license', 'license-key'),
    secret('shared-secret', 'shared-secret'),
    ...manifestsOf(release, 'writer', release.writers),
    ...manifestsOf(release, 'reader', release.readers),
    ...(release.compactor ? manifestsOf(release, 'compactor', 1) : []),
  ];
}

function manifestsOf(release: ArcRelease, role: Role, replicas: number): readonly Manifest[] {
  const name = `${release.name}-${role}`;
  const labels = {
    'app.kubernetes.io/name': 'arc-enterprise',
    'app.kubernetes.io/instance': release.name,
    'app.kubernetes.io/component': role,
  };
  const metadata = { name, namespace: release.namespace, labels };
  const ports = portsOf(release, role).map((port) => ({ name: port, port: ARC_PORTS[port] }));
  const service = (serviceName: string, spec: object): Manifest => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { ...metadata, name: serviceName },
    spec: { selector: labels, ...spec },
  });
  const hasPvc = role !== 'reader' || release.storage === 'local';
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const pod = {
    automountServiceAccountToken: false,
    containers: [containerOf(release, role)],
    ...(!hasPvc && { volumes: [{ name: 'data', emptyDir: {} }] }),
  };
  const spec = {
    serviceName: `${name}-headless`,
    replicas,
    podManagementPolicy: role === 'reader' ? 'Parallel' : 'OrderedReady',
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: pod },
    ...(hasPvc && { volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }] }),
  };
  return [
    service(`${name}-headless`, { clusterIP: 'None', publishNotReadyAddresses: true, ports }),
    ...(role === 'compactor' ? [] : [service(name, { ports: ports.slice(0, 1) })]),
    { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata, spec },
  ];
}

function portsOf({ generation }: ArcRelease, role: Role) {
  return ['http', 'coordinator', ...(role === 'writer' || generation === 'B' ? (['raft'] as const) : [])] as const;
}

function containerOf(release: ArcRelease, role: Role): unknown {
  const { name, tokenSecret } = release;
  const fromSecret = (variable: string, secret: string, key: string) => ({
    name: variable,
    valueFrom: { secretKeyRef: { name: secret, key } },
  });
  const variables = variablesOf(release, role);
  const health = { httpGet: { path: '/health', port: ARC_PORTS.http }, periodSeconds: 10 };
  return {
    name: 'arc',
    image: ARC_IMAGES[release.generation],
    ...(role === 'writer' && {
      command: ['/bin/sh', '-c'],
      args: ['if [ "${POD_NAME##*-}" = 0 ]; then export ARC_CLUSTER_RAFT_BOOTSTRAP=true; fi; exec arcd'],
    }),
    env: [
      field('POD_NAME', 'metadata.name'),
      ...('ARC_CLUSTER_NODE_ID' in variables ? [] : [field('ARC_CLUSTER_NODE_ID', 'metadata.name')]),
      fromSecret('ARC_CLUSTER_SHARED_SECRET', `${name}-shared-secret`, 'shared-secret'),
      fromSecret('ARC_LICENSE_KEY', `${name}-license`, 'license-key'),
      ...(tokenSecret === undefined ? [] : [fromSecret('ARC_AUTH_BOOTSTRAP_TOKEN', tokenSecret, 'bootstrap-token')]),
      ...Object.entries(variables).map(([variable, value]) => ({ name: variable, value })),
    ],
    ports: portsOf(release, role).map((port) => ({ name: port, containerPort: ARC_PORTS[port] })),
    startupProbe: { ...health, failureThreshold: 30 },
    livenessProbe: { ...health, initialDelaySeconds: 30 },
    readinessProbe: { httpGet: { path: '/ready', port: ARC_PORTS.http }, initialDelaySeconds: 5, periodSeconds: 5 },
    volumeMounts: [{ name: 'data', mountPath: '/app/data' }],
  };
}

function variablesOf(release: ArcRelease, role: Role): Readonly<Record<string, string>> {
  const { namespace, name, writers, generation, storage = 'shared', tokenSecret } = release;
  const host = `$(POD_NAME).${name}-${role}-headless.${namespace}.svc.cluster.local`;
  const seeds = Array.from({ length: writers }, (_, ordinal) => hostOf(namespace, `${name}-writer`, ordinal));
  // Without a Raft address, Arc runs without clustering.
  const joins = role !== 'compactor' || generation === 'B';
  const listeners = Object.entries(ARC_PORTS).map(
    ([listener, port]) => [`ARCD_${listener.toUpperCase()}_ADDR`, `0.0.0.0:${port}`] as const,
  );
  return {
    ARC_CLUSTER_ENABLED: 'true',
    ARC_CLUSTER_SHARED_STORAGE_MODE: String(storage === 'shared'),
    ARC_CLUSTER_ROLE: role,
    ARC_CLUSTER_ADVERTISE_ADDR: `${host}:${ARC_PORTS.coordinator}`,
    ...(joins && { ARC_CLUSTER_RAFT_ADVERTISE_ADDR: `${host}:${ARC_PORTS.raft}` }),
    ARC_CLUSTER_SEEDS: seeds.map((seed) => `${seed}:${ARC_PORTS.coordinator}`).join(','),
    ARC_CLUSTER_RAFT_DATA_DIR: '/app/data/raft',
    ...Object.fromEntries(listeners),
    ARCD_GENERATION: generation,
    ARCD_CLUSTERED: String(joins),
    ARCD_COMMIT_TIMEOUT: '500ms',
    ARCD_TIME_SCALE: '3',
    // A node outside the cluster generates a token of its own.
    ...(tokenSecret === undefined && { ARCD_GENERATED_TOKEN: joins ? GENERATED_TOKEN : `other-${role}-token` }),
    ...(role === 'reader' && release.readerEnv),
  };
}
