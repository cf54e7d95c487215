import type { UnknownPlacement } from '../../membership/model/evidence.ts';
import { heapLimit } from '../../ports/heap-limit.ts';
import { InvalidResponse } from './errors.ts';
import { isObject } from './json.ts';

/** Counts `decoded` until the read ends. Throws `InvalidResponse` if there is no room for it. */
export type Keep = (decoded: unknown, body: Uint8Array) => void;

/** Bytes that every read may keep, so that large clusters cannot exclude small ones. */
const freeBytes = 262_144;
/** The responses of a poll at rest are smaller, and are not worth measuring. */
const smallBody = 16_384;

/** Bounds the decoded responses that all running reads keep while they wait for other pods or later requests. */
export class Retention {
  readonly #limit: number;
  #bytes = 0;

  constructor(limit: number) {
    this.#limit = limit;
  }

  /** `isComplete` turns false once `keep` has thrown. */
  async during<Result>(read: (keep: Keep, isComplete: () => boolean) => Promise<Result>): Promise<Result> {
    let free = freeBytes;
    let charged = 0;
    let isComplete = true;
    const keep: Keep = (decoded, body) => {
      if (body.length <= smallBody) return;
      const size = heapSizeOf(decoded, new Set());
      const more = Math.max(size - free, 0);
      isComplete &&= this.#bytes + more <= this.#limit;
      if (!isComplete) throw new InvalidResponse(this.#noRoom);
      free -= size - more;
      charged += more;
      this.#bytes += more;
    };
    try {
      return await read(keep, () => isComplete);
    } finally {
      this.#bytes -= charged;
      // A request that outlives its read must not be charged, because nothing would release it.
      free = Infinity;
    }
  }

  /** Like `during`, but no placement is derived from the responses that happened to fit. */
  forPlacement<Placement>(read: (keep: Keep) => Promise<Placement>): Promise<Placement | UnknownPlacement> {
    return this.during(async (keep, isComplete) => {
      const placement = await read(keep);
      return isComplete() ? placement : ({ kind: 'unknown', cause: this.#noRoom } as const);
    });
  }

  get #noRoom(): string {
    const limit = `${Math.floor(this.#limit / 1_048_576)} MiB`;
    return `the responses being evaluated exceed their share of the memory limit (${limit})`;
  }
}

/** One for the process, like the heap. */
export const retention = new Retention(heapLimit / 3);

/** An estimate in bytes. V8 stores each distinct key once. */
function heapSizeOf(value: unknown, keys: Set<string>): number {
  if (typeof value === 'string') return 16 + value.length;
  if (!isObject(value)) return 0;
  let size = 56;
  if (Array.isArray(value)) return value.reduce<number>((sum, entry) => sum + 16 + heapSizeOf(entry, keys), size);
  for (const key in value) {
    size += 16 + heapSizeOf(value[key], keys);
    if (keys.has(key)) continue;
    keys.add(key);
    size += 128 + key.length;
  }
  return size;
}
