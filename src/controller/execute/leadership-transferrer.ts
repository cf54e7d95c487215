import type { TransferLeadership } from '../../membership/model/action.ts';
import type { Clock } from '../../ports/clock.ts';
import type { MemoryStore } from '../cache/memory-store.ts';
import type { StoreExecution } from './execution.ts';

/** Longer than an election takes, in milliseconds. */
const transferTimeout = 3000;

/** Transfers leadership away from the member whose pod stops next. */
export class LeadershipTransferrer {
  readonly #memories: MemoryStore;
  readonly #clock: Clock;

  constructor(memories: MemoryStore, clock: Clock) {
    this.#memories = memories;
    this.#clock = clock;
  }

  async transfer(execution: StoreExecution<TransferLeadership>): Promise<void> {
    const { action, cluster, access, leader, mayStillSend, signal, log } = execution;
    const { memberId: from } = action.leader;
    const { to } = action;
    const node = { ...access.removeNode(leader, signal), timeout: transferTimeout };
    const response = await access.driver.transferLeadership?.(node, to, mayStillSend);
    if (response?.kind !== 'notSent')
      this.#memories.update(cluster, { leadershipTransfer: { from, at: this.#clock.now().monotonic } });
    const outcome =
      response?.kind === 'done'
        ? `Transferred leadership from ${from} to ${to}`
        : `Failed to transfer leadership from ${from} to ${to}: ${response?.message}`;
    log.info({ from, to, answer: response?.kind }, outcome);
  }
}
