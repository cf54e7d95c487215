import { mayBeAbsent } from '../membership/assess/absences.ts';
import { buildContext } from '../membership/assess/build-context.ts';
import type { DecisionOptions } from '../membership/assess/build-context.ts';
import { decide } from '../membership/decide.ts';
import type { Decision } from '../membership/decide.ts';
import type { Confirmed } from '../membership/model/action.ts';
import type { CachedObservation, FreshObservation, Moment } from '../membership/model/observation.ts';
import type { Memory } from '../membership/state/memory.ts';
import type { Clock } from '../ports/clock.ts';
import type { AdminAccessCache } from './admin/admin-access-cache.ts';
import type { MemoryStore } from './cache/memory-store.ts';
import type { CachedCluster } from './cache/projections.ts';
import type { Evictor } from './execute/evictor.ts';

export interface DeciderOptions {
  readonly memories: MemoryStore;
  readonly accesses: AdminAccessCache;
  readonly evictor: Pick<Evictor, 'review'>;
  readonly clock: Clock;
  /** This replica's identity in the records that it writes. */
  readonly holder: string;
}

/**
 * Calls the pure core with a RaftCluster's memory and the time, and stores the new memory. Every method is synchronous, so no
 * watch event can change the memory in between.
 */
export class Decider {
  readonly #options: DeciderOptions;

  constructor(options: DeciderOptions) {
    this.#options = options;
  }

  decide(cluster: CachedCluster, observation: CachedObservation): Decision {
    return this.remember(cluster, decide(observation, ...this.inputsOf(cluster)));
  }

  confirm(cluster: CachedCluster, observation: FreshObservation): Decision<Confirmed> {
    return this.remember(cluster, decide(observation, ...this.inputsOf(cluster)));
  }

  /** Starts and cancels timers without a decision. */
  updateTimers(cluster: CachedCluster, observation: CachedObservation): void {
    const { settings } = observation.cluster;
    if (!('invalid' in settings))
      this.remember(cluster, buildContext(observation, settings, ...this.inputsOf(cluster)));
  }

  /** Changes nothing else in the memory. Returns whether any timer started. */
  startAbsenceTimers(cluster: CachedCluster, observation: CachedObservation): boolean {
    const { settings } = observation.cluster;
    if ('invalid' in settings) return false;
    // This creates the memory, so that the quiet period of a new RaftCluster starts with its first event.
    const inputs = this.inputsOf(cluster);
    if (!mayBeAbsent(observation, settings)) return false;
    const { memory } = buildContext(observation, settings, ...inputs);
    return this.#options.memories.startAbsenceTimers(cluster, memory.absenceTimers);
  }

  memoryOf(cluster: CachedCluster): Memory {
    return this.inputsOf(cluster)[0];
  }

  /** The arguments of `decide` after the observation. */
  inputsOf(cluster: CachedCluster): [Memory, Moment, DecisionOptions] {
    const { memories, accesses, clock, holder } = this.#options;
    const traits = accesses.traitsOf(cluster);
    return [memories.getOrCreate(cluster, traits.maxRequestLifetime), clock.now(), { traits, holder }];
  }

  /** Stores the result's memory. Call it in the same turn of the event loop as `inputsOf`. */
  remember<T extends { readonly memory: Memory }>(cluster: CachedCluster, result: T): T {
    this.#options.memories.put(cluster, result.memory);
    this.#options.evictor.review(result.memory);
    return result;
  }
}
