/**
 * The parts of `@nats-io/transport-node` that this project uses. The package's own declarations do not compile with
 * `exactOptionalPropertyTypes`, so `paths` in tsconfig.json substitutes this file.
 */

export interface ConnectionOptions {
  readonly servers: string;
  readonly name?: string;
  readonly user?: string;
  readonly pass?: string;
  readonly timeout?: number;
  readonly reconnect?: boolean;
  readonly resolve?: boolean;
  readonly ignoreClusterUpdates?: boolean;
  readonly noAsyncTraces?: boolean;
  readonly inboxPrefix?: string;
}

export interface Msg {
  readonly subject: string;
  readonly data: Uint8Array;
  readonly headers?: { readonly code: number };
}

export interface NatsConnection {
  publish(subject: string, body: string, options: { readonly reply: string }): void;
  subscribe(subject: string, options: { readonly callback: (error: Error | null, message: Msg) => void }): unknown;
  /** Resolves when the server has processed everything that was sent before. */
  flush(): Promise<void>;
  /** Ends when the connection closes. */
  status(): AsyncIterable<{ readonly type: string; readonly error?: Error }>;
}

export interface Transport extends AsyncIterable<Uint8Array> {
  readonly lang: string;
  readonly version: string;
  readonly isClosed: boolean;
  connect(): Promise<void>;
  isEncrypted(): boolean;
  send(frame: Uint8Array): void;
  close(): Promise<void>;
  disconnect(): void;
  discard(): void;
  closed(): Promise<void>;
}

/** The next connection keeps the factory, which it reads before `connect` returns. */
export function setTransportFactory(config: { readonly factory: () => Transport }): void;

export const NatsConnectionImpl: { connect(options: ConnectionOptions): Promise<NatsConnection> };

export function createInbox(prefix: string): string;

export class AuthorizationError extends Error {}

export class PermissionViolationError extends Error {
  readonly operation: 'publish' | 'subscription';
  readonly subject: string;
}
