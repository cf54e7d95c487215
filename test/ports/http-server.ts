import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createTlsServer, Server as TlsServer, type ServerOptions } from 'node:https';
import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';

export interface Received {
  readonly method: string;
  readonly url: string;
  readonly headers: IncomingMessage['headers'];
  readonly body: string;
}

export type Handler = (request: IncomingMessage, response: ServerResponse) => void;

/** An HTTP server on loopback that records requests, counts connections and responds through `handler`. */
export class HttpServer {
  readonly received: Received[] = [];
  readonly sockets = new Set<Socket>();
  connections = 0;
  /** The TLS connections that resumed no session. */
  fullHandshakes = 0;
  handler: Handler = (_, response) => response.end('{}');
  readonly #server: Server;
  readonly #scheme: string;

  private constructor(tls?: ServerOptions) {
    const listener: Handler = (request, response) => void this.#receive(request, response);
    this.#scheme = tls === undefined ? 'http' : 'https';
    this.#server = tls === undefined ? createServer(listener) : createTlsServer(tls, listener);
    this.#server.keepAliveTimeout = 60_000;
    this.#server.on(tls === undefined ? 'connection' : 'secureConnection', (socket: Socket) => {
      this.connections += 1;
      if (socket instanceof TLSSocket && !socket.isSessionReused()) this.fullHandshakes += 1;
      this.sockets.add(socket);
      socket.on('error', () => {}).once('close', () => this.sockets.delete(socket));
    });
  }

  static async start(tls?: ServerOptions): Promise<HttpServer> {
    const server = new HttpServer(tls);
    await new Promise<void>((resolve) => server.#server.listen(0, '127.0.0.1', resolve));
    return server;
  }

  get origin(): string {
    const address = this.#server.address();
    if (address === null || typeof address === 'string') throw new Error('The server has stopped');
    return `${this.#scheme}://127.0.0.1:${address.port}`;
  }

  /** Switches to another certificate and closes the existing connections. */
  renew(tls: { key: string; cert: string }): void {
    if (this.#server instanceof TlsServer) this.#server.setSecureContext(tls);
    for (const socket of this.sockets) socket.destroy();
  }

  /** Switches to another certificate as a store does: open connections stay, and so do the keys of session tickets. */
  reload(tls: { key: string; cert: string }): void {
    if (!(this.#server instanceof TlsServer)) return;
    const ticketKeys = this.#server.getTicketKeys();
    this.#server.setSecureContext({ ...tls, ticketKeys });
  }

  async stop(): Promise<void> {
    const closed = new Promise((resolve) => this.#server.close(resolve));
    for (const socket of this.sockets) socket.destroy();
    this.#server.closeAllConnections();
    await closed;
  }

  async #receive(request: IncomingMessage, response: ServerResponse): Promise<void> {
    let body = '';
    try {
      for await (const chunk of request.setEncoding('utf8')) body += String(chunk);
    } catch {
      return;
    }
    const { method = '', url = '', headers } = request;
    this.received.push({ method, url, headers, body });
    this.handler(request, response);
  }
}
