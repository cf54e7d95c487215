import type { Socket } from 'node:net';

import { Client, errors } from 'undici';
import type { buildConnector, Dispatcher } from 'undici';

import { endOf } from '../ports/certificates.ts';
import { createClock } from '../ports/clock.ts';
import type { Clock, Timer } from '../ports/clock.ts';
import type { Handshake, HttpRequest } from '../ports/http.ts';
import { BodyBudget } from './body-buffer.ts';
import type { Connector } from './connector.ts';
import { handshakeOf } from './handshakes.ts';
import { MemoryBudget } from './memory-budget.ts';

/**
 * The connections to pods: per address, one for polls and one for actions. undici's `Agent` does not fit, because it
 * keys by origin alone, has no memory bound, and scans all origins whenever a socket closes.
 */
export class ConnectionPool {
  readonly budget: MemoryBudget;
  readonly clock: Clock;
  readonly bodies: BodyBudget;
  readonly #polls = new Map<string, Connection>();
  readonly #actions = new Map<string, Connection>();
  /** When a socket last exceeded the budget, by origin. */
  readonly #refusedAt = new Map<string, number>();

  constructor(budget = new MemoryBudget(() => Infinity), clock = createClock(), bodies = new BodyBudget()) {
    this.bodies = bodies;
    this.budget = budget;
    this.clock = clock;
  }

  /** The existing connection for this request, if there is one. */
  find(connector: Connector, request: HttpRequest): Connection | undefined {
    const known = this.#byOrigin(connector).get(request.origin);
    return known?.matches(connector, request) === true ? known : undefined;
  }

  /**
   * Replaces a connection to the same address that was made for another pod, server name, CA or client certificate, or
   * with a certificate that has expired since.
   */
  connectionFor(connector: Connector, request: HttpRequest): Connection {
    const connections = this.#byOrigin(connector);
    const known = connections.get(request.origin);
    if (request.needsHandshake !== true && known?.matches(connector, request) === true) return known;
    known?.retire();
    const connection = new Connection(connector, request, this);
    connections.set(request.origin, connection);
    return connection;
  }

  closeAll(connector: Connector): void {
    for (const connection of this.#byOrigin(connector).values())
      if (connection.connector === connector) connection.close();
  }

  /** Called when the connection has no request, socket or session left. */
  forget(connection: Connection): void {
    const connections = this.#byOrigin(connection.connector);
    if (connections.get(connection.origin) === connection) connections.delete(connection.origin);
  }

  /** Records whether the budget kept the socket of a poll. */
  recordKept(origin: string, isKept: boolean): void {
    if (isKept || !this.budget.isLimitedByMemory(origin)) this.#refusedAt.delete(origin);
    else this.#refusedAt.set(origin, this.clock.now().monotonic);
  }

  /** What keeping every connection would take. Call it regularly, because it also forgets pods that are gone. */
  demand(): ReturnType<MemoryBudget['demand']> {
    const oldest = this.clock.now().monotonic - lifetimes.poll;
    for (const [origin, at] of this.#refusedAt) if (at < oldest) this.#refusedAt.delete(origin);
    return this.budget.demand([...this.#refusedAt.keys()]);
  }

  #byOrigin({ options }: Connector): Map<string, Connection> {
    return options.forPolls === true ? this.#polls : this.#actions;
  }
}

/** Milliseconds that an idle socket or TLS session is kept. */
const lifetimes = {
  /** Two polls at the default interval. */
  poll: 150_000,
  /** A poll socket that exceeds the budget still serves the rest of its reconcile, and the confirmation after it. */
  overBudget: 1000,
  /** Longer than the fence, within which an action must follow the read that opened its socket. */
  action: 5000,
  /** Longer than the longest poll interval. */
  session: 2 * 3_600_000,
} as const;

/** Shared, because a stack trace for every closed socket is a measurable part of a poll. */
const closed = new errors.ClientDestroyedError();

/** The connection to one pod: at most one socket at a time, and the TLS session that resumes it. */
export class Connection {
  readonly origin: string;
  readonly connector: Connector;
  readonly #peer: string | undefined;
  readonly #host: string | undefined;
  readonly #pool: ConnectionPool;
  #client: Client | undefined;
  #socket: Socket | undefined;
  #session: Buffer | undefined;
  #handshake: Handshake | undefined;
  /** When the first certificate of that handshake expires, on either side, in wall milliseconds. */
  #validUntil = Infinity;
  #requests = 0;
  /** Whether the socket is charged to the budget. */
  #isKept = false;
  #isRetired = false;
  #timer: Timer | undefined;

  constructor(connector: Connector, { origin, peer, headers }: HttpRequest, pool: ConnectionPool) {
    this.origin = origin;
    this.connector = connector;
    this.#peer = peer;
    this.#host = headers?.['host'];
    this.#pool = pool;
  }

  /** The open socket, if there is one. */
  get socket(): Socket | undefined {
    return this.#socket?.destroyed === false ? this.#socket : undefined;
  }

  /** The last full handshake. A resumed session rests on the one that began it. */
  get handshake(): Handshake | undefined {
    return this.#handshake;
  }

  get isIdle(): boolean {
    return this.#requests === 0;
  }

  /** Whether it was made for this pod and server name, with this CA and client certificate, and all are still valid. */
  matches(connector: Connector, { peer, headers }: HttpRequest): boolean {
    const isValid = this.#validUntil === Infinity || this.#pool.clock.now().wall < this.#validUntil;
    return isValid && connector === this.connector && peer === this.#peer && headers?.['host'] === this.#host;
  }

  /** Call before `dispatch`, and `release` when the request has ended. */
  acquire(): void {
    this.#requests++;
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  dispatch(options: Dispatcher.DispatchOptions, handler: Dispatcher.DispatchHandler): boolean {
    if (this.#isRetired) throw closed;
    return (this.#client ??= this.#createClient()).dispatch(options, handler);
  }

  release(): void {
    if (--this.#requests > 0) return;
    if (this.#isRetired || !this.socket) return this.#disconnect();
    const { budget, clock } = this.#pool;
    if (this.#isKept) budget.releaseSocket(this.origin);
    this.#isKept = budget.reserveSocket(this.origin, this.#isForPolls ? 'ifItFits' : 'always');
    if (this.#isForPolls) this.#pool.recordKept(this.origin, this.#isKept);
    if (!this.#isKept) this.#timer = clock.after(lifetimes.overBudget, () => this.#disconnect());
  }

  /** Drops the session now, and the socket once its requests have ended. */
  retire(): void {
    this.#isRetired = true;
    this.#keepSession(undefined);
    if (this.isIdle) this.#disconnect();
  }

  /** Drops everything now. Requests in flight fail. */
  close(): void {
    this.retire();
    void this.#client?.destroy(closed);
  }

  get #isForPolls(): boolean {
    return this.connector.options.forPolls === true;
  }

  #createClient(): Client {
    const keepAlive = this.#isForPolls ? lifetimes.poll : lifetimes.action;
    const client: Client = new Client(this.origin, {
      pipelining: 1,
      allowH2: false,
      keepAliveTimeout: keepAlive,
      keepAliveMaxTimeout: keepAlive,
      connect: (to, callback) => this.#connect(client, to, callback),
    });
    client.on('disconnect', () => {
      if (client === this.#client && this.isIdle) this.#disconnect();
    });
    return client;
  }

  #connect(client: Client, to: buildConnector.Options, callback: buildConnector.Callback): void {
    const onConnect: buildConnector.Callback = (...result) => {
      const [error, socket] = result;
      // The session may be why the handshake failed. After a timeout it stays: full handshakes would add to the overload.
      if (error && !(error instanceof errors.ConnectTimeoutError)) this.#keepSession(undefined);
      if (client === this.#client) this.#recordHandshake(handshakeOf(error ?? socket));
      if (socket && client === this.#client) {
        this.#socket = socket;
        // Actions never resume a session, so each verifies the server's current certificate.
        if (this.#isForPolls) this.#collectSessions(socket);
      }
      callback(...result);
    };
    this.connector.connect(to, onConnect, this.#session);
  }

  #recordHandshake(handshake: Handshake | undefined): void {
    if (!handshake) return;
    this.#handshake = handshake;
    const now = this.#pool.clock.now().wall;
    // A certificate that has expired already was not needed, or not checked. Reconnecting would change nothing.
    const ends = [...handshake.chain, ...this.connector.ownCertificates].map(endOf).filter((end) => end > now);
    this.#validUntil = Math.min(...ends);
  }

  #collectSessions(socket: Socket): void {
    socket.on('session', (session: Buffer) => {
      if (socket === this.#socket) this.#keepSession(session);
    });
  }

  #keepSession(session: Buffer | undefined): void {
    const { budget } = this.#pool;
    if (this.#session) budget.releaseSession(this.#session);
    this.#session = session && !this.#isRetired && budget.reserveSession(session) ? session : undefined;
  }

  #disconnect(): void {
    const { budget, clock } = this.#pool;
    if (this.#isKept) budget.releaseSocket(this.origin);
    this.#isKept = false;
    void this.#client?.destroy(closed);
    this.#client = undefined;
    this.#socket = undefined;
    this.#timer?.cancel();
    this.#timer = this.#session && clock.after(lifetimes.session, () => this.retire());
    if (!this.#session) this.#pool.forget(this);
  }
}
