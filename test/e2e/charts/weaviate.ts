/**
 * weaviate/weaviate-helm 17.8.3 with `replicas: 3`, on the real server. It has no PodDisruptionBudget, and does not report where
 * shards are.
 *
 * The test bed forces these differences:
 * - A wrapper starts the server on the pod's address, and `CLUSTER_HOSTNAME` stands in for the pod's hostname.
 * - Telemetry and profiling are off, and the init container that changes kernel settings is left out.
 * - The Services get no load balancer, and variables that only repeat a default of the server are left out.
 */
import { join } from 'node:path';

import { expect } from '@jest/globals';

import type { Manifest } from '../../testbed/kube-object.ts';
import { requestJson } from '../../testbed/request-json.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { WEAVIATE_IMAGE } from '../../testbed/weaviate-cluster.ts';
import { WeaviateData } from '../../testbed/weaviate-data.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { credentials, secret } from '../plugin/charts.ts';
import type { Chart } from './chart.ts';
import type { Journey } from './journey.ts';

const voters = ['weaviate-0', 'weaviate-1', 'weaviate-2'];
const basicAuth = 'weaviate-cluster-api-basic-auth';

export function weaviateChart(namespace: string): Chart {
  let data: WeaviateData;
  const scaleDown = 'kubectl scale sts/weaviate --replicas=2 --dry-run=server 2>&1';
  return {
    manifests: manifests(namespace),
    name: 'weaviate',
    voters,
    scaleDown: { statefulSet: 'weaviate', replicas: 2, voters: 2 },
    start: async ({ user }) => void (data = new WeaviateData(() => user.addressOf('weaviate-0'))),
    credentials: async (journey, scan) => {
      expect(scan).toContain('--use-secrets');
      await journey.until('kubectl raft scan --use-secrets', /^weaviate .* Healthy\./m);
      return '';
    },
    data: {
      write: async (_, key) => data.writeCollection(collectionOf(key), 9),
      read: async (journey) => {
        expectSafe(await data.readBack()).toBe(data.written);
        return collectionsIn(journey);
      },
    },
    steps: {
      // The change to roll out is the one that the scale-down needs.
      rollout: async (journey) => {
        const setting = /REPLICA_MOVEMENT_ENABLED=true/;
        const refusal = await journey.until(scaleDown, setting);
        const change = `kubectl set env sts/weaviate ${setting.exec(refusal)?.[0]}`;
        await journey.replacing(voters, async () => void (await journey.succeed(change)));
        await journey.rolledOut();
      },
      scaleDown: async (journey) => {
        await journey.until(scaleDown, /weaviate-2 holds shards\. Move its replicas/);
        await waitUntil('the shards to move', { timeout: 300_000, interval: 1000 }, async () =>
          data.moveReplicas('weaviate-2', 'weaviate-0').then(() => true),
        );
        await journey.scaleDown();
      },
    },
  };
}

/** The name of a collection starts with a capital, and has no dashes. */
function collectionOf(key: string): string {
  return `K${key.replaceAll('-', '_')}`;
}

async function collectionsIn({ user }: Journey): Promise<readonly string[]> {
  const schema = await requestJson(`http://${user.addressOf('weaviate-0')}:8080`, 'GET', '/v1/schema');
  const { classes } = schema as { readonly classes: readonly { readonly class: string }[] };
  return classes.map((each) => each.class.slice(1).replaceAll('_', '-'));
}

function manifests(namespace: string): readonly Manifest[] {
  const selector = { app: 'weaviate' };
  const labels = { ...selector, 'app.kubernetes.io/name': 'weaviate' };
  const service = (name: string, port: number, targetPort: number, spec: object): Manifest => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, labels },
    spec: { selector, ports: [{ port, targetPort }], ...spec },
  });
  const config = JSON.stringify({
    authentication: { anonymous_access: { enabled: true } },
    query_defaults: { limit: 100 },
  });
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '32Gi' } } };
  const podAffinityTerm = { labelSelector: { matchLabels: selector }, topologyKey: 'kubernetes.io/hostname' };
  const spec = {
    affinity: {
      podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm }] },
    },
    terminationGracePeriodSeconds: 600,
    containers: [container(namespace)],
    volumes: [{ name: 'weaviate-config', configMap: { name: 'weaviate-config' } }],
  };
  return [
    secret(basicAuth, { username: 'cluster', password: credentials.weaviate }),
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'weaviate-config' }, data: { 'conf.yaml': config } },
    service('weaviate-headless', 80, 7000, { clusterIP: 'None', publishNotReadyAddresses: true }),
    service('weaviate', 80, 8080, { type: 'LoadBalancer' }),
    service('weaviate-grpc', 50_051, 50_051, { type: 'LoadBalancer' }),
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name: 'weaviate', labels },
      spec: {
        serviceName: 'weaviate-headless',
        replicas: voters.length,
        podManagementPolicy: 'Parallel',
        updateStrategy: { type: 'RollingUpdate' },
        selector: { matchLabels: selector },
        template: { metadata: { labels }, spec },
        volumeClaimTemplates: [{ metadata: { name: 'weaviate-data' }, spec: claim }],
      },
    },
  ];
}

function container(namespace: string): object {
  const values = {
    CLUSTER_DATA_BIND_PORT: '7001',
    CLUSTER_GOSSIP_BIND_PORT: '7000',
    CLUSTER_JOIN: `weaviate-headless.${namespace}.svc.cluster.local.`,
    RAFT_JOIN: voters.join(','),
    RAFT_BOOTSTRAP_EXPECT: String(voters.length),
    RAFT_BOOTSTRAP_TIMEOUT: '600',
    PERSISTENCE_DATA_PATH: '/var/lib/weaviate',
    DEFAULT_VECTORIZER_MODULE: 'none',
    QUERY_MAXIMUM_RESULTS: '100000',
    DISABLE_TELEMETRY: 'true',
    GO_PROFILING_DISABLE: 'true',
  };
  const fields = { POD_IP: 'status.podIP', CLUSTER_HOSTNAME: 'metadata.name' };
  const probe = (check: string, initialDelaySeconds: number, failureThreshold: number) => ({
    httpGet: { path: `/v1/.well-known/${check}`, port: 8080 },
    initialDelaySeconds,
    failureThreshold,
    periodSeconds: 10,
    timeoutSeconds: 3,
  });
  const flags = { host: '$(POD_IP)', port: '8080', scheme: 'http', 'config-file': '/weaviate-config/conf.yaml' };
  return {
    name: 'weaviate',
    image: WEAVIATE_IMAGE,
    command: [process.execPath, join(import.meta.dirname, '../../testbed/weaviate/pod.ts')],
    args: [
      ...Object.entries(flags).flatMap(([flag, value]) => [`--${flag}`, value]),
      '--read-timeout=60s',
      '--write-timeout=60s',
    ],
    env: [
      ...Object.entries(fields).map(([name, fieldPath]) => ({ name, valueFrom: { fieldRef: { fieldPath } } })),
      ...['username', 'password'].map((key) => ({
        name: `CLUSTER_BASIC_AUTH_${key.toUpperCase()}`,
        valueFrom: { secretKeyRef: { name: basicAuth, key } },
      })),
      ...Object.entries(values).map(([name, value]) => ({ name, value })),
    ],
    ports: [{ containerPort: 8080 }, { name: 'grpc', containerPort: 50_051 }],
    volumeMounts: [
      { name: 'weaviate-config', mountPath: '/weaviate-config' },
      { name: 'weaviate-data', mountPath: '/var/lib/weaviate' },
    ],
    livenessProbe: probe('live', 900, 30),
    readinessProbe: probe('ready', 3, 3),
  };
}
