import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { Decision } from '../../membership/decide.ts';
import type { BudgetChange } from '../../membership/model/budget.ts';
import type { Facts } from '../../membership/model/observation.ts';
import { closing, closingOnChange } from '../../membership/plan/disruption/budget/closed-budget.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Caches } from '../cache/caches.ts';
import type { MemoryStore } from '../cache/memory-store.ts';
import { isReadable } from '../cache/projections.ts';
import type { CachedCluster } from '../cache/projections.ts';
import { keyOf } from '../cache/resource.ts';
import type { BudgetScope } from './budget-scope.ts';
import { usesBudgets } from './budget.ts';
import type { CachedBudget } from './budget.ts';

/** Milliseconds until a failed tightening is retried. */
const tightenRetry = 1000;

export interface BudgetUpkeepOptions {
  readonly caches: Pick<Caches, 'cluster'>;
  readonly memories: MemoryStore;
  readonly observer: { withoutPoll(cluster: CachedCluster): Facts };
  readonly budgetWriter: {
    tighten(cluster: CachedCluster, change: BudgetChange): Promise<boolean>;
    isEcho(cluster: CachedCluster, budget: CachedBudget): boolean;
    forget(key: string): void;
  };
  readonly clock: Pick<Clock, 'now'>;
  readonly isLeading: () => boolean;
}

interface Reportable {
  /** Describes the budget as it is stored. */
  readonly status: RaftClusterStatus;
  /** Milliseconds until the write is retried. Infinity if none is outstanding. */
  readonly retryAfter: number;
}

/** Tightens the disruption guard's PodDisruptionBudget. That cannot cost quorum, so it needs no confirmation. */
export class BudgetUpkeep {
  readonly #options: BudgetUpkeepOptions;
  /** The writes that `closeOnChange` has begun, by key. */
  readonly #closings = new Map<string, Promise<unknown>>();

  constructor(options: BudgetUpkeepOptions) {
    this.#options = options;
  }

  /**
   * Closes the budget if the caches show that a selected pod is leaving or was replaced. Watch events call this, so it waits
   * for no debounce, worker or store. A failed write is left to the next reconcile.
   */
  async closeOnChange(cluster: CachedCluster): Promise<void> {
    if (!isReadable(cluster) || cluster.metadata.deletionTimestamp !== undefined || !this.#options.isLeading()) return;
    const key = keyOf(cluster);
    const change = !this.#closings.has(key) && this.#changeFor(cluster, closingOnChange);
    if (!change) return;
    const write = this.#tighten(cluster, change).finally(() => this.#closings.delete(key));
    this.#closings.set(key, write);
    await write;
  }

  /** Waits for a write that a watch event began. A decision during it could neither repeat it nor report its failure. */
  async beforeDecision(cluster: CachedCluster): Promise<void> {
    await this.#closings.get(keyOf(cluster));
    await this.closeOnChange(this.#options.caches.cluster(cluster.namespace, cluster.name) ?? cluster);
  }

  /** Writes the decision's change of the budget, if it has one. */
  async afterDecision(cluster: CachedCluster, decision: Decision): Promise<Reportable> {
    const { status, statusOnceWritten = status, budgetChange } = decision;
    if (budgetChange && !(await this.#tighten(cluster, budgetChange))) return { status, retryAfter: tightenRetry };
    return { status: statusOnceWritten, retryAfter: Infinity };
  }

  /** While the store cannot be observed, no voter is known to be live. */
  async closeOnError<T>(cluster: CachedCluster, step: Promise<T>): Promise<T> {
    return step.catch(async (error: unknown) => {
      const change = this.#options.isLeading() && this.#changeFor(cluster, closing);
      if (change) await this.#tighten(cluster, change);
      throw error;
    });
  }

  /** Returns whether the change is stored. */
  async #tighten(cluster: CachedCluster, change: BudgetChange): Promise<boolean> {
    const { memories, clock, budgetWriter } = this.#options;
    const isPaused = clock.now().monotonic < (memories.get(cluster)?.refusedBudget?.until ?? -Infinity);
    return !isPaused && budgetWriter.tighten(cluster, change);
  }

  /**
   * Whether a watch event needs a reconcile. Our own write does not, and neither does a new count of healthy pods, unless a
   * scaling step or a rollout waits for it.
   */
  isNews(cluster: CachedCluster, { current, isRecounted }: BudgetScope): boolean {
    if (current?.ownerUid !== cluster.uid) return true;
    const { memories, budgetWriter } = this.#options;
    const isKnown = budgetWriter.isEcho(cluster, current) || isRecounted === true;
    return !isKnown || memories.get(cluster)?.awaitsBudget === true;
  }

  forget(key: string): void {
    this.#options.budgetWriter.forget(key);
  }

  #changeFor(cluster: CachedCluster, rule: typeof closingOnChange): BudgetChange | undefined {
    return usesBudgets(cluster) ? rule(this.#options.observer.withoutPoll(cluster)) : undefined;
  }
}
