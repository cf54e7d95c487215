import type { StoreEvent } from '../../kube/watch/object-store.ts';
import { afterPodEvent, afterSetEvent } from '../../membership/state/absence-timers.ts';
import type { AbsenceTimers } from '../../membership/state/absence-timers.ts';
import { afterFailover, newMemory } from '../../membership/state/memory.ts';
import type { Memory } from '../../membership/state/memory.ts';
import type { RemovalAttempt } from '../../membership/state/removal-progress.ts';
import { fenceWindow } from '../../membership/state/verify-removal.ts';
import type { Clock } from '../../ports/clock.ts';
import { parseTime } from '../../ports/wall-time.ts';
import { beforeAndAfter } from './caches.ts';
import type { CachedCluster, CachedPod, CachedSet } from './projections.ts';

type RequestOutcome =
  | 'refusedStep'
  | 'learnerChange'
  | 'outlivedPods'
  | 'leadershipTransfer'
  | 'lastEvacuation'
  | 'isWritingBudget'
  | 'refusedBudget'
  | 'refusedEviction'
  | 'refusedWake';

/**
 * The in-memory state of every RaftCluster, bound to its UID. Watch events cancel absence timers here immediately, so
 * none is missed however many arrive between two reconciles. A caller of `put` must therefore have read the memory in
 * the same turn of the event loop.
 */
export class MemoryStore {
  readonly #clock: Clock;
  /** By namespace, then by name, because an event affects only one namespace. */
  readonly #byNamespace = new Map<string, Map<string, Memory>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** `maxRequestLifetime` is how long a deleted predecessor's removal may still take effect, in milliseconds. */
  getOrCreate(cluster: CachedCluster, maxRequestLifetime: number): Memory {
    const known = this.get(cluster);
    if (known) return known;
    const fresh = newMemory(
      cluster.uid,
      this.#clock.now().monotonic,
      this.#quietPeriod(cluster, fenceWindow + maxRequestLifetime),
    );
    this.put(cluster, fresh);
    return fresh;
  }

  get({ namespace, name, uid }: CachedCluster): Memory | undefined {
    const memory = this.#byNamespace.get(namespace)?.get(name);
    return memory?.uid === uid ? memory : undefined;
  }

  /** Whether the RaftCluster `namespace/name` has a running absence timer. */
  hasAbsenceTimers(key: string): boolean {
    const [namespace = '', name = ''] = key.split('/');
    return (this.#byNamespace.get(namespace)?.get(name)?.absenceTimers.size ?? 0) > 0;
  }

  put({ namespace, name }: CachedCluster, memory: Memory): void {
    const names = this.#byNamespace.get(namespace) ?? new Map<string, Memory>();
    this.#byNamespace.set(namespace, names.set(name, memory));
  }

  /** Adds the timers that are new, and cancels none. Returns whether any was new. */
  startAbsenceTimers(cluster: CachedCluster, absenceTimers: AbsenceTimers): boolean {
    const memory = this.get(cluster);
    if (!memory || [...absenceTimers].every(([key, { since }]) => memory.absenceTimers.get(key)?.since === since))
      return false;
    this.put(cluster, { ...memory, absenceTimers: new Map([...memory.absenceTimers, ...absenceTimers]) });
    return true;
  }

  /** Records a removal request that this process is sending. */
  startRemoval(cluster: CachedCluster, attempt: RemovalAttempt): void {
    const memory = this.get(cluster);
    if (memory) this.put(cluster, { ...memory, attempt });
  }

  /** Updates the removal in flight, unless it or the RaftCluster has been replaced. */
  updateRemoval(cluster: CachedCluster, startedAt: string, change: Partial<RemovalAttempt>): void {
    const memory = this.get(cluster);
    if (memory?.attempt?.startedAt === startedAt)
      this.put(cluster, { ...memory, attempt: { ...memory.attempt, ...change } });
  }

  /** Records the outcome of a request for the next decision. */
  update(cluster: CachedCluster, outcome: Partial<Pick<Memory, RequestOutcome>>): void {
    const memory = this.get(cluster);
    if (memory) this.put(cluster, { ...memory, ...outcome });
  }

  forget(namespace: string, name: string): void {
    const names = this.#byNamespace.get(namespace);
    if (names?.delete(name) && names.size === 0) this.#byNamespace.delete(namespace);
  }

  onLeadershipChange(): void {
    for (const names of this.#byNamespace.values())
      for (const [name, memory] of names) names.set(name, afterFailover(memory));
  }

  onSet(event: StoreEvent<CachedSet>): void {
    const { namespace, name } = event.object;
    const { before, after } = beforeAndAfter(event);
    this.#endAbsenceTimers(namespace, (absenceTimers) => afterSetEvent(absenceTimers, name, before, after));
  }

  onPod(event: StoreEvent<CachedPod>): void {
    const { object } = event;
    if (event.type !== 'deleted')
      this.#endAbsenceTimers(object.namespace, (absenceTimers) => afterPodEvent(absenceTimers, object));
  }

  #endAbsenceTimers(namespace: string, end: (absenceTimers: AbsenceTimers) => AbsenceTimers): void {
    const names = this.#byNamespace.get(namespace);
    for (const [name, memory] of names ?? []) {
      if (memory.absenceTimers.size === 0) continue;
      const absenceTimers = end(memory.absenceTimers);
      if (absenceTimers !== memory.absenceTimers)
        names?.set(name, { ...memory, absenceTimers, predictedRemoval: undefined });
    }
  }

  /** If a RaftCluster has no status or is younger than `longest`, a predecessor's removal may still take effect. */
  #quietPeriod({ status, metadata }: CachedCluster, longest: number): number {
    const isNew = 'invalid' in status || status.observedGeneration === undefined;
    const created = parseTime(metadata.creationTimestamp) ?? 0;
    const age = Math.max(this.#clock.now().wall - created, 0);
    return isNew ? longest : Math.max(longest - age, 0);
  }
}
