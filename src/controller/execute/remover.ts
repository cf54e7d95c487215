import type { RemoveMember } from '../../membership/model/action.ts';
import type { RemovalResponse } from '../../membership/model/evidence.ts';
import type { RemovalRecord } from '../../membership/model/records.ts';
import type { Clock } from '../../ports/clock.ts';
import type { AdminAccessCache } from '../admin/admin-access-cache.ts';
import type { MemoryStore } from '../cache/memory-store.ts';
import type { ReportableCluster } from '../cache/projections.ts';
import { keyOf } from '../cache/resource.ts';
import type { ReconcileLogs } from '../report/reconcile-logs.ts';
import type { StoreExecution } from './execution.ts';
import type { Fence } from './fence.ts';

interface RemoverOptions {
  readonly fence: Fence;
  readonly memories: MemoryStore;
  readonly accesses: AdminAccessCache;
  readonly clock: Clock;
  readonly logs: ReconcileLogs;
  /** Queues another reconcile of a key. */
  readonly requeue: (key: string) => void;
}

/** Sends a removal once, and records the response when it arrives. */
export class Remover {
  readonly #options: RemoverOptions;
  readonly #unsent = new UnsentRecords();
  /** Requests without a response, by RaftCluster. */
  readonly #inFlight = new Map<string, AbortController>();

  constructor(options: RemoverOptions) {
    this.#options = options;
  }

  /** Call this before the record is written. Until `remove` is called, `withdrawUnsent` deletes that record. */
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
    this.#inFlight.set(key, giveUp);
    const now = clock.now().monotonic;
    const flight = { member, startedAt, seenAt: now, sentAt: now, response: 'none', isOver: false, proof: undefined };
    memories.startRemoval(cluster, flight);
    log.info(
      { member, startedAt, phase, attempt, asked: action.leader.pod, grounds: action.grounds },
      'Sending removal request',
    );
    const mayStillSend = (): boolean => {
      if (!execution.mayStillSend()) return false;
      memories.updateRemoval(cluster, startedAt, { sentAt: clock.now().monotonic });
      return true;
    };
    void access.driver
      .remove(access.removeNode(leader, giveUp.signal), action.id, mayStillSend)
      .then((response) => this.#onResponse(execution, response, giveUp.signal));
  }

  /** Deletes the removal record if this process wrote it and sent no request. Returns whether it did. */
  async withdrawUnsent(cluster: ReportableCluster): Promise<boolean> {
    const { removal } = cluster.status;
    const key = keyOf(cluster);
    if (!removal || !this.#unsent.has(key, cluster.uid, removal)) return false;
    await this.#options.fence.withdrawRecord(cluster);
    this.#unsent.delete(key, cluster.uid, removal);
    const { member, startedAt } = removal;
    this.#options.logs.of(key).warn({ member, startedAt }, 'Deleted the removal record because no request was sent');
    return true;
  }

  /** Aborts the request of a finished removal, which would otherwise delay the next one. */
  abortRequest(key: string): void {
    this.#inFlight.get(key)?.abort();
  }

  forget(key: string): void {
    this.abortRequest(key);
    this.#unsent.forget(key);
  }

  /** Keeps the response for the status, unless the request was aborted. Only `notSent` ends the record. */
  #onResponse(
    { cluster, action, access, log }: StoreExecution<RemoveMember>,
    response: RemovalResponse,
    signal: AbortSignal,
  ): void {
    const { memories, accesses, requeue } = this.#options;
    const key = keyOf(cluster);
    const { member, startedAt } = action.record;
    const text = describeResponse(response);
    const level = response.kind === 'rejected' ? 'error' : 'info';
    log[level]({ member, startedAt, answer: response.kind }, `Removal response: ${text}`);
    this.#inFlight.delete(key);
    const isAborted = response.kind === 'unknown' && signal.aborted;
    if (!isAborted) memories.updateRemoval(cluster, startedAt, { response: text, isOver: response.kind !== 'unknown' });
    if (response.kind === 'notSent') this.#unsent.add(key, cluster.uid, action.record);
    if (response.kind === 'unauthorized' || response.kind === 'forbidden') accesses.markSuspect(key);
    if (response.kind === 'unsupported') access.recordPermission(action.leader.podUid, 'unsupported');
    requeue(key);
  }
}

/** The response to a removal, as the status and the log show it. */
function describeResponse(response: RemovalResponse): string {
  switch (response.kind) {
    case 'removed':
      return 'removed';
    case 'absent':
      return 'member not found';
    case 'notClustered':
      return 'the node is not part of a cluster';
    case 'notLeader':
      return 'the node is no longer the leader';
    case 'unauthorized':
      return 'the credentials were rejected';
    case 'forbidden':
      return 'the credentials lack permission to remove members';
    case 'unsupported':
      return 'this version of the store has no endpoint to remove members';
    case 'rejected':
      return `rejected: ${response.message}`;
    case 'unknown':
      return `outcome unknown: ${response.message}`;
    case 'notSent':
      return response.why === 'tooLate'
        ? 'not sent: the confirming reads expired, or this replica lost its Lease'
        : 'not sent: no idle connection to the leader was open';
  }
}

/** Identifies a record. Two replicas that both believe they lead may start one in the same millisecond. */
type RecordId = Pick<RemovalRecord, 'holder' | 'startedAt'>;

/** A status holds one record, so more than this many are never in doubt at once. */
const maxUnsent = 16;

/**
 * The records of this process for which no request was sent. One that appears in a status is withdrawn. It can appear
 * late, if its write timed out.
 */
export class UnsentRecords {
  /** By RaftCluster key, bound to its UID. */
  readonly #known = new Map<string, { readonly uid: string; readonly records: Set<string> }>();

  add(key: string, uid: string, record: RecordId): void {
    const known = this.#of(key, uid) ?? new Set<string>();
    const [oldest] = known.size === maxUnsent ? known : [];
    if (oldest !== undefined) known.delete(oldest);
    this.#known.set(key, { uid, records: known.add(idOf(record)) });
  }

  has(key: string, uid: string, record: RecordId): boolean {
    return this.#of(key, uid)?.has(idOf(record)) ?? false;
  }

  delete(key: string, uid: string, record: RecordId): void {
    this.#of(key, uid)?.delete(idOf(record));
  }

  forget(key: string): void {
    this.#known.delete(key);
  }

  #of(key: string, uid: string): Set<string> | undefined {
    const known = this.#known.get(key);
    return known?.uid === uid ? known.records : undefined;
  }
}

function idOf({ holder, startedAt }: RecordId): string {
  return `${startedAt} ${holder}`;
}
