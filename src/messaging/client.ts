import {
  AuthorizationError,
  createInbox,
  NatsConnectionImpl,
  PermissionViolationError,
  setTransportFactory,
} from '@nats-io/transport-node';
import type { Msg, NatsConnection, Transport } from '@nats-io/transport-node';

import { AbortWatch } from '../ports/abort-watch.ts';
import { MessagingError } from '../ports/messaging.ts';
import type { ConnectMessaging, MessagingConnection, MessagingTarget } from '../ports/messaging.ts';
import { messagingError, MessagingSocket, openTcp } from './socket.ts';
import type { OpenStream } from './socket.ts';

/** The real messaging port, on the official NATS client. `openStream` replaces TCP, for example with a tunnel. */
export function createMessaging(openStream: OpenStream = openTcp): ConnectMessaging {
  return async (target) => {
    const connection = new Connection(target);
    await connection.open(openStream);
    return connection;
  };
}

/** Users are granted subscriptions below this prefix. */
const inboxPrefix = '_INBOX.raftcluster';

interface Pending {
  readonly subject: string;
  readonly response: PromiseWithResolvers<Uint8Array>;
}

class Connection implements MessagingConnection {
  readonly #target: MessagingTarget;
  readonly #socket: MessagingSocket;
  readonly #watch: AbortWatch;
  readonly #inbox = createInbox(inboxPrefix);
  /** By reply subject. */
  readonly #pending = new Map<string, Pending>();
  #client: NatsConnection | undefined;
  #requests = 0;

  constructor(target: MessagingTarget) {
    this.#target = target;
    this.#socket = new MessagingSocket(target);
    this.#watch = new AbortWatch(target.signal, () => this.close());
    void this.#socket.closed.then(() => this.#watch.end());
  }

  async open(openStream: OpenStream): Promise<void> {
    if (this.#target.signal.aborted) throw this.#cancel();
    if (this.#target.onlyHandshake) return this.#shakeHands(openStream);
    await this.#inTime(async () => {
      await this.#socket.open(openStream);
      const client = await this.#logIn();
      this.#client = client;
      void this.#watchErrors(client);
      // The library's `request` would subscribe together with its first publish, and publish even if that is refused.
      client.subscribe(`${this.#inbox}.*`, {
        callback: (error, message) => (error ? this.#failWith(error) : this.#onResponse(message)),
      });
      await client.flush();
      if (this.#socket.error) throw this.#socket.error;
    });
  }

  /** The library writes a publish in a microtask. */
  async request(subject: string, body: string): Promise<Uint8Array> {
    if (this.#socket.error) throw this.#socket.error;
    const reply = `${this.#inbox}.${++this.#requests}`;
    const response = Promise.withResolvers<Uint8Array>();
    this.#pending.set(reply, { subject, response });
    try {
      const result = await this.#inTime(async () => {
        this.#client?.publish(subject, body, { reply });
        // A refused request leaves the connection open.
        return response.promise.catch((error: MessagingError) => error);
      });
      if (result instanceof MessagingError) throw result;
      return result;
    } finally {
      this.#pending.delete(reply);
    }
  }

  close(): void {
    this.#cancel();
  }

  async #shakeHands(openStream: OpenStream): Promise<void> {
    await this.#inTime(() => this.#socket.open(openStream));
    // It ends with the close of the socket, which counts as an error.
    await this.#inTime(() => this.#socket.end()).catch(() => {});
  }

  #cancel(): MessagingError {
    return this.#socket.fail('closed', 'the request was cancelled');
  }

  #logIn(): Promise<NatsConnection> {
    const { user, timeout } = this.#target;
    setTransportFactory({ factory: () => transportOver(this.#socket, this.#target) });
    return NatsConnectionImpl.connect({
      // The socket is open already, so the library never uses this address.
      servers: '127.0.0.1',
      name: 'raftcluster-operator',
      ...(user && { user: user.username, pass: user.password }),
      // Later than the deadline of `#inTime`.
      timeout: 2 * timeout,
      reconnect: false,
      resolve: false,
      ignoreClusterUpdates: true,
      noAsyncTraces: true,
    });
  }

  /** A timeout closes the socket, so that a request that is still buffered is never sent. */
  async #inTime<T>(run: () => Promise<T>): Promise<T> {
    const timer = setTimeout(() => this.#timeOut(), this.#target.timeout);
    try {
      return await this.#socket.unlessClosed(run());
    } catch (error) {
      throw this.#failWith(error);
    } finally {
      clearTimeout(timer);
    }
  }

  #timeOut(): void {
    if (this.#socket.awaitsGreeting) this.#socket.fail('timeout', 'the server sent no greeting', 'mayRequireTls');
    else if (this.#client) this.#socket.fail('timeout', 'the request timed out');
    else this.#socket.fail('timeout', 'connecting to the client port timed out');
  }

  /** The library's messages quote the server, so none is passed on. */
  #failWith(error: unknown): MessagingError {
    if (error instanceof PermissionViolationError) {
      // A reload can revoke the subscription after a request was published.
      const code = this.#requests === 0 ? 'forbidden' : 'closed';
      return this.#socket.fail(code, `the user may not subscribe to ${inboxPrefix}.>`);
    }
    if (!(error instanceof AuthorizationError)) return this.#socket.fail('closed', 'the server ended the exchange');
    // A busy server reports this before it has checked the password.
    if (/timeout/i.test(error.message)) return this.#socket.fail('timeout', 'the login timed out');
    const text = this.#target.user ? 'the server rejected the username or password' : 'the server requires a login';
    return this.#socket.fail('unauthorized', text);
  }

  #onResponse(message: Msg): void {
    const { subject: reply, data } = message;
    const pending = this.#pending.get(reply);
    if (!pending) return;
    if (data.length > 0 || statusOf(message) !== 503) return pending.response.resolve(data);
    pending.response.reject(messagingError(this.#target, 'noResponders', `nothing responds to ${pending.subject}`));
  }

  async #watchErrors(client: NatsConnection): Promise<void> {
    for await (const { error } of client.status()) {
      if (!(error instanceof PermissionViolationError)) continue;
      for (const { subject, response } of this.#pending.values()) {
        if (subject === error.subject)
          response.reject(messagingError(this.#target, 'forbidden', `the user may not publish to ${subject}`));
      }
    }
  }
}

/** The library decodes headers on first use, and would print the error that malformed ones cause in a callback. */
function statusOf(message: Msg): number | undefined {
  try {
    return message.headers?.code;
  } catch {
    return undefined;
  }
}

function transportOver(socket: MessagingSocket, { tls }: MessagingTarget): Transport {
  return {
    lang: 'nats.js',
    version: '3',
    get isClosed() {
      return socket.error !== undefined;
    },
    connect: async () => {},
    isEncrypted: () => tls !== undefined,
    [Symbol.asyncIterator]: () => socket.received(),
    send: (frame) => socket.write(frame),
    // The library closes its transport before it rejects a login, and the reason of that rejection must be recorded.
    close: async () => {},
    disconnect: () => void socket.fail('closed', 'the server ended the exchange'),
    discard: () => {},
    closed: () => socket.closed,
  };
}
