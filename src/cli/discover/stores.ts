import type { StoreType } from '../../api/stores.ts';
import { natsConfigFile } from '../../controller/observe/servers.ts';
import type { Observed } from '../../membership/model/driver-fact.ts';
import { readOnlySubjects } from '../../stores/drivers.ts';
import { observeFailure } from '../../stores/nats/client.ts';
import type { Container } from '../../controller/observe/container.ts';
import { portIn } from './hints.ts';
import type { Hints } from './hints.ts';
import { natsHints } from './nats.ts';

interface Profile {
  /** `config` is the text of `configFile`, once it was read. */
  readonly hints: (container: Container, config?: string) => Hints;
  /** The path of the server's configuration file, if `hints` reads it. */
  readonly configFile?: (container: Container) => string | undefined;
  /** For stores with Vault's API: the path with which a standby is identified. Their `program` is also their CLI. */
  readonly identityPath?: string;
  /** For a store that generates a token when it is given none: what precedes it in the log, and the page about it. */
  readonly loggedToken?: { readonly label: string; readonly page: string };
  /** For a store with a client port. The plugin publishes to no other subjects. */
  readonly messaging?: {
    readonly readOnlySubjects: readonly string[];
    readonly observeFailure: (error: unknown) => Observed;
  };
  /** For a store that can run without Raft: what that is called, and how to enable it in the chart. */
  readonly withoutRaft?: { readonly summary?: string; readonly advice: string };
}

const withoutRaftStorage = {
  advice:
    'For a new installation, set server.ha.enabled and server.ha.raft.enabled in the chart. ' +
    'Existing data has to be migrated first.',
};

/** How each store and its charts configure a pod. */
export const profiles: Readonly<Record<StoreType, Profile>> = {
  Arc: {
    loggedToken: { label: 'Admin API token: ', page: 'docs/stores/arc.md#authentication' },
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
        peerHosts: (setting('initial-cluster') ?? '')
          .split(',')
          .flatMap((peer) => /:\/\/([^:/]+)/.exec(peer)?.[1] ?? []),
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
    identityPath: 'sys/config/state/sanitized',
    withoutRaft: withoutRaftStorage,
    hints: (container) => vaultHints(container, ['BAO', 'VAULT']),
  },
  Vault: {
    identityPath: 'sys/ha-status',
    withoutRaft: withoutRaftStorage,
    hints: (container) => vaultHints(container, ['VAULT']),
  },
  Weaviate: {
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
    hints: natsHints,
    configFile: natsConfigFile,
    messaging: { readOnlySubjects, observeFailure },
    withoutRaft: {
      summary: 'Does not run clustered JetStream.',
      advice: 'The operator manages only servers that have both JetStream and clustering.',
    },
  },
};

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
