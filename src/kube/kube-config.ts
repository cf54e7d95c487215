import { statSync } from 'node:fs';

import { proxyFromEnvironment } from '../http/proxy-from-environment.ts';
import type { Environment } from '../http/proxy-from-environment.ts';
import { createClock } from '../ports/clock.ts';
import type { Launcher } from './config/credential-programs.ts';
import { KubeCredentials } from './config/credentials.ts';
import type { Authorization } from './config/credentials.ts';
import { KubeconfigError } from './config/files.ts';
import { select } from './config/select.ts';
import type { Overrides, Selected } from './config/select.ts';

export type { Authorization };

/** The address and credentials of an API server. */
export interface KubeConnection {
  /** Such as `https://10.0.0.1:443`. May have a path if the server is behind a proxy. */
  readonly server: string;
  /** The proxy URL, which may contain a password. */
  readonly proxy?: string;
  /** The namespace of the context or of the service account. */
  readonly namespace?: string;
  /** Appears in the audit log. The part before the `/` becomes the field manager. */
  readonly userAgent?: string;
  /**
   * Called before a request, unless a recent result is cached. `fresh` rereads the configuration and reruns exec
   * plugins.
   */
  readonly authorize: (fresh: boolean) => Promise<Authorization>;
}

export const serviceAccountFolder = '/var/run/secrets/kubernetes.io/serviceaccount';
/** Milliseconds that the operator gives an exec plugin. */
const programTimeout = 60_000;

/**
 * The operator's connection. Unlike kubectl, it never falls back from a kubeconfig that was named to the pod's service
 * account, which may belong to another cluster.
 */
export async function loadKubeConfig(file?: string, env: Environment = {}): Promise<KubeConnection> {
  const launcher = { env, clock: createClock(), timeout: programTimeout };
  const serviceAccount = file || env['KUBECONFIG'] ? undefined : serviceAccountFolder;
  return connect({ kubeconfig: file }, launcher, serviceAccount);
}

/**
 * Finds the API server and the credentials that kubectl would use with these flags: in `--kubeconfig`, `$KUBECONFIG`,
 * `~/.kube/config` or the folder `serviceAccount`, in that order. Errors name the field at fault.
 */
export async function connect(flags: Overrides, launcher: Launcher, serviceAccount?: string): Promise<KubeConnection> {
  try {
    return await open(flags, launcher, serviceAccount);
  } catch (error) {
    if (!(error instanceof KubeconfigError)) throw error;
    throw new KubeconfigError(`Cannot load the kubeconfig: ${error.message}`, error.missing);
  }
}

async function open(flags: Overrides, launcher: Launcher, serviceAccount: string | undefined): Promise<KubeConnection> {
  let selected = select(flags, launcher.env, serviceAccount);
  const url = parseServer(selected.cluster.server);
  const server = url.origin + url.pathname.replace(/\/+$/, '');
  const proxy = validateProxy(selected.cluster['proxy-url'] || proxyFromEnvironment(server, launcher.env));
  let credentials = new KubeCredentials(selected, url, launcher);

  const load = async (fresh: boolean): Promise<Authorization> => {
    if (fresh) {
      const { context } = selected.names;
      selected = reread(selected, () => select({ ...flags, context }, launcher.env, serviceAccount));
      credentials = new KubeCredentials(selected, url, launcher);
    }
    return credentials.authorize();
  };
  // Concurrent requests share one run of an exec plugin, and so one prompt.
  let pending: { readonly fresh: boolean; readonly result: Promise<Authorization> } | undefined;
  const authorize = async (fresh: boolean): Promise<Authorization> => {
    while (fresh && pending?.fresh === false) await Promise.allSettled([pending.result]);
    pending ??= { fresh, result: load(fresh).finally(() => (pending = undefined)) };
    return pending.result;
  };
  // Unreadable credentials are a configuration error at startup. Later they are retried.
  await authorize(false);
  const { namespace } = selected;
  return { server, ...(proxy && { proxy }), ...(namespace && { namespace }), authorize };
}

/** Keeps `known` if a file is a pipe or now names another server, whose credentials must not go to this one. */
function reread(known: Selected, read: () => Selected): Selected {
  if (!known.files.every((file) => statSync(file, { throwIfNoEntry: false })?.isFile())) return known;
  const current = read();
  return current.cluster.server === known.cluster.server ? current : known;
}

/** As in kubectl, `host:port` means plain HTTP. The error does not quote the URL, which may contain a password. */
function parseServer(server: string): URL {
  const url = URL.parse(server.includes('://') ? server : `http://${server}`);
  if (url?.protocol === 'https:' || url?.protocol === 'http:') return url;
  throw new KubeconfigError('server must be a URL such as https://10.0.0.1:6443');
}

/** The error does not quote the URL, which may contain a password. */
function validateProxy(proxy: string | undefined): string | undefined {
  if (proxy === undefined) return undefined;
  const scheme = URL.parse(proxy)?.protocol ?? '';
  if (['http:', 'https:', 'socks5:', 'socks5h:'].includes(scheme)) return proxy.replace(/^socks5h?:/i, 'socks5:');
  throw new KubeconfigError('the proxy (proxy-url, HTTPS_PROXY) must begin with http://, https:// or socks5://');
}
