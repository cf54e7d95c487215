/**
 * The rqlite chart 2.0.0 with the release name `rqlite`. The only changed value is `replicaCount`. Resources, security
 * contexts and the node affinity are left out.
 *
 * Differences that the test bed forces: the test node emulates rqlite, and stores no data. The inline script starts it
 * instead of the image's entry point, and it reads `ARCD_` variables instead of the flags. It finds its peers in a list
 * rather than in SRV records, and does not step down before it stops. The probe sends no header, so with users it
 * needs one more user, `*`.
 */
import type { Manifest } from '../../testbed/kube-object.ts';
import { credentials, emulatedImages, emulator, peer, secret } from '../plugin/charts.ts';
import type { Chart } from './chart.ts';

const release = { 'app.kubernetes.io/name': 'rqlite', 'app.kubernetes.io/instance': 'rqlite' };
const labels = { ...release, 'app.kubernetes.io/component': 'voter' };
const ports = { http: 4001, raft: 4002 };
const usersFile = '/config/sensitive/users.json';

export function rqliteChart(namespace: string): Chart {
  return {
    manifests: rqliteRelease(namespace, 5),
    name: 'rqlite',
    voters: podsOf(5),
    budget: 'rqlite',
    scaleDown: { statefulSet: 'rqlite', replicas: 3, voters: 3 },
  };
}

/** `users` is config.users. The pods mount the users file, but not the Secret with the system password. */
export function rqliteRelease(namespace: string, replicas: number, users: readonly object[] = []): readonly Manifest[] {
  const probePassword = 'canary-rqlite-probe-password';
  const allUsers = [
    { username: '*', perms: ['ready'] },
    { username: '_system_probes', password: probePassword, perms: ['ready'] },
    { username: '_system_rqlite', password: credentials.rqlite, perms: ['all'] },
    ...users,
  ];
  const peers = podsOf(replicas).map((id) => ({ id, address: `${id}.${domainOf(namespace)}:4002`, non_voter: false }));
  const named = (name: string) => ({ name, labels: { ...labels, 'app.kubernetes.io/managed-by': 'Helm' } });
  const http = { name: 'http', port: 80, targetPort: 'http' };
  const claim = {
    metadata: { name: 'storage' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '10Gi' } } },
  };
  return [
    {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name: 'rqlite' },
      spec: {
        podSelector: { matchLabels: release },
        ingress: [
          { ports: [{ port: ports.http }] },
          { ports: [{ port: ports.raft }], from: [{ podSelector: { matchLabels: release } }] },
        ],
      },
    },
    {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: named('rqlite'),
      spec: { selector: { matchLabels: labels }, maxUnavailable: Math.max(1, Math.floor((replicas - 1) / 2)) },
    },
    secret('rqlite', { 'users.json': users.length > 0 ? JSON.stringify(allUsers) : '' }),
    secret('rqlite-internal', { probePassword, rqlitePassword: credentials.rqlite }),
    secret('rqlite-extra', {}),
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: named('rqlite-peers'),
      data: {
        'voter-replica-count': String(replicas),
        'use-static-peers': 'false',
        'peers.json': JSON.stringify(peers),
      },
    },
    { apiVersion: 'v1', kind: 'Service', metadata: named('rqlite'), spec: { selector: labels, ports: [http] } },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: named('rqlite-headless'),
      spec: {
        clusterIP: 'None',
        publishNotReadyAddresses: true,
        selector: labels,
        ports: [http, { name: 'raft', port: ports.raft, targetPort: 'raft' }],
      },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: named('rqlite'),
      spec: {
        replicas,
        podManagementPolicy: 'Parallel',
        updateStrategy: { type: 'RollingUpdate' },
        selector: { matchLabels: labels },
        serviceName: 'rqlite-headless',
        template: { metadata: { labels }, spec: podSpec(namespace, replicas, users.length > 0) },
        volumeClaimTemplates: [claim],
      },
    },
  ];
}

function podSpec(namespace: string, replicas: number, hasUsers: boolean): object {
  const fromPeers = (key: string) => ({ configMapKeyRef: { name: 'rqlite-peers', key } });
  const ofTestNode = {
    ...peer('rqlite', domainOf(namespace), replicas, ports.raft),
    ...emulator('/rqlite', ports.http, ports.raft),
    ARCD_LEAVE: 'none',
    ARCD_RQLITE_RELEASE: 'v9.1.3',
    ...(hasUsers && { ARCD_USERS: usersFile }),
  };
  const container = {
    name: 'rqlite',
    image: emulatedImages.rqlite,
    command: ['/bin/sh', '-c'],
    args: [
      'exec arcd',
      ...(hasUsers ? [`-auth=${usersFile}`, '-join-as=_system_rqlite'] : []),
      '-disco-mode=dns-srv',
      '-disco-config={"name":"rqlite-headless","service":"raft"}',
      '-bootstrap-expect=$(RQLITE_VOTER_REPLICA_COUNT)',
      '-join-interval=1s',
      '-join-attempts=120',
      '-raft-shutdown-stepdown',
      '-fk=true',
    ],
    ports: Object.entries(ports).map(([name, containerPort]) => ({ name, containerPort })),
    env: [
      { name: 'DATA_DIR', value: '/rqlite' },
      { name: 'RQLITE_USE_STATIC_PEERS', valueFrom: fromPeers('use-static-peers') },
      { name: 'RQLITE_VOTER_REPLICA_COUNT', valueFrom: fromPeers('voter-replica-count') },
      { name: 'POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
      { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
      ...Object.entries(ofTestNode).map(([name, value]) => ({ name, value })),
    ],
    readinessProbe: {
      httpGet: { path: '/readyz', port: 'http' },
      initialDelaySeconds: 3,
      periodSeconds: 5,
      timeoutSeconds: 2,
    },
    lifecycle: { preStop: { exec: { command: ['sleep', '2'] } } },
    volumeMounts: [
      { name: 'storage', mountPath: '/rqlite' },
      { name: 'secrets', mountPath: '/config/sensitive' },
      { name: 'extra', mountPath: '/config/extra' },
      { name: 'config-peers', mountPath: '/config/peers' },
    ],
  };
  return {
    automountServiceAccountToken: false,
    terminationGracePeriodSeconds: 15,
    containers: [container],
    volumes: [
      { name: 'secrets', secret: { secretName: 'rqlite' } },
      { name: 'extra', secret: { secretName: 'rqlite-extra' } },
      { name: 'config-peers', configMap: { name: 'rqlite-peers' } },
    ],
  };
}

function domainOf(namespace: string): string {
  return `rqlite-headless.${namespace}.svc.cluster.local`;
}

function podsOf(replicas: number): readonly string[] {
  return Array.from({ length: replicas }, (_, ordinal) => `rqlite-${ordinal}`);
}
