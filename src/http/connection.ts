import type { Socket } from 'node:net';
import { Client, errors, type buildConnector, type Dispatcher } from 'undici';
import type { Clock, Timer } from '../ports/clock.ts';
import type { HttpRequest } from '../ports/http.ts';
import type { Connector } from './connector.ts';
import type { MemoryBudget } from './memory-budget.ts';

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

export interface ConnectionOwner {
  readonly clock: Clock;
  readonly budget: MemoryBudget;
  /** Called when the connection has no request, socket or session left. */
  forget(connection: Connection): void;
}

/** The connection to one pod: at most one socket at a time, and the TLS session that resumes it. */
export class Connection {
  readonly origin: string;
  readonly connector: Connector;
  readonly #peer: string | undefined;
  readonly #host: string | undefined;
  readonly #owner: ConnectionOwner;
  #client: Client | undefined;
  #socket: Socket | undefined;
  #session: Buffer | undefined;
  #requests = 0;
  /** Whether the socket is charged to the budget. */
  #isKept = false;
  #isRetired = false;
  #timer: Timer | undefined;

  constructor(connector: Connector, { origin, peer, headers }: HttpRequest, owner: ConnectionOwner) {
    this.origin = origin;
    this.connector = connector;
    this.#peer = peer;
    this.#host = headers?.['host'];
    this.#owner = owner;
  }

  /** The open socket, if there is one. */
  get socket(): Socket | undefined {
    return this.#socket?.destroyed === false ? this.#socket : undefined;
  }

  get isIdle(): boolean {
    return this.#requests === 0;
  }

  /** Whether it was made for this pod and server name, and with this CA and client certificate. */
  matches(connector: Connector, { peer, headers }: HttpRequest): boolean {
    return connector === this.connector && peer === this.#peer && headers?.['host'] === this.#host;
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
    const { budget, clock } = this.#owner;
    if (this.#isKept) budget.releaseSocket(this.origin);
    this.#isKept = budget.reserveSocket(this.origin, this.#isForPolls ? 'ifItFits' : 'always');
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
      if (socket && client === this.#client) {
        this.#socket = socket;
        // Actions never resume a session, so each verifies the server's current certificate.
        if (this.#isForPolls) this.#collectSessions(socket);
      }
      callback(...result);
    };
    this.connector.connect(to, onConnect, this.#session);
  }

  #collectSessions(socket: Socket): void {
    socket.on('session', (session: Buffer) => {
      if (socket === this.#socket) this.#keepSession(session);
    });
  }

  #keepSession(session: Buffer | undefined): void {
    const { budget } = this.#owner;
    if (this.#session) budget.releaseSession(this.#session);
    this.#session = session && !this.#isRetired && budget.reserveSession(session) ? session : undefined;
  }

  #disconnect(): void {
    const { budget, clock } = this.#owner;
    if (this.#isKept) budget.releaseSocket(this.origin);
    this.#isKept = false;
    void this.#client?.destroy(closed);
    this.#client = undefined;
    this.#socket = undefined;
    this.#timer?.cancel();
    this.#timer = this.#session && clock.after(lifetimes.session, () => this.retire());
    if (!this.#session) this.#owner.forget(this);
  }
}
