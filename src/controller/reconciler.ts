import type { KubeClient } from '../kube/kube-client.ts';
import type { Decision } from '../membership/decide.ts';
import { intentOf } from '../membership/model/action.ts';
import type { Confirmed } from '../membership/model/action.ts';
import { pollIntervalOf } from '../membership/model/settings.ts';
import { fenceWindow } from '../membership/state/verify-removal.ts';
import type { Random } from '../ports/random.ts';
import type { AdminAccess } from './admin/admin-access.ts';
import type { BudgetUpkeep } from './budgets/budget-upkeep.ts';
import type { Caches } from './cache/caches.ts';
import { StaleReadError } from './cache/changes.ts';
import { isReadable } from './cache/projections.ts';
import type { CachedCluster, ReadableCluster, ReportableCluster } from './cache/projections.ts';
import { keyOf } from './cache/resource.ts';
import { Decider } from './decider.ts';
import type { DeciderOptions } from './decider.ts';
import type { Executor } from './execute/executor.ts';
import type { Remover } from './execute/remover.ts';
import type { CachedState, FreshState, Observer } from './observe/observer.ts';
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
/** Concurrent confirmations. With many more on one busy CPU, most miss the fence and start over. */
const maxConfirmations = 16;

export interface ReconcilerOptions extends DeciderOptions {
  readonly client: Pick<KubeClient, 'get'>;
  readonly caches: Caches;
  readonly observer: Observer;
  readonly statuses: Pick<StatusStore, 'write' | 'amend' | 'forget'>;
  readonly remover: Remover;
  readonly executor: Executor;
  readonly upkeep: BudgetUpkeep;
  readonly random: Random;
  readonly logs: ReconcileLogs;
  readonly isLeading: () => boolean;
}

/** What the steps of one reconcile share. */
interface Reconciliation {
  readonly access: AdminAccess;
  readonly signal: AbortSignal;
}

/** Reconciles one RaftCluster in five steps: observe, decide, confirm, execute and report. Without an action it skips to the report. */
export class Reconciler {
  readonly #options: ReconcilerOptions;
  readonly #decider: Decider;
  readonly #confirmations: Semaphore;
  readonly #polls = new PollSchedule();
  readonly #rechecker: Rechecker;
  readonly #shortcuts: Shortcuts;

  constructor(options: ReconcilerOptions) {
    this.#options = options;
    this.#decider = new Decider(options);
    this.#confirmations = new Semaphore(options.clock, maxConfirmations, fenceWindow);
    this.#rechecker = new Rechecker(options);
    this.#shortcuts = new Shortcuts({ ...options, decider: this.#decider });
  }

  /** Throws `KubeError` for failures that a retry may fix, and `StaleReadError` if the state changed meanwhile. */
  async reconcile(key: string, signal: AbortSignal): Promise<ReconcileResult> {
    const { caches, observer, remover, clock, isLeading, logs } = this.#options;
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
    const decision = this.#decider.decide(cluster, observer.withoutPoll(cluster));
    return this.#report(reportable, decision, signal);
  }

  /** Skips the poll of a store at rest that has not changed, and the cached observation if an action is expected. */
  async #reconcileAsLeader(key: string, cluster: ReadableCluster, signal: AbortSignal): Promise<ReconcileResult> {
    const { accesses, clock, upkeep } = this.#options;
    const access = await upkeep.closeOnError(cluster, accesses.of(key, cluster, signal));
    const memory = this.#decider.memoryOf(cluster);
    if (await this.#rechecker.isUnchanged(key, { cluster, access, memory }, signal))
      return this.#schedule(cluster, clock.now().monotonic + pollIntervalOf(cluster.spec));
    await upkeep.beforeDecision(cluster);
    const run = { access, signal };
    const expected = this.#shortcuts.expectedIntent(cluster, access);
    if (expected) return this.#confirmations.run(async () => this.#confirm(cluster, expected, run));
    return this.#observe(cluster, run);
  }

  /** 1. Polls the store, and takes the Kubernetes objects from the caches. */
  async #observe(cluster: ReadableCluster, run: Reconciliation): Promise<ReconcileResult> {
    const { accesses, observer, upkeep } = this.#options;
    const memory = this.#decider.memoryOf(cluster);
    const observed = await upkeep.closeOnError(cluster, observer.cached(cluster, run.access, memory, run.signal));
    if (this.#mustStop(run.signal)) return noRequeue;
    accesses.review(keyOf(cluster), observed.observation);
    return this.#decide(observed, run);
  }

  /** 2. Decides on the status and on at most one action. The caches may be stale, so the action is only an intent. */
  async #decide(observed: CachedState, run: Reconciliation): Promise<ReconcileResult> {
    const { upkeep } = this.#options;
    const { cluster, observation } = observed;
    const memoryBefore = this.#decider.memoryOf(cluster);
    const decision = this.#decider.decide(cluster, observation);
    if (decision.memory.outlivedPods)
      await upkeep.closeOnError(cluster, verifyAbsences(this.#options, observed, memoryBefore, run.signal));
    const { action } = decision;
    if (!action) return this.#reportAndRest(observed, decision, run);
    await upkeep.afterDecision(cluster, decision);
    return this.#confirmations.run(async () => this.#confirm(cluster, intentOf(action), run));
  }

  /** 3. Decides again on uncached reads, and continues only if the action is the intended one. */
  async #confirm(cluster: ReadableCluster, intent: Expected, run: Reconciliation): Promise<ReconcileResult> {
    const { observer, accesses, remover, clock } = this.#options;
    const { access, signal } = run;
    const key = keyOf(cluster);
    const memory = this.#decider.memoryOf(cluster);
    // The previous removal is over, but its request may still occupy the connection that is needed now.
    remover.abortRequest(key);
    const observed = await observer.fresh(cluster, access, memory, intent, signal);
    if (this.#mustStop(signal)) return noRequeue;
    const { observation } = observed;
    accesses.review(key, observation);
    const isTooOld = clock.now().monotonic - observation.firstReadAt > (intent.maxAge ?? Infinity);
    if (isTooOld || (await remover.withdrawUnsent(observed.cluster))) return { requeueAt: clock.now().monotonic };
    const decision = this.#decider.confirm(cluster, observation);
    const { action } = decision;
    if (!action) return this.#report(observed.cluster, decision, signal);
    const { key: confirmed } = intentOf(action);
    if (confirmed !== intent.key) {
      await this.#report(observed.cluster, decision, signal);
      throw new StaleReadError(`RaftCluster ${key}: uncached reads call for ${confirmed}, not ${intent.key}`);
    }
    return this.#execute(action, decision, observed, run);
  }

  /** 4. Records the action and sends its request. A later reconcile verifies the result. */
  async #execute(
    action: Confirmed,
    decision: Decision,
    observed: FreshState,
    run: Reconciliation,
  ): Promise<ReconcileResult> {
    const { executor, clock } = this.#options;
    const { access, signal } = run;
    await executor.execute(action, decision.status, observed, access, signal);
    // Every other action has written the status with its record.
    if (action.kind === 'TransferLeadership' || action.kind === 'Evacuate')
      await this.#report(observed.cluster, decision, signal);
    // The API server's response verifies a budget, so the store need not be polled again.
    if (action.kind === 'UpdateBudget') {
      const next = await this.#shortcuts.decideAgain(observed, decision.status, run, action.to);
      if (next && !this.#mustStop(signal)) return this.#reportAndRest(next.observed, next.decision, run);
    }
    return { requeueAt: clock.now().monotonic + verifyAfter };
  }

  /** 5. Writes the status, and schedules the next reconcile. */
  async #report(cluster: ReportableCluster, decision: Decision, signal: AbortSignal): Promise<ReconcileResult> {
    return this.#schedule(cluster, await this.#writeStatus(cluster, decision, signal));
  }

  /** Reports, and if the store is at rest, makes its next poll a cheaper recheck. */
  async #reportAndRest(observed: CachedState, decision: Decision, run: Reconciliation): Promise<ReconcileResult> {
    const { cluster } = observed;
    this.#rechecker.begin(keyOf(cluster), observed, run.access, decision);
    const requeueAt = await this.#writeStatus(cluster, decision, run.signal);
    const next = await this.#shortcuts.decideAtRest(observed, decision, run);
    if (next) this.#rechecker.begin(keyOf(cluster), next.observed, run.access, next.decision);
    return this.#schedule(cluster, requeueAt);
  }

  /** Returns when to reconcile again. */
  async #writeStatus(cluster: ReportableCluster, decision: Decision, signal: AbortSignal): Promise<number> {
    const { clock, upkeep } = this.#options;
    const { status, retryAfter } = await upkeep.afterDecision(cluster, decision);
    await writeReport(this.#options, cluster, status, { timeout: reportTimeout, signal });
    return Math.min(decision.requeueAt, clock.now().monotonic + retryAfter);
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

  /** A standby maintains the absence timers. It does not poll the store, so a takeover resumes the delay from the status. */
  #reconcileOnStandby(cluster: CachedCluster): ReconcileResult {
    this.#decider.updateTimers(cluster, this.#options.observer.withoutPoll(cluster));
    return noRequeue;
  }

  #forget(key: string, namespace: string, name: string): ReconcileResult {
    const { memories, accesses, statuses, remover, upkeep } = this.#options;
    memories.forget(namespace, name);
    accesses.forget(key);
    statuses.forget(key);
    remover.forget(key);
    upkeep.forget(key);
    this.#rechecker.forget(key);
    return noRequeue;
  }

  // The controller calls the rest on watch events, without waiting for a reconcile.

  /**
   * Starts absence timers from the caches, so that they count from the watch event however late the reconcile runs. The
   * timers of a suspended RaftCluster start when it is resumed. Returns whether any started.
   */
  startAbsenceTimers(key: string): boolean {
    const { caches, observer } = this.#options;
    const [namespace = '', name = ''] = key.split('/');
    const cluster = caches.cluster(namespace, name);
    if (!cluster || !isReadable(cluster) || isFullySuspended(cluster)) return false;
    return this.#decider.startAbsenceTimers(cluster, observer.withoutPoll(cluster));
  }

  async raiseMinSafeReplicas(key: string, suspectPods: ReadonlySet<string>, options: RaiseOptions): Promise<boolean> {
    return raiseMinSafeReplicas(this.#options, key, suspectPods, options);
  }

  get upkeep(): Pick<BudgetUpkeep, 'closeOnChange' | 'isNews'> {
    return this.#options.upkeep;
  }
}
