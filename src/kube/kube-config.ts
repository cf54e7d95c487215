import { KubeConfig } from '@kubernetes/client-node';
import type { TlsOptions } from '../ports/http.ts';
import { proxyFromEnvironment } from '../http/proxy-from-environment.ts';
import type { Environment } from '../http/proxy-from-environment.ts';

/** Where the API server is and how to be let in. */
export interface KubeConnection {
  /** `https://10.0.0.1:443`, with a path where it stands behind a proxy. */
  readonly server: string;
  /** The proxy on the way to it; may hold a password. */
  readonly proxy?: string;
  /** The namespace of the context or of the service account. */
  readonly namespace?: string;
  /** What this process calls itself: in the audit log, and before the `/` in managed fields. */
  readonly userAgent?: string;
  /** Asked before a request unless it was a moment ago; `fresh` reads the configuration and asks plugins again, whatever is cached. */
  readonly authorize: (fresh: boolean) => Promise<Authorization>;
}

/** What lets a request in: its headers, and how its connection is made. Certificates may be renewed at any time. */
export interface Authorization {
  readonly headers: Readonly<Record<string, string>>;
  readonly tls?: TlsOptions | undefined;
}

/**
 * Finds the API server as kubectl does: `file`, else `$KUBECONFIG`, `~/.kube/config`, the service account of the pod.
 * So it does the proxy: `proxy-url`, else what `env` says. Throws an error that says what to do when there is no server,
 * or when it asks for what this client cannot do.
 */
export async function loadKubeConfig(file?: string, env: Environment = {}): Promise<KubeConnection> {
  return connectionOf(() => load(file), env);
}

/** The same for the current context of the configuration that `read` returns. */
export async function connectionOf(read: () => KubeConfig, env: Environment): Promise<KubeConnection> {
  let config = withPlainHttp(read());
  const { server, namespace, proxyUrl } = describe(config);
  const proxy = validateProxy(proxyUrl ?? proxyFromEnvironment(server, env));
  const authorize = async (fresh: boolean): Promise<Authorization> => {
    // The library caches tokens for a minute and those of a kubeconfig file for ever; only a new one forgets them.
    if (fresh) config = withPlainHttp(read());
    const filled = await options(config);
    return { headers: toHeaders(filled), tls: toTls(filled) };
  };
  // What cannot be read now is a mistake of the configuration; later it is waited for.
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

/** client-node refuses plain HTTP unless TLS verification is off; there is no TLS to verify, so it is no loss. */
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
  // What client-node makes up when it finds no configuration at all.
  if (config.currentContext === 'loaded-context' && cluster.server === 'http://localhost:8080') {
    throw new Error(
      'No API server configured: pass --kubeconfig, set KUBECONFIG, or run in a pod with a service account',
    );
  }
  // It would be in every message that names the server.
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

/** The proxy as it was given, without quoting it where it is refused: it may hold a password. */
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
  // client-node would make an agent for the proxy; its requests are not sent by it.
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
