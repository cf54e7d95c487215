/** The flags that a printed command repeats, so that it reaches what this run reached. */
import type { RaftClusterSpec } from '../../api/raftcluster.ts';
import type { SecretFlag, StoreFlags } from './arguments.ts';

/** The connection flags that select the cluster and the user. `--token` and `--password` are never printed. */
const repeatable = [
  'kubeconfig',
  'context',
  'cluster',
  'user',
  'server',
  'tlsServerName',
  'insecureSkipTlsVerify',
  'certificateAuthority',
  'proxyUrl',
  'clientCertificate',
  'clientKey',
  'as',
  'asUid',
  'asGroup',
  'asUserExtra',
];

/** The flags with which kubectl reaches the same cluster as this run. */
export function clusterFlags(given: Readonly<Record<string, unknown>>): readonly string[] {
  return repeatable.flatMap((name) =>
    valuesOf(given[name]).map((value) =>
      flag(name, ['server', 'proxyUrl'].includes(name) ? withoutPassword(value) : value),
    ),
  );
}

/** The arguments with which another command reaches the same store. */
export interface StoreArguments {
  readonly named: readonly string[];
  readonly flags: { readonly [Name in keyof StoreFlags]?: string | number | SecretName | undefined };
}

type SecretName = Pick<SecretFlag, 'name' | 'key'>;

/** Such as `sts/vault --token-secret=vault-operator`. They name Secrets and files, and hold no credential. */
export function storeWords({ named, flags }: StoreArguments): readonly string[] {
  const given = storeFlagNames.flatMap((name) => {
    const value = flags[name];
    return value === undefined ? [] : flag(name, typeof value === 'object' ? secretText(value) : value);
  });
  return [...named.map((name) => `sts/${name}`), ...given];
}

const storeFlagNames = [
  'store',
  'port',
  'scheme',
  'serverName',
  'memberId',
  'caSecret',
  'clientCertSecret',
  'tokenSecret',
  'tokenFile',
  'passwordSecret',
  'username',
  'apiKeySecret',
  'clientPort',
  'clientTls',
  'accountUsersSecret',
] as const satisfies readonly (keyof StoreFlags)[];

/** Leaves out the login, for a command that names another. */
export function withoutLogin({ named, flags }: StoreArguments): StoreArguments {
  const { tokenSecret: _token, tokenFile: _file, passwordSecret: _password, ...rest } = flags;
  return { named, flags: rest };
}

/** The arguments that reach a store as its RaftCluster does. A Kubernetes login has no flag, so it becomes a placeholder. */
export function storeArgumentsOf({ store, members, admin }: RaftClusterSpec): StoreArguments {
  const { port, scheme, serverName, username, nats, kubernetesAuth, clientCertificateSecretRef: certificate } = admin;
  // The plugin finds the private key that belongs to the certificate.
  const certificateKey = certificate?.certificateKey;
  const [memberId, ...otherIds] = new Set(members.map((member) => member.memberId));
  const flags = {
    store: store.type,
    port,
    scheme: scheme === 'HTTPS' ? scheme : undefined,
    serverName,
    memberId: otherIds.length === 0 && memberId !== '{pod}' ? memberId : undefined,
    caSecret: admin.caSecretRef,
    clientCertSecret: certificate && {
      name: certificate.name,
      ...(certificateKey !== undefined && { key: certificateKey }),
    },
    tokenSecret: admin.tokenSecretRef ?? (kubernetesAuth && { name: 'NAME' }),
    passwordSecret: admin.passwordSecretRef,
    username,
    apiKeySecret: admin.restApi?.apiKeySecretRef,
    clientPort: nats?.port,
    clientTls: nats?.tls,
    accountUsersSecret: nats?.accountUsersSecretRef,
  };
  return { named: members.map(({ statefulSet }) => statefulSet), flags };
}

/** `serverName` and `a` give `--server-name=a`. */
function flag(name: string, value: string | number): string {
  return `--${name.replaceAll(/[A-Z]/g, '-$&').toLowerCase()}=${value}`;
}

function secretText({ name, key }: SecretName): string {
  return key === undefined ? name : `${name}:${key}`;
}

/** One value for each time that the flag was given. */
function valuesOf(parsed: unknown): readonly string[] {
  if (typeof parsed === 'string' || typeof parsed === 'boolean') return [String(parsed)];
  if (Array.isArray(parsed)) return parsed.flatMap(valuesOf);
  return Object.entries(parsed ?? {}).flatMap(([key, values]) => valuesOf(values).map((value) => `${key}=${value}`));
}

function withoutPassword(url: string): string {
  return url.replace(/^(\w+:\/\/)?[^/]*@/, '$1');
}
