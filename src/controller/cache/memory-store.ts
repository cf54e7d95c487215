import type { StoreEvent } from '../../kube/watch/object-store.ts';
import { afterPodEvent, afterSetEvent } from '../../membership/state/absence-timers.ts';
import type { AbsenceTimers } from '../../membership/state/absence-timers.ts';
import { newMemory } from '../../membership/state/memory.ts';
import type { Memory } from '../../membership/state/memory.ts';
import type { RemovalAttempt } from '../../membership/state/removal-progress.ts';
import { fenceWindow } from '../../membership/state/verify-removal.ts';
import type { Clock } from '../../ports/clock.ts';
import { parseTime } from '../../ports/wall-time.ts';
import { changeOf } from './caches.ts';
import type { CachedCluster, CachedPod, CachedSet } from './projections.ts';

/**
 * What is remembered of every RaftCluster, bound to its UID. Watch events end absence timers here at once, so that no fact
 * is lost between two passes however many events come between them: whoever puts a memory must have read it in the
 * same turn.
 */
export class MemoryStore {
  readonly #clock: Clock;
  /** By namespace, then by name: an event concerns one namespace only. */
  readonly #byNamespace = new Map<string, Map<string, Memory>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** `longestAct`: how long a removal that a predecessor of a new RaftCluster sent may still take effect, milliseconds. */
  getOrCreate(cluster: CachedCluster, longestAct: number): Memory {
    const known = this.get(cluster);
    if (known) return known;
    const fresh = newMemory(
      cluster.uid,
      this.#clock.now().monotonic,
      this.#quietPeriod(cluster, fenceWindow + longestAct),
    );
    this.put(cluster, fresh);
    return fresh;
  }

  /** What is remembered already; looking adds nothing. */
  get({ namespace, name, uid }: CachedCluster): Memory | undefined {
    const memory = this.#byNamespace.get(namespace)?.get(name);
    return memory?.uid === uid ? memory : undefined;
  }

  /** Whether anybody of the RaftCluster `namespace/name` is sighted to be gone. */
  hasAbsenceTimers(key: string): boolean {
    const [namespace = '', name = ''] = key.split('/');
    return (this.#byNamespace.get(namespace)?.get(name)?.absenceTimers.size ?? 0) > 0;
  }

  put({ namespace, name }: CachedCluster, memory: Memory): void {
    const names = this.#byNamespace.get(namespace) ?? new Map<string, Memory>();
    this.#byNamespace.set(namespace, names.set(name, memory));
  }

  /** Begins absence timers that are new, and ends none. Answers whether there are any. */
  startAbsenceTimers(cluster: CachedCluster, absenceTimers: AbsenceTimers): boolean {
    const memory = this.get(cluster);
    if (!memory || [...absenceTimers].every(([key, { since }]) => memory.absenceTimers.get(key)?.since === since))
      return false;
    this.put(cluster, { ...memory, absenceTimers: new Map([...memory.absenceTimers, ...absenceTimers]) });
    return true;
  }

  /** A removal of this process is on its way. */
  startRemoval(cluster: CachedCluster, attempt: RemovalAttempt): void {
    const memory = this.get(cluster);
    if (memory) this.put(cluster, { ...memory, attempt });
  }

  /** Revises what is known of the removal in flight, if it still is that of this very RaftCluster. */
  updateRemoval(cluster: CachedCluster, startedAt: string, change: Partial<RemovalAttempt>): void {
    const memory = this.get(cluster);
    if (memory?.attempt?.startedAt === startedAt)
      this.put(cluster, { ...memory, attempt: { ...memory.attempt, ...change } });
  }

  /** The API server refused a step towards the wanted size. */
  recordRefusedStep(cluster: CachedCluster, refusedStep: NonNullable<Memory['refusedStep']>): void {
    const memory = this.get(cluster);
    if (memory) this.put(cluster, { ...memory, refusedStep });
  }

  /** A leader was asked to hand over. */
  recordTransfer(cluster: CachedCluster, leadershipTransfer: NonNullable<Memory['leadershipTransfer']>): void {
    const memory = this.get(cluster);
    if (memory) this.put(cluster, { ...memory, leadershipTransfer });
  }

  /** How the API server responded to a request of the disruption guard. */
  recordGuardWrite(
    cluster: CachedCluster,
    refusals: Pick<Memory, 'isWritingBudget' | 'refusedBudget' | 'refusedEviction'>,
  ): void {
    const memory = this.get(cluster);
    if (memory) this.put(cluster, { ...memory, ...refusals });
  }

  /** A new pod was to get its place, or its vote: how long it was gone before says nothing any more. */
  recordLearnerChange(cluster: CachedCluster, pod: string, learnerChange: NonNullable<Memory['learnerChange']>): void {
    const memory = this.get(cluster);
    if (memory)
      this.put(cluster, {
        ...memory,
        learnerChange,
        absenceTimers: afterPodEvent(memory.absenceTimers, { name: pod }),
      });
  }

  forget(namespace: string, name: string): void {
    const names = this.#byNamespace.get(namespace);
    if (names?.delete(name) && names.size === 0) this.#byNamespace.delete(namespace);
  }

  onSet(event: StoreEvent<CachedSet>): void {
    const { namespace, name } = event.object;
    const { before, after } = changeOf(event);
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

  /** A RaftCluster that has no status, or is younger than that, may have had a predecessor whose removal still acts. */
  #quietPeriod({ status, metadata }: CachedCluster, longest: number): number {
    const isNew = 'invalid' in status || status.observedGeneration === undefined;
    const created = parseTime(metadata.creationTimestamp) ?? 0;
    const age = Math.max(this.#clock.now().wall - created, 0);
    return isNew ? longest : Math.max(longest - age, 0);
  }
}
