import { type Certificate, selfSigned } from '../ports/self-signed.ts';
import type { Manifest } from './kube-object.ts';
import { accountSettings, type NatsAccounts, natsSecrets } from './nats-accounts.ts';

export const NATS_IMAGE = 'nats';

/** As in the chart. */
export const NATS_PORTS = { nats: 4_222, cluster: 6_222, monitor: 8_222 } as const;

/** The Secret with `ca.crt`, `tls.crt` and `tls.key`, and the name in that certificate. */
export const NATS_TLS = { secret: 'nats-tls', serverName: 'nats.test' } as const;

/** The test bed replaces mount paths only in variables, so the configuration refers to these. */
const PATHS = {
  PID_FILE: '/var/run/nats/nats.pid',
  STORE_DIR: '/data',
  CA_FILE: '/etc/nats-certs/nats/ca.crt',
  CERT_FILE: '/etc/nats-certs/nats/tls.crt',
  KEY_FILE: '/etc/nats-certs/nats/tls.key',
} as const;

export interface NatsSet {
  readonly namespace: string;
  readonly name: string;
  readonly replicas: number;
  /** The number of pods in the route list, which `kubectl scale` does not change. Default: `replicas`. */
  readonly routes?: number;
  /** Another StatefulSet, whose cluster these servers join. */
  readonly joins?: string;
  /** The namespace that the routes name. Default: none. */
  readonly routeNamespace?: string | undefined;
  /** Default: `named`. */
  readonly accounts?: NatsAccounts;
  /** TLS on the client port, or on the monitor port too. */
  readonly tls?: 'client' | 'both';
  readonly handshakeFirst?: boolean;
  /** Clients must present a certificate, such as the server's own. */
  readonly verifyClients?: boolean;
  /** Both default to true. */
  readonly jetStream?: boolean;
  readonly clustered?: boolean;
  readonly serverNamePrefix?: string;
  /** Settings that are added at the top level, in the server's syntax. */
  readonly extraConfig?: string;
  /** `claim` (default) keeps a PVC for each ordinal. `emptyDir` is lost with the pod. */
  readonly storage?: 'claim' | 'emptyDir';
  /** Bytes. Default: 1 GiB. */
  readonly maxFileStore?: number;
  /** Bytes, or a variable as `<< $NAME >>`. Default: 16 MiB. */
  readonly maxMemoryStore?: number | string;
  /** Repeats the addresses that `nats/main.go` binds, without which a server refuses to reload. */
  readonly isReloadable?: boolean;
  /** Adds the chart's PodDisruptionBudget. */
  readonly budget?: boolean;
}

let certificate: Certificate | undefined;

/** The certificate of every server, which is its own CA. */
export function natsCertificate(): Certificate {
  return (certificate ??= selfSigned({ name: NATS_TLS.serverName }));
}

/** A StatefulSet of real NATS pods and what they need, for scenarios. `nats-chart.ts` has the chart's defaults. */
export function natsCluster(set: NatsSet): readonly Manifest[] {
  const { namespace, name, replicas, jetStream = true } = set;
  const labels = { 'app.kubernetes.io/name': 'nats', 'app.kubernetes.io/instance': name };
  const selector = { matchLabels: labels };
  const metadata = (suffix = '') => ({ name: `${name}${suffix}`, namespace, labels });
  const { cert, key } = natsCertificate();
  const tlsSecret = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: NATS_TLS.secret, namespace },
    stringData: { 'ca.crt': cert, 'tls.crt': cert, 'tls.key': key },
  };
  const budget = {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: metadata(),
    spec: { maxUnavailable: 1, selector },
  };
  const claim = {
    metadata: { name: `${name}-js` },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  };
  return [
    ...(set.accounts === 'none' ? [] : natsSecrets(namespace)),
    ...(set.tls === undefined ? [] : [tlsSecret]),
    ...(set.budget === true ? [budget] : []),
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: metadata('-config'), data: { 'nats.conf': configOf(set) } },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: metadata('-headless'),
      spec: {
        clusterIP: 'None',
        publishNotReadyAddresses: true,
        selector: labels,
        ports: portsOf(set).map(([port, number]) => ({ name: port, port: number, targetPort: port })),
      },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: metadata(),
      spec: {
        serviceName: `${name}-headless`,
        replicas,
        podManagementPolicy: 'Parallel',
        selector,
        template: { metadata: { labels }, spec: podSpec(set) },
        volumeClaimTemplates: jetStream && set.storage !== 'emptyDir' ? [claim] : [],
      },
    },
  ];
}

function portsOf({ clustered = true }: NatsSet) {
  return Object.entries(NATS_PORTS).filter(([name]) => clustered || name !== 'cluster');
}

function podSpec(set: NatsSet): unknown {
  const { name, accounts = 'named', jetStream = true, serverNamePrefix = '', tls } = set;
  const probe = (path: string) => ({
    httpGet: { path, port: 'monitor', ...(tls === 'both' && { scheme: 'HTTPS' }) },
    timeoutSeconds: 5,
  });
  const field = (variable: string, fieldPath: string) => ({ name: variable, valueFrom: { fieldRef: { fieldPath } } });
  return {
    terminationGracePeriodSeconds: 15,
    automountServiceAccountToken: false,
    containers: [
      {
        name: 'nats',
        image: NATS_IMAGE,
        imagePullPolicy: 'Never',
        args: ['--config', '/etc/nats-config/nats.conf'],
        env: [
          field('POD_NAME', 'metadata.name'),
          field('POD_NAMESPACE', 'metadata.namespace'),
          { name: 'SERVER_NAME', value: `${serverNamePrefix}$(POD_NAME)` },
          ...Object.entries(PATHS).map(([variable, path]) => ({ name: variable, value: `"${path}"` })),
          ...(set.isReloadable ? [{ name: 'ROUTE_ADDRESS', value: `"0.0.0.0:${NATS_PORTS.cluster}"` }] : []),
          ...accountSettings(accounts).env,
        ],
        ports: portsOf(set).map(([port, containerPort]) => ({ name: port, containerPort })),
        lifecycle: { preStop: { exec: { command: ['nats-server', `-sl=ldm=${PATHS.PID_FILE}`] } } },
        startupProbe: { ...probe('/healthz'), failureThreshold: 90 },
        readinessProbe: probe('/healthz?js-server-only=true'),
        livenessProbe: probe('/healthz?js-enabled-only=true'),
        volumeMounts: [
          { name: 'config', mountPath: '/etc/nats-config' },
          { name: 'pid', mountPath: '/var/run/nats' },
          ...(jetStream ? [{ name: `${name}-js`, mountPath: PATHS.STORE_DIR }] : []),
          ...(tls === undefined ? [] : [{ name: 'nats-tls', mountPath: '/etc/nats-certs/nats' }]),
        ],
      },
    ],
    volumes: [
      { name: 'config', configMap: { name: `${name}-config` } },
      { name: 'pid', emptyDir: {} },
      ...(set.storage === 'emptyDir' ? [{ name: `${name}-js`, emptyDir: {} }] : []),
      ...(tls === undefined ? [] : [{ name: 'nats-tls', secret: { secretName: NATS_TLS.secret } }]),
    ],
  };
}

function configOf(set: NatsSet): string {
  const { replicas, routes = replicas, accounts = 'named', jetStream = true, clustered = true } = set;
  const name = set.joins ?? set.name;
  const domain = set.routeNamespace === undefined ? '' : `.${set.routeNamespace}.svc.cluster.local`;
  const route = (ordinal: number) => `nats://${name}-${ordinal}.${name}-headless${domain}:${NATS_PORTS.cluster}`;
  const bound = { host: '<< $POD_ADDRESS >>' };
  const cluster = {
    ...(set.isReloadable && { ...bound, advertise: '<< $ROUTE_ADDRESS >>' }),
    name,
    port: NATS_PORTS.cluster,
    no_advertise: true,
    routes: Array.from({ length: routes }, (_, ordinal) => route(ordinal)),
  };
  const tls = {
    cert_file: '<< $CERT_FILE >>',
    key_file: '<< $KEY_FILE >>',
    ...(set.handshakeFirst === true && { handshake_first: true }),
    ...(set.verifyClients === true && { verify: true, ca_file: '<< $CA_FILE >>' }),
  };
  const settings = {
    server_name: '<< $SERVER_NAME >>',
    // Only so that tests can choose the servers of a new stream.
    server_tags: ['<< $POD_NAME >>'],
    pid_file: '<< $PID_FILE >>',
    lame_duck_grace_period: '500ms',
    // The minimum. A server closes at least one client per second, so it exits long before.
    lame_duck_duration: '30s',
    ...(set.isReloadable && { ...bound, leafnodes: bound, websocket: bound, mqtt: bound }),
    port: NATS_PORTS.nats,
    [set.tls === 'both' ? 'https_port' : 'http_port']: NATS_PORTS.monitor,
    ...(set.tls !== undefined && { tls }),
    ...(clustered && { cluster }),
    ...(jetStream && {
      jetstream: {
        store_dir: '<< $STORE_DIR >>',
        max_file_store: set.maxFileStore ?? 2 ** 30,
        max_memory_store: set.maxMemoryStore ?? 2 ** 24,
      },
    }),
    ...accountSettings(accounts).config,
  };
  const json = natsConfigText(settings);
  return set.extraConfig === undefined ? `${json}\n` : `${json.slice(0, -2)},\n${set.extraConfig}\n}\n`;
}

/** JSON, in which the chart's `<< … >>` marks a value without quotes. */
export function natsConfigText(settings: object): string {
  return JSON.stringify(settings, undefined, 2).replaceAll(/"<< (.*?) >>"/g, '$1');
}
