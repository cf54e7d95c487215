import { Agent, Pool, ProxyAgent, type Dispatcher } from 'undici';
import type { Connector } from './connector.ts';

/** Milliseconds that an idle connection stays open. */
const keepAliveTimeout = 10_000;

/** A dispatcher with several connections per origin, direct or through a proxy. The API server is reached this way. */
export function createAgent(connector: Connector): Dispatcher {
  const { proxy, connections, connectTimeout } = connector.options;
  const pool = { pipelining: 1, keepAliveTimeout, connections };
  if (proxy === undefined) return new Agent({ ...pool, connect: (to, callback) => connector.connect(to, callback) });
  return new ProxyAgent({
    ...pool,
    uri: proxy,
    allowH2: false,
    ...connector.proxyOptions(),
    // A proxy may accept the connection and never respond to CONNECT.
    clientFactory: (origin, options) => new Pool(origin, { ...options, headersTimeout: connectTimeout }),
  });
}
