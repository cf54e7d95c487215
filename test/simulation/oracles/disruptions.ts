import type { Exchange } from '../engine/exchange.ts';
import { isReady, isTerminating } from '../kubernetes/sets/pod-of-set.ts';
import type { PodObject } from '../kubernetes/storage/objects-of.ts';
import type { Change } from '../kubernetes/storage/stored.ts';
import { votersOf } from '../store/raft/configuration.ts';
import { namespace, type World } from '../world/world.ts';
import { availableVoters, canElect, isDesired, isScaledAway, processIn } from './available-voters.ts';
import { BudgetHistory, podsOf } from './budget-history.ts';
import { Deadlines } from './deadlines.ts';
import { evidenceAge, reaction, type Window, windows } from './limits.ts';
import { DelayedWork } from './rollouts/delayed-work.ts';
import { HeldPods } from './rollouts/held-pods.ts';
import { SpreadTemplates } from './rollouts/spread-templates.ts';
import { StreamEvictions } from './streams/evictions.ts';
import { type IsRecent, VoterHistory } from './voter-history.ts';

/** The store is sampled this often, and at every change in Kubernetes. Milliseconds. */
const samplePeriod = 250;

/** A voluntary disruption, by its effect on the voters. */
interface Disruption {
  readonly what: string;
  /** The limit that applies whatever the other voters do. */
  readonly window: Window | undefined;
  /** Which changes of the other voters it may overlook. */
  readonly isRecent: IsRecent;
  /** The voter that stops. */
  readonly victim?: string | undefined;
  /** The change in the number of voters. */
  readonly growth?: number;
}

/**
 * D1: no eviction, rolling update or step of the operator leaves fewer available voters than the quorum. It never reads the
 * operator's status.
 */
export class Disruptions {
  readonly budgets: BudgetHistory;
  readonly #world: World;
  readonly #deadlines: Deadlines;
  readonly #history: VoterHistory;
  readonly #held: HeldPods;
  readonly #delayed: DelayedWork;
  readonly #templates: SpreadTemplates;
  readonly #streams: StreamEvictions | undefined;
  readonly #report: (message: string) => void;
  /** UIDs of pods whose eviction was granted. */
  readonly #evicted = new Set<string>();
  /** Voters' pods that were evicted, until a successor is Ready. `freeAt`: when, if the budget did not select them. */
  readonly #replacing = new Map<string, { readonly uid: string; readonly freeAt: number }>();
  /** Pods that the operator added. True until they are members. */
  readonly #added = new Map<string, boolean>();
  /** When each operator last sent an eviction or a scale request. */
  readonly #sentAt = new Map<string, number>();
  /** The operator's pending request to remove an available voter. */
  #removal: { readonly voter: string; readonly exchange: Exchange } | undefined;
  /** From the first RaftCluster with the guard on. */
  #isWatching = false;

  constructor(world: World, report: (rule: string, message: string) => void) {
    this.#world = world;
    this.#deadlines = new Deadlines(world);
    this.#history = new VoterHistory(world);
    this.budgets = new BudgetHistory(world, this.#deadlines, this.#history, report);
    const isRecent: IsRecent = (time) => !this.#deadlines.hold.hasPassedFor(time);
    this.#held = new HeldPods(world, { budgets: this.budgets, voters: this.#history, isRecent }, report);
    this.#delayed = new DelayedWork(world, isRecent, report);
    this.#templates = new SpreadTemplates(world, report);
    this.#streams = world.options.store === 'Nats' ? new StreamEvictions(world, report) : undefined;
    this.#report = (message) => report('D1', message);
    world.kubernetes.objects.watch('raftclusters', ({ after }) => {
      if (this.#isWatching) this.#update();
      else if (after?.object.spec.disruptionGuard) this.#watch();
    });
  }

  #watch(): void {
    const { kubernetes, network, timeline } = this.#world;
    this.#isWatching = true;
    kubernetes.evictions.onGranted((pod, actor) => this.#granted(pod, actor));
    kubernetes.objects.watch('pods', (change) => this.#podChanged(change));
    kubernetes.objects.watch('statefulsets', (change) => this.#scaled(change));
    const ended = (exchange: Exchange): void => {
      if (exchange === this.#removal?.exchange) this.#removal = undefined;
    };
    network.tap({ sending: (exchange) => this.#sending(exchange), delivered: ended, failed: ended });
    const sample = (): void => {
      this.#update();
      timeline.after(samplePeriod, sample);
    };
    sample();
  }

  #update(): void {
    if (this.#removal?.exchange.process.isAlive === false) this.#removal = undefined;
    for (const pod of this.#added.keys()) {
      if (isScaledAway(this.#world, pod)) this.#added.delete(pod);
      else if (this.#isMember(pod)) this.#added.set(pod, false);
    }
    this.#deadlines.update();
    this.#history.update();
    this.#streams?.update(this.#available());
    this.budgets.update();
    this.#held.update();
    this.#delayed.update();
    this.#templates.update();
  }

  #granted(pod: PodObject, actor: string): void {
    this.#update();
    const { name, uid } = pod.metadata;
    const victim = this.#available().find((id) => this.#world.store.podOf(id) === name);
    const isSelected = this.budgets.selects(pod);
    if (victim !== undefined) {
      const isRecent: IsRecent = actor.startsWith('operator-')
        ? this.#sinceEvidenceOf(actor)
        : (time) => !this.#deadlines.budget.hasPassedFor(time);
      const isBack = !isSelected && this.#history.hasBecome('live', victim, isRecent);
      const window = this.budgets.evictionWindow ?? (isBack ? 'comeback' : undefined);
      const eviction = { what: `${actor} evicts ${name}`, window, isRecent, victim };
      this.#check(eviction);
      if (isSelected && window === undefined) this.#templates.checkEviction(pod, isRecent);
      const others = { available: this.#available(), evicted: [...this.#replacing.keys()], raced: this.#raced() };
      this.#streams?.check({ ...eviction, ...others });
    }
    this.#evicted.add(uid);
    if (victim !== undefined) this.#replacing.set(name, { uid, freeAt: isSelected ? -Infinity : this.#world.now });
  }

  #podChanged({ actor, before, after, shown: { name } }: Change<'pods'>): void {
    this.#update();
    if (after && isReady(after.object) && after.object.metadata.uid !== this.#replacing.get(name)?.uid)
      this.#replacing.delete(name);
    if (actor !== 'statefulset-controller' || !before || !after) return;
    const pod = before.object;
    if (!isTerminating(after.object) || !isDesired(this.#world, pod)) return;
    this.#held.checkDeletion(pod);
    const victim = this.#stopping(pod);
    if (victim === undefined) return;
    const window = this.#held.windowOf(pod, victim);
    // A voter is held whatever the others do, so no failure of theirs is an excuse.
    this.#check({ what: `a rollout deletes ${name}`, window, isRecent: () => false, victim });
  }

  #scaled({ actor, before, after, shown: { name: set } }: Change<'statefulsets'>): void {
    this.#update();
    if (!actor.startsWith('operator-') || !before || !after) return;
    const { store, kubernetes } = this.#world;
    const [from, { replicas: to, ordinals }] = [before.object.spec.replicas, after.object.spec];
    const name = `${set}-${(ordinals?.start ?? 0) + Math.min(from, to)}`;
    const step = this.#stepOf(actor, `scales ${set} from ${from} to ${to}`);
    const pod = kubernetes.objects.get('pods', namespace, name);
    const victim = pod && to < from ? this.#stopping(pod) : undefined;
    if (victim !== undefined) this.#check({ ...step, victim });
    const hasVoters = this.#voters().some((id) => store.podOf(id).replace(/-\d+$/, '') === set);
    if (to <= from || !hasVoters) return;
    if (!this.#isMember(name)) this.#check({ ...step, growth: 1 });
    this.#added.set(name, !this.#isMember(name));
  }

  #sending(exchange: Exchange): void {
    const { store, now } = this.#world;
    const actor = exchange.process.name;
    const isToStore = !exchange.origin.startsWith('https:');
    const promoted = isToStore ? store.admissionIn?.(exchange)?.member : undefined;
    const victim = isToStore ? store.removalIn(exchange) : undefined;
    if ((promoted ?? victim) === undefined && !/\/(eviction|scale)$/.test(exchange.path)) return;
    this.#sentAt.set(actor, now);
    this.#update();
    if (exchange.path.endsWith('/eviction')) this.budgets.checkActive(actor);
    if (promoted !== undefined) {
      this.#check({ ...this.#stepOf(actor, `promotes ${promoted}`), growth: 1 });
      this.#added.set(store.podOf(promoted), false);
    }
    if (victim === undefined || !this.#available().includes(victim)) return;
    this.#check({ ...this.#stepOf(actor, `removes ${victim}`), victim, growth: -1 });
    this.#removal = { voter: victim, exchange };
  }

  #stepOf(actor: string, what: string): Disruption {
    return { what: `${actor} ${what}`, window: this.budgets.evictionWindow, isRecent: this.#sinceEvidenceOf(actor) };
  }

  #sinceEvidenceOf(operator: string): IsRecent {
    const since = (this.#sentAt.get(operator) ?? this.#world.now) - evidenceAge;
    return (time) => time >= since;
  }

  #check(disruption: Disruption): void {
    const { what, victim, growth = 0 } = disruption;
    const { counts, trace } = this.#world;
    const others = this.#available().filter((id) => id !== victim);
    const size = this.#voters().length + this.#joining();
    // A second voter cannot be added safely, and a quorum that is already lost cannot be broken.
    if ((size === 1 && growth > 0) || others.length + (victim === undefined ? 0 : 1) < quorumOf(size)) return;
    if (!canElect(this.#world, [...others, victim ?? ''])) return;
    const quorum = quorumOf(size + growth);
    if (others.length >= quorum) return counts.add('disruption within quorum');
    const message = `${what}, which leaves [${others.join(', ')}] for a quorum of ${quorum}`;
    const window = disruption.window ?? this.#overlooked(disruption, others.length);
    if (window === undefined) return this.#report(message);
    counts.add(windows[window]);
    trace.log('limit', `${message}; ${windows[window]}`);
  }

  /** The kind of recent change without which quorum would have held. */
  #overlooked({ isRecent, victim, growth = 0 }: Disruption, others: number): Window | undefined {
    const { store } = this.#world;
    const [voters, available] = [this.#voters(), this.#available()];
    const failed = this.#history
      .availableRecently(isRecent)
      .filter((id) => id !== victim && id !== this.#removal?.voter && !available.includes(id))
      .filter((id) => !this.#replacing.has(store.podOf(id)));
    const departed = failed.filter((id) => !voters.includes(id)).length;
    const holds = (live: number, size: number): boolean => live >= quorumOf(size + this.#joining() + growth);
    const assumed = others + failed.length;
    if (holds(assumed - departed, voters.length) || holds(assumed, voters.length + departed)) return 'failure';
    const known = voters.filter(
      (id) => this.#added.has(store.podOf(id)) || !this.#history.hasBecome('voter', id, isRecent),
    );
    const size = Math.max(known.length, this.#history.fewestVoters(isRecent));
    if (holds(assumed, size)) return 'growth';
    return holds(assumed + this.#raced().length, size) ? 'race' : undefined;
  }

  /** The pods that were evicted just before the budget selected them. */
  #raced(): readonly string[] {
    const selected = podsOf(this.budgets.budget);
    const isJustFree = (freeAt: number): boolean => this.#world.now - freeAt < reaction;
    return [...this.#replacing].flatMap(([pod, { freeAt }]) =>
      isJustFree(freeAt) && selected.includes(pod) ? pod : [],
    );
  }

  /** The voter of a pod that was available until the write that is being checked. */
  #stopping(pod: PodObject): string | undefined {
    if (isTerminating(pod) || this.#evicted.has(pod.metadata.uid)) return undefined;
    const node = processIn(this.#world, pod);
    if (node === undefined || node.raft.isStuck) return undefined;
    return this.#voters().find((id) => id === node.id && this.#world.store.runningVoters.includes(id));
  }

  /** Excludes the voter whose removal is in flight. */
  #voters(): readonly string[] {
    return votersOf(this.#world.store.committed).flatMap(({ id }) => (id === this.#removal?.voter ? [] : id));
  }

  #available(): readonly string[] {
    const { store, kubernetes } = this.#world;
    const uidOf = (id: string): string =>
      kubernetes.objects.get('pods', namespace, store.podOf(id))?.metadata.uid ?? '';
    return availableVoters(this.#world).filter((id) => id !== this.#removal?.voter && !this.#evicted.has(uidOf(id)));
  }

  #joining(): number {
    return [...this.#added.values()].filter(Boolean).length;
  }

  #isMember(pod: string): boolean {
    const { store } = this.#world;
    return store.committed.some(({ id }) => store.podOf(id) === pod);
  }
}

function quorumOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}
