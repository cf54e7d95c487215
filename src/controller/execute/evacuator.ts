import type { Evacuate } from '../../membership/model/action.ts';
import type { Clock } from '../../ports/clock.ts';
import type { MemoryStore } from '../cache/memory-store.ts';
import type { StoreExecution } from './execution.ts';

/** The store responds as soon as the moves have begun. Milliseconds. */
const evacuateTimeout = 3000;

/** Requests that the store move a member's replicas to other members. */
export class Evacuator {
  readonly #memories: MemoryStore;
  readonly #clock: Clock;

  constructor(memories: MemoryStore, clock: Clock) {
    this.#memories = memories;
    this.#clock = clock;
  }

  async evacuate(execution: StoreExecution<Evacuate>): Promise<void> {
    const { action, cluster, access, leader, mayStillSend, signal, log } = execution;
    const { id: member, label, groups } = action;
    const node = { ...access.removeNode(leader, signal), timeout: evacuateTimeout };
    const response = await access.driver.evacuate?.(node, member, mayStillSend);
    const failure = response?.kind === 'done' ? undefined : (response?.message ?? 'the store has no API for it');
    const at = this.#clock.now().monotonic;
    this.#memories.update(cluster, { lastEvacuation: { member, at, ...(failure !== undefined && { failure }) } });
    if (failure === undefined) return log.info({ member, groups }, `Started to evacuate ${label}`);
    // The password may have been rotated.
    access.forgetPermission();
    log.warn({ member, groups }, `Failed to evacuate ${label}: ${failure}`);
  }
}
