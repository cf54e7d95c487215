import { once } from 'node:events';
import { createServer } from 'node:https';
import { type AddressInfo, connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

import { type WebSocket, WebSocketServer } from 'ws';

import { selfSigned } from '../../ports/self-signed.ts';
import type { ExecEndpoint } from './exec.ts';

/** How the tunnels to one pod misbehave. */
export interface TunnelFault {
  /** Milliseconds added to the handshake and to every message from the pod. */
  readonly delay?: number;
  /** The handshake never completes, as on a lost node. */
  readonly hangs?: boolean;
}

/** The WebSocket `/portForward` endpoint of a kubelet, for one port per connection. It does not speak SPDY. */
export class PortForwardEndpoint {
  /** By `namespace/pod`. */
  readonly faults = new Map<string, TunnelFault>();
  /** The `namespace/pod` of every tunnel so far, with the bytes that the client sent through it. */
  readonly tunnels: { readonly pod: string; readonly port: number; readonly sent: Buffer[] }[] = [];
  readonly #server = createServer(selfSigned());
  readonly #sockets = new WebSocketServer({ noServer: true, handleProtocols: () => 'v4.channel.k8s.io' });
  readonly #open = new Set<{ destroy(): void }>();

  /** `addressOf` gives the address of a running pod. `exec` and the logs share the kubelet's port. */
  constructor(
    addressOf: (pod: string) => string | undefined,
    exec: ExecEndpoint,
    logOf: (pod: string, query: URLSearchParams) => Buffer | undefined,
  ) {
    this.#server.on('request', (request, response) => {
      const { pathname, searchParams } = new URL(request.url ?? '', 'https://kubelet');
      const log = logOf(/^\/containerLogs\/([^/]+\/[^/]+)\//.exec(pathname)?.[1] ?? '', searchParams);
      response.writeHead(log ? 200 : 404).end(log);
    });
    this.#server.on('upgrade', (request, socket, head) => {
      const url = new URL(request.url ?? '', 'https://kubelet');
      if (url.pathname.startsWith('/exec/')) return exec.upgrade(url, request, socket, head);
      const pod = url.pathname.replace('/portForward/', '');
      const [address, { delay = 0, hangs = false } = {}] = [addressOf(pod), this.faults.get(pod)];
      this.#open.add(socket.on('error', () => undefined).on('close', () => this.#open.delete(socket)));
      if (address === undefined) return void socket.end('HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n');
      const forward = (client: WebSocket) => this.#forward(client, pod, address, Number(url.searchParams.get('port')));
      if (!hangs) void sleep(delay).then(() => this.#sockets.handleUpgrade(request, socket, head, forward));
    });
  }

  /** Resolves with the port for the Node's `daemonEndpoints`. */
  async listen(address: string): Promise<number> {
    await once(this.#server.listen(0, address), 'listening');
    return (this.#server.address() as AddressInfo).port;
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#open) socket.destroy();
  }

  /** Channel 0 carries data and channel 1 errors. Each starts with the port number. */
  #forward(client: WebSocket, pod: string, address: string, port: number): void {
    const { delay = 0 } = this.faults.get(pod) ?? {};
    const later = (action: () => void) => (delay === 0 ? action() : void setTimeout(action, delay));
    const send = (channel: number, data: Buffer) => later(() => client.send(Buffer.concat([Buffer.of(channel), data])));
    for (const channel of [0, 1]) send(channel, Buffer.of(port & 0xff, port >> 8));
    const sent: Buffer[] = [];
    this.tunnels.push({ pod, port, sent });
    const upstream = connect({ host: address, port, noDelay: true })
      .on('data', (data: Buffer) => send(0, data))
      .on('error', ({ message }) => send(1, Buffer.from(`error forwarding port ${port} to pod ${pod}: ${message}`)))
      .on('close', () => later(() => client.close()));
    client.on('message', (message: Buffer) => {
      sent.push(message.subarray(1));
      upstream.write(message.subarray(1));
    });
    client.on('close', () => upstream.destroy()).on('error', () => upstream.destroy());
  }
}
