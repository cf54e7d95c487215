import type { Clock, Timer } from '../../ports/clock.ts';
import { KubeError } from '../kube-error.ts';
import { field, isVersioned } from '../kube-object.ts';
import type { KubeObject } from '../kube-object.ts';

/** One event of a watch, as far as a reflector cares: an object is as now, is gone, or all before a version is known. */
export type WatchEvent =
  | { readonly kind: 'present'; readonly object: KubeObject }
  | { readonly kind: 'gone'; readonly object: KubeObject }
  | {
      readonly kind: 'bookmark';
      readonly resourceVersion: string;
      readonly endsInitialEvents: boolean;
    };

/** KEP-3157: this annotation marks the bookmark after which the initial state is complete. */
const initialEventsEnd = 'k8s.io/initial-events-end';

/** Reads one JSON value of a watch stream. Throws the `KubeError` that an event of type ERROR carries. */
export function toWatchEvent(value: unknown, what: string): WatchEvent {
  const type = field(value, 'type');
  const object = field(value, 'object');
  if (type === 'ERROR') throw KubeError.fromStatusObject(object, what);
  if (!isVersioned(object)) throw new KubeError('network', `${what}: received an event without an object`);
  const { resourceVersion, annotations } = object.metadata;
  switch (type) {
    case 'ADDED':
    case 'MODIFIED':
      return { kind: 'present', object };
    case 'DELETED':
      return { kind: 'gone', object };
    case 'BOOKMARK':
      return {
        kind: 'bookmark',
        resourceVersion,
        endsInitialEvents: annotations?.[initialEventsEnd] === 'true',
      };
    default:
      throw new KubeError('network', `${what}: received an event of an unknown type`);
  }
}

const newline = 0x0a;
const utf8 = new TextDecoder();

/**
 * Cuts a watch stream into its JSON values, one a line, whatever pieces it arrives in. A line that is too long or no
 * JSON is a `KubeError` with code `network`: the stream is broken, a new one may not be.
 */
export class JsonLines {
  readonly #maxBytes: number;
  /** Pieces of the line that has not ended yet: joined once, not at every piece. */
  #pieces: Uint8Array[] = [];
  #size = 0;

  /** `maxBytes` bounds one line. */
  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  /** The values whose lines end in `chunk`, parsed one at a time as they are asked for. */
  *push(chunk: Uint8Array): Generator<unknown, void> {
    let start = 0;
    for (let end = chunk.indexOf(newline); end >= 0; end = chunk.indexOf(newline, start)) {
      this.#keep(chunk.subarray(start, end));
      start = end + 1;
      const line = this.#take();
      if (line.trim() !== '') yield parse(line);
    }
    this.#keep(chunk.subarray(start));
  }

  #keep(piece: Uint8Array): void {
    this.#size += piece.length;
    if (this.#size > this.#maxBytes)
      throw new KubeError('network', `A watch event is larger than ${this.#maxBytes} bytes`);
    if (piece.length > 0) this.#pieces.push(piece);
  }

  #take(): string {
    const text = utf8.decode(this.#pieces.length === 1 ? this.#pieces[0] : Buffer.concat(this.#pieces));
    this.#pieces = [];
    this.#size = 0;
    return text;
  }
}

function parse(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    // The parser's message quotes the line, which may hold anything.
    throw new KubeError('network', 'A line of the watch stream is not valid JSON');
  }
}

/**
 * Ends a stream that has been silent for too long: a peer that vanished without a word is otherwise seen never.
 * One timer, set again only when it fires: feeding costs nothing.
 */
export class Watchdog {
  readonly #clock: Clock;
  #limit: number;
  readonly #controller = new AbortController();
  #fedAt: number;
  #timer: Timer;

  /** `limit` in milliseconds. */
  constructor(clock: Clock, limit: number) {
    this.#clock = clock;
    this.#limit = limit;
    this.#fedAt = clock.now().monotonic;
    this.#timer = clock.after(limit, this.#check);
  }

  /** Aborts when the limit has passed since the last feeding. A longer one holds at once, a shorter one from the next look on. */
  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** A sign of life; from now on `limit` milliseconds may be silent. */
  feed(limit: number): void {
    this.#limit = limit;
    this.#fedAt = this.#clock.now().monotonic;
  }

  stop(): void {
    this.#timer.cancel();
  }

  readonly #check = (): void => {
    const left = this.#fedAt + this.#limit - this.#clock.now().monotonic;
    if (left > 0) this.#timer = this.#clock.after(left, this.#check);
    else this.#controller.abort();
  };
}
