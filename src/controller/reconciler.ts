import { isDeepStrictEqual } from 'node:util';

import { contextOf } from '../membership/context-of.ts';
import type { Environment } from '../membership/context-of.ts';
import type { Context } from '../membership/context.ts';
import { decide } from '../membership/decide.ts';
import type { Decision } from '../membership/decide.ts';
import type { Memory } from '../membership/memory/memory.ts';
import { mayBeSighted } from '../membership/memory/sighted.ts';
import type { Moment } from '../membership/moment.ts';
import type { Observation } from '../membership/observation.ts';
import type { Intention, RemovalOrder } from '../membership/order.ts';
import type { Admission } from '../membership/size/admission.ts';
import type { HandOver } from '../membership/size/hand-over.ts';
import type { SizeStep } from '../membership/size/record.ts';
import type { KubeClient } from '../kube/kube-client.ts';
import type { Clock } from '../ports/clock.ts';
import type { Random } from '../ports/random.ts';
import type { AdminAccess } from './admin/admin-access.ts';
import type { AdminAccessCache } from './admin/admin-access-cache.ts';
import type { Caches } from './observe/caches.ts';
import { isReadable } from './observe/facts.ts';
import type { ReadableCluster } from './observe/facts.ts';
import type { Memories } from './memories.ts';
import type { FreshLook, Observer } from './observe/observer.ts';
import type { PassLogs } from './pass-logs.ts';
import type { CachedCluster } from './observe/projections.ts';
import type { Remover } from './remove/remover.ts';
import type { Admissions } from './resize/admissions.ts';
import type { Resizer } from './resize/resizer.ts';
import type { Successions } from './resize/successions.ts';
import type { ReportableCluster, StatusStore } from './report/status-store.ts';
import { raiseFloors } from './report/raise-floors.ts';
import type { Occasion } from './report/raise-floors.ts';
import { reportTimeout, withoutRecord, writeReport } from './report/write-report.ts';
import { keyOf } from './resource.ts';
import { StartOver } from './start-over.ts';
import { isDue, isResting, pollIntervalOf, Polls } from './timing.ts';
import { freshLooks } from './turnstile.ts';
import type { Turnstile } from './turnstile.ts';

/** When a key wants to be looked at again, monotonic milliseconds; Infinity: when something happens. */
export interface Next {
  readonly wakeAt: number;
}

const whenSomethingHappens: Next = { wakeAt: Infinity };
/** Until a removal that was handed over is looked at, answered or not. Milliseconds. */
const firstLook = 50;

export interface ReconcilerOptions {
  readonly client: Pick<KubeClient, 'get'>;
  readonly caches: Caches;
  readonly memories: Memories;
  readonly accesses: AdminAccessCache;
  readonly observer: Observer;
  readonly statuses: Pick<StatusStore, 'write' | 'amend' | 'forget'>;
  readonly remover: Remover;
  readonly resizer: Resizer;
  readonly successions: Successions;
  readonly admissions: Admissions;
  readonly clock: Clock;
  readonly random: Random;
  readonly logs: PassLogs;
  /** The identity that records name. */
  readonly holder: string;
  readonly isLeading: () => boolean;
}

/** One pass over one RaftCluster: observe, decide, and then either confirm and carry out, or report. */
export class Reconciler {
  readonly #options: ReconcilerOptions;
  readonly #afresh: Turnstile;
  readonly #polls = new Polls();

  constructor(options: ReconcilerOptions) {
    this.#options = options;
    this.#afresh = freshLooks(options.clock);
  }

  /** Throws `KubeError` for all that a later try may mend, `StartOver` when the facts have changed under way. */
  async reconcile(key: string, signal: AbortSignal): Promise<Next> {
    const { caches, remover, clock, isLeading, logs } = this.#options;
    const [namespace = '', name = ''] = key.split('/');
    const cluster = caches.cluster(namespace, name);
    if (!cluster) return this.#forget(key, namespace, name);
    const { status, metadata } = cluster;
    if ('invalid' in status) {
      logs.of(key).error({}, `Nothing is done: ${status.invalid}`);
      return whenSomethingHappens;
    }
    if (metadata.deletionTimestamp !== undefined) return whenSomethingHappens;
    const reportable = { ...cluster, status };
    // Whoever leads: a record that never led to a request only holds up the next leader.
    if (await remover.takeBack(reportable)) return { wakeAt: clock.now().monotonic };
    if (!isLeading()) return this.#stand(cluster);
    if (isReadable(cluster) && !isResting(cluster)) return this.#pass(key, cluster, signal);
    const decision = decide(this.#options.observer.unasked(cluster), ...this.#knowledge(cluster));
    return this.#report(reportable, this.#remember(cluster, decision), signal);
  }

  /**
   * Begins the sightings of what the caches show to be gone: it counts from the event that told of it, however late the
   * pass is that the event asks for. For a RaftCluster that is suspended they begin when it goes on. Answers whether any
   * began.
   */
  sight(key: string): boolean {
    const { caches, memories } = this.#options;
    const [namespace = '', name = ''] = key.split('/');
    const cluster = caches.cluster(namespace, name);
    if (!cluster || !isReadable(cluster) || isResting(cluster)) return false;
    const context = this.#unasked(cluster, mayBeSighted);
    return context !== undefined && memories.sight(cluster, context.memory.sightings);
  }

  /** Raises the published floors, beside whatever pass is under way: see `raiseFloors`. */
  async raise(key: string, doubted: ReadonlySet<string>, when: Occasion): Promise<boolean> {
    return raiseFloors(this.#options, key, doubted, when);
  }

  #forget(key: string, namespace: string, name: string): Next {
    const { memories, accesses, observer, statuses, remover } = this.#options;
    memories.forget(namespace, name);
    accesses.forget(key);
    statuses.forget(key);
    remover.forget(key);
    observer.forget(key);
    return whenSomethingHappens;
  }

  /** A standby keeps the sightings, so that a takeover does not begin them anew. */
  #stand(cluster: CachedCluster): Next {
    const context = this.#unasked(cluster);
    if (context) this.#remember(cluster, context);
    return whenSomethingHappens;
  }

  /** What the caches alone show; undefined where the spec cannot be used, or they show nothing `ofInterest`. */
  #unasked(cluster: CachedCluster, ofInterest?: typeof mayBeSighted): Context | undefined {
    const observation = this.#options.observer.unasked(cluster);
    const { settings } = observation.cluster;
    if ('invalid' in settings) return undefined;
    const knowledge = this.#knowledge(cluster);
    return ofInterest?.(observation, settings) === false ? undefined : contextOf(observation, settings, ...knowledge);
  }

  async #pass(key: string, before: ReadableCluster, signal: AbortSignal): Promise<Next> {
    const { accesses, observer, clock } = this.#options;
    const access = await accesses.of(key, before, signal);
    const [memory, { monotonic: now }] = this.#knowledge(before);
    const { upcoming } = memory;
    if (upcoming && isDue(upcoming, before, memory, now)) {
      // Once: if nothing comes of it, the next pass finds out from the caches what to tell people.
      this.#remember(before, { memory: { ...memory, upcoming: undefined } });
      return this.#afresh.through(async () => this.#confirm(key, before, access, upcoming.intention, signal));
    }
    const look = await observer.cached(before, access, memory, signal);
    if (this.#isOver(signal)) return whenSomethingHappens;
    if (!look) return this.#wake(before, clock.now().monotonic + pollIntervalOf(before));
    const { observation, cluster } = look;
    this.#learn(key, observation);
    const knowledge = this.#knowledge(cluster);
    const decision = this.#remember(cluster, decide(observation, ...knowledge));
    const { effect, step, handOver, admission } = decision;
    if (effect) return this.#afresh.through(async () => this.#confirm(key, cluster, access, effect, signal));
    if (step) return this.#afresh.through(async () => this.#resize(cluster, access, step, signal));
    if (handOver) return this.#afresh.through(async () => this.#handOver(cluster, access, handOver, signal));
    if (admission) return this.#afresh.through(async () => this.#admit(cluster, access, admission, signal));
    const next = await this.#report(cluster, decision, signal);
    if (decision.wakeAt === knowledge[1].monotonic + pollIntervalOf(cluster)) observer.rest(look, decision.memory);
    return next;
  }

  /** Looks again, afresh, and goes on only if the same function comes to the same removal. */
  async #confirm(
    key: string,
    cluster: ReadableCluster,
    access: AdminAccess,
    intention: Intention,
    signal: AbortSignal,
  ): Promise<Next> {
    const { observer, remover, resizer, clock } = this.#options;
    const [memory] = this.#knowledge(cluster);
    // The removal before it is over, but its request may still wait for an answer: on the connection needed now.
    remover.giveUp(key);
    const look = await observer.fresh(cluster, access, memory, intention.pod, signal);
    if (this.#isOver(signal)) return whenSomethingHappens;
    this.#learn(key, look.observation);
    if (await remover.takeBack(look.cluster)) return { wakeAt: clock.now().monotonic };
    const decision = this.#remember(cluster, decide(look.observation, ...this.#knowledge(cluster)));
    const { effect, prepares } = decision;
    if (effect?.id === intention.id) {
      if (!prepares || (await resizer.isPermitted(look, prepares)))
        await remover.carryOut(look.cluster, effect, decision.status, access);
      return { wakeAt: clock.now().monotonic + firstLook };
    }
    const next = await this.#report(look.cluster, { ...decision, status: withoutRecord(decision) }, signal);
    if (!effect) return next;
    throw new StartOver(`RaftCluster ${key}: fresh reads speak for ${effect.id}, not for ${intention.id}`);
  }

  /** The same for a step towards the wanted size. */
  async #resize(cluster: ReadableCluster, access: AdminAccess, known: SizeStep, signal: AbortSignal): Promise<Next> {
    const again = await this.#lookAgain(cluster, access, signal);
    if (!again) return whenSomethingHappens;
    const { look, decision } = again;
    const { step } = decision;
    if (decision.effect || step?.to !== known.to || step.set !== known.set)
      return this.#refute(look, decision, `${known.to} replicas`, signal);
    await this.#options.resizer.carryOut(look, step, decision.status);
    return this.#soon();
  }

  /** And for a new pod that gets its place, or its vote. */
  async #admit(cluster: ReadableCluster, access: AdminAccess, known: Admission, signal: AbortSignal): Promise<Next> {
    const again = await this.#lookAgain(cluster, access, signal);
    if (!again) return whenSomethingHappens;
    const { look, decision } = again;
    const { admission } = decision;
    if (decision.effect || admission?.pod !== known.pod || admission.kind !== known.kind)
      return this.#refute(look, decision, `the ${known.kind} of ${known.pod}`, signal);
    await this.#options.admissions.carryOut(look, admission, decision.status, access, signal);
    return this.#soon();
  }

  /** And for a leader that hands over before its pod goes. */
  async #handOver(cluster: ReadableCluster, access: AdminAccess, known: HandOver, signal: AbortSignal): Promise<Next> {
    const again = await this.#lookAgain(cluster, access, signal);
    if (!again) return whenSomethingHappens;
    const { look, decision } = again;
    const { handOver, prepares } = decision;
    if (prepares && isDeepStrictEqual(handOver, known))
      await this.#options.successions.carryOut(look, known, prepares, access, signal);
    await this.#report(look.cluster, { ...decision, status: withoutRecord(decision) }, signal);
    return this.#soon();
  }

  /** Decides afresh; undefined: this process leads no more. */
  async #lookAgain(cluster: ReadableCluster, access: AdminAccess, signal: AbortSignal) {
    const [memory] = this.#knowledge(cluster);
    const look = await this.#options.observer.fresh(cluster, access, memory, undefined, signal);
    if (this.#isOver(signal)) return undefined;
    this.#learn(keyOf(cluster), look.observation);
    return { look, decision: this.#remember(cluster, decide(look.observation, ...this.#knowledge(cluster))) };
  }

  async #refute(
    { cluster }: FreshLook,
    decision: Decision<RemovalOrder>,
    what: string,
    signal: AbortSignal,
  ): Promise<never> {
    await this.#report(cluster, { ...decision, status: withoutRecord(decision) }, signal);
    throw new StartOver(`RaftCluster ${keyOf(cluster)}: fresh reads do not speak for ${what}`);
  }

  #soon(): Next {
    return { wakeAt: this.#options.clock.now().monotonic + firstLook };
  }

  #learn(key: string, { readings, mayRemove }: Observation): void {
    const { accesses } = this.#options;
    accesses.learn(key, readings);
    if (mayRemove === 'forbidden') accesses.doubt(key);
  }

  async #report(cluster: ReportableCluster, { status, wakeAt }: Decision<unknown>, signal: AbortSignal): Promise<Next> {
    await writeReport(this.#options, cluster, status, { timeout: reportTimeout, signal });
    return this.#wake(cluster, wakeAt);
  }

  #wake(cluster: CachedCluster, wakeAt: number): Next {
    const { accesses, caches, clock, random } = this.#options;
    const next = this.#polls.next(cluster, { now: clock.now().monotonic, wakeAt, random, clusters: caches.size });
    // Who waits for nothing but an event is not asked anyway.
    return { wakeAt: next === Infinity ? next : Math.min(next, accesses.retryAt(keyOf(cluster))) };
  }

  #isOver(signal: AbortSignal): boolean {
    return signal.aborted || !this.#options.isLeading();
  }

  /** What a decision needs besides the observation; to be used in the same turn, since events revise the memory. */
  #knowledge(cluster: CachedCluster): [Memory, Moment, Environment] {
    const { memories, accesses, clock, holder } = this.#options;
    const traits = accesses.traitsOf(cluster);
    return [memories.of(cluster, traits.longestAct), clock.now(), { traits, holder }];
  }

  #remember<T extends { readonly memory: Memory }>(cluster: CachedCluster, conclusion: T): T {
    this.#options.memories.put(cluster, conclusion.memory);
    return conclusion;
  }
}
