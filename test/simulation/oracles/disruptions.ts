import type { Exchange } from '../engine/exchange.ts';
import { isReady, isTerminating } from '../kubernetes/sets/pod-of-set.ts';
import type { PodObject } from '../kubernetes/storage/objects-of.ts';
import type { Change } from '../kubernetes/storage/stored.ts';
import { votersOf } from '../store/raft/configuration.ts';
import { namespace, type World } from '../world/world.ts';
import { availableVoters, isDesired } from './available-voters.ts';
import type { BudgetHistory } from './budget-history.ts';
import { Noticed, reaction } from './noticed.ts';

/** The cases in which a disruption may break quorum. Each is a documented limit, and runs count them. */
export const windows = {
  unguarded: 'quorum broken: the guard was not active',
  failure: 'quorum broken: a failure was not noticed yet',
  growth: 'quorum broken: voters added by others were not noticed yet',
  comeback: 'quorum broken: the voter was not known to be live',
} as const;

/** A voluntary disruption, by its effect on the voters. */
interface Disruption {
  readonly what: string;
  readonly isGuarded: boolean;
  /** The voter that stops. */
  readonly victim?: string | undefined;
  /** The change in the number of voters. */
  readonly growth?: number;
  /** Whether the guard does not know the victim as a live voter, for a valid reason. */
  readonly isOverlooked?: boolean;
}

/** D1: no eviction, rolling update or step of the operator leaves fewer available voters than the quorum. */
export class Disruptions {
  readonly #world: World;
  readonly #history: BudgetHistory;
  readonly #noticed: Noticed;
  readonly #tell: (message: string) => void;
  /** UIDs of pods whose eviction was granted. */
  readonly #evicted = new Set<string>();
  /** Pods whose loss was charged to the budget, with their UIDs, until a successor is Ready. */
  readonly #charged = new Map<string, string>();
  /** Pods that the operator added, and that are not members yet. */
  readonly #joining = new Set<string>();
  /** The available voter that the operator last asked the store to remove. */
  #leaving: string | undefined;

  constructor(world: World, history: BudgetHistory, tell: (rule: string, message: string) => void) {
    this.#world = world;
    this.#history = history;
    this.#noticed = new Noticed(world);
    this.#tell = (message) => tell('D1', message);
    const { objects, evictions } = world.kubernetes;
    evictions.onGranted((pod, actor) => this.#granted(pod, actor));
    objects.watch('pods', (change) => this.#podChanged(change));
    objects.watch('statefulsets', (change) => this.#scaled(change));
    world.network.tap({ sending: (exchange) => this.#sending(exchange) });
  }

  #granted(pod: PodObject, actor: string): void {
    const { name, uid } = pod.metadata;
    const victim = this.#available().find((id) => this.#world.store.podOf(id) === name);
    const isSelected = this.#history.selects(pod);
    const isOverlooked = victim !== undefined && !isSelected && this.#isOverlooked(victim);
    const isGuarded = this.#history.protectsEvictions;
    if (victim !== undefined) this.#check({ what: `${actor} evicts ${name}`, isGuarded, victim, isOverlooked });
    this.#evicted.add(uid);
    if (isSelected && isReady(pod) && !isTerminating(pod)) this.#charged.set(name, uid);
  }

  #podChanged({ actor, before, after, shown: { name } }: Change<'pods'>): void {
    if (after && isReady(after.object) && after.object.metadata.uid !== this.#charged.get(name))
      this.#charged.delete(name);
    if (actor !== 'statefulset-controller' || !before || !after || !this.#history.budget) return;
    const pod = before.object;
    if (isTerminating(pod) || !isTerminating(after.object) || !isDesired(this.#world, pod)) return;
    const victim = this.#stopping(pod);
    if (victim === undefined) return;
    const isGuarded = this.#history.protectsRollouts;
    this.#check({ what: `a rollout deletes ${name}`, isGuarded, victim, isOverlooked: this.#isOverlooked(victim) });
  }

  #scaled({ actor, before, after, shown: { name: set } }: Change<'statefulsets'>): void {
    if (!actor.startsWith('operator-') || !before || !after || !this.#history.budget) return;
    const { store, kubernetes } = this.#world;
    const [from, { replicas: to, ordinals }] = [before.object.spec.replicas, after.object.spec];
    const name = `${set}-${(ordinals?.start ?? 0) + Math.min(from, to)}`;
    const step = { what: `${actor} scales ${set} from ${from} to ${to}`, isGuarded: this.#history.protectsEvictions };
    const pod = kubernetes.objects.get('pods', namespace, name);
    const victim = pod && to < from ? this.#stopping(pod) : undefined;
    if (victim !== undefined) this.#check({ ...step, victim });
    const hasVoters = this.#voters().some((id) => store.podOf(id).replace(/-\d+$/, '') === set);
    // The pod may have joined and left since an earlier step added it.
    this.#joining.delete(name);
    if (to > from && hasVoters && !this.#isMember(name)) {
      this.#check({ ...step, growth: 1 });
      this.#joining.add(name);
    }
  }

  #sending(exchange: Exchange): void {
    if (exchange.origin.startsWith('https:') || !this.#history.budget) return;
    const { store } = this.#world;
    const [actor, isGuarded] = [exchange.process.name, this.#history.protectsEvictions];
    const promoted = store.admissionIn?.(exchange)?.member;
    if (promoted !== undefined) this.#check({ what: `${actor} promotes ${promoted}`, isGuarded, growth: 1 });
    const victim = store.removalIn(exchange);
    if (victim === undefined || !this.#available().includes(victim)) return;
    this.#check({ what: `${actor} removes ${victim}`, isGuarded, victim, growth: -1 });
    this.#leaving = victim;
  }

  #check({ what, isGuarded, victim, growth = 0, isOverlooked = false }: Disruption): void {
    const { store, counts } = this.#world;
    const voters = this.#voters();
    const others = this.#available().filter((id) => id !== victim);
    for (const pod of this.#joining) if (!this.#isJoining(pod)) this.#joining.delete(pod);
    const size = voters.length + this.#joining.size;
    // A second voter cannot be added safely, and a quorum that is already lost cannot be broken.
    if ((size === 1 && growth > 0) || others.length + (victim === undefined ? 0 : 1) < quorumOf(size)) return;
    const quorum = quorumOf(size + growth);
    if (others.length >= quorum) return counts.add('disruption within quorum');
    const isUnnoticed = (id: string): boolean =>
      id !== victim && id !== this.#leaving && !others.includes(id) && !this.#charged.has(store.podOf(id));
    const unnoticed = this.#noticed.assumedLive.filter(isUnnoticed);
    const assumed = others.length + unnoticed.length;
    const departed = unnoticed.filter((id) => !voters.includes(id)).length;
    if (!isGuarded) counts.add(windows.unguarded);
    else if (isOverlooked) counts.add(windows.comeback);
    else if (assumed - departed >= quorum || assumed >= quorumOf(size + departed + growth)) counts.add(windows.failure);
    else if (assumed >= quorumOf(Math.min(voters.length, this.#noticed.voters) + this.#joining.size + growth))
      counts.add(windows.growth);
    else this.#tell(`${what}, which leaves [${others.join(', ')}] for a quorum of ${quorum}`);
  }

  /** It was never selected, or was dropped while it was down or seemed so, and has not been known as live since. */
  #isOverlooked(id: string): boolean {
    const { at = 0, wasAvailable = false } = this.#history.dropOf(this.#world.store.podOf(id)) ?? {};
    return !this.#noticed.isLive(id, at) && (!wasAvailable || this.#noticed.wasDoubted(id, at - reaction));
  }

  /** The voter of a pod that was available until the write that is being checked. */
  #stopping(pod: PodObject): string | undefined {
    const { store } = this.#world;
    if (isTerminating(pod) || this.#evicted.has(pod.metadata.uid)) return undefined;
    const id = this.#voters().find((voter) => store.podOf(voter) === pod.metadata.name);
    return id !== undefined && store.runningVoters.includes(id) && !store.node(id)?.raft.isStuck ? id : undefined;
  }

  /** Without the one whose removal is in flight. */
  #voters(): readonly string[] {
    const { store, status } = this.#world;
    const voters = votersOf(store.committed).map(({ id }) => id);
    if (status.removal?.member !== this.#leaving && voters.includes(this.#leaving ?? '')) this.#leaving = undefined;
    return voters.filter((id) => id !== this.#leaving);
  }

  #available(): readonly string[] {
    const { store, kubernetes } = this.#world;
    const uidOf = (id: string): string =>
      kubernetes.objects.get('pods', namespace, store.podOf(id))?.metadata.uid ?? '';
    const voters = this.#voters();
    return availableVoters(this.#world).filter((id) => voters.includes(id) && !this.#evicted.has(uidOf(id)));
  }

  #isJoining(name: string): boolean {
    const [, set = '', ordinal] = /^(.*)-(\d+)$/.exec(name) ?? [];
    const spec = this.#world.kubernetes.objects.get('statefulsets', namespace, set)?.spec;
    return !this.#isMember(name) && Number(ordinal) < (spec?.ordinals?.start ?? 0) + (spec?.replicas ?? 0);
  }

  #isMember(pod: string): boolean {
    const { store } = this.#world;
    return store.committed.some(({ id }) => store.podOf(id) === pod);
  }
}

function quorumOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}
