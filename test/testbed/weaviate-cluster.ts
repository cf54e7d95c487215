import { fileURLToPath } from 'node:url';
import type { Manifest } from './kube-object.ts';

export const WEAVIATE_IMAGE = 'weaviate:1.39';

/** The ports of its chart. `data` serves the cluster API, which the members and the operator use. */
export const WEAVIATE_PORTS = { http: 8_080, gossip: 7_000, data: 7_001 } as const;

const POD = fileURLToPath(new URL('weaviate/pod.ts', import.meta.url));
const DATA = '/var/lib/weaviate';

export interface WeaviateSet {
  readonly namespace: string;
  /** The StatefulSet's name, and the prefix of its headless Service's. */
  readonly name: string;
  readonly replicas: number;
  /** The number of pods that bootstrap the cluster and vote. Later pods are non-voters. Default: `replicas`. */
  readonly voters?: number;
  /** The Secret whose keys `username` and `password` protect the cluster API. Default: no authentication. */
  readonly basicAuthSecret?: string;
}

/** A StatefulSet of real Weaviate pods and its headless Service, as its chart makes them. */
export function weaviateCluster(set: WeaviateSet): readonly Manifest[] {
  const { namespace, name, replicas } = set;
  const labels = { 'app.kubernetes.io/name': 'weaviate', app: name };
  const serviceName = `${name}-headless`;
  const claim = {
    metadata: { name: 'weaviate-data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  };
  return [
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: serviceName, namespace, labels },
      spec: {
        clusterIP: 'None',
        publishNotReadyAddresses: true,
        selector: labels,
        ports: [{ port: 80, targetPort: WEAVIATE_PORTS.gossip }],
      },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name, namespace, labels },
      spec: {
        serviceName,
        replicas,
        podManagementPolicy: 'Parallel',
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: podSpec(set, serviceName) },
        volumeClaimTemplates: [claim],
      },
    },
  ];
}

function podSpec(set: WeaviateSet, service: string): unknown {
  return {
    terminationGracePeriodSeconds: 30,
    automountServiceAccountToken: false,
    containers: [
      {
        name: 'weaviate',
        image: WEAVIATE_IMAGE,
        imagePullPolicy: 'Never',
        command: [process.execPath, POD, '--host=$(POD_IP)', `--port=${WEAVIATE_PORTS.http}`, '--scheme=http'],
        env: environment(set, service),
        ports: Object.entries(WEAVIATE_PORTS).map(([name, containerPort]) => ({ name, containerPort })),
        readinessProbe: { httpGet: { path: '/v1/.well-known/ready', port: 'http' }, periodSeconds: 1 },
        volumeMounts: [{ name: 'weaviate-data', mountPath: DATA }],
      },
    ],
  };
}

function environment({ name, namespace, replicas, voters = replicas, basicAuthSecret }: WeaviateSet, service: string) {
  const members = Array.from({ length: voters }, (_, ordinal) => `${name}-${ordinal}`);
  const values = {
    CLUSTER_JOIN: `${service}.${namespace}.svc.cluster.local`,
    CLUSTER_GOSSIP_BIND_PORT: WEAVIATE_PORTS.gossip,
    CLUSTER_DATA_BIND_PORT: WEAVIATE_PORTS.data,
    RAFT_JOIN: members.join(','),
    RAFT_BOOTSTRAP_EXPECT: voters,
    PERSISTENCE_DATA_PATH: DATA,
    DEFAULT_VECTORIZER_MODULE: 'none',
    AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED: true,
    // The operator reads shard placement from this API, and scenarios move replicas with it.
    REPLICA_MOVEMENT_ENABLED: true,
    DISABLE_TELEMETRY: true,
    // It would listen on all addresses.
    GO_PROFILING_DISABLE: true,
    LOG_LEVEL: 'warning',
  };
  const secret = (key: string) => ({ valueFrom: { secretKeyRef: { name: basicAuthSecret, key } } });
  return [
    { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
    { name: 'CLUSTER_HOSTNAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
    ...(basicAuthSecret === undefined
      ? []
      : [
          { name: 'CLUSTER_BASIC_AUTH_USERNAME', ...secret('username') },
          { name: 'CLUSTER_BASIC_AUTH_PASSWORD', ...secret('password') },
        ]),
    ...Object.entries(values).map(([key, value]) => ({ name: key, value: String(value) })),
  ];
}
