/** A pod template and a configuration file with the names, ports, probes and mounts of the official NATS chart. */

export interface ChartValues {
  readonly clientPort?: number;
  readonly monitorPort?: number;
  readonly isMonitorTls?: boolean;
  /** Enables TLS on the client port with the Secret `nats-tls`. Merged into the `tls` block. */
  readonly tls?: object;
  readonly serverNamePrefix?: string;
  /** Merged into the configuration. */
  readonly merge?: object;
}

const [configFile, certificates] = ['/etc/nats-config/nats.conf', '/etc/nats-certs/nats'];

/** The server, then its two sidecars. */
export function chartPod(values: ChartValues = {}) {
  const { clientPort = 4222, monitorPort = 8222, isMonitorTls, tls, serverNamePrefix = '' } = values;
  const mounts = [
    { name: 'config', mountPath: '/etc/nats-config' },
    ...(tls ? [{ name: 'nats-tls', mountPath: certificates }] : []),
  ];
  const probe = { path: '/healthz?js-server-only=true', port: 'monitor', ...(isMonitorTls && { scheme: 'HTTPS' }) };
  const server = {
    name: 'nats',
    image: 'nats:2.15.3-alpine',
    args: ['--config', configFile],
    env: [
      { name: 'POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
      { name: 'SERVER_NAME', value: `${serverNamePrefix}$(POD_NAME)` },
    ],
    ports: [
      { name: 'nats', containerPort: clientPort },
      { name: 'cluster', containerPort: 6222 },
      { name: 'monitor', containerPort: monitorPort },
    ],
    readinessProbe: { httpGet: probe },
    volumeMounts: [...mounts, { name: 'nats-js', mountPath: '/data' }],
  };
  const reloader = {
    name: 'reloader',
    image: 'natsio/nats-server-config-reloader:0.23.0',
    args: ['-pid', '/var/run/nats/nats.pid', '-config', configFile],
    volumeMounts: mounts,
  };
  const exporter = {
    name: 'prom-exporter',
    image: 'natsio/prometheus-nats-exporter:0.20.1',
    args: ['-port=7777', '-prefix=nats', '-jsz=all', `http://localhost:${monitorPort}/`],
    ports: [{ name: 'prom-metrics', containerPort: 7777 }],
  };
  const volumes = [
    { name: 'config', configMap: { name: 'nats-config' } },
    ...(tls ? [{ name: 'nats-tls', secret: { secretName: 'nats-tls' } }] : []),
  ];
  return { containers: [server, reloader, exporter] as const, volumes };
}

/** The data of ConfigMap `nats-config`: JSON, except for variables and sizes, which have no quotes. */
export function chartConfig({ clientPort = 4222, monitorPort = 8222, isMonitorTls, tls, merge }: ChartValues = {}) {
  const config = {
    cluster: { name: 'nats', port: 6222, routes: ['nats://nats-0.nats-headless:6222'] },
    [isMonitorTls === true ? 'https_port' : 'http_port']: monitorPort,
    jetstream: { max_file_store: '<< 10Gi >>', max_memory_store: 0, store_dir: '/data' },
    port: clientPort,
    server_name: '<< $SERVER_NAME >>',
    tls: tls && { cert_file: `${certificates}/tls.crt`, key_file: `${certificates}/tls.key`, ...tls },
    ...merge,
  };
  return { 'nats.conf': JSON.stringify(config, undefined, 2).replaceAll(/"<< (.*?) >>"/g, '$1') };
}
