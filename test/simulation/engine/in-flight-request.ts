import type { Clock, Timer } from '../../../src/ports/clock.ts';
import { HttpError } from '../../../src/ports/http.ts';
import type { HttpErrorCode, HttpRequest, HttpResponse, HttpStream } from '../../../src/ports/http.ts';
import type { Exchange, Transit } from './exchange.ts';
import type { IncomingRequest, ResponseStream } from './host.ts';
import type { Network } from './network.ts';
import { ChunkedBody } from './chunked-body.ts';
import type { SimulatedProcess } from './process.ts';

interface Connecting {
  readonly isNew: boolean;
  readonly connectTimeout: number;
}

const encoder = new TextEncoder();

/** One request from the client's call to its response, including every failure in between. */
export class InFlightRequest {
  readonly request: HttpRequest;
  readonly #process: SimulatedProcess;
  readonly #response = Promise.withResolvers<HttpResponse>();
  readonly #streamed = Promise.withResolvers<HttpStream>();
  readonly #done: () => void;
  #release: ((isReusable: boolean) => void) | undefined;
  readonly #disconnectHandlers: (() => void)[] = [];
  #chunks: ChunkedBody | undefined;
  #timer: Timer | undefined;
  #reportFailure: ((code: string) => void) | undefined;
  #isFinished = false;
  readonly #abort = (): void => this.fail('aborted', `${this.request.origin}: given up`);

  constructor(request: HttpRequest, process: SimulatedProcess, done: () => void) {
    this.request = request;
    this.#process = process;
    this.#done = done;
    this.#response.promise.catch(() => {});
    this.#streamed.promise.catch(() => {});
    if (request.signal?.aborted === true) this.#abort();
    else request.signal?.addEventListener('abort', this.#abort, { once: true });
  }

  get response(): Promise<HttpResponse> {
    return this.#response.promise;
  }

  get streamed(): Promise<HttpStream> {
    return this.#streamed.promise;
  }

  get isFinished(): boolean {
    return this.#isFinished;
  }

  /** Starts the request's timeout on the clock of its process. */
  setDeadline(clock: Clock, isStream: boolean): void {
    if (this.#isFinished) return;
    const what = isStream ? 'no headers' : 'no answer';
    const expire = (): void =>
      this.fail('timeout', `${this.request.origin}: ${what} within ${this.request.timeout} ms`);
    this.#timer = clock.after(this.request.timeout, expire);
  }

  /** `action` is called once, when the connection is released. */
  onRelease(action: (isReusable: boolean) => void): void {
    this.#release = action;
  }

  transmit(network: Network, exchange: Exchange, { isNew, connectTimeout }: Connecting): void {
    this.#reportFailure = (code) => network.failed(exchange, code);
    const transit = network.transit(exchange);
    const { timeline } = network;
    const host = network.hostAt(exchange.origin);
    if (transit.outcome === 'refused' || host === undefined) {
      timeline.after(transit.requestDelay, () => this.#deliverFailure('refused', 'connection refused'));
      return;
    }
    if (transit.outcome === 'lost') {
      if (isNew)
        timeline.after(connectTimeout, () =>
          this.#deliverFailure('timeout', `no connection within ${connectTimeout} ms`),
        );
      return;
    }
    if (transit.outcome === 'resetBefore') {
      timeline.after(transit.requestDelay, () => this.#deliverFailure('reset', 'connection reset'));
      return;
    }
    timeline.after(transit.requestDelay, () => {
      // The request arrives even if its sender has since crashed, but the listener may have been replaced.
      if (network.hostAt(exchange.origin) !== host) return this.#deliverFailure('reset', 'connection reset');
      network.arrived(exchange);
      host.receive(this.#incoming(network, exchange, transit));
    });
  }

  fail(code: HttpErrorCode, message: string): void {
    if (this.#isFinished) return;
    const error = new HttpError(code, message);
    this.#chunks?.fail(error);
    this.#response.reject(error);
    this.#streamed.reject(error);
    this.#reportFailure?.(code);
    this.#finish(false);
    for (const action of this.#disconnectHandlers.splice(0)) action();
  }

  /** Called when the client process crashes. */
  abandon(): void {
    if (this.#isFinished) return;
    this.#isFinished = true;
    this.#timer?.cancel();
    // Node retains an `AbortSignal.any` signal while it has a listener, which would leak the whole simulation.
    this.request.signal?.removeEventListener('abort', this.#abort);
    for (const action of this.#disconnectHandlers.splice(0)) action();
  }

  #incoming(network: Network, exchange: Exchange, transit: Transit): IncomingRequest {
    let hasResponded = false;
    const once = (): void => {
      if (hasResponded) throw new Error(`${exchange.method} ${exchange.path} got two responses`);
      hasResponded = true;
    };
    const isCut = transit.outcome === 'responseLost' || transit.outcome === 'resetAfter';
    const sendBack = (action: () => void): void => {
      if (transit.outcome === 'resetAfter')
        network.timeline.after(transit.responseDelay, () => this.#deliverFailure('reset', 'connection reset'));
      else if (!isCut) network.timeline.after(transit.responseDelay, () => this.#process.deliver(action));
    };
    return {
      method: exchange.method,
      path: exchange.path,
      headers: exchange.headers,
      body: exchange.body,
      from: exchange.process.name,
      respond: (status, body, headers = {}) => {
        once();
        const text = typeof body === 'string' ? body : JSON.stringify(body);
        network.responded(exchange, status, text);
        sendBack(() => {
          if (this.#isFinished) return;
          network.delivered(exchange, status);
          // A tap may have crashed the process, in which case its code must not run.
          if (this.isFinished) return;
          this.#resolve(status, text, { 'content-type': 'application/json', ...headers });
        });
      },
      stream: (status) => {
        once();
        network.responded(exchange, status, '');
        return this.#open(network, exchange, transit, status, sendBack);
      },
      reset: () =>
        network.timeline.after(transit.responseDelay, () => this.#deliverFailure('reset', 'connection reset')),
      onDisconnect: (action) => void (this.#isFinished ? action() : this.#disconnectHandlers.push(action)),
    };
  }

  #resolve(status: number, text: string, headers: Readonly<Record<string, string>>): void {
    const { origin, maxBytes } = this.request;
    // UTF-8 is never shorter than the string, so an oversized body need not be encoded.
    const body = text.length > maxBytes ? undefined : encoder.encode(text);
    if (body === undefined || body.length > maxBytes) return this.fail('tooLarge', `${origin}: the body is too large`);
    this.#finish(true);
    this.#response.resolve({ status, headers, body });
    this.#streamed.resolve({ status, headers, body: ChunkedBody.of(body) });
  }

  #open(
    network: Network,
    exchange: Exchange,
    transit: Transit,
    status: number,
    sendBack: (action: () => void) => void,
  ): ResponseStream {
    const chunks = new ChunkedBody(() => this.fail('aborted', `${this.request.origin}: the reader has gone`));
    this.#chunks = chunks;
    sendBack(() => {
      if (this.#isFinished) return;
      network.delivered(exchange, status);
      if (this.isFinished) return;
      this.#timer?.cancel();
      this.#streamed.resolve({ status, headers: {}, body: chunks });
    });
    if (transit.breaksAfter !== undefined) {
      network.timeline.after(transit.breaksAfter, () => {
        this.#process.deliver(() => {
          if (!this.#isFinished) chunks.push(encoder.encode('{"type":"MODIFIED","obj'));
        });
        this.#deliverFailure('reset', 'connection reset');
      });
    }
    return {
      write: (text) =>
        sendBack(() => {
          if (this.#isFinished) return;
          network.streamed(exchange, text);
          chunks.push(encoder.encode(text));
        }),
      end: () =>
        sendBack(() => {
          if (this.#isFinished) return;
          chunks.end();
          this.#finish(true);
        }),
      reset: () => this.#deliverFailure('reset', 'connection reset'),
    };
  }

  /** Fails the request once the client process is able to run. */
  #deliverFailure(code: HttpErrorCode, message: string): void {
    this.#process.deliver(() => this.fail(code, `${this.request.origin}: ${message}`));
  }

  #finish(isReusable: boolean): void {
    this.#isFinished = true;
    this.#timer?.cancel();
    this.request.signal?.removeEventListener('abort', this.#abort);
    this.#release?.(isReusable);
    this.#done();
  }
}
