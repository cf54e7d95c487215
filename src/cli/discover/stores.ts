import type { StoreType } from '../../api/stores.ts';
import { runsEtcd } from '../../stores/etcd/startup.ts';
import type { Container, KeyRef, Source } from './container.ts';

/** Admin API settings derived from a container. Each list holds candidates, and the first that exists is used. */
export interface Hints {
  readonly port?: number | undefined;
  readonly isTls?: boolean | undefined;
  readonly ca?: readonly KeyRef[];
  readonly clientCertificates?: readonly { readonly cert: readonly KeyRef[]; readonly key: readonly KeyRef[] }[];
  readonly token?: readonly Source[];
  readonly password?: readonly Source[];
  readonly username?: readonly Source[];
  readonly usersFile?: UsersFile;
  readonly restPort?: number | undefined;
  /** StatefulSets of one namespace with the same value form one Raft cluster. */
  readonly cluster?: string | undefined;
  /** True if the pods join a cluster that another StatefulSet bootstraps. */
  readonly isAuxiliary?: boolean;
  /** A note for the user if a query writes to the store. */
  readonly sideEffect?: string;
}

/** A JSON list of users with their passwords. */
export interface UsersFile {
  readonly file: readonly KeyRef[];
  readonly username: string | undefined;
  /** Where a chart keeps that user's password by itself, so that a RaftCluster can refer to it. */
  readonly copyOf: (file: KeyRef) => KeyRef;
}

interface Profile {
  /** Whether the container is a server of this store. */
  readonly matches: (container: Container) => boolean;
  /** The server's executable. */
  readonly program: string;
  readonly hints: (container: Container) => Hints;
  /** The directory with the store's data. Where the pod spec cannot show it, that of its chart. */
  readonly dataDirectory: (container: Container) => string | undefined;
  /** For stores with Vault's API: the path with which a standby is identified. Their `program` is also their CLI. */
  readonly identityPath?: string;
}

/** How each store and its charts configure a pod. The first matching profile is used. */
export const profiles: Readonly<Record<StoreType, Profile>> = {
  Arc: {
    program: 'arc',
    dataDirectory: (container) => container.variable('ARC_CLUSTER_RAFT_DATA_DIR') ?? '/app/data',
    matches: ({ spec }) => spec.env.keys().some((name) => name.startsWith('ARC_CLUSTER_')),
    hints: (container) => {
      const seeds = container.variable('ARC_CLUSTER_SEEDS');
      // Every role lists the writers as its seeds.
      const writers = seeds?.includes('$') === false ? /^[^.:,]+/.exec(seeds.trim())?.[0] : undefined;
      return {
        port: portIn(container.variable('ARC_SERVER_PORT')),
        isTls: container.variable('ARC_SERVER_TLS_ENABLED') === 'true' || undefined,
        token: container.sourcesOf('ARC_AUTH_BOOTSTRAP_TOKEN'),
        cluster: writers?.replace(/-\d+$/, ''),
        isAuxiliary: (container.variable('ARC_CLUSTER_ROLE') ?? 'writer') !== 'writer',
      };
    },
  },
  Etcd: {
    program: 'etcd',
    dataDirectory: (container) => container.variable('ETCD_DATA_DIR'),
    matches: (container) =>
      (runsEtcd(container.spec) || isServerImage(container, 'etcd', /\bETCD_(NAME|LISTEN_)|-listen-client-urls/)) &&
      !container.runs(/(^|etcd )(gateway|grpc-proxy)\b/),
    hints: (container) => {
      const setting = (name: string) =>
        container.flag(name) ?? container.variable(`ETCD_${name.toUpperCase().replaceAll('-', '_')}`);
      const urls = (setting('listen-client-urls') ?? '').split(',');
      // The operator cannot reach a loopback listener.
      const url = urls.find((each) => !/\/\/(127\.|localhost|\[::1\])/.test(each)) ?? urls[0];
      const pair = (cert?: string, key?: string) => ({ cert: container.fileAt(cert), key: container.fileAt(key) });
      // A trusted CA alone makes etcd require a client certificate.
      const isMutual = setting('trusted-ca-file') !== undefined || setting('client-cert-auth') === 'true';
      return {
        ...endpointIn(url),
        ca: [container.variable('ETCDCTL_CACERT'), setting('trusted-ca-file'), setting('cert-file')].flatMap((path) =>
          container.fileAt(path),
        ),
        clientCertificates: isMutual
          ? [
              pair(container.variable('ETCDCTL_CERT'), container.variable('ETCDCTL_KEY')),
              pair(setting('cert-file'), setting('key-file')),
            ]
          : [],
        password: [
          ...container.fileAt(container.variable('ETCD_ROOT_PASSWORD_FILE')),
          ...container.sourcesOf('ETCD_ROOT_PASSWORD'),
        ],
      };
    },
  },
  Rqlite: {
    program: 'rqlited',
    dataDirectory: (container) => container.variable('DATA_DIR') ?? '/rqlite/file/data',
    matches: (container) =>
      isServerImage(container, 'rqlite', /-(disco-mode|join|(raft|http)-(adv-)?addr)\b/, 'rqlited') ||
      container.runs(/\brqlited\b/),
    hints: (container) => ({
      port: portIn(container.flag('http-addr') ?? container.variable('HTTP_ADDR')),
      isTls: container.flag('http-cert') !== undefined || undefined,
      ca: ['http-ca-cert', 'http-cert'].flatMap((flag) => container.fileAt(container.flag(flag))),
      usersFile: {
        file: container.fileAt(container.flag('auth')),
        username: container.flag('join-as'),
        copyOf: ({ name }) => ({ kind: 'Secret', name: `${name}-internal`, key: 'rqlitePassword' }),
      },
      cluster: container.flag('disco-config'),
      isAuxiliary: container.flag('raft-non-voter') === 'true',
    }),
  },
  OpenBao: {
    program: 'bao',
    dataDirectory: (container) =>
      container.variable('BAO_RAFT_PATH') ?? container.variable('VAULT_RAFT_PATH') ?? '/openbao/data',
    identityPath: 'sys/config/state/sanitized',
    matches: (container) => isVaultServer(container, /^openbao\b/, 'BAO'),
    hints: (container) => vaultHints(container, ['BAO', 'VAULT']),
  },
  Vault: {
    program: 'vault',
    dataDirectory: (container) => container.variable('VAULT_RAFT_PATH') ?? '/vault/data',
    identityPath: 'sys/ha-status',
    matches: (container) => isVaultServer(container, /^vault(-enterprise)?$/, 'VAULT'),
    hints: (container) => vaultHints(container, ['VAULT']),
  },
  Weaviate: {
    program: 'weaviate',
    dataDirectory: (container) => container.variable('PERSISTENCE_DATA_PATH') ?? '/var/lib/weaviate',
    matches: (container) =>
      isServerImage(container, 'weaviate', /\bCLUSTER_HOSTNAME\b/) ||
      container.spec.env.has('CLUSTER_GOSSIP_BIND_PORT'),
    hints: (container) => {
      const gossip = portIn(container.variable('CLUSTER_GOSSIP_BIND_PORT'));
      return {
        port: portIn(container.variable('CLUSTER_DATA_BIND_PORT')) ?? (gossip && gossip + 1),
        password: container.sourcesOf('CLUSTER_BASIC_AUTH_PASSWORD'),
        username: container.sourcesOf('CLUSTER_BASIC_AUTH_USERNAME'),
        restPort: portIn(container.flag('port')),
      };
    },
  },
  Nats: {
    program: 'nats-server',
    dataDirectory: (container) => container.flag('store_dir') ?? container.flag('sd') ?? '/data',
    matches: (container) => isServerImage(container, 'nats', /\bSERVER_NAME\b/, 'nats-server'),
    hints: (container) => ({ port: portIn(container.flag('http_port') ?? container.flag('m')) }),
  },
};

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

/** Agent sidecars run the same image, with another subcommand. */
function isVaultServer(container: Container, image: RegExp, prefix: string): boolean {
  const isServer = image.test(container.image) && container.runs(/(^|\b(bao|vault) )server\b/);
  return isServer || container.variable(`${prefix}_CLUSTER_ADDR`) !== undefined;
}

/** The listener is in a configuration file, but the charts repeat its address in variables. No chart provides a token. */
function vaultHints(container: Container, prefixes: readonly string[]): Hints {
  const variable = (name: string) => prefixes.map((prefix) => container.variable(`${prefix}_${name}`)).find(Boolean);
  return {
    ...endpointIn(variable('ADDR') ?? variable('API_ADDR')),
    ca: container.fileAt(variable('CACERT')),
    sideEffect: 'Each query renews the token, which is a write to the store.',
  };
}

function endpointIn(url: string | undefined): Pick<Hints, 'port' | 'isTls'> {
  const scheme = /^(https?):/i.exec(url?.trim() ?? '')?.[1];
  return { port: portIn(url), isTls: scheme === undefined ? undefined : scheme.toLowerCase() === 'https' };
}

/** The port of `8000`, `host:8000` or `https://host:8000/`. */
function portIn(address: string | undefined): number | undefined {
  const port = Number(/(?:^|:)(\d{1,5})\/?$/.exec(address?.trim() ?? '')?.[1]);
  return port >= 1 && port <= 65_535 ? port : undefined;
}
