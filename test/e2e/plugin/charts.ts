/**
 * Pod templates that configure each store the way its Helm chart does: the same names, variables, flags and Secrets.
 * Where the test node stands in for the store, it takes its own settings from `ARCD_` variables, which the plugin ignores.
 */
import type { Manifest } from '../../testbed/kube-object.ts';
import type { Variables } from './shell.ts';

export const emulatedImages = {
  rqlite: 'registry.example.com/rqlite/rqlite:10.2.7',
  openbao: 'registry.example.com/openbao/openbao:2.6.2',
} as const;

export const credentials = {
  etcd: 'canary/etcd+root=password',
  rqlite: 'canary-rqlite-system-password',
  openbao: 'canary-openbao-token-0123456789',
  weaviate: 'canary-weaviate-cluster-password',
} as const;

export function secret(name: string, stringData: Variables): Manifest {
  return { apiVersion: 'v1', kind: 'Secret', metadata: { name }, stringData };
}

interface Template {
  readonly name: string;
  readonly service: string;
  readonly replicas: number;
  readonly image: string;
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly values: Variables;
  /** Variables from Secrets, as `[secret, key]`. */
  readonly fromSecrets?: Readonly<Record<string, readonly [string, string]>>;
  /** Secrets by mount path. */
  readonly mounts?: Variables;
  readonly data: string;
  readonly probe: { readonly path: string; readonly port: number; readonly scheme?: string };
}

/** OpenBao's chart with Raft storage. It provides no token: Secret `openbao-operator` is the user's. */
export function openBaoChart(namespace: string, replicas: number): readonly Manifest[] {
  return [
    secret('openbao-operator', { token: credentials.openbao }),
    ...workload({
      name: 'openbao',
      service: 'openbao-internal',
      replicas,
      image: emulatedImages.openbao,
      command: ['/bin/sh', '-ec'],
      args: [`ARC_AUTH_BOOTSTRAP_TOKEN=${credentials.openbao} exec arcd # bao server -config=/tmp/storageconfig.hcl`],
      values: {
        // Without a read token, the test node would let a request without any token read.
        ARCD_READ_TOKEN: 'unused',
        BAO_ADDR: 'http://127.0.0.1:8200',
        BAO_API_ADDR: 'http://$(POD_IP):8200',
        BAO_CLUSTER_ADDR: 'https://$(POD_NAME).openbao-internal:8201',
        ...peer('openbao', `openbao-internal.${namespace}.svc.cluster.local`, replicas, 8201),
        ...emulator('/openbao/data', 8200, 8201),
      },
      data: '/openbao/data',
      probe: { path: '/v1/sys/health?standbyok=true', port: 8200 },
    }),
  ];
}

export function emulator(data: string, http: number, raft: number): Variables {
  return {
    ARCD_DATA_DIR: data,
    ARCD_HTTP_ADDR: `$(POD_IP):${http}`,
    ARCD_RAFT_ADDR: `$(POD_IP):${raft}`,
    ARCD_COORDINATOR_ADDR: '$(POD_IP):9100',
    ARCD_COMMIT_TIMEOUT: '250ms',
  };
}

export function peer(store: string, domain: string, replicas: number, raft: number): Variables {
  return {
    ARCD_STORE: store,
    ARCD_NODE_ID: '$(POD_NAME)',
    ARCD_RAFT_ADVERTISE: `$(POD_NAME).${domain}:${raft}`,
    ARCD_SEEDS: Array.from({ length: replicas }, (_, ordinal) => `${store}-${ordinal}.${domain}:9100`).join(','),
    ARCD_BOOTSTRAP_EXPECT: String(replicas),
  };
}

function workload(template: Template): readonly Manifest[] {
  const {
    name,
    service,
    replicas,
    image,
    command,
    args,
    values,
    fromSecrets = {},
    mounts = {},
    data,
    probe,
  } = template;
  const labels = { app: name };
  const fields = {
    POD_NAME: 'metadata.name',
    POD_IP: 'status.podIP',
    POD_INDEX: "metadata.labels['apps.kubernetes.io/pod-index']",
  };
  const env = [
    ...Object.entries(fields).map(([key, fieldPath]) => ({ name: key, valueFrom: { fieldRef: { fieldPath } } })),
    ...Object.entries(fromSecrets).map(([variable, [from, key]]) => ({
      name: variable,
      valueFrom: { secretKeyRef: { name: from, key } },
    })),
    ...Object.entries(values).map(([key, value]) => ({ name: key, value })),
  ];
  const volumeMounts = Object.entries({ ...mounts, [data]: 'data' }).map(([mountPath, volume]) => ({
    name: volume,
    mountPath,
  }));
  const spec = {
    automountServiceAccountToken: false,
    containers: [{ name: 'server', image, command, args, env, volumeMounts, readinessProbe: { httpGet: probe } }],
    volumes: [
      { name: 'data', emptyDir: {} },
      ...Object.values(mounts).map((secretName) => ({ name: secretName, secret: { secretName } })),
    ],
  };
  return [
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: service },
      spec: { clusterIP: 'None', publishNotReadyAddresses: true, selector: labels },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name },
      spec: {
        serviceName: service,
        replicas,
        podManagementPolicy: 'Parallel',
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec },
      },
    },
  ];
}
