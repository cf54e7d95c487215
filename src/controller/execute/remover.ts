import type { RemovalAnswer } from '../../membership/model/evidence.ts';
import type { Clock } from '../../ports/clock.ts';
import type { AdminAccessCache } from '../admin/admin-access-cache.ts';
import type { Fence } from './fence.ts';
import type { Memories } from '../memories.ts';
import type { PassLogs } from '../pass-logs.ts';
import { describeResponse } from './removal-response.ts';
import { keyOf } from '../resource.ts';
import type { ReportableCluster } from '../report/status-store.ts';
import { UnsentRecords } from './unsent-records.ts';
import type { RemoveMember } from '../../membership/model/action.ts';
import type { StoreExecution } from './execution.ts';

export interface RemoverOptions {
  readonly fence: Fence;
  readonly memories: Memories;
  readonly accesses: AdminAccessCache;
  readonly clock: Clock;
  readonly logs: PassLogs;
  /** Asks for another pass over the key, at once. */
  readonly again: (key: string) => void;
}

/** Sends a removal once, and records the response when it arrives. */
export class Remover {
  readonly #options: RemoverOptions;
  readonly #unsent = new UnsentRecords();
  /** Requests without a response, by RaftCluster. */
  readonly #underWay = new Map<string, AbortController>();

  constructor(options: RemoverOptions) {
    this.#options = options;
  }

  /** To be called before the record is written. Until `remove` is called, `takeBack` deletes that record. */
  markUnsent(cluster: ReportableCluster, { record }: RemoveMember): void {
    this.#unsent.add(keyOf(cluster), cluster.uid, record);
  }

  /** Does not await the response: only the store's configuration verifies a removal. */
  remove(execution: StoreExecution<RemoveMember>): void {
    const { memories, clock } = this.#options;
    const { action, cluster, access, leader, log } = execution;
    const { member, startedAt, phase, attempts: attempt } = action.record;
    const key = keyOf(cluster);
    const giveUp = new AbortController();
    this.#unsent.delete(key, cluster.uid, action.record);
    this.#underWay.set(key, giveUp);
    const now = clock.now().monotonic;
    const flight = { member, startedAt, seenAt: now, sentAt: now, answer: 'none', isOver: false, proof: undefined };
    memories.fly(cluster, flight);
    log.info(
      { member, startedAt, phase, attempt, asked: action.leader.pod, grounds: action.grounds },
      'Sending removal request',
    );
    const mayStillSend = (): boolean => {
      if (!execution.mayStillSend()) return false;
      memories.revise(cluster, startedAt, { sentAt: clock.now().monotonic });
      return true;
    };
    void access.driver
      .remove(access.removeNode(leader, giveUp.signal), action.id, mayStillSend)
      .then((response) => this.#onResponse(execution, response, giveUp.signal));
  }

  /** Takes a record of ours out of the status that never led to a request. Answers whether there was one. */
  async takeBack(cluster: ReportableCluster): Promise<boolean> {
    const { removal } = cluster.status;
    const key = keyOf(cluster);
    if (!removal || !this.#unsent.has(key, cluster.uid, removal)) return false;
    await this.#options.fence.takeBack(cluster);
    this.#unsent.delete(key, cluster.uid, removal);
    const { member, startedAt } = removal;
    this.#options.logs.of(key).warn({ member, startedAt }, 'Deleted the removal record because no request was sent');
    return true;
  }

  /** No removal is in flight any more: a request that still waits for its answer only holds up the next. */
  giveUp(key: string): void {
    this.#underWay.get(key)?.abort();
  }

  forget(key: string): void {
    this.giveUp(key);
    this.#unsent.forget(key);
  }

  /** What the store answered is kept for people, unless we stopped listening; only that nothing was sent ends the record. */
  #onResponse(
    { cluster, action, access, log }: StoreExecution<RemoveMember>,
    response: RemovalAnswer,
    signal: AbortSignal,
  ): void {
    const { memories, accesses, again } = this.#options;
    const key = keyOf(cluster);
    const { member, startedAt } = action.record;
    const text = describeResponse(response);
    const level = response.kind === 'rejected' ? 'error' : 'info';
    log[level]({ member, startedAt, answer: response.kind }, `Removal response: ${text}`);
    this.#underWay.delete(key);
    const isGivenUp = response.kind === 'unknown' && signal.aborted;
    if (!isGivenUp) memories.revise(cluster, startedAt, { answer: text, isOver: response.kind !== 'unknown' });
    if (response.kind === 'notSent') this.#unsent.add(key, cluster.uid, action.record);
    if (response.kind === 'unauthorized' || response.kind === 'forbidden') accesses.doubt(key);
    if (response.kind === 'unsupported') access.learn(action.leader.podUid, 'unsupported');
    again(key);
  }
}
