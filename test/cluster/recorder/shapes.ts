import { type Behavior, type Container, probe, server, task } from './containers.ts';

// Pods with the container names, order, ports and annotations that charts and meshes give them.

export interface Shape {
  /** The port that the operator queries. */
  readonly adminPort: number;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly spec: {
    readonly initContainers?: readonly Container[];
    readonly containers: readonly Container[];
    readonly volumes?: readonly unknown[];
    readonly [field: string]: unknown;
  };
}

function probed(name: string, port: number, behavior: Behavior = {}): Container {
  return server(name, port, { readinessProbe: probe(port, '/ready'), ...behavior });
}

/** A StatefulSet written by hand, with one container. */
export function plainEtcd(store?: Behavior): Shape {
  return { adminPort: 2379, spec: { containers: [probed('etcd', 2379, store)] } };
}

/** Bitnami's etcd chart with `volumePermissions.enabled`. */
export function bitnamiEtcd(store?: Behavior, init?: Behavior): Shape {
  return withSpec(plainEtcd(store), { initContainers: [task('volume-permissions', init)] });
}

/** The NATS chart with `promExporter.enabled`. Its sidecars have no probes, and the reloader has no port. */
export function natsChart(behaviors: Partial<Record<'store' | 'reloader' | 'exporter', Behavior>>): Shape {
  const containers = [
    probed('nats', 8222, behaviors.store),
    server('reloader', 7000, { ports: [], ...behaviors.reloader }),
    server('prom-exporter', 7777, behaviors.exporter),
  ];
  return { adminPort: 8222, spec: { containers } };
}

/** The Vault chart, whose readiness probe fails while Vault is sealed. */
export function vaultChart(store?: Behavior): Shape {
  return { adminPort: 8200, spec: { containers: [probed('vault', 8200, store)] } };
}

/** Istio adds its proxy last, or as a native sidecar, and keeps the application as kubectl's default container. */
export function withIstio(shape: Shape, kind: 'ordinary' | 'native', behavior?: Behavior): Shape {
  const { containers, initContainers = [] } = shape.spec;
  const application = containers[0]?.name ?? '';
  const annotations = {
    'kubectl.kubernetes.io/default-container': application,
    'kubectl.kubernetes.io/default-logs-container': application,
    'istio.io/rev': 'default',
  };
  const [init, proxy] = [task('istio-init'), probed('istio-proxy', 15_090, behavior)];
  const spec =
    kind === 'native'
      ? { initContainers: [init, asNative(proxy, 15_090), ...initContainers] }
      : { initContainers: [...initContainers, init], containers: [...containers, proxy] };
  return { ...withSpec(shape, spec), annotations };
}

/** Linkerd adds its proxy first, where kubectl takes it for the default container, or as a native sidecar. */
export function withLinkerd(shape: Shape, kind: 'ordinary' | 'native', behavior?: Behavior): Shape {
  const { containers, initContainers = [] } = shape.spec;
  const [init, proxy] = [task('linkerd-init'), probed('linkerd-proxy', 4191, behavior)];
  const spec =
    kind === 'native'
      ? { initContainers: [init, asNative(proxy, 4191), ...initContainers] }
      : { initContainers: [...initContainers, init], containers: [proxy, ...containers] };
  return { ...withSpec(shape, spec), annotations: { 'linkerd.io/inject': 'enabled' } };
}

/** The containers after a native sidecar wait for its startup probe. */
function asNative(proxy: Container, port: number): Container {
  return { ...proxy, restartPolicy: 'Always', startupProbe: probe(port, '/live', 600) };
}

export function withSpec(shape: Shape, spec: Partial<Shape['spec']>): Shape {
  return { ...shape, spec: { ...shape.spec, ...spec } };
}
