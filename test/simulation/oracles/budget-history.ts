import { budgetNameOf } from '../../../src/api/disruption-guard.ts';
import { selects } from '../kubernetes/disruption/budget.ts';
import { guardsEvictions, holdsRollouts } from '../kubernetes/disruption/rollout-policy.ts';
import type { BudgetObject, PodObject } from '../kubernetes/storage/objects-of.ts';
import type { Change } from '../kubernetes/storage/stored.ts';
import { votersOf } from '../store/raft/configuration.ts';
import { cluster, namespace, type World } from '../world/world.ts';
import { isScaledAway } from './available-voters.ts';
import type { Deadlines } from './deadlines.ts';
import { reaction, type Window } from './limits.ts';
import type { VoterHistory } from './voter-history.ts';

/**
 * Whether the guard has to protect. Once active it stays so, until the user ends that.
 *
 * D2: the operator creates its budget in time, evicts no pod before that, and changes no other budget. It deletes its own only
 * if the user has ended the guard.
 *
 * D7: without a quorum, the budget selects every desired voter, and needs them all.
 */
export class BudgetHistory {
  readonly #world: World;
  readonly #deadlines: Deadlines;
  readonly #voters: VoterHistory;
  readonly #report: (rule: string, message: string) => void;
  #enabledAt = Infinity;
  #activeSince = Infinity;
  /** When the budget last existed, and when the store last had a quorum. */
  #existedAt: number | undefined;
  #quorumAt = -Infinity;
  /** When the user last had the guard off, or only the hold on rollouts, and last deleted the budget. */
  readonly #userAt = { off: -Infinity, unheld: -Infinity, deleted: -Infinity };

  constructor(
    world: World,
    deadlines: Deadlines,
    voters: VoterHistory,
    report: (rule: string, message: string) => void,
  ) {
    this.#world = world;
    this.#deadlines = deadlines;
    this.#voters = voters;
    this.#report = report;
    world.kubernetes.objects.watch('poddisruptionbudgets', (change) => this.#changed(change));
  }

  /** The budget of the current RaftCluster. */
  get budget(): BudgetObject | undefined {
    const { kubernetes, raftCluster: owner } = this.#world;
    const budget = kubernetes.objects.get('poddisruptionbudgets', namespace, budgetNameOf(cluster.name));
    return owner && budget?.metadata.ownerReferences?.[0]?.uid === owner.metadata.uid ? budget : undefined;
  }

  /** Why evictions and the operator's steps are unprotected now. */
  get evictionWindow(): Window | undefined {
    if (this.#enabledAt === Infinity) return 'unguarded';
    if (!this.budget && !this.#deadlines.budget.hasPassedFor(this.#userAt.deleted)) return 'unguarded';
    return this.#activeSince === Infinity ? 'pending' : undefined;
  }

  /** Why the StatefulSet controller may delete voters now. */
  get rolloutWindow(): Window | undefined {
    if (!this.#holdsRollouts()) return 'unguarded';
    const isActive = this.#world.now - this.#activeSince > reaction;
    return isActive && this.#deadlines.hold.hasPassedFor(this.#userAt.unheld) ? undefined : 'pending';
  }

  get protectsRollouts(): boolean {
    return this.rolloutWindow === undefined;
  }

  selects(pod: PodObject): boolean {
    const { budget } = this;
    return budget !== undefined && selects(budget, pod);
  }

  /** Called when an operator sends an eviction. */
  checkActive(actor: string): void {
    if (this.#existedAt === undefined || !this.#isRecent(this.#existedAt))
      this.#report('D2', `${actor} evicts a pod, although the guard is not active`);
  }

  update(): void {
    const { now, store } = this.#world;
    if (this.budget) this.#existedAt = now;
    if (store.hasQuorum) this.#quorumAt = now;
    if (!this.#holdsRollouts()) this.#userAt.unheld = now;
    if (!this.#isEnabled()) {
      [this.#userAt.off, this.#enabledAt, this.#activeSince] = [now, Infinity, Infinity];
      return;
    }
    this.#enabledAt = Math.min(this.#enabledAt, now);
    if (this.#activeSince !== Infinity) return this.#checkClosed();
    // A budget from before the guard was turned off may be about to be deleted.
    if (this.budget && this.#deadlines.budget.hasPassedFor(this.#userAt.off)) {
      this.#activeSince = now;
    } else if (!this.budget && this.#deadlines.activation.hasPassedFor(this.#enabledAt)) {
      this.#activeSince = now;
      this.#report('D2', 'there is no budget, although the store is healthy and can be read');
    }
  }

  #checkClosed(): void {
    const { budget } = this;
    if (!budget || this.#isRecent(this.#quorumAt)) return;
    const selected = podsOf(budget);
    const isOpen = Number(budget.spec.minAvailable) < selected.length;
    const exempt = this.#steadyVoterPods().find((pod) => isOpen || !selected.includes(pod));
    if (exempt === undefined) return;
    this.#report('D7', `there is no quorum, and the budget does not protect ${exempt}`);
    // Reports it once for each deadline.
    this.#quorumAt = this.#world.now;
  }

  /** Scaling every voter away hibernates the cluster, which ends the guard too. */
  #isEnabled(): boolean {
    const { store, raftCluster } = this.#world;
    const isAwake = votersOf(store.committed).some(({ id }) => !isScaledAway(this.#world, store.podOf(id)));
    return raftCluster !== undefined && guardsEvictions(raftCluster) && isAwake;
  }

  #holdsRollouts(): boolean {
    const { raftCluster, kubernetes } = this.#world;
    return raftCluster !== undefined && holdsRollouts(raftCluster) && kubernetes.rolloutPolicy.isInstalled;
  }

  #changed({ actor, before, after, shown }: Change<'poddisruptionbudgets'>): void {
    const isByOperator = actor.startsWith('operator-');
    if ((before ?? shown).object.metadata.ownerReferences?.[0]?.kind !== 'RaftCluster') {
      const isCharged = after && before?.object.metadata.generation === after.object.metadata.generation;
      if (isByOperator && !isCharged)
        this.#report('D2', `${actor} changes the budget ${shown.name}, which it does not own`);
      return;
    }
    if (shown.name !== budgetNameOf(cluster.name) || after !== undefined) return;
    if (!isByOperator) this.#userAt.deleted = this.#world.now;
    else if (this.#deadlines.budget.hasPassedFor(this.#userAt.off) && this.#isNeeded(shown.object))
      this.#report('D2', `${actor} deletes the budget, although the guard is on`);
  }

  #isNeeded(budget: BudgetObject): boolean {
    return this.#steadyVoterPods().some((pod) => podsOf(budget).includes(pod));
  }

  /** The pods that have been desired voters for a deadline. An unmanaged member has no pod. */
  #steadyVoterPods(): readonly string[] {
    const { store, options } = this.#world;
    return votersOf(store.committed)
      .filter(({ id }) => !this.#voters.hasBecome('desired', id, (time) => this.#isRecent(time)))
      .map(({ id }) => store.podOf(id))
      .filter((pod) => options.sets.some(({ name }) => name === pod.replace(/-\d+$/, '')));
  }

  #isRecent(time: number): boolean {
    return !this.#deadlines.budget.hasPassedFor(time);
  }
}

export function podsOf(budget: BudgetObject | undefined): readonly string[] {
  return budget?.spec.selector?.matchExpressions?.[0]?.values ?? [];
}
