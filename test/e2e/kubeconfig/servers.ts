import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { connect, createServer as createTcpServer } from 'node:net';
import type { AddressInfo, Server, Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import type { TLSSocket } from 'node:tls';

import { certificate, selfSigned } from '../../ports/self-signed.ts';

const root = selfSigned({ commonName: 'root' });
const intermediate = certificate({ commonName: 'intermediate', issuer: root });
export const certificates = {
  root,
  intermediate,
  unrelated: selfSigned({ commonName: 'unrelated' }),
  alice: certificate({ commonName: 'alice', issuer: root }),
  bob: certificate({ commonName: 'bob', issuer: root }),
};

export const jwt = (exp: number): string => `canary.${Buffer.from(JSON.stringify({ exp })).toString('base64url')}.x`;

/** The API servers: `named` has a certificate for `api.internal`, and `chained` one from the intermediate CA. */
type Name = 'main' | 'other' | 'named' | 'chained' | 'plain' | 'httpProxy' | 'httpsProxy' | 'socksProxy';

/** How a request arrived. */
export type Arrival = Readonly<Record<string, unknown>>;

/** API servers and proxies on loopback that record how requests arrive. They refuse every tunnel after recording it. */
export class Servers {
  requests: Arrival[] = [];
  tunnels: Arrival[] = [];
  readonly #servers = new Map<Name, Server>();
  readonly #sockets = new Set<Socket>();
  /** What a proxy was given, by the local port of its outgoing connection. */
  readonly #proxied = new Map<number | undefined, string>();

  async start(): Promise<void> {
    const serving = certificate({ issuer: root });
    const tls = { main: serving, other: serving, named: certificate({ issuer: root, name: 'api.internal' }) };
    for (const [name, pair] of Object.entries({ ...tls, chained: certificate({ issuer: intermediate }) }))
      this.#serve(name as Name, createHttpsServer({ ...pair, requestCert: true, rejectUnauthorized: false }));
    this.#serve('plain', createHttpServer());
    const [http, socks] = [this.#httpProxy.bind(this), this.#socksProxy.bind(this)];
    this.#servers.set('httpProxy', createTcpServer(http));
    this.#servers.set('httpsProxy', createTlsServer(serving, http));
    this.#servers.set('socksProxy', createTcpServer(socks));
    for (const server of this.#servers.values()) {
      server.on('connection', (socket: Socket) => this.#keep(socket));
      await once(server.listen(0, '127.0.0.1'), 'listening');
    }
  }

  port(name: Name): number {
    return ((this.#servers.get(name) as Server).address() as AddressInfo).port;
  }

  /** Call before each client, whose connections may reuse the ports of an earlier one. */
  reset(): void {
    this.requests = [];
    this.tunnels = [];
    this.#proxied.clear();
  }

  stop(): void {
    for (const server of this.#servers.values()) server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  #serve(name: Name, server: Server): void {
    server.on('request', (request: IncomingMessage, response: ServerResponse) => {
      const path = new URL(request.url ?? '', 'http://server').pathname;
      if (path.includes('/namespaces/')) this.requests.push(this.#arrival(name, request));
      const body = responseTo(path, request.headers.host ?? '');
      response.writeHead(body ? 200 : 404, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    });
    server.on('upgrade', (request: IncomingMessage, socket: Socket) => {
      if (request.headers.upgrade === 'websocket') this.tunnels.push(this.#arrival(name, request));
      socket.on('error', () => {}).end('HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\n\r\n');
    });
    this.#servers.set(name, server);
  }

  #arrival(server: Name, { url = '', headersDistinct, socket }: IncomingMessage): Arrival {
    const [, prefix, namespace] = /^(.*)\/apis?\/.*namespaces\/([^/]+)/.exec(url) ?? [];
    const headers = Object.entries(headersDistinct).filter(([name]) => /^(host|authorization|impersonate-)/.test(name));
    const { servername, encrypted } = socket as TLSSocket;
    return {
      server,
      prefix,
      namespace,
      ...Object.fromEntries(headers),
      servername: servername || undefined,
      certificate: encrypted ? (socket as TLSSocket).getPeerX509Certificate()?.subject : undefined,
      proxy: this.#proxied.get(socket.remotePort),
    };
  }

  #httpProxy(client: Socket): void {
    this.#keep(client).once('data', (head: Buffer) => {
      const [, host, port] = /^CONNECT (.+):(\d+) /.exec(head.toString()) ?? [];
      const login = atob(/proxy-authorization: Basic (\S+)/i.exec(head.toString())?.[1] ?? '');
      this.#relay(client, Number(port), `CONNECT ${host} ${login}`, 'HTTP/1.1 200 OK\r\n\r\n');
    });
  }

  #socksProxy(client: Socket): void {
    const exchange = async (reply: readonly number[]): Promise<Buffer> => {
      client.write(Buffer.from(reply));
      return ((await once(client, 'data')) as [Buffer])[0];
    };
    const negotiate = async (greeting: Buffer): Promise<void> => {
      const login = greeting.subarray(2).includes(2) ? await exchange([5, 2]) : undefined;
      const request = await exchange(login ? [1, 0] : [5, 0]);
      const given = `SOCKS5 ${request.toString('hex', 3, request.length - 2)} ${login?.toString('hex') ?? ''}`;
      this.#relay(client, request.readUInt16BE(request.length - 2), given, Buffer.of(5, 0, 0, 1, 0, 0, 0, 0, 0, 0));
    };
    this.#keep(client).once('data', (greeting: Buffer) => void negotiate(greeting).catch(() => client.destroy()));
  }

  /** Connects only to these servers, whatever host the client named. */
  #relay(client: Socket, port: number, given: string, reply: Buffer | string): void {
    if (![...this.#servers.keys()].some((name) => this.port(name) === port)) return void client.destroy();
    const target = this.#keep(connect(port, '127.0.0.1')).once('connect', () => {
      this.#proxied.set(target.localPort, given);
      client.write(reply);
      target.pipe(client).pipe(target);
    });
  }

  #keep(socket: Socket): Socket {
    this.#sockets.add(socket);
    return socket.on('error', () => {}).once('close', () => this.#sockets.delete(socket));
  }
}

/** Discovery, an OIDC issuer, and the StatefulSet `db` with one etcd pod in every namespace. */
function responseTo(path: string, host: string): object | undefined {
  const namespace = /namespaces\/([^/]+)/.exec(path)?.[1];
  const metadata = (name: string) => ({ name, namespace, uid: name, resourceVersion: '1', labels: { app: 'db' } });
  const spec = { containers: [{ name: 'etcd', image: 'etcd' }] };
  const owner = { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db', uid: 'db', controller: true };
  const status = { phase: 'Running', podIP: '127.0.0.1' };
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...metadata('db-0'), ownerReferences: [owner] },
    spec,
    status,
  };
  const set = { metadata: metadata('db'), spec: { replicas: 1, serviceName: 'db', template: { spec } } };
  const list = (item: object) => ({ metadata: { resourceVersion: '1' }, items: [item] });
  const resources = [{ name: 'pods', singularName: 'pod', kind: 'Pod', namespaced: true, verbs: ['get'] }];
  const responses = {
    '/api': { kind: 'APIVersions', versions: ['v1'] },
    '/apis': { kind: 'APIGroupList', groups: [] },
    '/api/v1': { kind: 'APIResourceList', groupVersion: 'v1', resources },
    '/openid-configuration': { token_endpoint: `https://${host}/token` },
    '/token': { access_token: 'canary', id_token: jwt(4_100_000_000), refresh_token: 'canary-next' },
    '/pods': list(pod),
    '/pods/db-0': pod,
    '/statefulsets': list(set),
    '/statefulsets/db': set,
  };
  return Object.entries(responses).find(([suffix]) => path.endsWith(suffix))?.[1];
}
