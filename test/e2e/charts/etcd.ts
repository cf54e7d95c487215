/**
 * Bitnami's etcd chart 12.0.20 with the release name `etcd`. The only changed value is `replicaCount`. Resources and
 * security contexts are left out.
 *
 * Differences that the test bed forces: the server is the etcd of this run, and the scripts in etcd-image stand for
 * those of the image. They neither add a member to a running cluster nor restore snapshots. Readiness waits for
 * the last start of etcd instead of for 60 s, liveness is not probed, and /tmp is not a mount. No Job runs, so the
 * journey itself does what the pre-upgrade Job does.
 */
import { generateKeyPairSync } from 'node:crypto';
import { cpSync, existsSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

import { expect } from '@jest/globals';

import type { Bed } from '../../testbed/bed.ts';
import { buildEtcd } from '../../testbed/build/etcd.ts';
import { EtcdNode } from '../../testbed/etcd-node.ts';
import type { Manifest } from '../../testbed/kube-object.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { etcdVersion } from '../harness/run/etcd-version.ts';
import { credentials, secret } from '../plugin/charts.ts';
import type { Chart } from './chart.ts';
import type { Journey } from './journey.ts';

const image = `registry.example.com/bitnami/etcd:${etcdVersion}`;
const labels = {
  'app.kubernetes.io/instance': 'etcd',
  'app.kubernetes.io/name': 'etcd',
  'app.kubernetes.io/component': 'etcd',
};
const ports = { client: 2379, peer: 2380 };
const clientCerts = '/opt/bitnami/etcd/certs/client';

export function bitnamiEtcd(namespace: string): Chart {
  return {
    manifests: bitnamiRelease(namespace, 5),
    name: 'etcd',
    voters: podsOf(5),
    budget: 'etcd',
    scaleDown: { statefulSet: 'etcd', replicas: 3, voters: 3 },
    start: async ({ user }) => addBitnamiImage(user.site.bed),
    credentials: async (journey, scan) => {
      expect(scan).toContain('Pass --use-secrets');
      await journey.until('kubectl raft scan --use-secrets', /^etcd +etcd +5 +5 +0 +2 +Healthy/m);
      return '';
    },
    data: {
      write: async (journey, key) => void (await firstNode(journey).call('/v3/kv/put', { key: btoa(key) })),
      read: async (journey) => {
        const everything = { key: btoa('\0'), range_end: btoa('\0') };
        const { kvs } = (await firstNode(journey).call('/v3/kv/range', everything)) as { kvs: { key: string }[] };
        return kvs.map(({ key }) => atob(key));
      },
    },
    // These scripts add no member. ../replace/bitnami.ts has the real run.
    withoutOperator: { replace: async (journey, command) => void (await journey.succeed(`${command} --dry-run`)) },
    steps: { scaleDown: upgradeToThreeReplicas },
  };
}

/** `helm upgrade --set replicaCount=3` also changes the peer list, so the guard has the user scale down first. */
async function upgradeToThreeReplicas(journey: Journey): Promise<void> {
  const { user, pods } = journey;
  const env = [{ name: 'ETCD_INITIAL_CLUSTER', value: peerList(user.namespace, 3) }];
  const spec = { replicas: 3, template: { spec: { containers: [{ name: 'etcd', env }] } } };
  const upgrade = `kubectl patch sts/etcd -p '${JSON.stringify({ spec })}'`;
  const refusal = await journey.until(`${upgrade} --dry-run=server 2>&1`, 'the same update starts a rollout');
  await journey.until(`${/`(kubectl scale .*?)`/.exec(refusal)?.[1]} 2>&1`, / scaled\n/);
  await user.ready('etcd', 3);
  // The RaftCluster only observes, so the pre-upgrade Job is what removes the dead voters.
  await journey.until('kubectl raft status etcd', '2 dead voters');
  for (const { id } of (await firstNode(journey).members()).slice(3)) await removeMember(journey, id);

  const before = pods.ready;
  const fewest = await pods.fewestDuring(podsOf(3), async () => {
    await journey.succeed(upgrade);
    await waitUntil('three pods with the new peer list', { timeout: 180_000, interval: 1000 }, () =>
      podsOf(3).every((pod) => ![undefined, before.get(pod)].includes(pods.ready.get(pod))),
    );
  });
  expectSafe(fewest).toBe(2);
  await journey.rolledOut();
  await journey.settled(3);
  expect(await firstNode(journey).voters()).toEqual(podsOf(3));
}

/** etcd refuses a removal until its peers have been connected for 5 s. */
async function removeMember(journey: Journey, id: string): Promise<void> {
  await waitUntil(`the removal of member ${id}`, { timeout: 60_000, interval: 1000 }, async () => {
    await firstNode(journey).call('/v3/cluster/member/remove', { ID: BigInt(`0x${id}`).toString() });
    return true;
  });
}

function firstNode({ user }: Journey): EtcdNode {
  return new EtcdNode(user.addressOf('etcd-0'), { password: credentials.etcd });
}

/** The pods of `bitnamiRelease` wait for this. */
export async function addBitnamiImage(bed: Bed): Promise<void> {
  const etcd = await buildEtcd(etcdVersion, console.error);
  const folder = bed.run.folder('bitnami-etcd');
  const entryPoint = join(folder, 'entrypoint.sh');
  if (existsSync(entryPoint)) return;
  cpSync(join(import.meta.dirname, 'etcd-image'), folder, { recursive: true });
  for (const name of ['etcd', 'etcdctl']) symlinkSync(etcd, join(folder, name));
  bed.addImages({ [image]: entryPoint });
}

/** `tlsSecret` is auth.client.existingSecret, with secureTransport, enableAuthentication and caFilename. */
export function bitnamiRelease(namespace: string, replicas: number, tlsSecret?: string): readonly Manifest[] {
  const named = (name: string) => ({ name, labels: { ...labels, 'app.kubernetes.io/managed-by': 'Helm' } });
  const selector = { matchLabels: labels };
  const service = {
    selector: labels,
    ports: Object.entries(ports).map(([name, port]) => ({ name, port, targetPort: name })),
  };
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const claim = {
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '8Gi' } } },
  };
  return [
    {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: named('etcd'),
      spec: {
        podSelector: selector,
        policyTypes: ['Ingress', 'Egress'],
        egress: [{}],
        ingress: [{ ports: Object.values(ports).map((port) => ({ port })) }],
      },
    },
    {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: named('etcd'),
      spec: { minAvailable: '51%', selector },
    },
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: named('etcd'), automountServiceAccountToken: false },
    secret('etcd', { 'etcd-root-password': credentials.etcd }),
    secret('etcd-jwt-token', { 'jwt-token.pem': privateKey.export({ type: 'pkcs1', format: 'pem' }).toString() }),
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: named('etcd-headless'),
      spec: { ...service, clusterIP: 'None', publishNotReadyAddresses: true },
    },
    { apiVersion: 'v1', kind: 'Service', metadata: named('etcd'), spec: service },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: named('etcd'),
      spec: {
        replicas,
        selector,
        serviceName: 'etcd-headless',
        podManagementPolicy: 'Parallel',
        updateStrategy: { type: 'RollingUpdate' },
        template: { metadata: { labels: named('etcd').labels }, spec: podSpec(namespace, replicas, tlsSecret) },
        volumeClaimTemplates: [claim],
      },
    },
  ];
}

function podSpec(namespace: string, replicas: number, tlsSecret: string | undefined): object {
  const healthCheck = { exec: { command: ['/opt/bitnami/scripts/etcd/healthcheck.sh'] } };
  const timing = { initialDelaySeconds: 60, timeoutSeconds: 5, failureThreshold: 5 };
  const liveness = tlsSecret === undefined ? { httpGet: { port: ports.client, path: '/livez' } } : healthCheck;
  const apart = { labelSelector: { matchLabels: labels }, topologyKey: 'kubernetes.io/hostname' };
  const container = {
    name: 'etcd',
    image,
    env: environment(namespace, replicas, tlsSecret !== undefined),
    ports: Object.entries(ports).map(([name, containerPort]) => ({ name, containerPort })),
    livenessProbe: { ...liveness, ...timing, periodSeconds: 30 },
    readinessProbe: { ...healthCheck, ...timing, periodSeconds: 10 },
    volumeMounts: [
      { name: 'empty-dir', mountPath: '/opt/bitnami/etcd/conf/', subPath: 'app-conf-dir' },
      { name: 'data', mountPath: '/bitnami/etcd' },
      { name: 'etcd-jwt-token', mountPath: '/opt/bitnami/etcd/certs/token/', readOnly: true },
      ...(tlsSecret === undefined ? [] : [{ name: 'etcd-client-certs', mountPath: `${clientCerts}/`, readOnly: true }]),
      { name: 'etcd-secrets', mountPath: '/opt/bitnami/etcd/secrets' },
    ],
  };
  return {
    automountServiceAccountToken: false,
    serviceAccountName: 'etcd',
    affinity: {
      podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm: apart }] },
    },
    containers: [container],
    volumes: [
      { name: 'empty-dir', emptyDir: {} },
      { name: 'etcd-jwt-token', secret: { secretName: 'etcd-jwt-token' } },
      ...(tlsSecret === undefined ? [] : [{ name: 'etcd-client-certs', secret: { secretName: tlsSecret } }]),
      { name: 'etcd-secrets', projected: { sources: [{ secret: { name: 'etcd' } }] } },
    ],
  };
}

function environment(namespace: string, replicas: number, isTls: boolean): readonly object[] {
  const scheme = isTls ? 'https' : 'http';
  const host = `$(MY_POD_NAME).${domainOf(namespace)}`;
  const values = {
    BITNAMI_DEBUG: 'false',
    MY_STS_NAME: 'etcd',
    ETCD_ON_K8S: 'yes',
    ETCD_START_FROM_SNAPSHOT: 'no',
    ETCD_DISASTER_RECOVERY: 'no',
    ETCD_NAME: '$(MY_POD_NAME)',
    ETCD_DATA_DIR: '/bitnami/etcd/data',
    ETCD_LOG_LEVEL: 'info',
    ALLOW_NONE_AUTHENTICATION: 'no',
    ETCD_ROOT_PASSWORD_FILE: '/opt/bitnami/etcd/secrets/etcd-root-password',
    ETCD_AUTH_TOKEN: 'jwt,priv-key=/opt/bitnami/etcd/certs/token/jwt-token.pem,sign-method=RS256,ttl=10m',
    ETCD_ADVERTISE_CLIENT_URLS: `${scheme}://${host}:2379,${scheme}://etcd.${namespace}.svc.cluster.local:2379`,
    ETCD_LISTEN_CLIENT_URLS: `${scheme}://0.0.0.0:2379`,
    ETCD_INITIAL_ADVERTISE_PEER_URLS: `http://${host}:2380`,
    ETCD_LISTEN_PEER_URLS: 'http://0.0.0.0:2380',
    ETCD_INITIAL_CLUSTER_TOKEN: 'etcd-cluster-k8s',
    ETCD_INITIAL_CLUSTER: peerList(namespace, replicas),
    ETCD_CLUSTER_DOMAIN: domainOf(namespace),
    ...(isTls && {
      ETCD_CERT_FILE: `${clientCerts}/cert.pem`,
      ETCD_KEY_FILE: `${clientCerts}/key.pem`,
      ETCD_CLIENT_CERT_AUTH: 'true',
      ETCD_TRUSTED_CA_FILE: `${clientCerts}/ca.crt`,
    }),
  };
  return [
    { name: 'MY_POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
    { name: 'MY_POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
    ...Object.entries(values).map(([name, value]) => ({ name, value })),
  ];
}

function peerList(namespace: string, replicas: number): string {
  return podsOf(replicas)
    .map((pod) => `${pod}=http://${pod}.${domainOf(namespace)}:2380`)
    .join(',');
}

function domainOf(namespace: string): string {
  return `etcd-headless.${namespace}.svc.cluster.local`;
}

function podsOf(replicas: number): readonly string[] {
  return Array.from({ length: replicas }, (_, ordinal) => `etcd-${ordinal}`);
}
