import type { CreateHttpClient } from '../../../src/ports/http.ts';
import type { Exchange, Transit, Tap } from './exchange.ts';
import type { Host } from './host.ts';
import type { SimulatedProcess } from './process.ts';
import { SimulatedHttpClient } from './simulated-http-client.ts';
import type { Timeline } from './timeline.ts';

export type Route = (exchange: Exchange) => Transit;

/** Routes requests to hosts, applies network faults and notifies taps. */
export class Network {
  readonly timeline: Timeline;
  readonly #hosts = new Map<string, Host>();
  readonly #taps: Tap[] = [];
  #route: Route;
  #count = 0;

  constructor(
    timeline: Timeline,
    route: Route = () => ({ requestDelay: 0.2, responseDelay: 0.2, outcome: 'arrives' }),
  ) {
    this.timeline = timeline;
    this.#route = route;
  }

  attach(origin: string, host: Host): void {
    this.#hosts.set(origin, host);
  }

  /** Closes the listener. The host decides what happens to the requests that it has already received. */
  detach(origin: string): void {
    this.#hosts.delete(origin);
  }

  tap(tap: Tap): void {
    this.#taps.push(tap);
  }

  /** Sets the function that decides the delays and outcome of all later exchanges. */
  route(route: Route): void {
    this.#route = route;
  }

  /** The HTTP client factory for a process. */
  clientsOf(process: SimulatedProcess): CreateHttpClient {
    return (options) => new SimulatedHttpClient(this, process, options);
  }

  hostAt(origin: string): Host | undefined {
    return this.#hosts.get(origin);
  }

  transit(exchange: Exchange): Transit {
    const transit = this.#route(exchange);
    for (const tap of this.#taps) tap.routed?.(exchange, transit);
    return transit;
  }

  next(): number {
    return ++this.#count;
  }

  sending(exchange: Exchange): void {
    for (const tap of this.#taps) tap.sending?.(exchange);
  }

  arrived(exchange: Exchange): void {
    for (const tap of this.#taps) tap.arrived?.(exchange);
  }

  responded(exchange: Exchange, status: number, body: string): void {
    for (const tap of this.#taps) tap.responded?.(exchange, status, body);
  }

  delivered(exchange: Exchange, status: number): void {
    for (const tap of this.#taps) tap.delivered?.(exchange, status);
  }

  streamed(exchange: Exchange, line: string): void {
    for (const tap of this.#taps) tap.streamed?.(exchange, line);
  }

  failed(exchange: Exchange, code: string): void {
    for (const tap of this.#taps) tap.failed?.(exchange, code);
  }
}
