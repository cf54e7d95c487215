import { budgetNameOf } from '../../../src/api/disruption-guard.ts';
import { selects } from '../kubernetes/disruption/budget.ts';
import { guardsEvictions, holdsRollouts } from '../kubernetes/disruption/rollout-policy.ts';
import { isReady } from '../kubernetes/sets/pod-of-set.ts';
import type { BudgetObject, PodObject } from '../kubernetes/storage/objects-of.ts';
import type { Change } from '../kubernetes/storage/stored.ts';
import { cluster, namespace, type World } from '../world/world.ts';
import { availableVoters } from './available-voters.ts';
import { reaction } from './noticed.ts';

/** The operator may act on a cache that is this old: the search freezes watches for up to 90 s. Milliseconds. */
const stalest = 100_000;

/** When a pod left the selector, and whether it had been an available voter for `reaction` by then. */
export interface Drop {
  readonly at: number;
  readonly wasAvailable: boolean;
}

/** Since when the guard protects, and which pods it dropped. D2: the operator changes only its own budget, and deletes it only for a reason. */
export class BudgetHistory {
  readonly #world: World;
  readonly #tell: (message: string) => void;
  readonly #drops = new Map<string, Drop>();
  /** When each pod last became desired again after a scale-down. */
  readonly #desiredAgainAt = new Map<string, number>();
  #createdAt = Infinity;
  #holdsSince = Infinity;
  /** When the guard was last off, or another budget last existed. Infinity while that lasts. */
  readonly #causeAt = { off: Infinity, foreign: -Infinity };

  constructor(world: World, tell: (rule: string, message: string) => void) {
    this.#world = world;
    this.#tell = (message) => tell('D2', message);
    const { objects } = world.kubernetes;
    objects.watch('poddisruptionbudgets', (change) => this.#changed(change));
    objects.watch('statefulsets', ({ before, after, shown }) => {
      if (!before || !after) return;
      const { replicas, ordinals } = after.object.spec;
      for (let index = before.object.spec.replicas; index < replicas; index++)
        this.#desiredAgainAt.set(`${shown.name}-${(ordinals?.start ?? 0) + index}`, world.now);
    });
    objects.watch('raftclusters', ({ shown, after }) => {
      if (shown.name !== cluster.name) return;
      this.#holdsSince = after && holdsRollouts(after.object) ? Math.min(this.#holdsSince, world.now) : Infinity;
      this.#causeAt.off = after && guardsEvictions(after.object) ? Math.min(this.#causeAt.off, world.now) : Infinity;
    });
  }

  /** The budget of the current RaftCluster. */
  get budget(): BudgetObject | undefined {
    const { objects } = this.#world.kubernetes;
    const budget = objects.get('poddisruptionbudgets', namespace, budgetNameOf(cluster.name));
    const owner = objects.get('raftclusters', namespace, cluster.name);
    return owner && budget?.metadata.ownerReferences?.[0]?.uid === owner.metadata.uid ? budget : undefined;
  }

  get protectsEvictions(): boolean {
    const since = Math.max(this.#createdAt, this.#causeAt.off, this.#causeAt.foreign);
    return this.budget !== undefined && this.#world.now - since > reaction;
  }

  get protectsRollouts(): boolean {
    const { now, kubernetes } = this.#world;
    return this.protectsEvictions && kubernetes.rolloutPolicy.isInstalled && now - this.#holdsSince > reaction;
  }

  selects(pod: PodObject): boolean {
    const { budget } = this;
    return budget !== undefined && selects(budget, pod);
  }

  /** Undefined if the pod has never left the selector. */
  dropOf(pod: string): Drop | undefined {
    return this.#drops.get(pod);
  }

  #changed({ actor, before, after, shown }: Change<'poddisruptionbudgets'>): void {
    const { now, kubernetes } = this.#world;
    const isForeign = (budget: BudgetObject): boolean => budget.metadata.ownerReferences?.[0]?.kind !== 'RaftCluster';
    const isByOperator = actor.startsWith('operator-');
    const hasForeign = kubernetes.objects.list('poddisruptionbudgets').some(isForeign);
    this.#causeAt.foreign = hasForeign ? Infinity : Math.min(this.#causeAt.foreign, now);
    if (isForeign(before?.object ?? shown.object)) {
      const isCharged = after && before?.object.metadata.generation === after.object.metadata.generation;
      if (isByOperator && !isCharged) this.#tell(`${actor} changes the budget ${shown.name}, which it does not own`);
      return;
    }
    if (shown.name !== budgetNameOf(cluster.name)) return;
    if (before === undefined) this.#createdAt = now;
    const dropped = podsOf(before?.object).filter((pod) => !podsOf(after?.object).includes(pod));
    for (const pod of dropped)
      this.#drops.set(pod, { at: now, wasAvailable: after !== undefined && this.#isSteady(pod) });
    const hasCause = now - Math.max(this.#causeAt.off, this.#causeAt.foreign) < stalest;
    const steady = dropped.filter((pod) => this.#isSteady(pod));
    if (isByOperator && after === undefined && !hasCause && steady.length > 0)
      this.#tell(`${actor} deletes the budget, which protected ${steady.join(', ')}`);
  }

  #isSteady(name: string): boolean {
    const { store, kubernetes, now } = this.#world;
    const pod = kubernetes.objects.get('pods', namespace, name);
    const id = availableVoters(this.#world).find((voter) => store.podOf(voter) === name);
    const since = Math.max(store.node(id ?? '')?.startedAt ?? now, this.#desiredAgainAt.get(name) ?? 0);
    return pod !== undefined && isReady(pod) && now - since > reaction;
  }
}

export function podsOf(budget: BudgetObject | undefined): readonly string[] {
  return budget?.spec.selector?.matchExpressions?.[0]?.values ?? [];
}
