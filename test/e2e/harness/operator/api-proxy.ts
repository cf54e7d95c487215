import { createServer } from 'node:http';
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { request as httpsRequest } from 'node:https';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';

import type { KubeAccess } from '../../../testbed/kube-connection.ts';

/** A write request from the operator to the API server. */
export interface Write {
  readonly method: string;
  readonly path: string;
  readonly body: unknown;
}

interface Interceptor {
  readonly matches: (write: Write) => boolean;
  /** What is held back: the request to the server, or the response to the operator. */
  readonly withholds: 'request' | 'response';
  readonly onHeld: (held: Held) => void;
}

/** An intercepted write. */
export interface Held {
  /** Forwards the request or response that was held back. */
  readonly release: () => void;
}

/**
 * A proxy between one operator and the API server, so that a test can kill or freeze the operator in the middle of a
 * write.
 */
export class ApiProxy {
  readonly #server: Server;
  readonly #access: KubeAccess;
  #interceptor: Interceptor | undefined;
  #token = '';

  private constructor(access: KubeAccess) {
    this.#access = access;
    this.#server = createServer((request, response) => {
      this.#serve(request, response).catch((error: unknown) =>
        response.destroy(error instanceof Error ? error : undefined),
      );
    });
  }

  static async start(access: KubeAccess): Promise<ApiProxy> {
    const proxy = new ApiProxy(access);
    await new Promise<void>((resolve) => proxy.#server.listen(0, '127.0.0.1', resolve));
    return proxy;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /**
   * Resolves when the first matching write is intercepted. Its request or response is held until it is released. Only
   * successful responses are intercepted.
   */
  intercept(withholds: Interceptor['withholds'], matches: Interceptor['matches']): Promise<Held> {
    return new Promise((onHeld) => (this.#interceptor = { withholds, matches, onHeld }));
  }

  /** Clients send no credentials over plain HTTP, so the proxy adds this token to every request. */
  authenticateWith(token: string): void {
    this.#token = token;
  }

  /** Cancels the pending interception. */
  disarm(): void {
    this.#interceptor = undefined;
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method = 'GET', url: path = '/' } = request;
    const content = await buffer(request);
    const write = method === 'GET' ? undefined : { method, path, body: parsed(content) };
    await this.#holdIfMatched('request', write);
    const { ca, server } = this.#access;
    const headers = { ...request.headers, host: new URL(server).host, authorization: `Bearer ${this.#token}` };
    const forwarded = httpsRequest(new URL(path, server), { method, ca, headers }, (upstream) => {
      void this.#respond(upstream, response, write);
    });
    forwarded.on('error', () => response.destroy());
    response.on('close', () => forwarded.destroy());
    forwarded.end(content);
  }

  async #respond(upstream: IncomingMessage, response: ServerResponse, write: Write | undefined): Promise<void> {
    const status = upstream.statusCode ?? 502;
    await this.#holdIfMatched('response', status < 300 ? write : undefined);
    response.writeHead(status, upstream.headers);
    upstream.pipe(response);
    // A watch sends its headers long before its first event.
    response.flushHeaders();
  }

  /** Resolves immediately, or on release if the write is intercepted. */
  async #holdIfMatched(what: Interceptor['withholds'], write: Write | undefined): Promise<void> {
    const interceptor = this.#interceptor;
    if (interceptor?.withholds !== what || write === undefined || !interceptor.matches(write)) return;
    this.#interceptor = undefined;
    await new Promise<void>((release) => interceptor.onHeld({ release }));
  }
}

function parsed(content: Buffer): unknown {
  try {
    return JSON.parse(content.toString());
  } catch {
    return undefined;
  }
}
