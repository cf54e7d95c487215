import type { EtcdVersion } from './build/etcd.ts';
import { ETCD_VOLUME, etcdCommand, hasStartScript, PRE_STOP, scriptDeclaration } from './etcd-startup.ts';
import type { EtcdStartup } from './etcd-startup.ts';
import type { Manifest } from './kube-object.ts';

/** `front` is a proxy that logs the admin API's requests. It exists only without TLS. */
export const ETCD_PORTS = { client: 2_379, peer: 2_380, metrics: 2_381, front: 12_379 } as const;

const TLS = '/etc/etcd/tls';

export interface EtcdSet extends EtcdStartup {
  readonly namespace: string;
  /** The name of the StatefulSet and of its headless Service. */
  readonly name: string;
  readonly replicas: number;
  /** Default 3.7. */
  readonly version?: EtcdVersion;
  /** The number of pods that bootstrap the cluster. Later pods add themselves. Default: `replicas`. */
  readonly initialSize?: number;
  /** First ordinal; default 0. */
  readonly start?: number;
  /** The StatefulSet whose cluster the pods join. Default: this one. */
  readonly seedSet?: string;
  /** The DNS zone of the pods' names. Default: that of the headless Service. */
  readonly zone?: string;
  /** Default `parallel`. */
  readonly podManagement?: 'parallel' | 'orderedReady';
  /** `claim` (default) keeps a PVC for each ordinal. `emptyDir` is lost with the pod. */
  readonly storage?: 'claim' | 'emptyDir';
  /** Each PVC waits for a volume of this storage class. */
  readonly storageClass?: string;
  /** Serves clients with `tls.crt` and `tls.key` of this Secret, and requires certificates signed by its `ca.crt`. */
  readonly tlsSecret?: string;
  /** Enables peer TLS with self-signed certificates. Client connections are not affected. */
  readonly peerTls?: boolean;
  /** `preStop` removes the pod's member before the pod stops. Default: it stays a member. */
  readonly leave?: 'preStop' | 'none';
  /** Extra flags for etcd. */
  readonly flags?: readonly string[];
}

export function etcdImage(version: EtcdVersion): string {
  return `etcd:${version}`;
}

/** A typical hand-written StatefulSet of etcd pods, and its headless Service. */
export function etcdCluster(set: EtcdSet): readonly Manifest[] {
  return [headlessService(set), statefulSet(set)];
}

function headlessService({ namespace, name }: EtcdSet): Manifest {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, namespace, labels: { app: name } },
    spec: {
      clusterIP: 'None',
      publishNotReadyAddresses: true,
      selector: { app: name },
      ports: [
        { name: 'client', port: ETCD_PORTS.client },
        { name: 'peer', port: ETCD_PORTS.peer },
      ],
    },
  };
}

function statefulSet(set: EtcdSet): Manifest {
  const { namespace, name, replicas } = set;
  const claim = {
    metadata: { name: 'data' },
    spec: {
      ...(set.storageClass !== undefined && { storageClassName: set.storageClass }),
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
    },
  };
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name, namespace, labels: { app: name } },
    spec: {
      serviceName: name,
      replicas,
      podManagementPolicy: set.podManagement === 'orderedReady' ? 'OrderedReady' : 'Parallel',
      ...(set.start !== undefined && { ordinals: { start: set.start } }),
      selector: { matchLabels: { app: name } },
      template: { metadata: { labels: { app: name } }, spec: podSpec(set) },
      ...(set.storage !== 'emptyDir' && { volumeClaimTemplates: [claim] }),
    },
  };
}

function podSpec(set: EtcdSet): unknown {
  const { tlsSecret, leave, storage } = set;
  return {
    terminationGracePeriodSeconds: leave === 'preStop' ? 60 : 10,
    automountServiceAccountToken: false,
    containers: [
      {
        name: 'etcd',
        image: etcdImage(set.version ?? '3.7'),
        imagePullPolicy: 'Never',
        command: [...etcdCommand(set, initialCluster(set)), ...flags(set)],
        env: environment(set),
        ports: Object.entries(ETCD_PORTS).map(([name, containerPort]) => ({ name, containerPort })),
        readinessProbe: { httpGet: { path: '/health', port: 'metrics' }, periodSeconds: 1 },
        ...(leave === 'preStop' && { lifecycle: { preStop: { exec: { command: ['/bin/sh', '-ec', PRE_STOP] } } } }),
        volumeMounts: [
          { name: 'data', mountPath: ETCD_VOLUME },
          ...(tlsSecret === undefined ? [] : [{ name: 'tls', mountPath: TLS, readOnly: true }]),
        ],
      },
    ],
    volumes: [
      ...(storage === 'emptyDir' ? [{ name: 'data', emptyDir: {} }] : []),
      ...(tlsSecret === undefined ? [] : [{ name: 'tls', secret: { secretName: tlsSecret } }]),
    ],
  };
}

function flags(set: EtcdSet): readonly string[] {
  const scheme = schemeOf(set);
  const pair = ['cert-file=tls.crt', 'key-file=tls.key', 'trusted-ca-file=ca.crt'].map((flag) =>
    flag.replace('=', `=${TLS}/`),
  );
  return [
    '--name=$(POD_NAME)',
    `--data-dir=${ETCD_VOLUME}/data`,
    `--listen-client-urls=${scheme}://0.0.0.0:${ETCD_PORTS.client}`,
    `--listen-peer-urls=${peerSchemeOf(set)}://0.0.0.0:${ETCD_PORTS.peer}`,
    `--listen-metrics-urls=http://0.0.0.0:${ETCD_PORTS.metrics}`,
    `--advertise-client-urls=${scheme}://${hostOf(set, '$(POD_NAME)')}:${ETCD_PORTS.client}`,
    '--initial-advertise-peer-urls=$(PEER_URL)',
    ...(set.tlsSecret === undefined ? [] : ['--client-cert-auth', ...pair.map((flag) => `--${flag}`)]),
    ...(set.peerTls === true ? ['--peer-auto-tls'] : []),
    // The data is discarded after the run.
    '--unsafe-no-fsync',
    '--log-level=warn',
    ...(set.flags ?? []),
  ];
}

function environment(set: EtcdSet): readonly unknown[] {
  const { name, seedSet = name, start = 0, tlsSecret } = set;
  const size = initialSizeOf(set);
  const scheme = schemeOf(set);
  return [
    field('POD_NAME', 'metadata.name'),
    field('POD_NAMESPACE', 'metadata.namespace'),
    field('POD_INDEX', "metadata.labels['apps.kubernetes.io/pod-index']"),
    { name: 'PEER_URL', value: `${peerSchemeOf(set)}://${hostOf(set, '$(POD_NAME)')}:${ETCD_PORTS.peer}` },
    { name: 'INITIAL_SIZE', value: String(size === 0 ? 0 : start + size) },
    ...scriptDeclaration(set),
    // etcd refuses a setting that is given both as a flag and as a variable.
    ...(hasStartScript(set) ? [{ name: 'ETCD_INITIAL_CLUSTER', value: initialCluster(set) }] : []),
    { name: 'ETCDCTL_ENDPOINTS', value: `${scheme}://${zoneOf({ ...set, name: seedSet })}:${ETCD_PORTS.client}` },
    ...(tlsSecret === undefined
      ? []
      : [
          { name: 'ETCDCTL_CACERT', value: `${TLS}/ca.crt` },
          { name: 'ETCDCTL_CERT', value: `${TLS}/tls.crt` },
          { name: 'ETCDCTL_KEY', value: `${TLS}/tls.key` },
        ]),
  ];
}

function initialCluster(set: EtcdSet): string {
  const pods = Array.from({ length: initialSizeOf(set) }, (_, index) => `${set.name}-${(set.start ?? 0) + index}`);
  return pods.map((pod) => `${pod}=${peerSchemeOf(set)}://${hostOf(set, pod)}:${ETCD_PORTS.peer}`).join(',');
}

function initialSizeOf({ name, seedSet = name, startup, replicas, initialSize = replicas }: EtcdSet): number {
  if (seedSet !== name) return 0;
  return startup === 'listFromReplicas' ? replicas : initialSize;
}

function schemeOf({ tlsSecret }: EtcdSet): 'http' | 'https' {
  return tlsSecret === undefined ? 'http' : 'https';
}

function peerSchemeOf({ peerTls = false }: EtcdSet): 'http' | 'https' {
  return peerTls ? 'https' : 'http';
}

function hostOf(set: EtcdSet, pod: string): string {
  return `${pod}.${zoneOf(set)}`;
}

function zoneOf({ name, namespace, zone }: EtcdSet): string {
  return zone ?? `${name}.${namespace}.svc.cluster.local`;
}

function field(name: string, fieldPath: string): unknown {
  return { name, valueFrom: { fieldRef: { fieldPath } } };
}
