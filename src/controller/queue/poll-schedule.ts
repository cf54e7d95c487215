import { parseDuration } from '../../api/duration.ts';
import type { Memory, Upcoming } from '../../membership/state/memory.ts';
import type { Random } from '../../ports/random.ts';
import type { ReadableCluster } from '../observe/facts.ts';
import type { CachedCluster } from '../observe/projections.ts';

/** Suspended, with no removal whose end has yet to be proven: nobody is asked. */
export function isResting({ spec, status }: ReadableCluster): boolean {
  return spec.suspend && !status.removal;
}

/** Milliseconds. */
export function pollIntervalOf({ spec }: ReadableCluster): number {
  return parseDuration(spec.admin.pollInterval);
}

/** Whether it is time for what was foreseen: the removal before it, if there is one, has its answer. */
export function isDue({ at, after }: Upcoming, { status }: ReadableCluster, { flight }: Memory, now: number): boolean {
  return at <= now && status.removal?.member === after && (after === undefined || flight?.isOver === true);
}

/**
 * Polls come in flocks of about so many. One that comes alone finds nothing of the operator in the processor's caches, and takes up
 * to three times as long.
 */
const flock = 16;
/** Milliseconds between two flocks at most. */
const longestBeat = 1000;
/** A flock that has grown to so many is full. */
const largestFlock = 20;
/** So many of it begin at once, and the next so many milliseconds before them: behind more a removal would wait. */
const [together, apart] = [8, 50];
/** In so many flocks a place is looked for. */
const mostTried = 200;

interface Waking {
  readonly now: number;
  readonly wakeAt: number;
  readonly random: Random;
  /** How many RaftClusters there are. */
  readonly clusters: number;
}

/** When RaftClusters are polled. */
export class PollSchedule {
  /** How many come with a flock, by its moment. */
  readonly #planned = new Map<number, number>();
  #mostPlanned = 100;

  /**
   * Polls come up to a tenth early, with the last flock that has room; what is due sooner comes when it is due. After a start,
   * when thousands were looked at in a few seconds, a tenth is not enough: who finds no place then comes at any moment, once.
   */
  next({ spec }: CachedCluster, { now, wakeAt, random, clusters }: Waking): number {
    if ('invalid' in spec || wakeAt === Infinity) return wakeAt;
    const pollInterval = parseDuration(spec.admin.pollInterval);
    const tenth = pollInterval / 10;
    if (wakeAt - now <= 9 * tenth) return wakeAt;
    const beat = Math.min(Math.ceil((flock * pollInterval) / clusters), longestBeat);
    const at =
      this.#findRoom(wakeAt, wakeAt - tenth, beat) ??
      this.#findRoom(wakeAt - (wakeAt - now) * random.fraction(), now + beat, beat) ??
      wakeAt - (wakeAt % beat);
    return this.#join(at, beat, now);
  }

  /** The last flock until `latest` that has room, if there is one after `earliest`. */
  #findRoom(latest: number, earliest: number, beat: number): number | undefined {
    let at = latest - (latest % beat);
    for (let tried = 0; tried < mostTried && at >= earliest; tried++, at -= beat)
      if ((this.#planned.get(at) ?? 0) < largestFlock) return at;
    return undefined;
  }

  #join(at: number, beat: number, now: number): number {
    const before = this.#planned.get(at) ?? 0;
    this.#planned.set(at, before + 1);
    if (this.#planned.size > this.#mostPlanned) this.#forget(now);
    const group = Math.floor((before % largestFlock) / together);
    return at - group * Math.min(apart, Math.floor(beat / 3));
  }

  #forget(now: number): void {
    for (const at of this.#planned.keys()) if (at < now) this.#planned.delete(at);
    this.#mostPlanned = 2 * this.#planned.size + 100;
  }
}
