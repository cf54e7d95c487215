import { pollIntervalOf } from '../../membership/model/settings.ts';
import type { Memory, PredictedRemoval } from '../../membership/state/memory.ts';
import type { Random } from '../../ports/random.ts';
import type { CachedCluster, ReadableCluster } from '../cache/projections.ts';

/** Suspended, with no removal left to verify: the store is not polled. */
export function isFullySuspended({ spec, status }: ReadableCluster): boolean {
  return spec.suspend && !status.removal;
}

/** Whether the upcoming removal is due, and the one before it, if any, has its response. */
export function isDue(
  { at, after }: PredictedRemoval,
  { status }: ReadableCluster,
  { attempt }: Memory,
  now: number,
): boolean {
  return at <= now && status.removal?.member === after && (after === undefined || attempt?.isOver === true);
}

/** Polls run in batches of about this size. A lone poll finds the CPU caches cold and takes up to three times as long. */
const batchSize = 16;
/** The longest interval between two batches, in milliseconds. */
const maxBatchInterval = 1000;
const maxBatchSize = 20;
/** Groups of this size start this many milliseconds apart, so that a removal never waits behind a whole batch. */
const [groupSize, groupInterval] = [8, 50];
/** How many batches are searched for a free slot. */
const maxSearched = 200;

interface Timing {
  readonly now: number;
  readonly requeueAt: number;
  readonly random: Random;
  /** The number of RaftClusters. */
  readonly clusters: number;
}

/** Schedules the polls of all RaftClusters in batches. */
export class PollSchedule {
  /** The size of each batch, by its start time. */
  readonly #planned = new Map<number, number>();
  #mostPlanned = 100;

  /**
   * A poll joins the last batch with room, up to a tenth of the interval early. Anything due sooner runs on time. After a start,
   * thousands are due within seconds: those that find no room are spread over the whole interval, once.
   */
  next({ spec }: CachedCluster, { now, requeueAt, random, clusters }: Timing): number {
    if ('invalid' in spec || requeueAt === Infinity) return requeueAt;
    const pollInterval = pollIntervalOf(spec);
    const tenth = pollInterval / 10;
    if (requeueAt - now <= 9 * tenth) return requeueAt;
    const batchInterval = Math.min(Math.ceil((batchSize * pollInterval) / clusters), maxBatchInterval);
    const at =
      this.#findRoom(requeueAt, requeueAt - tenth, batchInterval) ??
      this.#findRoom(requeueAt - (requeueAt - now) * random.fraction(), now + batchInterval, batchInterval) ??
      requeueAt - (requeueAt % batchInterval);
    return this.#join(at, batchInterval, now);
  }

  /** The last batch with room between `earliest` and `latest`. */
  #findRoom(latest: number, earliest: number, batchInterval: number): number | undefined {
    let at = latest - (latest % batchInterval);
    for (let tried = 0; tried < maxSearched && at >= earliest; tried++, at -= batchInterval)
      if ((this.#planned.get(at) ?? 0) < maxBatchSize) return at;
    return undefined;
  }

  #join(at: number, batchInterval: number, now: number): number {
    const before = this.#planned.get(at) ?? 0;
    this.#planned.set(at, before + 1);
    if (this.#planned.size > this.#mostPlanned) this.#forget(now);
    const group = Math.floor((before % maxBatchSize) / groupSize);
    return at - group * Math.min(groupInterval, Math.floor(batchInterval / 3));
  }

  #forget(now: number): void {
    for (const at of this.#planned.keys()) if (at < now) this.#planned.delete(at);
    this.#mostPlanned = 2 * this.#planned.size + 100;
  }
}
