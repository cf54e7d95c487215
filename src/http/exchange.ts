import type { Dispatcher } from 'undici';
import type { HttpRequest, HttpResponse } from '../ports/http.ts';
import { BodyBuffer } from './body-buffer.ts';
import type { BodyBudget } from './body-buffer.ts';
import { overBudget, tooLarge } from './errors.ts';
import { pace, pacedBodySize } from './pacing.ts';

type Headers = Readonly<Record<string, string | string[] | undefined>>;

/** One request and its buffered response. undici's own `request` creates a stream for each, which costs more CPU. */
export class Exchange implements Dispatcher.DispatchHandler {
  readonly request: HttpRequest;
  readonly #budget: BodyBudget;
  readonly #mayWrite: (() => boolean) | undefined;
  readonly #result = Promise.withResolvers<HttpResponse>();
  /** Most bodies are one chunk, and need no buffer. */
  #firstChunk: Uint8Array | undefined;
  #buffer: BodyBuffer | undefined;
  #size = 0;
  #head: Omit<HttpResponse, 'body'> | undefined;
  #controller: Dispatcher.DispatchController | undefined;
  #hasFailed = false;
  #isWritten = false;
  #isReceived = false;

  /** `mayWrite` is called once, in the turn of the event loop that writes the request. */
  constructor(request: HttpRequest, budget: BodyBudget, mayWrite?: () => boolean) {
    this.request = request;
    this.#budget = budget;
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

  /** Fails, unless the whole response has arrived and only waits for its turn. */
  expire(): void {
    if (!this.#isReceived) this.fail(new DOMException('Deadline exceeded', 'TimeoutError'));
  }

  /** Fails at once, even while queued. A socket that carries the request is closed. */
  fail(reason: unknown): void {
    this.#hasFailed = true;
    this.#buffer?.discard();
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
    this.#size += chunk.length;
    if (this.#size > this.request.maxBytes) throw tooLarge(this.request);
    if (!this.#firstChunk) this.#firstChunk = chunk;
    else {
      if (!this.#buffer) {
        this.#buffer = new BodyBuffer(this.#budget, () => this.fail(overBudget(this.request, this.#budget.limit)));
        this.#buffer.append(this.#firstChunk);
      }
      if (!this.#hasFailed) this.#buffer.append(chunk);
    }
  }

  onResponseEnd(): void {
    this.#controller = undefined;
    this.#isReceived = true;
    // A body that waits still counts against the budget.
    if (this.#size > pacedBodySize) pace(() => this.#deliver());
    else this.#deliver();
  }

  onResponseError(_: Dispatcher.DispatchController, error: Error): void {
    this.#controller = undefined;
    this.#buffer?.discard();
    this.#result.reject(error);
  }

  #deliver(): void {
    const body = this.#buffer?.finish() ?? this.#firstChunk ?? new Uint8Array();
    // A later failure must not free the body.
    this.#buffer = undefined;
    if (!this.#head) return this.#result.reject(new Error('No final response'));
    const { status, headers } = this.#head;
    this.#result.resolve({ status, headers, body });
  }
}

/** undici's own timeouts are off: the request's deadline runs until the last byte. */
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
