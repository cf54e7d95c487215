import * as library from '@nats-io/transport-node';
import { NATS_PORTS, NATS_TLS, natsCertificate, type NatsSet } from './nats-cluster.ts';
import { within } from './wait-until.ts';

/** What tests use of the official client, beyond the declarations in `src/messaging/library.d.ts`. */
interface Connection {
  request(
    subject: string,
    body: string,
    options: { readonly timeout: number; readonly noMux: boolean; readonly headers?: Headers },
  ): Promise<Message>;
  isClosed(): boolean;
  close(): Promise<void>;
}

interface Message {
  readonly reply?: string;
  string(): string;
}

interface Headers {
  set(name: string, value: string): void;
}

const { connect, headers: createHeaders } = library as unknown as {
  connect: (options: object) => Promise<Connection>;
  headers: () => Headers;
};

/** Milliseconds. */
const TIMEOUT = 3_000;

export interface NatsAccess extends Pick<NatsSet, 'tls' | 'handshakeFirst'> {
  /** Undefined for an anonymous client. */
  readonly login: { readonly user: string; readonly password: string } | undefined;
  /** Default: the test bed's certificate. */
  readonly ca?: string;
  /** Many streams use the connection at once, so a request without a response does not close it. */
  readonly isShared?: boolean;
}

/** An error response of the JetStream API. */
export class JetStreamError extends Error {
  readonly code: number;

  constructor(subject: string, { err_code, description }: { readonly err_code: number; readonly description: string }) {
    super(`${subject}: ${description} (${err_code})`);
    this.code = err_code;
  }
}

/** A client that connects on demand, and moves on to the next server after a request got no response. */
export class NatsClient {
  static #turn = 0;
  readonly #addresses: () => readonly string[];
  readonly #access: NatsAccess;
  #connection: Promise<Connection> | undefined;

  constructor(addresses: () => readonly string[], access: NatsAccess) {
    this.#addresses = addresses;
    this.#access = access;
  }

  /** Sends the request once. */
  async request(subject: string, body = '', fields?: Readonly<Record<string, string>>): Promise<Message> {
    const connection = (this.#connection ??= this.#connect());
    const headers = fields && createHeaders();
    for (const [name, value] of Object.entries(fields ?? {})) headers?.set(name, value);
    try {
      // A consumer delivers a message under its original subject, which a shared inbox cannot match.
      const noMux = subject.startsWith('$JS.API.CONSUMER.MSG.NEXT.');
      const response = (await connection).request(subject, body, {
        timeout: TIMEOUT,
        noMux,
        ...(headers && { headers }),
      });
      // The client never settles such a request if the server closes the connection first.
      return await (noMux ? within(TIMEOUT, subject, response) : response);
    } catch (error) {
      const isKept = this.#access.isShared === true && (await connection.catch(() => undefined))?.isClosed() === false;
      if (this.#connection === connection && !isKept) this.close();
      throw error;
    }
  }

  /** A request with a JSON response. Throws `JetStreamError` if that reports one. */
  async call<T = unknown>(
    subject: string,
    body: object | string = '',
    headers?: Readonly<Record<string, string>>,
  ): Promise<T> {
    const response = await this.request(subject, typeof body === 'string' ? body : JSON.stringify(body), headers);
    const parsed = JSON.parse(response.string()) as { error?: ConstructorParameters<typeof JetStreamError>[1] };
    if (parsed.error) throw new JetStreamError(subject, parsed.error);
    return parsed as T;
  }

  close(): void {
    void this.#connection?.then((connection) => connection.close()).catch(() => undefined);
    this.#connection = undefined;
  }

  async #connect(): Promise<Connection> {
    const addresses = this.#addresses();
    const address = addresses[NatsClient.#turn++ % addresses.length];
    if (address === undefined) throw new Error('no pod is running');
    const { cert, key } = natsCertificate();
    const { login, tls, handshakeFirst = false, ca = cert } = this.#access;
    return connect({
      servers: `${address}:${NATS_PORTS.nats}`,
      reconnect: false,
      ignoreClusterUpdates: true,
      resolve: false,
      timeout: TIMEOUT,
      ...(login && { user: login.user, pass: login.password }),
      ...(tls !== undefined && { tls: { ca, cert, key, servername: NATS_TLS.serverName, handshakeFirst } }),
    });
  }
}
