import type { KubeClient } from '../kube/kube-client.ts';
import { mayBeAbsent } from '../membership/assess/absences.ts';
import { buildContext } from '../membership/assess/build-context.ts';
import type { Environment } from '../membership/assess/build-context.ts';
import { decide } from '../membership/decide.ts';
import type { Decision } from '../membership/decide.ts';
import { intentOf } from '../membership/model/action.ts';
import type { Intent } from '../membership/model/action.ts';
import type { BudgetChange } from '../membership/model/budget.ts';
import type { Moment, Observation } from '../membership/model/observation.ts';
import { pollIntervalOf } from '../membership/model/settings.ts';
import { closing, closingOnChange } from '../membership/plan/disruption/budget/closed-budget.ts';
import type { Context } from '../membership/state/context.ts';
import type { Memory } from '../membership/state/memory.ts';
import { fenceWindow } from '../membership/state/verify-removal.ts';
import type { Clock } from '../ports/clock.ts';
import type { Random } from '../ports/random.ts';
import type { AdminAccessCache } from './admin/admin-access-cache.ts';
import type { AdminAccess } from './admin/admin-access.ts';
import { usesBudgets } from './budgets/budget.ts';
import type { Caches } from './cache/caches.ts';
import { StaleReadError } from './cache/changes.ts';
import type { MemoryStore } from './cache/memory-store.ts';
import { isReadable } from './cache/projections.ts';
import type { CachedCluster, ReadableCluster, ReportableCluster } from './cache/projections.ts';
import { keyOf } from './cache/resource.ts';
import type { BudgetWriter } from './execute/budget-writer.ts';
import type { Evictor } from './execute/evictor.ts';
import type { Executor } from './execute/executor.ts';
import type { Remover } from './execute/remover.ts';
import type { Observer } from './observe/observer.ts';
import { Rechecker } from './observe/rechecker.ts';
import { verifyAbsences } from './observe/verify-absences.ts';
import { isDue, isFullySuspended, PollSchedule } from './queue/poll-schedule.ts';
import { Semaphore } from './queue/semaphore.ts';
import { raiseMinSafeReplicas } from './report/min-safe-replicas.ts';
import type { RaiseOptions } from './report/min-safe-replicas.ts';
import type { ReconcileLogs } from './report/reconcile-logs.ts';
import { reportTimeout, writeReport } from './report/status-store.ts';
import type { StatusStore } from './report/status-store.ts';

/** `requeueAt` is the time of the next reconcile, in monotonic milliseconds. Infinity waits for an event. */
export interface ReconcileResult {
  readonly requeueAt: number;
}

const noRequeue: ReconcileResult = { requeueAt: Infinity };
/** Milliseconds from sending an action to the next reconcile, whether or not a response has arrived. */
const verifyAfter = 50;
/** Milliseconds until a failed tightening of the budget is retried. */
const tightenRetry = 1000;
/** Concurrent confirmations. With many more on one busy CPU, most miss the fence and start over. */
const maxConfirmations = 16;

export interface ReconcilerOptions {
  readonly client: Pick<KubeClient, 'get'>;
  readonly caches: Caches;
  readonly memories: MemoryStore;
  readonly accesses: AdminAccessCache;
  readonly observer: Observer;
  readonly statuses: Pick<StatusStore, 'write' | 'amend' | 'forget'>;
  readonly remover: Remover;
  readonly executor: Executor;
  readonly budgetWriter: BudgetWriter;
  readonly evictor: Pick<Evictor, 'review'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logs: ReconcileLogs;
  /** This replica's identity in the records that it writes. */
  readonly holder: string;
  readonly isLeading: () => boolean;
}

/** Observes one RaftCluster, decides, and then either confirms and executes an action or writes the status. */
export class Reconciler {
  readonly #options: ReconcilerOptions;
  readonly #confirmations: Semaphore;
  readonly #polls = new PollSchedule();
  readonly #rechecker: Rechecker;
  /** The writes that `closeBudgetOnChange` has begun, by key. */
  readonly #closings = new Map<string, Promise<unknown>>();

  constructor(options: ReconcilerOptions) {
    this.#options = options;
    this.#confirmations = new Semaphore(options.clock, maxConfirmations, fenceWindow);
    this.#rechecker = new Rechecker(options);
  }

  /** Throws `KubeError` for failures that a retry may fix, and `StaleReadError` if the state changed meanwhile. */
  async reconcile(key: string, signal: AbortSignal): Promise<ReconcileResult> {
    const { caches, remover, clock, isLeading, logs } = this.#options;
    const [namespace = '', name = ''] = key.split('/');
    const cluster = caches.cluster(namespace, name);
    if (!cluster) return this.#forget(key, namespace, name);
    const { status, metadata } = cluster;
    if ('invalid' in status) {
      logs.of(key).error({}, `Skipping reconcile because the status is invalid: ${status.invalid}`);
      return noRequeue;
    }
    if (metadata.deletionTimestamp !== undefined) return noRequeue;
    const reportable = { ...cluster, status };
    // Withdraw unsent records even on a standby, or they block the next leader.
    if (await remover.withdrawUnsent(reportable)) return { requeueAt: clock.now().monotonic };
    if (!isLeading()) return this.#reconcileOnStandby(cluster);
    if (isReadable(cluster) && !isFullySuspended(cluster)) return this.#reconcileAsLeader(key, cluster, signal);
    const decision = decide(this.#options.observer.withoutPoll(cluster), ...this.#inputs(cluster));
    return this.#report(reportable, this.#remember(cluster, decision), signal);
  }

  /**
   * Starts absence timers from the caches, so that they count from the watch event however late the reconcile runs. The
   * timers of a suspended RaftCluster start when it is resumed. Returns whether any started.
   */
  startAbsenceTimers(key: string): boolean {
    const { caches, memories } = this.#options;
    const [namespace = '', name = ''] = key.split('/');
    const cluster = caches.cluster(namespace, name);
    if (!cluster || !isReadable(cluster) || isFullySuspended(cluster)) return false;
    const context = this.#cachedContext(cluster, mayBeAbsent);
    return context !== undefined && memories.startAbsenceTimers(cluster, context.memory.absenceTimers);
  }

  /**
   * Closes the budget if the caches show that a selected pod is leaving or was replaced. Watch events call this, so it waits
   * for no debounce, worker or store. A failed write is left to the next reconcile.
   */
  async closeBudgetOnChange(key: string): Promise<void> {
    const { caches, isLeading } = this.#options;
    const [namespace = '', name = ''] = key.split('/');
    const cluster = caches.cluster(namespace, name);
    if (!cluster || !isReadable(cluster) || cluster.metadata.deletionTimestamp !== undefined || !isLeading()) return;
    const change = !this.#closings.has(key) && this.#budgetChange(cluster, closingOnChange);
    if (!change) return;
    const write = this.#tightenBudget(cluster, change).finally(() => this.#closings.delete(key));
    this.#closings.set(key, write);
    await write;
  }

  /** Runs independently of reconciles. See the function of the same name. */
  async raiseMinSafeReplicas(key: string, suspectPods: ReadonlySet<string>, options: RaiseOptions): Promise<boolean> {
    return raiseMinSafeReplicas(this.#options, key, suspectPods, options);
  }

  #forget(key: string, namespace: string, name: string): ReconcileResult {
    const { memories, accesses, statuses, remover } = this.#options;
    memories.forget(namespace, name);
    accesses.forget(key);
    statuses.forget(key);
    remover.forget(key);
    this.#rechecker.forget(key);
    return noRequeue;
  }

  /** A standby maintains the absence timers. It does not poll the store, so a takeover resumes the delay from the status. */
  #reconcileOnStandby(cluster: CachedCluster): ReconcileResult {
    const context = this.#cachedContext(cluster);
    if (context) this.#remember(cluster, context);
    return noRequeue;
  }

  /** The context from the caches alone. Undefined if the spec is invalid or `ofInterest` returns false. */
  #cachedContext(cluster: CachedCluster, ofInterest?: typeof mayBeAbsent): Context | undefined {
    const observation = this.#options.observer.withoutPoll(cluster);
    const { settings } = observation.cluster;
    if ('invalid' in settings) return undefined;
    const inputs = this.#inputs(cluster);
    return ofInterest?.(observation, settings) === false ? undefined : buildContext(observation, settings, ...inputs);
  }

  async #reconcileAsLeader(key: string, before: ReadableCluster, signal: AbortSignal): Promise<ReconcileResult> {
    const { accesses, observer } = this.#options;
    const access = await this.#closeBudgetOnError(before, accesses.of(key, before, signal));
    const atRest = { cluster: before, access, memory: this.#inputs(before)[0] };
    if (await this.#rechecker.isUnchanged(key, atRest, signal))
      return this.#schedule(before, this.#options.clock.now().monotonic + pollIntervalOf(before.spec));
    // A decision during an event's write could neither repeat it nor report its failure.
    await this.#closings.get(key);
    await this.closeBudgetOnChange(key);
    const [memory, { monotonic: now }] = this.#inputs(before);
    const { predictedRemoval } = memory;
    if (predictedRemoval && isDue(predictedRemoval, before, memory, now)) {
      // Try only once. If no action follows, the next reconcile takes the usual path and reports the status.
      this.#remember(before, { memory: { ...memory, predictedRemoval: undefined } });
      return this.#confirmations.run(async () => this.#confirm(key, before, access, predictedRemoval.intent, signal));
    }
    const observed = await this.#closeBudgetOnError(before, observer.cached(before, access, memory, signal));
    if (this.#mustStop(signal)) return noRequeue;
    const { observation, cluster } = observed;
    this.#reviewCredentials(key, observation);
    const inputs = this.#inputs(cluster);
    const decision = this.#remember(cluster, decide(observation, ...inputs));
    if (decision.memory.outlivedPods)
      await this.#closeBudgetOnError(cluster, verifyAbsences(this.#options, observed, inputs[0], signal));
    const { action, budgetChange } = decision;
    this.#rechecker.begin(key, observed, access, decision);
    if (!action) return this.#report(cluster, decision, signal);
    if (budgetChange) await this.#tightenBudget(cluster, budgetChange);
    return this.#confirmations.run(async () => this.#confirm(key, cluster, access, intentOf(action), signal));
  }

  /** Decides again on uncached reads, and executes the action only if it is the same one. */
  async #confirm(
    key: string,
    cluster: ReadableCluster,
    access: AdminAccess,
    intent: Intent,
    signal: AbortSignal,
  ): Promise<ReconcileResult> {
    const { observer, remover, executor, clock } = this.#options;
    const [memory] = this.#inputs(cluster);
    // The previous removal is over, but its request may still occupy the connection that is needed now.
    remover.abortRequest(key);
    const observed = await observer.fresh(cluster, access, memory, intent, signal);
    if (this.#mustStop(signal)) return noRequeue;
    this.#reviewCredentials(key, observed.observation);
    if (await remover.withdrawUnsent(observed.cluster)) return { requeueAt: clock.now().monotonic };
    const decision = this.#remember(cluster, decide(observed.observation, ...this.#inputs(cluster)));
    const { action, status } = decision;
    if (!action) return this.#report(observed.cluster, decision, signal);
    const { key: confirmed } = intentOf(action);
    if (confirmed !== intent.key) {
      await this.#report(observed.cluster, decision, signal);
      throw new StaleReadError(`RaftCluster ${key}: uncached reads call for ${confirmed}, not ${intent.key}`);
    }
    await executor.execute(action, status, observed, access, signal);
    // Every other action has written the status with its record.
    if (action.kind === 'TransferLeadership' || action.kind === 'Evacuate')
      await this.#report(observed.cluster, decision, signal);
    return { requeueAt: clock.now().monotonic + verifyAfter };
  }

  /** While the store cannot be observed, no voter is known to be live. */
  async #closeBudgetOnError<T>(cluster: CachedCluster, step: Promise<T>): Promise<T> {
    return step.catch(async (error: unknown) => {
      const change = this.#options.isLeading() && this.#budgetChange(cluster, closing);
      if (change) await this.#tightenBudget(cluster, change);
      throw error;
    });
  }

  #budgetChange(cluster: CachedCluster, rule: typeof closingOnChange): BudgetChange | undefined {
    return usesBudgets(cluster) ? rule(this.#options.observer.withoutPoll(cluster)) : undefined;
  }

  /** Returns whether the change is stored. */
  async #tightenBudget(cluster: CachedCluster, change: BudgetChange): Promise<boolean> {
    const [{ refusedBudget }, now] = this.#inputs(cluster);
    const isPaused = refusedBudget !== undefined && now.monotonic < refusedBudget.until;
    return !isPaused && this.#options.budgetWriter.tighten(cluster, change);
  }

  #reviewCredentials(key: string, { readings, mayRemove, placement, replicaPlacement }: Observation): void {
    const { accesses } = this.#options;
    const list = replicaPlacement?.kind === 'known' ? replicaPlacement.hidden : replicaPlacement;
    // Before the readings, which need no credentials there and must not reset the backoff.
    if (list?.kind === 'unknown' && list.isUnauthorized === true) accesses.markSuspect(key);
    accesses.recordReadings(key, readings);
    const isKeyRejected = placement?.kind === 'unknown' && placement.isUnauthorized === true;
    if (mayRemove === 'forbidden' || isKeyRejected) accesses.markSuspect(key);
  }

  async #report(cluster: ReportableCluster, decision: Decision, signal: AbortSignal): Promise<ReconcileResult> {
    const { clock } = this.#options;
    const { status, statusOnceWritten = status, budgetChange, requeueAt } = decision;
    const isBehind = budgetChange !== undefined && !(await this.#tightenBudget(cluster, budgetChange));
    await writeReport(this.#options, cluster, isBehind ? status : statusOnceWritten, {
      timeout: reportTimeout,
      signal,
    });
    return this.#schedule(cluster, isBehind ? Math.min(requeueAt, clock.now().monotonic + tightenRetry) : requeueAt);
  }

  #schedule(cluster: CachedCluster, requeueAt: number): ReconcileResult {
    const { accesses, caches, clock, random } = this.#options;
    const next = this.#rechecker.schedule(keyOf(cluster), requeueAt, (at) =>
      this.#polls.next(cluster, { now: clock.now().monotonic, requeueAt: at, random, clusters: caches.size }),
    );
    // Without a scheduled poll there are no credentials to retry.
    return { requeueAt: next === Infinity ? next : Math.min(next, accesses.retryAt(keyOf(cluster))) };
  }

  #mustStop(signal: AbortSignal): boolean {
    return signal.aborted || !this.#options.isLeading();
  }

  /** The other arguments of `decide`. Use them in the same turn of the event loop, because events change the memory. */
  #inputs(cluster: CachedCluster): [Memory, Moment, Environment] {
    const { memories, accesses, clock, holder } = this.#options;
    const traits = accesses.traitsOf(cluster);
    return [memories.getOrCreate(cluster, traits.maxRequestLifetime), clock.now(), { traits, holder }];
  }

  #remember<T extends { readonly memory: Memory }>(cluster: CachedCluster, result: T): T {
    this.#options.memories.put(cluster, result.memory);
    this.#options.evictor.review(result.memory);
    return result;
  }
}
