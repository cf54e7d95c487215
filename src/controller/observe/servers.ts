import type { StoreType } from '../../api/stores.ts';
import { runsEtcd } from '../../stores/etcd/startup.ts';
import { raftPathsIn } from '../../stores/vault-api/config.ts';
import type { Container } from './container.ts';

interface Server {
  /** Whether the container is a server of this store. */
  readonly matches: (container: Container) => boolean;
  /** The server's executable. */
  readonly program: string;
  /** The data directory, if a flag or variable sets it. */
  readonly dataDirectory: (container: Container) => string | undefined;
  /** The data directories that a configuration file sets. */
  readonly directoriesIn?: (config: string) => readonly string[];
  /** Where other charts than the main one mount the data volume, the most specific first. */
  readonly otherDirectories?: readonly string[];
  /** Where charts mount volumes that hold no data, such as audit logs. */
  readonly logDirectories?: readonly string[];
  /** For a store whose Raft log can be outside its data directory. */
  readonly walDirectory?: (container: Container, data: string) => string;
}

/** How to recognise each store's server among the containers of a pod, and where it keeps its data. */
export const servers: Readonly<Record<StoreType, Server>> = {
  Arc: {
    program: 'arc',
    dataDirectory: (container) => container.variable('ARC_CLUSTER_RAFT_DATA_DIR'),
    matches: ({ spec }) => spec.env.keys().some((name) => name.startsWith('ARC_CLUSTER_')),
  },
  Etcd: {
    program: 'etcd',
    dataDirectory: (container) => container.variable('ETCD_DATA_DIR'),
    matches: (container) =>
      (runsEtcd(container.spec) || isServerImage(container, 'etcd', /\bETCD_(NAME|LISTEN_)|-listen-client-urls/)) &&
      !container.runs(/(^|etcd )(gateway|grpc-proxy)\b/),
    walDirectory: (container, data) =>
      container.flag('wal-dir') ?? container.variable('ETCD_WAL_DIR') ?? `${data}/member/wal`,
  },
  Rqlite: {
    program: 'rqlited',
    dataDirectory: (container) => container.variable('DATA_DIR'),
    matches: (container) =>
      isServerImage(container, 'rqlite', /-(disco-mode|join|(raft|http)-(adv-)?addr)\b/, 'rqlited') ||
      container.runs(/\brqlited\b/),
  },
  OpenBao: {
    program: 'bao',
    dataDirectory: (container) => raftPathOf(container, ['BAO', 'VAULT']),
    directoriesIn: raftPathsIn,
    otherDirectories: ['/openbao/file'],
    logDirectories: ['/openbao/audit', '/openbao/logs'],
    matches: (container) => isVaultServer(container, /^openbao\b/, 'BAO'),
  },
  Vault: {
    program: 'vault',
    dataDirectory: (container) => raftPathOf(container, ['VAULT']),
    directoriesIn: raftPathsIn,
    // Bitnami's chart, and the data volume of the official image, which bank-vaults uses.
    otherDirectories: ['/bitnami/vault/data', '/vault/file'],
    logDirectories: ['/vault/audit', '/vault/logs'],
    matches: (container) => isVaultServer(container, /^vault(-enterprise)?$/, 'VAULT'),
  },
  Weaviate: {
    program: 'weaviate',
    dataDirectory: (container) => container.variable('PERSISTENCE_DATA_PATH'),
    matches: (container) =>
      isServerImage(container, 'weaviate', /\bCLUSTER_HOSTNAME\b/) ||
      container.spec.env.has('CLUSTER_GOSSIP_BIND_PORT'),
  },
  Nats: {
    program: 'nats-server',
    dataDirectory: natsStoreDirectory,
    // The chart's reloader has the same configuration file, but no client port.
    matches: (container) =>
      ['nats', 'nats-server'].some((image) => isServerImage(container, image, /\bSERVER_NAME\b/, 'nats-server')) ||
      (container.portNamed('nats') !== undefined && natsConfigFile(container)?.endsWith('/nats.conf') === true),
  },
};

/** A sidecar may share the server's image or variables. The server is the container that listens and starts the program. */
export function serverEvidence(type: StoreType, container: Container): number {
  return Number(container.starts(servers[type].program)) + Number(container.hasPorts);
}

export function natsConfigFile(container: Container): string | undefined {
  return container.flag('config') ?? container.flag('c');
}

export function natsStoreDirectory(container: Container): string | undefined {
  return container.flag('store_dir') ?? container.flag('sd');
}

/**
 * Whether the container has this image and is not just a client, such as a sidecar for backups. `settings` matches a flag
 * or variable that only a server has.
 */
function isServerImage(container: Container, image: string, settings: RegExp, program = image): boolean {
  const { argv, env } = container.spec;
  const isConfigured = settings.test([...argv, ...env.keys()].join(' '));
  const hasStartScript = container.runs(/\b(start|run|entrypoint|launch|bootstrap)[-\w]{0,32}\.sh\b/);
  return (
    container.image === image && (container.starts(program) || container.hasPorts || isConfigured || hasStartScript)
  );
}

/** The image's entry point writes `…_LOCAL_CONFIG` to a configuration file, which `…_RAFT_PATH` overrides. */
function raftPathOf(container: Container, prefixes: readonly string[]): string | undefined {
  const values = (name: string) => prefixes.flatMap((prefix) => container.variable(`${prefix}_${name}`) ?? []);
  return [...values('RAFT_PATH'), ...values('LOCAL_CONFIG').flatMap(raftPathsIn)][0];
}

/** Agent sidecars run the same image, with another subcommand. */
function isVaultServer(container: Container, image: RegExp, prefix: string): boolean {
  const isServer = image.test(container.image) && container.runs(/(^|\b(bao|vault) )server\b/);
  return isServer || container.variable(`${prefix}_CLUSTER_ADDR`) !== undefined;
}
