import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { withRecord } from '../../membership/model/action.ts';
import type { Confirmed } from '../../membership/model/action.ts';
import { isAddressed } from '../admin/admin-access.ts';
import type { AdminAccess } from '../admin/admin-access.ts';
import type { Caches } from '../cache/caches.ts';
import { StaleReadError } from '../cache/changes.ts';
import type { ReportableCluster } from '../cache/projections.ts';
import { keyOf } from '../cache/resource.ts';
import type { FreshState } from '../observe/observer.ts';
import type { ReconcileLogs } from '../report/reconcile-logs.ts';
import type { BudgetWriter } from './budget-writer.ts';
import type { Evacuator } from './evacuator.ts';
import type { Evictor } from './evictor.ts';
import type { Fence } from './fence.ts';
import type { LeadershipTransferrer } from './leadership-transferrer.ts';
import type { LearnerManager } from './learner-manager.ts';
import type { Remover } from './remover.ts';
import type { Scaler } from './scaler.ts';

export interface ExecutorOptions {
  readonly fence: Fence;
  readonly caches: Pick<Caches, 'pod'>;
  readonly logs: ReconcileLogs;
  readonly remover: Remover;
  readonly learners: LearnerManager;
  readonly leadership: LeadershipTransferrer;
  readonly evacuator: Evacuator;
  readonly scaler: Scaler;
  readonly budgetWriter: BudgetWriter;
  readonly evictor: Evictor;
}

/** The one path of every action: preflight, reservation, record, fence, request. */
export class Executor {
  readonly #options: ExecutorOptions;

  constructor(options: ExecutorOptions) {
    this.#options = options;
  }

  /**
   * `observed` holds the uncached reads that confirmed `action`, and `status` was decided with it. Throws `StaleReadError` or
   * `KubeError` when nothing was sent and the facts must be read again.
   */
  async execute(
    action: Confirmed,
    status: RaftClusterStatus,
    observed: FreshState,
    access: AdminAccess,
    signal: AbortSignal,
  ): Promise<void> {
    const { fence, caches, logs, remover, learners, leadership, evacuator, scaler, budgetWriter, evictor } =
      this.#options;
    if (!(await scaler.preflight(observed, action))) return;
    if (action.reservation) await budgetWriter.reserve(observed.cluster, action.reservation);
    const cluster = await this.#record(action, status, observed);
    const log = logs.of(keyOf(cluster));
    if (!fence.isOpen(action)) return this.#abandon(action, cluster, 'the confirming reads expired');
    if (action.kind === 'Scale') return scaler.scale({ action, cluster, log }, observed);
    if (action.kind === 'UpdateBudget') return budgetWriter.update(cluster, action, () => fence.isOpen(action));
    if (action.kind === 'EvictPod') return evictor.evict({ action, cluster, log });

    const leader = caches.pod(cluster.namespace, action.leader.pod);
    if (leader?.uid !== action.leader.podUid || !isAddressed(leader))
      return this.#abandon(action, cluster, 'the leader pod was replaced');
    const request = { cluster, log, access, leader, signal, mayStillSend: () => fence.isOpen(action) };
    switch (action.kind) {
      case 'RemoveMember':
        return remover.remove({ ...request, action });
      case 'AddLearner':
      case 'PromoteLearner':
        return learners.change({ ...request, action });
      case 'TransferLeadership':
        return leadership.transfer({ ...request, action });
      case 'Evacuate':
        return evacuator.evacuate({ ...request, action });
    }
  }

  async #record(action: Confirmed, status: RaftClusterStatus, { cluster }: FreshState): Promise<ReportableCluster> {
    const { fence, remover } = this.#options;
    if (action.kind === 'TransferLeadership' || action.kind === 'Evacuate') return cluster;
    // A write that fails may still have happened, or happen later.
    if (action.kind === 'RemoveMember') remover.markUnsent(cluster, action);
    return fence.writeRecord(cluster, action, withRecord(status, action));
  }

  /** Nothing was sent, so the record must not delay the next attempt. */
  async #abandon(action: Confirmed, cluster: ReportableCluster, why: string): Promise<never> {
    const { remover, learners } = this.#options;
    if (action.kind === 'AddLearner' || action.kind === 'PromoteLearner') learners.settle(cluster, action, true);
    await remover.withdrawUnsent(cluster);
    throw new StaleReadError(`RaftCluster ${keyOf(cluster)}: no request was sent because ${why}`);
  }
}
