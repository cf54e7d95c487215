import { createServer } from 'node:http';
import type { IncomingMessage, Server, ServerResponse } from 'node:http';

import { FairShare } from './fair-share.ts';

export interface RequestDetails {
  /** The query string, without the `?`. */
  readonly query: string;
  /** The `Host` header. Empty if there is none. */
  readonly host: string;
}

export interface Reply {
  readonly status: number;
  /** The body. An iterable is consumed only as fast as the client reads, and yields to other work between chunks. */
  readonly text: string | AsyncIterable<string>;
  /** Headers other than Content-Length. Defaults to a plain text content type. */
  readonly headers?: Readonly<Record<string, string>>;
}

/** Milliseconds. */
const idleTimeout = 30_000;
const plainText = { 'content-type': 'text/plain; charset=utf-8' };

/**
 * Serves only GET and HEAD, on its own port. A handler error goes to `onError`, and the client gets a 500 without
 * details. The listener keeps the process alive: while the API server is unreachable no connection is open, and timers
 * do not.
 */
export class ReadOnlyServer {
  readonly #server: Server;

  /** `handler` receives the path without its query string. */
  constructor(
    handler: (path: string, details: RequestDetails) => Reply | Promise<Reply>,
    onError: (error: unknown) => void,
  ) {
    const handle = async ({ method, url = '', headers }: IncomingMessage): Promise<Reply> => {
      if (method !== 'GET' && method !== 'HEAD')
        return { status: 405, text: 'only GET and HEAD are allowed\n', headers: { ...plainText, allow: 'GET, HEAD' } };
      const [path = '', query = ''] = url.split('?', 2);
      return handler(path, { query, host: headers.host ?? '' });
    };
    this.#server = createServer((request, response) => {
      handle(request)
        .then(async (ready) => send(response, ready, request.method === 'HEAD'))
        .catch((error: unknown) => {
          onError(error);
          // Once the headers are sent, an error can only abort the response.
          if (response.headersSent) response.destroy();
          else response.writeHead(500, plainText).end('internal error\n');
        });
    }).setTimeout(idleTimeout);
  }

  /** Returns the bound port. An empty host binds all addresses, including IPv6 where available. */
  async listen({ host, port }: { readonly host: string; readonly port: number }): Promise<number> {
    await new Promise<void>((resolve, reject) => {
      this.#server.once('error', reject);
      this.#server.listen({ port, ...(host === '' ? {} : { host }) }, resolve);
    });
    const address = this.#server.address();
    return typeof address === 'object' && address !== null ? address.port : port;
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }
}

async function send(response: ServerResponse, reply: Reply, isHead: boolean): Promise<void> {
  const { status, text, headers = plainText } = reply;
  if (typeof text === 'string') {
    const body = Buffer.from(text);
    // Node.js omits the body from the response to a HEAD request.
    response.writeHead(status, { ...headers, 'content-length': body.length }).end(body);
    return;
  }
  if (isHead) return void response.writeHead(status, headers).end();
  const share = new FairShare();
  for await (const chunk of text) {
    if (!response.headersSent) response.writeHead(status, headers);
    response.write(chunk);
    await share.yieldIfDue();
    if (response.writableNeedDrain) await drained(response);
    if (response.destroyed) return;
    share.resume();
  }
  response.end();
}

/** Resolves when the client is ready for more data or has disconnected. */
async function drained(response: ServerResponse): Promise<void> {
  return new Promise((resolve) => {
    const go = (): void => {
      response.off('drain', go).off('close', go);
      resolve();
    };
    response.on('drain', go).on('close', go);
  });
}
