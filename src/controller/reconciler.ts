import type { KubeClient } from '../kube/kube-client.ts';
import { mayBeAbsent } from '../membership/assess/absences.ts';
import { buildContext } from '../membership/assess/build-context.ts';
import type { DecisionOptions } from '../membership/assess/build-context.ts';
import { decide } from '../membership/decide.ts';
import type { Decision } from '../membership/decide.ts';
import { intentOf } from '../membership/model/action.ts';
import type { Moment } from '../membership/model/observation.ts';
import { pollIntervalOf } from '../membership/model/settings.ts';
import type { Context } from '../membership/state/context.ts';
import type { Memory } from '../membership/state/memory.ts';
import { fenceWindow } from '../membership/state/verify-removal.ts';
import type { Clock } from '../ports/clock.ts';
import type { Random } from '../ports/random.ts';
import type { AdminAccessCache } from './admin/admin-access-cache.ts';
import type { AdminAccess } from './admin/admin-access.ts';
import type { BudgetUpkeep } from './budgets/budget-upkeep.ts';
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
import type { CachedState, Observer } from './observe/observer.ts';
import { Rechecker } from './observe/rechecker.ts';
import { Shortcuts } from './observe/shortcuts.ts';
import type { Expected } from './observe/shortcuts.ts';
import { verifyAbsences } from './observe/verify-absences.ts';
import { isFullySuspended, PollSchedule } from './queue/poll-schedule.ts';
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
  readonly budgetWriter: Pick<BudgetWriter, 'forget'>;
  readonly upkeep: BudgetUpkeep;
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
  readonly #shortcuts: Shortcuts;

  constructor(options: ReconcilerOptions) {
    this.#options = options;
    this.#confirmations = new Semaphore(options.clock, maxConfirmations, fenceWindow);
    this.#rechecker = new Rechecker(options);
    this.#shortcuts = new Shortcuts({
      ...options,
      inputsOf: (cluster) => this.#inputs(cluster),
      remember: (cluster, decided) => this.#remember(cluster, decided),
    });
  }

  get upkeep(): Pick<BudgetUpkeep, 'closeOnChange' | 'isNews'> {
    return this.#options.upkeep;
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
    const { memories } = this.#options;
    const cluster = this.#cached(key);
    if (!cluster || !isReadable(cluster) || isFullySuspended(cluster)) return false;
    const context = this.#cachedContext(cluster, mayBeAbsent);
    return context !== undefined && memories.startAbsenceTimers(cluster, context.memory.absenceTimers);
  }

  /** Runs independently of reconciles. See the function of the same name. */
  async raiseMinSafeReplicas(key: string, suspectPods: ReadonlySet<string>, options: RaiseOptions): Promise<boolean> {
    return raiseMinSafeReplicas(this.#options, key, suspectPods, options);
  }

  #forget(key: string, namespace: string, name: string): ReconcileResult {
    const { memories, accesses, statuses, remover, budgetWriter } = this.#options;
    memories.forget(namespace, name);
    accesses.forget(key);
    statuses.forget(key);
    remover.forget(key);
    budgetWriter.forget(key);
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
    const { accesses, observer, upkeep } = this.#options;
    const access = await upkeep.closeOnError(before, accesses.of(key, before, signal));
    const atRest = { cluster: before, access, memory: this.#inputs(before)[0] };
    if (await this.#rechecker.isUnchanged(key, atRest, signal))
      return this.#schedule(before, this.#options.clock.now().monotonic + pollIntervalOf(before.spec));
    await upkeep.beforeDecision(this.#cached(key) ?? before);
    const expected = this.#shortcuts.expectedIntent(before, access);
    if (expected) return this.#confirmations.run(async () => this.#confirm(before, access, expected, signal));
    const [memory] = this.#inputs(before);
    const observed = await upkeep.closeOnError(before, observer.cached(before, access, memory, signal));
    if (this.#mustStop(signal)) return noRequeue;
    const { observation, cluster } = observed;
    accesses.review(key, observation);
    const inputs = this.#inputs(cluster);
    const decision = this.#remember(cluster, decide(observation, ...inputs));
    if (decision.memory.outlivedPods)
      await upkeep.closeOnError(cluster, verifyAbsences(this.#options, observed, inputs[0], signal));
    const { action, budgetChange } = decision;
    if (!action) return this.#reportAndRest(observed, decision, access, signal);
    if (budgetChange) await upkeep.tighten(cluster, budgetChange);
    return this.#confirmations.run(async () => this.#confirm(cluster, access, intentOf(action), signal));
  }

  /** Decides on uncached reads, and executes the action only if it is the intended one. */
  async #confirm(
    cluster: ReadableCluster,
    access: AdminAccess,
    intent: Expected,
    signal: AbortSignal,
  ): Promise<ReconcileResult> {
    const { observer, accesses, remover, executor, clock } = this.#options;
    const key = keyOf(cluster);
    const [memory] = this.#inputs(cluster);
    // The previous removal is over, but its request may still occupy the connection that is needed now.
    remover.abortRequest(key);
    const observed = await observer.fresh(cluster, access, memory, intent, signal);
    if (this.#mustStop(signal)) return noRequeue;
    const { observation } = observed;
    accesses.review(key, observation);
    const isTooOld = clock.now().monotonic - observation.firstReadAt > (intent.maxAge ?? Infinity);
    if (isTooOld || (await remover.withdrawUnsent(observed.cluster))) return { requeueAt: clock.now().monotonic };
    const decision = this.#remember(cluster, decide(observation, ...this.#inputs(cluster)));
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
    // The API server's response verifies a budget, so the store need not be polled again.
    const next =
      action.kind === 'UpdateBudget' &&
      (await this.#shortcuts.decideAgain(observed, status, { access, signal }, action.to));
    if (!next || this.#mustStop(signal)) return { requeueAt: clock.now().monotonic + verifyAfter };
    return this.#reportAndRest(next.observed, next.decision, access, signal);
  }

  /** If the new status is that of a store at rest, the same responses may show that the next poll can be a recheck. */
  async #reportAndRest(
    observed: CachedState,
    decision: Decision,
    access: AdminAccess,
    signal: AbortSignal,
  ): Promise<ReconcileResult> {
    const { cluster } = observed;
    this.#rechecker.begin(keyOf(cluster), observed, access, decision);
    const requeueAt = await this.#write(cluster, decision, signal);
    const next = await this.#shortcuts.decideAtRest(observed, decision, { access, signal });
    if (next) this.#rechecker.begin(keyOf(cluster), next.observed, access, next.decision);
    return this.#schedule(cluster, requeueAt);
  }

  async #report(cluster: ReportableCluster, decision: Decision, signal: AbortSignal): Promise<ReconcileResult> {
    return this.#schedule(cluster, await this.#write(cluster, decision, signal));
  }

  /** Tightens the budget and writes the status. Returns when to reconcile again. */
  async #write(cluster: ReportableCluster, decision: Decision, signal: AbortSignal): Promise<number> {
    const { clock, upkeep } = this.#options;
    const { status, statusOnceWritten = status, budgetChange, requeueAt } = decision;
    const isBehind = budgetChange !== undefined && !(await upkeep.tighten(cluster, budgetChange));
    const options = { timeout: reportTimeout, signal };
    await writeReport(this.#options, cluster, isBehind ? status : statusOnceWritten, options);
    return isBehind ? Math.min(requeueAt, clock.now().monotonic + tightenRetry) : requeueAt;
  }

  #cached(key: string): CachedCluster | undefined {
    const [namespace = '', name = ''] = key.split('/');
    return this.#options.caches.cluster(namespace, name);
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
  #inputs(cluster: CachedCluster): [Memory, Moment, DecisionOptions] {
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
