/**
 * A release `nats` of the chart nats/nats 2.14.2, with `config.cluster.enabled` and `config.jetstream.enabled`.
 *
 * The test bed forces these differences:
 * - The image is the server of the run, and the configuration takes its two paths from variables. Names are resolved with
 *   `POD_NAMESPACE`.
 * - Only the first container runs, and only its readiness probe. The reloader is declared, so the product sees it.
 * - The Deployment `nats-box` and its Secret are left out. Tests run the same CLI on the host.
 */
import type { Manifest } from './kube-object.ts';
import { accountSettings } from './nats-accounts.ts';
import { NATS_IMAGE, NATS_PORTS, natsConfigText } from './nats-cluster.ts';

export interface NatsValues {
  /** `config.cluster.replicas`. */
  readonly replicas: number;
  /** The values of the store page for anonymous clients. By default there is no system user. */
  readonly hasSystemUser?: boolean;
  /** `podDisruptionBudget.enabled`. Default: true. */
  readonly hasBudget?: boolean;
}

const selector = {
  'app.kubernetes.io/component': 'nats',
  'app.kubernetes.io/instance': 'nats',
  'app.kubernetes.io/name': 'nats',
};
const labels = {
  ...selector,
  'app.kubernetes.io/managed-by': 'Helm',
  'app.kubernetes.io/version': '2.14.2',
  'helm.sh/chart': 'nats-2.14.2',
};
const [configFile, pidFile] = ['/etc/nats-config/nats.conf', '/var/run/nats/nats.pid'];

export function natsChart(namespace: string, values: NatsValues): readonly Manifest[] {
  const { replicas, hasSystemUser = false, hasBudget = true } = values;
  const accounts = accountSettings(hasSystemUser ? 'systemOnly' : 'none');
  const object = (apiVersion: string, kind: string, name: string, content: object) => ({
    apiVersion,
    kind,
    metadata: { name, namespace, labels },
    ...content,
  });
  const ports = Object.entries(NATS_PORTS).map(([name, port]) => ({
    name,
    port,
    targetPort: name,
    appProtocol: name === 'monitor' ? 'http' : 'tcp',
  }));
  const budget = { spec: { maxUnavailable: 1, selector: { matchLabels: selector } } };
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '10Gi' } } };
  return [
    ...(hasBudget ? [object('policy/v1', 'PodDisruptionBudget', 'nats', budget)] : []),
    object('v1', 'ConfigMap', 'nats-config', { data: { 'nats.conf': configOf(replicas, accounts.config) } }),
    object('v1', 'Service', 'nats-headless', {
      spec: { clusterIP: 'None', publishNotReadyAddresses: true, selector, ports },
    }),
    object('v1', 'Service', 'nats', { spec: { selector, ports: ports.slice(0, 1) } }),
    object('apps/v1', 'StatefulSet', 'nats', {
      spec: {
        serviceName: 'nats-headless',
        replicas,
        podManagementPolicy: 'Parallel',
        selector: { matchLabels: selector },
        template: { metadata: { labels }, spec: podSpec(accounts.env) },
        volumeClaimTemplates: [{ metadata: { name: 'nats-js' }, spec: claim }],
      },
    }),
  ];
}

function podSpec(env: readonly object[]): object {
  const field = (name: string, fieldPath: string) => ({ name, valueFrom: { fieldRef: { fieldPath } } });
  const probe = (path: string, periodSeconds: number, failureThreshold: number) => ({
    httpGet: { path, port: 'monitor' },
    initialDelaySeconds: 10,
    timeoutSeconds: 5,
    successThreshold: 1,
    periodSeconds,
    failureThreshold,
  });
  const config = { name: 'config', mountPath: '/etc/nats-config' };
  const pid = { name: 'pid', mountPath: '/var/run/nats' };
  const server = {
    name: 'nats',
    image: NATS_IMAGE,
    args: ['--config', configFile],
    env: [
      field('POD_NAME', 'metadata.name'),
      { name: 'SERVER_NAME', value: '$(POD_NAME)' },
      field('POD_NAMESPACE', 'metadata.namespace'),
      { name: 'PID_FILE', value: `"${pidFile}"` },
      { name: 'STORE_DIR', value: '"/data"' },
      ...env,
    ],
    ports: Object.entries(NATS_PORTS).map(([name, containerPort]) => ({ name, containerPort })),
    lifecycle: { preStop: { exec: { command: ['nats-server', `-sl=ldm=${pidFile}`] } } },
    startupProbe: probe('/healthz', 10, 90),
    readinessProbe: probe('/healthz?js-server-only=true', 10, 3),
    livenessProbe: probe('/healthz?js-enabled-only=true', 30, 3),
    volumeMounts: [config, pid, { name: 'nats-js', mountPath: '/data' }],
  };
  const reloader = {
    name: 'reloader',
    image: 'natsio/nats-server-config-reloader:0.23.0',
    args: ['-pid', pidFile, '-config', configFile],
    volumeMounts: [pid, config],
  };
  return {
    enableServiceLinks: false,
    shareProcessNamespace: true,
    terminationGracePeriodSeconds: 60,
    containers: [server, reloader],
    volumes: [
      { name: 'config', configMap: { name: 'nats-config' } },
      { name: 'pid', emptyDir: {} },
    ],
  };
}

function configOf(replicas: number, merged: object): string {
  const route = (ordinal: number) => `nats://nats-${ordinal}.nats-headless:${NATS_PORTS.cluster}`;
  const routes = Array.from({ length: replicas }, (_, ordinal) => route(ordinal));
  return natsConfigText({
    ...merged,
    cluster: { name: 'nats', no_advertise: true, port: NATS_PORTS.cluster, routes },
    http_port: NATS_PORTS.monitor,
    jetstream: { max_file_store: '<< 10Gi >>', max_memory_store: 0, store_dir: '<< $STORE_DIR >>' },
    lame_duck_duration: '30s',
    lame_duck_grace_period: '10s',
    pid_file: '<< $PID_FILE >>',
    port: NATS_PORTS.nats,
    server_name: '<< $SERVER_NAME >>',
  });
}
