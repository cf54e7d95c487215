import type { KubeClient } from '../kube/kube-client.ts';
import { BudgetUpkeep } from './budgets/budget-upkeep.ts';
import type { BudgetSource } from './budgets/budget.ts';
import { BudgetWriter } from './execute/budget-writer.ts';
import { Evacuator } from './execute/evacuator.ts';
import { Evictor } from './execute/evictor.ts';
import { Executor } from './execute/executor.ts';
import { Fence } from './execute/fence.ts';
import { LeadershipTransferrer } from './execute/leadership-transferrer.ts';
import { LearnerManager } from './execute/learner-manager.ts';
import { Remover } from './execute/remover.ts';
import { Scaler } from './execute/scaler.ts';
import { Reconciler } from './reconciler.ts';
import type { ReconcilerOptions } from './reconciler.ts';
import type { StatusStore } from './report/status-store.ts';

interface Dependencies extends Omit<ReconcilerOptions, 'remover' | 'executor' | 'upkeep' | 'evictor'> {
  readonly client: Pick<KubeClient, 'get' | 'create' | 'update' | 'delete' | 'updateScale' | 'evict'>;
  readonly statuses: StatusStore;
  readonly budgets: BudgetSource;
  readonly stopping: AbortSignal;
  /** Queues another reconcile of a key. */
  readonly requeue: (key: string) => void;
}

/** Builds a reconciler with the executor and a handler for every action. */
export function createReconciler(dependencies: Dependencies): Reconciler {
  const { client, statuses, caches, memories, clock, logs, isLeading, stopping } = dependencies;
  const fence = new Fence({ client, statuses, clock, mayAct: () => isLeading() && !stopping.aborted });
  const remover = new Remover({ ...dependencies, fence });
  const budgetWriter = new BudgetWriter(dependencies);
  const evictor = new Evictor(dependencies);
  const executor = new Executor({
    fence,
    caches,
    logs,
    remover,
    budgetWriter,
    learners: new LearnerManager(memories, clock),
    leadership: new LeadershipTransferrer(memories, clock),
    evacuator: new Evacuator(memories, clock),
    scaler: new Scaler(dependencies),
    evictor,
  });
  const upkeep = new BudgetUpkeep({ ...dependencies, budgetWriter });
  return new Reconciler({ ...dependencies, remover, executor, upkeep, evictor });
}
