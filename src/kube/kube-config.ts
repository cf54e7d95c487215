import { KubeConfig } from '@kubernetes/client-node';
import type { TlsOptions } from '../ports/http.ts';
import { proxyFromEnvironment } from '../http/proxy-from-environment.ts';
import type { Environment } from '../http/proxy-from-environment.ts';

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

/** The headers and TLS options that authenticate a request. Certificates may be renewed at any time. */
export interface Authorization {
  readonly headers: Readonly<Record<string, string>>;
  readonly tls?: TlsOptions | undefined;
}

/**
 * Finds the API server as kubectl does: in `file`, `$KUBECONFIG`, `~/.kube/config` or the pod's service account, in
 * that order. The proxy comes from `proxy-url`, or else from `env`. Throws an error with the remedy if no server is
 * configured or the configuration is unsupported.
 */
export async function loadKubeConfig(file?: string, env: Environment = {}): Promise<KubeConnection> {
  return connectionOf(() => load(file), env);
}

/** Like `loadKubeConfig`, for the current context of the configuration that `read` returns. */
export async function connectionOf(read: () => KubeConfig, env: Environment): Promise<KubeConnection> {
  let config = withPlainHttp(read());
  const { server, namespace, proxyUrl } = describe(config);
  const proxy = validateProxy(proxyUrl ?? proxyFromEnvironment(server, env));
  const authorize = async (fresh: boolean): Promise<Authorization> => {
    // client-node caches tokens for a minute, and those in a kubeconfig indefinitely. Only a new instance drops them.
    if (fresh) config = withPlainHttp(read());
    const filled = await options(config);
    return { headers: toHeaders(filled), tls: toTls(filled) };
  };
  // Unreadable credentials are a configuration error at startup. Later they are retried.
  await authorize(false);
  return { server, ...(proxy && { proxy }), ...(namespace !== undefined && { namespace }), authorize };
}

/** The part of the options of `node:https` that client-node fills in. */
interface Options {
  readonly ca?: string | Buffer;
  readonly cert?: string | Buffer;
  readonly key?: string | Buffer;
  readonly servername?: string;
  readonly rejectUnauthorized?: boolean;
  readonly auth?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

function load(file: string | undefined): KubeConfig {
  const config = new KubeConfig();
  if (file === undefined) config.loadFromDefault();
  else config.loadFromFile(file);
  return config;
}

/**
 * client-node refuses plain HTTP unless TLS verification is off. That is harmless, because there is no TLS to verify.
 */
function withPlainHttp(config: KubeConfig): KubeConfig {
  config.clusters = config.clusters.map((cluster) =>
    cluster.server.startsWith('http:') ? { ...cluster, skipTLSVerify: true } : cluster,
  );
  return config;
}

function describe(config: KubeConfig): {
  server: string;
  namespace: string | undefined;
  proxyUrl: string | undefined;
} {
  const cluster = config.getCurrentCluster();
  if (cluster === null) throw new Error(`kubeconfig: context "${config.currentContext}" has no cluster`);
  // client-node falls back to these values if it finds no configuration.
  if (config.currentContext === 'loaded-context' && cluster.server === 'http://localhost:8080') {
    throw new Error(
      'No API server configured: pass --kubeconfig, set KUBECONFIG, or run in a pod with a service account',
    );
  }
  // The credentials would appear in every message that names the server.
  if (/^[^/]*\/\/[^/]*@/.test(cluster.server)) {
    throw new Error(
      'kubeconfig: the server URL contains a username or password: move the credentials to the users section',
    );
  }
  return {
    server: cluster.server,
    namespace: config.getContextObject(config.currentContext)?.namespace,
    proxyUrl: cluster.proxyUrl || undefined,
  };
}

/** The error does not quote the URL, which may contain a password. */
function validateProxy(proxy: string | undefined): string | undefined {
  if (proxy === undefined) return undefined;
  const scheme = URL.canParse(proxy) ? new URL(proxy).protocol : '';
  if (['http:', 'https:', 'socks5:', 'socks5h:'].includes(scheme)) return proxy.replace(/^socks5h:/i, 'socks5:');
  throw new Error(
    'The proxy for the API server (proxy-url, HTTPS_PROXY) must begin with http://, https:// or socks5://',
  );
}

async function options(config: KubeConfig): Promise<Options> {
  const filled: object = {};
  // client-node would create a proxy agent, but it does not send the requests.
  for (const cluster of config.clusters) Reflect.deleteProperty(cluster, 'proxyUrl');
  await config.applyToHTTPSOptions(filled);
  return filled;
}

function toTls({ ca, cert, key, servername, rejectUnauthorized }: Options): TlsOptions | undefined {
  const tls = {
    ...(ca === undefined ? {} : { ca: ca.toString() }),
    ...(cert === undefined ? {} : { cert: cert.toString() }),
    ...(key === undefined ? {} : { key: key.toString() }),
    ...(servername === undefined ? {} : { serverName: servername }),
    ...(rejectUnauthorized === false ? { insecureSkipVerify: true } : {}),
  };
  return Object.keys(tls).length === 0 ? undefined : tls;
}

function toHeaders({ auth, headers = {} }: Options): Record<string, string> {
  const basic: [string, string][] =
    auth === undefined ? [] : [['authorization', `Basic ${Buffer.from(auth).toString('base64')}`]];
  // A token file may end in a newline, which no header may contain.
  const given = Object.entries(headers).map(([name, value]): [string, string] => [name.toLowerCase(), value.trim()]);
  return Object.fromEntries([...basic, ...given]);
}
