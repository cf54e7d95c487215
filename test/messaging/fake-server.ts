import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import type { TLSSocketOptions } from 'node:tls';

import { afterEach } from '@jest/globals';

import type { MessagingTarget } from '../../src/ports/messaging.ts';

export interface Behaviour {
  /** Replaces the whole greeting. */
  readonly greeting?: string;
  readonly info?: object;
  readonly tls?: TLSSocketOptions & { readonly isFirst?: boolean };
  /** Returns what to send instead of the usual response to a line, if anything. Null closes the connection. */
  readonly onLine?: (line: string) => string | null | undefined;
}

export const password = 'canary-password';

const running = new Set<FakeServer>();

afterEach(async () => {
  await Promise.all([...running].map((server) => server.stop()));
});

/** Enough of the NATS client protocol for a request, on loopback. It responds to a publish with its body. */
export class FakeServer {
  /** The protocol lines that it received, after decryption. */
  readonly lines: string[] = [];
  readonly sockets: Socket[] = [];
  readonly #closed: Promise<unknown>[] = [];
  readonly #behaviour: Behaviour;
  readonly #server = createServer((socket) => this.#accept(socket));
  readonly #accepted = once(this.#server, 'connection');
  #port = 0;

  private constructor(behaviour: Behaviour) {
    this.#behaviour = behaviour;
  }

  static async start(behaviour: Behaviour = {}): Promise<FakeServer> {
    const server = new FakeServer(behaviour);
    running.add(server);
    await once(server.#server.listen(0, '127.0.0.1'), 'listening');
    server.#port = (server.#server.address() as AddressInfo).port;
    return server;
  }

  target(change: Partial<MessagingTarget> = {}): MessagingTarget {
    const user = { username: 'system', password };
    const { signal } = new AbortController();
    return { host: '127.0.0.1', port: this.#port, peer: 'uid', user, timeout: 30_000, signal, ...change };
  }

  async accepted(): Promise<void> {
    await this.#accepted;
  }

  /** Resolves once a client has connected, and every connection has closed. */
  async disconnected(): Promise<void> {
    await this.#accepted;
    await Promise.all(this.#closed);
  }

  async stop(): Promise<void> {
    running.delete(this);
    for (const socket of this.sockets) socket.destroy();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  #accept(plain: Socket): void {
    const { tls, info, greeting } = this.#behaviour;
    const own = { version: '2.15.3', proto: 1, headers: true, max_payload: 1_048_576, tls_required: tls !== undefined };
    const hello = greeting ?? `INFO ${JSON.stringify({ ...own, ...info })} \r\n`;
    plain.on('error', () => {});
    if (tls?.isFirst !== true) plain.write(hello);
    const socket = tls ? new TLSSocket(plain, { ...tls, isServer: true }).on('error', () => socket.destroy()) : plain;
    if (tls?.isFirst === true) socket.once('secure', () => socket.write(hello));
    this.sockets.push(socket);
    this.#closed.push(new Promise((resolve) => socket.once('close', resolve)));
    let rest = '';
    socket.on('data', (chunk: Buffer) => {
      const lines = `${rest}${chunk.toString()}`.split('\r\n');
      rest = lines.pop() ?? '';
      for (const line of lines) this.#receive(socket, line);
    });
  }

  #receive(socket: Socket, line: string): void {
    const [, reply] = /^PUB \S+ (\S+) \d+$/.exec(this.lines.at(-1) ?? '') ?? [];
    this.lines.push(line);
    const usual = reply === undefined ? (line === 'PING' ? 'PONG\r\n' : '') : message(reply, line);
    const replaced = this.#behaviour.onLine?.(line);
    if (replaced === null) socket.end();
    else if (socket.writable) socket.write(replaced ?? usual);
    // NATS closes the connection after any error but a permissions violation.
    if (replaced?.startsWith("-ERR 'Auth") === true) socket.end();
  }
}

export function message(subject: string, body: string): string {
  return `MSG ${subject} 1 ${Buffer.byteLength(body)}\r\n${body}\r\n`;
}
