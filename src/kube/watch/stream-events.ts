import type { Resource } from '../resource.ts';
import { Frames } from './frames.ts';
import { JsonLines } from './json-lines.ts';

/**
 * Cuts a watch stream into its events, whatever pieces it arrives in, and whether the server answers in protobuf or, as those
 * before it may, in JSON. A frame of protobuf begins with its length, whose first byte is 0; no text in JSON does.
 */
export class StreamEvents {
  readonly #maxBytes: number;
  readonly #abridge: Resource['abridge'];
  #cutter: JsonLines | Frames | undefined;

  /** `maxBytes` bounds one event: 16 MB at most. */
  constructor(maxBytes: number, abridge?: Resource['abridge']) {
    this.#abridge = abridge;
    this.#maxBytes = maxBytes;
  }

  /** The events that end in `chunk`, as JSON has them. Throws `KubeError`. */
  push(chunk: Uint8Array): Iterable<unknown> {
    if (chunk.length === 0) return [];
    this.#cutter ??= chunk[0] === 0 ? new Frames(this.#maxBytes) : new JsonLines(this.#maxBytes, this.#abridge);
    return this.#cutter.push(chunk);
  }
}
