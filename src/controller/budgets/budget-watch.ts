import { isDeepStrictEqual } from 'node:util';

import type { KubeClient } from '../../kube/kube-client.ts';
import { podDisruptionBudgets } from '../../kube/resource.ts';
import type { StoreEvent } from '../../kube/watch/object-store.ts';
import { Reflector } from '../../kube/watch/reflector.ts';
import type { BudgetFacts } from '../../membership/model/budget.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';
import type { Random } from '../../ports/random.ts';
import type { CachedCluster, CachedPod } from '../observe/projections.ts';
import { knownBudgets } from './budget-facts.ts';
import type { BudgetSource } from './budget-facts.ts';
import { projectBudget } from './budget-object.ts';
import type { CachedBudget } from './budget-object.ts';
import { describeRefusal } from './permission.ts';
import { PolicyProbe } from './policy-probe.ts';

/** The RaftClusters that a change concerns: one of a namespace, all of a namespace, or all. */
export interface BudgetScope {
  readonly namespace?: string;
  readonly uid?: string | undefined;
}

interface BudgetWatchOptions {
  readonly client: Pick<KubeClient, 'get' | 'list' | 'watch'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly namespace: string | undefined;
  readonly stopping: AbortSignal;
  readonly onChange: (scope: BudgetScope) => void;
}

/** Watches PodDisruptionBudgets from the moment a RaftCluster needs them. The permission is optional, so not before. */
export class BudgetWatch implements BudgetSource {
  readonly #options: BudgetWatchOptions;
  readonly #reflector: Reflector<CachedBudget>;
  readonly #policy: PolicyProbe;
  #running: Promise<void> | undefined;

  constructor(options: BudgetWatchOptions) {
    const { client, clock, random, log, namespace, onChange } = options;
    this.#options = options;
    this.#policy = new PolicyProbe(client, clock, () => onChange({}));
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
      onTrouble: (trouble) => {
        if (trouble) log.warn({ resource: podDisruptionBudgets.plural, code: trouble.code }, trouble.message);
        onChange({});
      },
    });
  }

  factsOf(cluster: CachedCluster, pods: readonly CachedPod[]): BudgetFacts | undefined {
    this.#running ??= this.#reflector.run(this.#options.stopping);
    const { spec, namespace } = cluster;
    const { synced, trouble } = this.#reflector.state;
    // A cache that was complete once outlasts an outage of the API server, like the other caches.
    const message = trouble && describeRefusal('watch PodDisruptionBudgets', 'evictions', trouble);
    if (message !== undefined && (!synced || trouble?.code === 'forbidden')) return { kind: 'unavailable', message };
    const guardsRollouts = !('invalid' in spec) && spec.disruptionGuard?.rollouts === true;
    const policy = guardsRollouts ? this.#policy.result() : { problem: undefined };
    if (!synced || !policy) return undefined;
    const budgets = knownBudgets(cluster, pods, [...this.#reflector.store.list(namespace)]);
    return { ...budgets, problem: message ?? budgets.problem, policyProblem: policy.problem };
  }

  put(budget: CachedBudget): void {
    this.#reflector.put(budget);
  }

  /** Resolves once the watch has ended, or if it never began. */
  async stopped(): Promise<void> {
    await this.#running;
  }

  #onEvent(event: StoreEvent<CachedBudget>): void {
    if (!this.#reflector.state.synced) return;
    const { namespace, ownerUid } = event.object;
    if (event.type !== 'updated' || event.previous.ownerUid !== ownerUid) return this.#options.onChange({ namespace });
    if (!isDeepStrictEqual(relevantIn(event.previous), relevantIn(event.object)))
      this.#options.onChange({ namespace, uid: ownerUid });
  }
}

/** The health of somebody else's budget changes with every pod, and decides nothing. */
function relevantIn(cached: CachedBudget): unknown {
  const { ownerUid, budget, selector, expectedPods, desiredHealthy, evictsUnready } = cached;
  return ownerUid === undefined ? [selector, expectedPods, desiredHealthy] : [budget, evictsUnready];
}
