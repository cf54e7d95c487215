import { isDeepStrictEqual } from 'node:util';

import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { DecisionOptions } from '../../membership/assess/build-context.ts';
import { decide } from '../../membership/decide.ts';
import type { Decision } from '../../membership/decide.ts';
import { agreesWith, expectsBudgetUpdate, isBusy } from '../../membership/expectations.ts';
import { intentToUpdateBudget } from '../../membership/model/action.ts';
import type { Intent } from '../../membership/model/action.ts';
import type { Budget } from '../../membership/model/budget.ts';
import type { CachedObservation, Moment } from '../../membership/model/observation.ts';
import type { Memory } from '../../membership/state/memory.ts';
import type { AdminAccess } from '../admin/admin-access.ts';
import { usesBudgets } from '../budgets/budget.ts';
import type { Caches } from '../cache/caches.ts';
import { isSameIntent, isSameSpec } from '../cache/changes.ts';
import { isReadable } from '../cache/projections.ts';
import type { CachedCluster, ReadableCluster } from '../cache/projections.ts';
import { isDue } from '../queue/poll-schedule.ts';
import type { CachedState, FreshState, Observer } from './observer.ts';
import type { PollRequest } from './poller.ts';

interface ShortcutOptions {
  readonly caches: Caches;
  readonly observer: Pick<Observer, 'withoutPoll' | 'again' | 'isSteady'>;
  readonly decider: {
    inputsOf(cluster: CachedCluster): [Memory, Moment, DecisionOptions];
    remember(cluster: CachedCluster, decided: Pick<Decision, 'memory'>): void;
  };
}

export interface Expected extends Intent {
  /** Milliseconds after which its reads are dropped, and the usual poll follows. */
  readonly maxAge?: number;
}

interface Repeated {
  readonly observed: CachedState;
  readonly decision: Decision;
}

type Request = Pick<PollRequest, 'access' | 'signal'>;

/** A first comparison of data can take so long that the members no longer count as live. */
const budgetUpdate: Expected = { ...intentToUpdateBudget, maxAge: 1500 };

/** The ways in which a reconcile avoids a poll that would repeat another. */
export class Shortcuts {
  readonly #options: ShortcutOptions;
  /** The versions for which a budget update was expected. */
  readonly #tried = new WeakSet<CachedCluster>();

  constructor(options: ShortcutOptions) {
    this.#options = options;
  }

  /**
   * The action for which the reconcile may begin with uncached reads. Each is tried only once: if no action follows, the next
   * reconcile takes the usual path and reports the status.
   */
  expectedIntent(cluster: ReadableCluster, { driver }: AdminAccess): Expected | undefined {
    const { observer, decider } = this.#options;
    const [memory, { monotonic: now }] = decider.inputsOf(cluster);
    const { predictedRemoval } = memory;
    if (predictedRemoval && isDue(predictedRemoval, cluster, memory, now)) {
      decider.remember(cluster, { memory: { ...memory, predictedRemoval: undefined } });
      return predictedRemoval.intent;
    }
    // Only the usual poll compares copies.
    if (!usesBudgets(cluster) || driver.compareCopies || this.#tried.has(cluster)) return undefined;
    if (!expectsBudgetUpdate(observer.withoutPoll(cluster), memory)) return undefined;
    this.#tried.add(cluster);
    return budgetUpdate;
  }

  /**
   * Decides on the responses of a poll again, after this reconcile has written `status`, and perhaps the budget `written`.
   * Undefined if another poll is needed.
   */
  async decideAgain(
    polled: CachedState | FreshState,
    status: RaftClusterStatus,
    request: Request,
    written?: Budget,
  ): Promise<Repeated | undefined> {
    const { observer, decider } = this.#options;
    const cluster = this.#latest(polled.cluster);
    if (!cluster) return undefined;
    const [memory] = decider.inputsOf(cluster);
    if (isBusy(cluster.status, memory)) return undefined;
    const read = await observer.again(polled.observation, { ...request, cluster, memory });
    if (!read) return undefined;
    const observation = withBudget(read, written ?? ownBudgetIn(polled));
    const decision = decide(observation, ...decider.inputsOf(cluster));
    if (!agreesWith(status, decision)) return undefined;
    decider.remember(cluster, decision);
    return { observed: { observation, cluster }, decision };
  }

  /** Decides again after a status write. Undefined unless nothing is left to do or to report. */
  async decideAtRest(polled: CachedState, first: Decision, request: Request): Promise<Repeated | undefined> {
    const cluster = this.#latest(polled.cluster);
    const isWritten = cluster !== undefined && cluster.resourceVersion !== polled.cluster.resourceVersion;
    if (!isWritten || !request.access.driver.recheck || !this.#options.observer.isSteady(cluster, first.memory))
      return undefined;
    const next = await this.decideAgain(polled, first.status, request);
    return next?.decision.isAtRest === true && isDeepStrictEqual(next.decision.status, cluster.status)
      ? next
      : undefined;
  }

  /** The cached version, unless a user has changed it. */
  #latest(before: ReadableCluster): ReadableCluster | undefined {
    const now = this.#options.caches.cluster(before.namespace, before.name);
    return now && isReadable(now) && isSameSpec(before, now) && isSameIntent(before, now) ? now : undefined;
  }
}

function ownBudgetIn({ observation: { budgets } }: CachedState | FreshState): Budget | undefined {
  return budgets?.kind === 'known' ? budgets.own : undefined;
}

/** The cache has a budget that was just created only once the watch delivers it. */
function withBudget(observation: CachedObservation, created: Budget | undefined): CachedObservation {
  const { budgets } = observation;
  if (budgets?.kind !== 'known' || budgets.own || !created) return observation;
  return { ...observation, budgets: { ...budgets, own: { ...created, healthy: undefined } } };
}
