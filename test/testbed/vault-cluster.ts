import { join, resolve } from 'node:path';
import type { Manifest } from './kube-object.ts';

export const VAULT_IMAGE = 'vault';

/** As in the chart. `front` is a plain HTTP proxy to `api` that logs requests and injects removal faults. */
export const VAULT_PORTS = { api: 8_200, cluster: 8_201, front: 18_200 } as const;

const DATA = '/vault/data';

export interface VaultSet {
  readonly namespace: string;
  readonly name: string;
  readonly replicas: number;
  /** The chart's `server.ha.raft.setNodeId`. Default: random UUIDs. */
  readonly setNodeId?: boolean;
  /** A folder with `tls.crt`, `tls.key` and `ca.crt`, which a test may rewrite before a reload. Default: plain HTTP. */
  readonly tlsFolder?: string;
  /** The host that all pods advertise in `api_addr`, as with a Service. Default: each pod's IP. */
  readonly apiHost?: string;
  /** Extra settings, at the top level and for the listener. */
  readonly config?: Readonly<Record<string, unknown>>;
  readonly listener?: Readonly<Record<string, unknown>>;
}

/** An entry of `sys/storage/raft/configuration`. */
export interface VaultServer {
  readonly node_id: string;
  readonly address: string;
  readonly leader: boolean;
  readonly voter: boolean;
}

/** The pod in a cluster address, with or without a scheme. */
export function nameIn(address: string): string {
  return address.replace(/^\w+:\/\//, '').replace(/\..*/, '');
}

/** A StatefulSet of real Vault pods and its headless Service, as the official chart makes them, with `retry_join`. */
export function vaultCluster(set: VaultSet): readonly Manifest[] {
  const { namespace, name, replicas } = set;
  const labels = { 'app.kubernetes.io/name': 'vault', app: name };
  const serviceName = `${name}-internal`;
  const claim = {
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  };
  return [
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: serviceName, namespace, labels },
      spec: { clusterIP: 'None', publishNotReadyAddresses: true, selector: labels, ports: [{ port: VAULT_PORTS.api }] },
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

function podSpec(set: VaultSet, service: string): unknown {
  const scheme = set.tlsFolder === undefined ? 'http' : 'https';
  const named = process.env['VAULT_BINARY'];
  const field = (name: string, fieldPath: string) => ({ name, valueFrom: { fieldRef: { fieldPath } } });
  const values = {
    VAULT_BINARY: named ? resolve(named) : 'vault',
    VAULT_ADDR: `${scheme}://127.0.0.1:${VAULT_PORTS.api}`,
    VAULT_API_ADDR: `${scheme}://${set.apiHost ?? '$(POD_IP)'}:${VAULT_PORTS.api}`,
    VAULT_CLUSTER_ADDR: `https://$(HOSTNAME).${service}:${VAULT_PORTS.cluster}`,
    VAULT_RAFT_PATH: DATA,
    VAULT_CONFIG: JSON.stringify(configOf(set, scheme, service)),
    ...(set.setNodeId === true && { VAULT_RAFT_NODE_ID: '$(HOSTNAME)' }),
  };
  const folder = join(import.meta.dirname, 'vault');
  // As in the chart, a pod is Ready once it is unsealed.
  const httpGet = { path: '/v1/sys/health?standbyok=true&haunhealthycode=204', scheme: scheme.toUpperCase() };
  return {
    terminationGracePeriodSeconds: 10,
    automountServiceAccountToken: false,
    containers: [
      {
        name: 'vault',
        image: VAULT_IMAGE,
        imagePullPolicy: 'Never',
        command: ['sh', join(folder, 'start.sh'), process.execPath, join(folder, 'sidecar.ts')],
        env: [
          field('POD_IP', 'status.podIP'),
          field('POD_NAMESPACE', 'metadata.namespace'),
          field('HOSTNAME', 'metadata.name'),
          ...Object.entries(values).map(([name, value]) => ({ name, value })),
        ],
        readinessProbe: { httpGet: { ...httpGet, port: VAULT_PORTS.api }, periodSeconds: 1 },
        volumeMounts: [{ name: 'data', mountPath: DATA }],
      },
    ],
  };
}

function configOf(
  { name, namespace, tlsFolder, config, listener }: VaultSet,
  scheme: string,
  service: string,
): unknown {
  const tls =
    tlsFolder === undefined
      ? { tls_disable: true }
      : { tls_cert_file: join(tlsFolder, 'tls.crt'), tls_key_file: join(tlsFolder, 'tls.key') };
  const addresses = { address: `0.0.0.0:${VAULT_PORTS.api}`, cluster_address: `0.0.0.0:${VAULT_PORTS.cluster}` };
  const retry_join = [0, 1].map((ordinal) => ({
    leader_api_addr: `${scheme}://${name}-${ordinal}.${service}.${namespace}.svc.cluster.local:${VAULT_PORTS.api}`,
    ...(tlsFolder !== undefined && { leader_ca_cert_file: join(tlsFolder, 'ca.crt') }),
  }));
  return {
    disable_mlock: true,
    listener: [{ tcp: { ...addresses, ...tls, ...listener } }],
    // Raft's timeouts are the defaults. Only the promotion of new nodes is faster.
    storage: { raft: { retry_join, autopilot_reconcile_interval: '1s', autopilot_update_interval: '1s' } },
    ...config,
  };
}
