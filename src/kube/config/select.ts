import { existsSync } from 'node:fs';
import { isIPv6 } from 'node:net';
import { platform } from 'node:os';
import { delimiter, join } from 'node:path';

import type { Environment } from '../../http/proxy-from-environment.ts';
import { clusterSchema, KubeconfigError, readField, readKubeconfigs, userSchema } from './files.ts';
import type { Cluster, KubeconfigEntry, User } from './files.ts';

/** kubectl's connection flags. An empty value overrides nothing. */
export interface Overrides {
  readonly kubeconfig?: string | undefined;
  readonly context?: string;
  readonly cluster?: string;
  readonly user?: string;
  readonly server?: string;
  readonly tlsServerName?: string;
  readonly insecureSkipTlsVerify?: boolean;
  readonly certificateAuthority?: string;
  readonly proxyUrl?: string;
  readonly disableCompression?: boolean;
  readonly clientCertificate?: string;
  readonly clientKey?: string;
  readonly token?: string;
  readonly username?: string;
  readonly password?: string;
  readonly as?: string;
  readonly asUid?: string;
  readonly asGroup?: readonly string[];
  readonly asUserExtra?: Readonly<Record<string, string[]>>;
}

/** The cluster and user that the files, the environment and the flags select. */
export interface Selected {
  readonly files: readonly string[];
  /** The flags that select the same entries again, even after the current context has changed. */
  readonly names: { readonly context: string; readonly cluster: string; readonly user: string };
  readonly cluster: Cluster;
  readonly user: User;
  readonly namespace: string;
}

/** Follows client-go's `clientcmd`. Uses the service account in the folder `serviceAccount` if no server is configured. */
export function select(flags: Overrides, env: Environment, serviceAccount: string | undefined): Selected {
  const files = kubeconfigFiles(flags, env);
  const config = readKubeconfigs(files);
  const contextName = flags.context || config['current-context'];
  const context = entry(config.contexts, contextName, 'context')?.context;
  const names = {
    context: contextName,
    cluster: flags.cluster || (context?.cluster ?? ''),
    user: flags.user || (context?.user ?? ''),
  };
  // Flags may replace an entry that the context names and the files lack.
  const hasCredentials = Boolean(flags.token || flags.clientCertificate || flags.username);
  const cluster = entry(config.clusters, names.cluster, 'cluster', !flags.cluster && Boolean(flags.server))?.cluster;
  const server = flags.server || cluster?.server || env['KUBERNETES_MASTER'] || '';
  const isAnonymous = !/^https:/i.test(server);
  const user = entry(config.users, names.user, 'user', !flags.user && (hasCredentials || isAnonymous))?.user;
  const pod = server === '' && serviceAccount !== undefined ? inCluster(env, serviceAccount) : undefined;
  if (server === '' && !pod) throw whyNoServer(files, contextName);
  return {
    files,
    names,
    cluster: overrideCluster(pod?.cluster ?? { ...(cluster ?? clusterSchema.parse({})), server }, flags),
    user: overrideUser((pod && !flags.token ? pod.user : user) ?? userSchema.parse({}), flags),
    namespace: context?.namespace || (pod?.namespace ?? ''),
  };
}

export function kubeconfigFiles(
  { kubeconfig }: Overrides,
  env: Environment,
  system: NodeJS.Platform = platform(),
): readonly string[] {
  if (kubeconfig) return [kubeconfig];
  if (env['KUBECONFIG']) return env['KUBECONFIG'].split(delimiter).filter((file) => existsSync(file));
  const homes = system === 'win32' ? windowsHomes(env) : [env['HOME'] ?? ''];
  const found = homes.map((home) => join(home, '.kube', 'config')).find((file) => existsSync(file));
  return found === undefined ? [] : [found];
}

/** In the order in which client-go searches them for a kubeconfig. */
function windowsHomes({ HOME, HOMEDRIVE, HOMEPATH, USERPROFILE }: Environment): readonly string[] {
  return [HOME, HOMEDRIVE && HOMEPATH && HOMEDRIVE + HOMEPATH, USERPROFILE].flatMap((home) => home || []);
}

function entry<T extends { readonly name: string }>(
  list: readonly T[],
  name: string,
  kind: KubeconfigEntry,
  mayLack = false,
) {
  const found = list.find((each) => each.name === name);
  if (found || name === '' || mayLack) return found;
  throw new KubeconfigError(`it has no ${kind} "${name}"`, kind);
}

function whyNoServer(files: readonly string[], context: string): KubeconfigError {
  if (context !== '') return new KubeconfigError(`context "${context}" has no cluster with a server`);
  return files.length > 0
    ? new KubeconfigError('it has no current-context', 'current-context')
    : new KubeconfigError(
        'no file was found. Pass --kubeconfig, set KUBECONFIG, or run in a pod with a service account',
      );
}

function inCluster(env: Environment, folder: string) {
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = env;
  const [tokenFile, namespaceFile] = [join(folder, 'token'), join(folder, 'namespace')];
  if (!host || !port || !existsSync(tokenFile)) return undefined;
  const server = `https://${isIPv6(host) ? `[${host}]` : host}:${port}`;
  return {
    cluster: clusterSchema.parse({ server, 'certificate-authority': join(folder, 'ca.crt') }),
    user: userSchema.parse({ tokenFile }),
    namespace: env['POD_NAMESPACE'] || (existsSync(namespaceFile) ? readField(namespaceFile, 'namespace').trim() : ''),
  };
}

function overrideCluster(cluster: Cluster, flags: Overrides): Cluster {
  const { insecureSkipTlsVerify = false, certificateAuthority = '' } = flags;
  return {
    ...cluster,
    server: flags.server || cluster.server,
    'tls-server-name': flags.tlsServerName || (flags.server ? '' : cluster['tls-server-name']),
    'proxy-url': flags.proxyUrl || cluster['proxy-url'],
    'disable-compression': flags.disableCompression === true || cluster['disable-compression'],
    ...((insecureSkipTlsVerify || certificateAuthority !== '') && {
      'insecure-skip-tls-verify': insecureSkipTlsVerify,
      'certificate-authority': certificateAuthority,
      'certificate-authority-data': '',
    }),
  };
}

function overrideUser(user: User, flags: Overrides): User {
  return {
    ...user,
    ...(flags.clientCertificate && { 'client-certificate': flags.clientCertificate, 'client-certificate-data': '' }),
    ...(flags.clientKey && { 'client-key': flags.clientKey, 'client-key-data': '' }),
    token: flags.token || user.token,
    username: flags.username || user.username,
    password: flags.password || user.password,
    as: flags.as || user.as,
    'as-uid': flags.asUid || user['as-uid'],
    'as-groups': [...(flags.asGroup ?? user['as-groups'])],
    'as-user-extra': { ...user['as-user-extra'], ...flags.asUserExtra },
  };
}
