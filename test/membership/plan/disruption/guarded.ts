import { render } from '../../../../src/api/advice/message.ts';
import { assess } from '../../../../src/membership/assess/assess.ts';
import { diagnoseGuard } from '../../../../src/membership/diagnose/guard/guard.ts';
import type { Action } from '../../../../src/membership/model/action.ts';
import type { Budget, KnownBudgets } from '../../../../src/membership/model/budget.ts';
import type { ReadFailure } from '../../../../src/membership/model/evidence.ts';
import type { PodFacts, SetFacts } from '../../../../src/membership/model/observation.ts';
import type { StoreTraits } from '../../../../src/membership/model/store-traits.ts';
import type { GuardReport } from '../../../../src/membership/plan/disruption/guard-state.ts';
import { planGuard } from '../../../../src/membership/plan/disruption/guard.ts';
import type { GuardPlan } from '../../../../src/membership/plan/disruption/guard.ts';
import type { Memory } from '../../../../src/membership/state/memory.ts';
import { cluster } from '../../cluster.ts';
import type { Cluster } from '../../cluster.ts';

/** A cluster with the disruption guard enabled, and an API server that stores its budget. */
export class Guarded {
  readonly world: Cluster;
  own: Budget | undefined;
  /** What the budget's status says. By default, every selected pod is healthy. */
  healthy: ((selected: number) => number | undefined) | undefined;
  budgets: Partial<KnownBudgets> = {};
  failsToWrite = false;

  constructor(world: Cluster, guard: object = {}) {
    this.world = world.spec({ disruptionGuard: { evictions: true, ...guard } });
  }

  /** One decision. The budget is tightened as the reconciler does, but no action is executed. */
  reconcile(): ReturnType<Cluster['reconcile']> {
    const decision = this.publish().reconcile();
    if (!decision.budgetChange || this.failsToWrite) return decision;
    this.own = decision.budgetChange.to;
    this.world.status = decision.statusOnceWritten ?? decision.status;
    return decision;
  }

  /** Reconciles until the budget needs no update, and returns the action that is planned then. */
  settle(): Action | undefined {
    for (let round = 0; round < 10; round++) {
      const { action, budgetChange } = this.reconcile();
      if (action?.kind === 'UpdateBudget') this.own = action.to;
      else if (!budgetChange) return action;
    }
    throw new Error('The budget does not settle');
  }

  /** The guard's part of a decision, which is not kept. */
  plan(step?: Action): GuardPlan {
    return planGuard(assess(this.publish().context()), step);
  }

  /** The condition for an outcome of `plan`. */
  describe({ outcome }: GuardReport = this.plan()) {
    const { condition } = diagnoseGuard(outcome, this.world.context());
    return condition && { ...condition, message: render(condition.message) };
  }

  remember(memory: Partial<Memory>): this {
    this.world.memory = { ...this.world.memory, ...memory };
    return this;
  }

  publish(): Cluster {
    const { own, healthy = (selected: number) => selected } = this;
    const budgets = {
      own: own && { ...own, healthy: healthy(own.pods.size) },
      others: [],
      deletingPvcs: [],
      ...this.budgets,
    };
    return this.world.facts({ budgets: { ...budgets, kind: 'known' } });
  }

  traits(traits: Partial<StoreTraits>): this {
    const { environment } = this.world;
    this.world.environment = { ...environment, traits: { ...environment.traits, ...traits } };
    return this;
  }

  get budget(): string {
    return summary(this.own);
  }

  /** The pods that the StatefulSet controller may delete: `arc-2`, or `arc-2 while stopped`. */
  get released(): readonly string[] {
    const { releasedPods = [] } = this.world.status.disruptionGuard ?? {};
    return releasedPods.map(({ name, whileStopped }) => (whileStopped === true ? `${name} while stopped` : name));
  }

  /** `True EvictionsAllowed: …` */
  get condition(): string | undefined {
    const found = this.world.status.conditions?.find(({ type }) => type === 'DisruptionGuarded');
    return found && `${found.status} ${found.reason}: ${found.message}`;
  }
}

/** `2 of arc-0 arc-1 arc-2` */
export function summary(budget: Budget | undefined): string {
  return budget ? `${budget.minAvailable} of ${[...budget.pods.keys()].toSorted().join(' ')}` : 'none';
}

/** As many healthy, up-to-date pods as voters, with their budget in place. */
export function guarded(voters = 3, guard: object = {}, world = cluster()): Guarded {
  const result = new Guarded(world.set('arc', { replicas: voters, revision: 'old' }).voters(voters), guard);
  result.settle();
  return result;
}

/** A new template, with every pod still on the old one. */
export function rolling(voters = 3, set: Partial<SetFacts> = {}): Guarded {
  const guard = guarded(voters, { rollouts: true });
  guard.world.set('arc', { revision: 'new', rolling: 1, claims: ['data'], ...set });
  return guard;
}

export const updated = (ordinal: number) => ({ uid: `new-${ordinal}`, revision: 'new' });

export const failure = (kind: ReadFailure) => ({ kind: 'failed', failure: kind, message: kind }) as const;

export const lift =
  'To lift the guard and risk quorum, run `kubectl raft guard lift arc -n db`. Without the plugin: ' +
  'kubectl -n db annotate raft arc --overwrite --field-manager=raft-manual raftcluster.dev/disruption-guard=disabled && ' +
  'kubectl -n db delete pdb raftcluster-arc --ignore-not-found';

export const all = ['arc-0', 'arc-1', 'arc-2'];
export const parallel = { isParallel: true };

export type Change = (world: Cluster) => unknown;

export const stop = (world: Cluster, pod: string, facts: Partial<PodFacts> = {}) =>
  world.pod(pod, { ready: false, stopped: 'all', ...facts }).responds(pod, failure('unreachable'));

/** The pod leads a cluster of its own. */
export function stray(world: Cluster, pod: string): Cluster {
  const configuration = [{ id: pod, name: pod, suffrage: 'Voter', address: '' } as const];
  return world.responds(pod, { clusterName: 'stray', role: 'Leader', leaderId: pod, leaderContact: 0, configuration });
}

/** Without a record of the last leader's pod, a sole voter is trusted, and only the guard can notice that it is a stray. */
export function withoutLastLeader(world: Cluster): Cluster {
  const { leaderPodUid: _, ...status } = world.status;
  world.status = status;
  return world;
}

/** A rollout that begins after this change. */
export function after(change: Change, set: Partial<SetFacts> = {}, voters = 3): Guarded {
  const guard = rolling(voters, set);
  change(guard.world);
  return guard;
}

/** `arc-0 after 30s`, for the first eviction within a minute. */
export function evictionIn(guard: Guarded): string | undefined {
  for (let seconds = 0; seconds <= 60; seconds += 15, guard.world.after(15_000)) {
    const action = guard.settle();
    if (action?.kind === 'EvictPod') return `${action.pod} after ${seconds}s`;
  }
  return undefined;
}
