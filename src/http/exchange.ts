import type { Dispatcher } from 'undici';
import type { HttpRequest, HttpResponse } from '../ports/http.ts';
import { httpError } from './errors.ts';

type Headers = Readonly<Record<string, string | string[] | undefined>>;

/** One request and its buffered response. undici's own `request` creates a stream for each, which costs more CPU. */
export class Exchange implements Dispatcher.DispatchHandler {
  readonly request: HttpRequest;
  readonly #mayWrite: (() => boolean) | undefined;
  readonly #result = Promise.withResolvers<HttpResponse>();
  readonly #chunks: Uint8Array[] = [];
  #size = 0;
  #head: Omit<HttpResponse, 'body'> | undefined;
  #controller: Dispatcher.DispatchController | undefined;
  #hasFailed = false;
  #isWritten = false;

  /** `mayWrite` is called once, in the turn of the event loop that writes the request. */
  constructor(request: HttpRequest, mayWrite?: () => boolean) {
    this.request = request;
    this.#mayWrite = mayWrite;
  }

  get response(): Promise<HttpResponse> {
    return this.#result.promise;
  }

  /** Whether the request was handed to a socket. If not, it had no effect. */
  get isWritten(): boolean {
    return this.#isWritten;
  }

  get hasResponse(): boolean {
    return this.#head !== undefined;
  }

  /** Fails at once, even while queued. A socket that carries the request is closed. */
  fail(reason: unknown): void {
    this.#hasFailed = true;
    this.#result.reject(reason);
    this.#controller?.abort(reason instanceof Error ? reason : new Error('Cancelled', { cause: reason }));
  }

  /** undici calls this just before it writes. An error stops the write and leaves the socket open. */
  onRequestStart(controller: Dispatcher.DispatchController): void {
    if (this.#hasFailed || this.#isWritten || this.#mayWrite?.() === false) throw new Error('Request withheld');
    this.#isWritten = true;
    this.#controller = controller;
  }

  onResponseStart(_: Dispatcher.DispatchController, status: number, headers: Headers): void {
    if (status >= 200) this.#head = { status, headers: firstValues(headers) };
  }

  onResponseData(_: Dispatcher.DispatchController, chunk: Uint8Array): void {
    const { maxBytes } = this.request;
    this.#size += chunk.length;
    if (this.#size > maxBytes) throw httpError('tooLarge', this.request, undefined, `more than ${maxBytes} bytes`);
    this.#chunks.push(chunk);
  }

  onResponseEnd(): void {
    this.#controller = undefined;
    if (!this.#head) return this.#result.reject(new Error('No final response'));
    const [first = new Uint8Array()] = this.#chunks;
    const { status, headers } = this.#head;
    this.#result.resolve({ status, headers, body: this.#chunks.length > 1 ? Buffer.concat(this.#chunks) : first });
  }

  onResponseError(_: Dispatcher.DispatchController, error: Error): void {
    this.#controller = undefined;
    this.#result.reject(error);
  }
}

/** undici's own timeouts are off: the request's deadline covers the whole exchange. */
export function toDispatchOptions(request: HttpRequest): Dispatcher.DispatchOptions {
  const { origin, path, method, repeatedHeaders, body } = request;
  const repeated = Object.entries(repeatedHeaders ?? {}).map(([name, all]): [string, string[]] => [name, [...all]]);
  const headers = repeatedHeaders ? { ...request.headers, ...Object.fromEntries(repeated) } : request.headers;
  return { origin, path, method, headers: headers ?? null, body: body ?? null, headersTimeout: 0, bodyTimeout: 0 };
}

/** Keeps the first value of a repeated header. */
export function firstValues(headers: Headers): Record<string, string> {
  const first: Record<string, string> = {};
  for (const name in headers) {
    const value = headers[name];
    first[name] = typeof value === 'string' ? value : (value?.[0] ?? '');
  }
  return first;
}
