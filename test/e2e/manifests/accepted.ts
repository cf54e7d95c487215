import type { Change } from './manifest.ts';
import { sets } from './manifest.ts';

/** A valid spec, and the defaults that the API server adds to it. */
export interface Accepted {
  readonly what: string;
  readonly change: Change;
  /** What the server adds besides `defaults`. */
  readonly adds?: Change;
}

/** The defaults of every stored spec. */
export const defaults: Change = {
  admin: { scheme: 'HTTP', requestTimeout: '5s', removeTimeout: '20s', pollInterval: '60s' },
  removal: { mode: 'Automatic', delay: '60s', minVoters: 1, maxPerHour: 8 },
  decommission: [],
  scaleDownGuard: 'Off',
  suspend: false,
};

const name253 = `${'a'.repeat(63)}.`.repeat(4).slice(0, 253);

export const accepted: readonly Accepted[] = [
  {
    what: 'the smallest spec',
    change: {},
    adds: { members: [{ statefulSet: 'arc-writer', memberId: '{pod}' }] },
  },
  {
    what: 'null in fields with a default',
    change: { admin: null, decommission: null, scaleDownGuard: null, suspend: null },
    adds: { ...defaults, members: [{ statefulSet: 'arc-writer', memberId: '{pod}' }] },
  },
  {
    what: 'the lower end of every range',
    change: {
      members: [{ statefulSet: 'a', memberId: '{pod}', protectedOrdinals: [] }],
      admin: { port: 1, requestTimeout: '1s', removeTimeout: '15s', pollInterval: '10s' },
      removal: { delay: '10s', minVoters: 1, maxPerHour: 1 },
      decommission: ['a'],
    },
  },
  {
    what: 'the upper end of every range',
    change: {
      members: sets(16).map(({ statefulSet }) => ({
        statefulSet: statefulSet.padEnd(52, 'x'),
        memberId: '{pod}'.padEnd(253, 'x'),
        protectedOrdinals: Array.from({ length: 64 }, (_, i) => 2 ** 31 - 1 - i),
      })),
      admin: {
        port: 65_535,
        scheme: 'HTTPS',
        caSecretRef: { name: name253, key: 'k'.repeat(253) },
        serverName: name253,
        tokenSecretRef: { name: name253, key: 'k'.repeat(253) },
        requestTimeout: '30s',
        removeTimeout: '120s',
        pollInterval: '1h',
      },
      removal: { mode: 'Observe', delay: '1h', minVoters: 15, maxPerHour: 16 },
      decommission: sets(64).map(({ statefulSet }) => statefulSet.padEnd(256, 'x')),
      scaleDownGuard: 'Enforce',
      suspend: true,
    },
  },
  {
    what: 'durations of several units',
    change: {
      members: [{ statefulSet: 'arc-writer', memberId: '{pod}' }],
      admin: { requestTimeout: '0h0m30s', removeTimeout: '1m30s', pollInterval: '59m60s' },
      removal: { delay: '3600s' },
    },
  },
  {
    what: 'HTTPS with the keys of Secrets left out',
    change: {
      members: [{ statefulSet: 'arc-writer', memberId: '{pod}' }],
      admin: { scheme: 'HTTPS', caSecretRef: { name: 'ca' }, tokenSecretRef: { name: 'token' } },
    },
    adds: { admin: { caSecretRef: { key: 'ca.crt' }, tokenSecretRef: { key: 'token' } } },
  },
  {
    what: 'etcd with every client credential',
    change: {
      store: { type: 'Etcd' },
      members: [{ statefulSet: 'etcd', memberId: '{pod}' }],
      admin: {
        scheme: 'HTTPS',
        caSecretRef: { name: 'etcd-client', key: 'ca.crt' },
        clientCertificateSecretRef: { name: 'etcd-client' },
        serverName: '{pod}.etcd.default.svc.cluster.local',
        username: 'operator',
        passwordSecretRef: { name: 'etcd-operator', key: 'secret' },
      },
    },
  },
  {
    what: 'etcd with its CA in a ConfigMap, and other keys in its Secrets',
    change: {
      store: { type: 'Etcd' },
      members: [{ statefulSet: 'etcd', memberId: '{pod}' }],
      admin: {
        scheme: 'HTTPS',
        caConfigMapRef: { name: 'trust-bundle', key: 'bundle.pem' },
        clientCertificateSecretRef: { name: 'etcd', certificateKey: 'client.pem', privateKeyKey: 'client-key.pem' },
        passwordSecretRef: { name: 'etcd', key: 'secret', usernameKey: 'user' },
      },
    },
  },
  {
    what: 'a password under its usual key',
    change: {
      store: { type: 'Etcd' },
      members: [{ statefulSet: 'etcd', memberId: '{pod}' }],
      admin: { scheme: 'HTTPS', username: 'operator', passwordSecretRef: { name: 'etcd-operator' } },
    },
    adds: { admin: { passwordSecretRef: { key: 'password' } } },
  },
  {
    what: 'rqlite as its chart installs it',
    change: {
      store: { type: 'Rqlite' },
      members: [{ statefulSet: 'rqlite', memberId: '{pod}' }],
      admin: { passwordSecretRef: { name: 'rqlite-internal', key: 'rqlitePassword' } },
    },
  },
  {
    what: 'Weaviate as its chart installs it',
    change: {
      store: { type: 'Weaviate' },
      members: [{ statefulSet: 'weaviate', memberId: '{pod}' }],
      admin: { passwordSecretRef: { name: 'weaviate-cluster-api-basic-auth', key: 'password' } },
    },
  },
  {
    what: 'replicas for the only StatefulSet',
    change: { members: [{ statefulSet: 'arc', memberId: '{pod}' }], replicas: 1 },
  },
  {
    what: 'removedMembersStayOut for the only StatefulSet',
    change: {
      store: { type: 'Etcd' },
      members: [{ statefulSet: 'etcd', memberId: '{pod}' }],
      replicas: 1,
      scaling: { removedMembersStayOut: true, addMembers: true },
    },
  },
  {
    what: 'removal of members with a lost disk',
    change: {
      store: { type: 'Etcd' },
      members: [{ statefulSet: 'etcd', memberId: '{pod}' }],
      removal: { lostDisks: 'Remove' },
    },
  },
  {
    what: 'Weaviate’s REST API, and an accepted data loss',
    change: {
      store: { type: 'Weaviate' },
      members: [{ statefulSet: 'weaviate', memberId: '{pod}' }],
      admin: { restApi: { port: 8081, apiKeySecretRef: { name: 'weaviate', key: 'apiKey' } } },
      removal: { acceptDataLoss: ['weaviate-2:0123456789abcdef'] },
    },
  },
  {
    what: 'NATS without credentials',
    change: {
      store: { type: 'Nats' },
      members: [{ statefulSet: 'nats', memberId: '{pod}' }],
      removal: { mode: 'Observe' },
    },
  },
  {
    what: 'NATS with users, and the default client port',
    change: {
      store: { type: 'Nats' },
      members: [{ statefulSet: 'nats', memberId: '{pod}' }],
      admin: {
        passwordSecretRef: { name: 'system', key: 'password' },
        nats: { accountUsersSecretRef: { name: name253 } },
      },
    },
    adds: { admin: { nats: { port: 4222 } } },
  },
  ...(
    [
      ['HTTP', 'Enabled', 1],
      ['HTTP', 'HandshakeFirst', 4222],
      ['HTTPS', 'Disabled', 65_535],
    ] as const
  ).map(([scheme, tls, port]) => ({
    what: `NATS with certificates, scheme ${scheme} and tls ${tls}`,
    change: {
      store: { type: 'Nats' },
      members: [{ statefulSet: 'nats', memberId: '{pod}' }],
      admin: {
        scheme,
        nats: { tls, port },
        caSecretRef: { name: 'tls', key: 'ca.crt' },
        serverName: '{pod}.nats-headless',
        clientCertificateSecretRef: { name: 'client' },
      },
      removal: { mode: 'Observe' },
    },
  })),
  {
    what: 'both disruption guards with spare voters',
    change: {
      members: [{ statefulSet: 'arc', memberId: '{pod}' }],
      disruptionGuard: { evictions: true, rollouts: true, spareVoters: 31, pollInterval: '1h' },
    },
  },
  {
    what: 'a disruption guard for evictions',
    change: { members: [{ statefulSet: 'arc', memberId: '{pod}' }], disruptionGuard: { evictions: true } },
    adds: { disruptionGuard: { rollouts: false, spareVoters: 0 } },
  },
  {
    what: 'a deletion guard for volumes',
    change: {
      members: [{ statefulSet: 'arc', memberId: '{pod}' }],
      deletionGuard: { volumes: true, raftCluster: true },
    },
    adds: { deletionGuard: { pods: false } },
  },
  {
    what: 'a deletion guard for pods',
    change: { members: [{ statefulSet: 'arc', memberId: '{pod}' }], deletionGuard: { pods: true, raftCluster: false } },
    adds: { deletionGuard: { volumes: false } },
  },
  {
    what: 'a Kubernetes login at the default path',
    change: {
      store: { type: 'OpenBao' },
      members: [{ statefulSet: 'openbao', memberId: '{pod}' }],
      admin: { kubernetesAuth: { role: 'r', serviceAccountRef: { name: 'a' } } },
    },
    adds: { admin: { kubernetesAuth: { mountPath: 'kubernetes' } } },
  },
  {
    what: 'a Kubernetes login at a nested path',
    change: {
      store: { type: 'OpenBao' },
      members: [{ statefulSet: 'openbao', memberId: '{pod}' }],
      admin: {
        kubernetesAuth: {
          role: 'R'.repeat(128),
          mountPath: 'authors/prod_eu-1.example',
          serviceAccountRef: { name: 'a'.repeat(253) },
        },
      },
    },
  },
  {
    what: 'replicas for one of two StatefulSets',
    change: {
      members: [
        { statefulSet: 'arc-writer', memberId: '{pod}' },
        { statefulSet: 'arc-reader', memberId: '{pod}' },
      ],
      replicas: 2 ** 31 - 1,
      scaling: { statefulSet: 'arc-reader' },
    },
  },
  {
    what: 'every placeholder, and StatefulSets with different member IDs',
    change: {
      members: [
        { statefulSet: 'a', memberId: 'x_{namespace}.{statefulSet}-{ordinal}:1@y' },
        { statefulSet: 'b', memberId: 'b-{ordinal}' },
        { statefulSet: 'c', memberId: 'c-{ordinal}' },
      ],
    },
  },
];
