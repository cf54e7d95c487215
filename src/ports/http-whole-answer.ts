import type { Dispatcher } from 'undici';
import type { HttpAnswer, HttpRequest } from './http.ts';
import type { Flight } from './http-flight.ts';
import { failure } from './http-failure.ts';

type Headers = Readonly<Record<string, string | string[] | undefined>>;

/** One whole answer, as undici reads it. Its own `request` makes a stream of each, which takes more than the rest of a request. */
export class WholeAnswer implements Dispatcher.DispatchHandler {
  readonly #request: HttpRequest;
  readonly #flight: Flight;
  readonly #ended = Promise.withResolvers<HttpAnswer>();
  readonly #chunks: Uint8Array[] = [];
  #size = 0;
  #head: { readonly status: number; readonly headers: Headers } | undefined;
  #controller: Dispatcher.DispatchController | undefined;
  #failure: { readonly reason: unknown } | undefined;

  constructor(request: HttpRequest, flight: Flight) {
    this.#request = request;
    this.#flight = flight;
  }

  get answer(): Promise<HttpAnswer> {
    return this.#ended.promise;
  }

  /** Ends it at once, also while it waits for a connection; one that it is on is closed, as nobody knows what comes over it. */
  fail(reason: unknown): void {
    this.#failure ??= { reason };
    this.#ended.reject(reason);
    this.#controller?.abort(reason instanceof Error ? reason : new Error('given up', { cause: reason }));
  }

  /** In the turn in which undici writes: what is thrown here keeps it from writing, and the connection open. */
  onRequestStart(controller: Dispatcher.DispatchController): void {
    if (this.#failure) throw this.#failure.reason;
    this.#flight.begin();
    this.#controller = controller;
  }

  onResponseStart(_: Dispatcher.DispatchController, status: number, headers: Headers): void {
    if (status >= 200) this.#head = { status, headers };
  }

  onResponseData(_: Dispatcher.DispatchController, chunk: Uint8Array): void {
    const { maxBytes } = this.#request;
    this.#size += chunk.length;
    if (this.#size > maxBytes) throw failure('tooLarge', this.#request, undefined, `more than ${maxBytes} bytes`);
    this.#chunks.push(chunk);
  }

  onResponseEnd(): void {
    this.#controller = undefined;
    if (!this.#head) return this.#ended.reject(new Error('No answer'));
    const { status, headers } = this.#head;
    const [only = new Uint8Array()] = this.#chunks;
    const body = this.#chunks.length > 1 ? Buffer.concat(this.#chunks) : only;
    this.#ended.resolve({ status, headers: flatten(headers), body });
  }

  onResponseError(_: Dispatcher.DispatchController, error: Error): void {
    this.#controller = undefined;
    this.#ended.reject(error);
  }
}

/** Of a repeated header the first. */
export function flatten(headers: Headers): Record<string, string> {
  const first: Record<string, string> = {};
  for (const name in headers) {
    const value = headers[name];
    first[name] = typeof value === 'string' ? value : (value?.[0] ?? '');
  }
  return first;
}
