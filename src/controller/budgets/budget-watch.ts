import { isDeepStrictEqual } from 'node:util';

import type { KubeClient } from '../../kube/kube-client.ts';
import type * as k8s from '../../kube/models.ts';
import { podDisruptionBudgets } from '../../kube/resource.ts';
import type { StoreEvent } from '../../kube/watch/object-store.ts';
import { Reflector } from '../../kube/watch/reflector.ts';
import { isSameBudget } from '../../membership/model/budget.ts';
import type { BudgetFacts, KnownBudgets } from '../../membership/model/budget.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';
import type { Random } from '../../ports/random.ts';
import type { CachedCluster, CachedPod } from '../cache/projections.ts';
import { scopeOf } from './budget-scope.ts';
import type { BudgetScope } from './budget-scope.ts';
import { describeRefusal, knownBudgets, projectBudget, guardsRollouts, usesBudgets } from './budget.ts';
import type { BudgetSource, CachedBudget } from './budget.ts';
import { PolicyProbe } from './policy-probe.ts';
import { PvcWatch } from './pvc-watch.ts';

interface BudgetWatchOptions {
  readonly client: Pick<KubeClient, 'get' | 'list' | 'watch'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly namespace: string | undefined;
  readonly stopping: AbortSignal;
  readonly onChange: (scope: BudgetScope) => void;
}

/** The result of `knownBudgets` for these versions of the pods. */
interface Matched {
  readonly pods: readonly CachedPod[];
  readonly budgets: KnownBudgets;
}

/** Milliseconds. */
const longestPreparation = 1000;

/** Watches PodDisruptionBudgets and PVCs, but only once a RaftCluster needs them, because the RBAC permission is optional. */
export class BudgetWatch implements BudgetSource {
  readonly #options: BudgetWatchOptions;
  readonly #reflector: Reflector<CachedBudget, k8s.PodDisruptionBudget>;
  readonly #policy: PolicyProbe;
  readonly #pvcs: PvcWatch;
  /** By namespace, until one of its budgets changes. Otherwise every poll would match every budget against every pod. */
  readonly #matched = new Map<string, WeakMap<CachedCluster, Matched>>();
  #running: Promise<unknown> | undefined;

  constructor(options: BudgetWatchOptions) {
    const { client, clock, random, log, namespace, onChange } = options;
    this.#options = options;
    this.#policy = new PolicyProbe(client, clock, () => onChange({}));
    this.#pvcs = new PvcWatch(options);
    this.#reflector = new Reflector({
      client,
      clock,
      random,
      log,
      resource: podDisruptionBudgets,
      selection: { namespace },
      project: projectBudget,
      onEvent: (event) => this.#onEvent(event),
      onSynced: () => onChange({}),
      onWatchError: (trouble) => {
        if (trouble) log.warn({ resource: podDisruptionBudgets.plural, code: trouble.code }, trouble.message);
        onChange({});
      },
    });
  }

  factsOf(cluster: CachedCluster, pods: readonly CachedPod[]): BudgetFacts | undefined {
    const { stopping } = this.#options;
    this.#running ??= Promise.all([this.#reflector.run(stopping), this.#pvcs.run(stopping)]);
    const { namespace } = cluster;
    const { synced, watchError } = this.#reflector.state;
    // Like the other caches, this one stays in use during an API server outage once it has synced.
    const message = watchError && describeRefusal('watch PodDisruptionBudgets', 'evictions', watchError);
    if (message !== undefined && (!synced || watchError?.code === 'forbidden')) return { kind: 'unavailable', message };
    const policy = guardsRollouts(cluster) ? this.#policy.result() : { problem: undefined };
    if (!synced || !policy) return undefined;
    const budgets = this.#match(cluster, pods);
    return {
      ...budgets,
      ...this.#pvcs.factsOf(namespace, pods),
      problem: message ?? budgets.problem,
      policyProblem: policy.problem,
      isPolicyOutdated: policy.isOutdated,
    };
  }

  /**
   * Starts the watches if one of `clusters` needs them, and waits up to a second for their lists. A list that arrived during
   * the first polls would make each RaftCluster poll again.
   */
  async prepare(clusters: Iterable<CachedCluster>): Promise<void> {
    const { clock } = this.#options;
    // One of each kind starts all reads.
    const kinds = Map.groupBy([...clusters].filter(usesBudgets), guardsRollouts);
    const guarded = [...kinds.values()].flatMap((alike) => alike.slice(0, 1));
    const isUnread = (cluster: CachedCluster) => {
      const facts = this.factsOf(cluster, []);
      return !facts || (facts.kind === 'known' && (facts.deletingPvcs ?? facts.pvcProblem) === undefined);
    };
    const deadline = clock.now().monotonic + longestPreparation;
    while (guarded.some(isUnread) && clock.now().monotonic < deadline) await clock.sleep(20);
  }

  put(budget: CachedBudget): void {
    this.#reflector.put(budget);
    this.#matched.delete(budget.namespace);
  }

  /** Resolves once the watch has ended, or if it never began. */
  async stopped(): Promise<void> {
    await this.#running;
  }

  #match(cluster: CachedCluster, pods: readonly CachedPod[]): KnownBudgets {
    const { namespace } = cluster;
    const matched = this.#matched.get(namespace) ?? new WeakMap<CachedCluster, Matched>();
    const known = matched.get(cluster);
    if (known?.pods.length === pods.length && known.pods.every((pod, index) => pod === pods[index]))
      return known.budgets;
    const budgets = knownBudgets(cluster, pods, [...this.#reflector.store.list(namespace)]);
    this.#matched.set(namespace, matched.set(cluster, { pods, budgets }));
    return budgets;
  }

  #onEvent(event: StoreEvent<CachedBudget>): void {
    this.#matched.delete(event.object.namespace);
    if (!this.#reflector.state.synced) return;
    const { onChange } = this.#options;
    const { object: current } = event;
    const { namespace, ownerUid } = current;
    if (event.type !== 'updated') return onChange({ ...scopeOf(current), ...(event.type === 'added' && { current }) });
    const { previous } = event;
    if (previous.ownerUid !== ownerUid) return onChange({ namespace });
    if (isDeepStrictEqual(relevantIn(previous), relevantIn(current))) return;
    const isRecounted =
      isSameBudget(previous.budget, current.budget) && previous.evictsUnready === current.evictsUnready;
    onChange({ namespace, uid: ownerUid, current, isRecounted });
  }
}

/** The health of a budget that no RaftCluster owns changes with every pod, and affects no decision. */
function relevantIn(cached: CachedBudget): unknown {
  const { ownerUid, budget, selector, expectedPods, desiredHealthy, evictsUnready } = cached;
  return ownerUid === undefined ? [selector, expectedPods, desiredHealthy] : [budget, evictsUnready];
}
