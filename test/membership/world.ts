import { raftClusterSpec } from '../../src/api/raftcluster.ts';
import type { RaftClusterStatus } from '../../src/api/raftcluster.ts';
import type { DecisionOptions } from '../../src/membership/assess/build-context.ts';
import type { Reading, View } from '../../src/membership/model/evidence.ts';
import { asNamed, memberNameFor } from '../../src/membership/model/identity.ts';
import { newMemory } from '../../src/membership/state/memory.ts';
import type { Memory } from '../../src/membership/state/memory.ts';
import { podName } from '../../src/membership/model/observation.ts';
import type {
  CachedObservation,
  FreshObservation,
  Moment,
  PodFacts,
  SetFacts,
} from '../../src/membership/model/observation.ts';
import type { PodStorage, PvcFacts } from '../../src/membership/model/storage.ts';
import { settingsOf } from '../../src/membership/model/settings.ts';
import type { Settings } from '../../src/membership/model/settings.ts';
import { podsOfInterest, setsOfInterest } from '../../src/membership/assess/absences.ts';
import { afterPodEvent, afterSetEvent } from '../../src/membership/state/absence-timers.ts';
import { Disks } from './disks.ts';
import { Nodes } from './nodes.ts';
import { traitsOf } from './proof.ts';
import { storageOf } from './storage.ts';
import type { GivenFacts, SetOptions, Spec } from './world-options.ts';

const namespace = 'db';
const running = { terminating: false, ip: '10.0.0.1', revision: 'old', ready: true };

/** The StatefulSets, pods and Raft nodes of one RaftCluster, with the operator's memory of it. */
export class World extends Nodes {
  monotonic = 1_000_000;
  wall = Date.parse('2027-01-31T12:00:00.000Z');
  status: RaftClusterStatus = {};
  memory: Memory = newMemory('cluster-uid', 0, 0);
  environment: DecisionOptions = { traits: traitsOf(this.proof), holder: 'operator-1' };
  uid = 'cluster-uid';
  generation = 1;
  /** The responses of one poll. By default the leader is read before and after all others. */
  poll: (() => readonly Reading[]) | undefined;
  /** By pod name. Any other pod keeps its data. */
  readonly storage = new Map<string, PodStorage | undefined>();
  readonly disks = new Disks();
  readonly pvcs = new Map<string, PvcFacts>();
  readonly #sets = new Map<string, SetFacts | 'absent'>();
  readonly #targets = new Map<string, { memberId: string; protectedOrdinals?: readonly number[] | undefined }>();
  readonly #pods = new Map<string, PodFacts | 'absent' | 'unknown'>();
  #spec: Spec = {};
  #requestedAt: string | undefined;
  #facts: GivenFacts = {};

  set(name: string, options: SetOptions = {}): this {
    const before = this.#sets.get(name);
    const { memberId, protectedOrdinals, ...facts } = options;
    const known: SetFacts =
      before !== undefined && before !== 'absent'
        ? before
        : {
            name,
            uid: `${name}-uid`,
            generation: 1,
            observedGeneration: 1,
            deleting: false,
            replicas: 3,
            start: 0,
            statusReplicas: 0,
            rolling: 0,
            partition: 0,
            revision: 'new',
            claims: [],
            selector: '',
          };
    this.#sets.set(name, { ...known, ...facts });
    const target = this.#targets.get(name) ?? { memberId: '{pod}' };
    this.#targets.set(name, {
      memberId: memberId ?? target.memberId,
      protectedOrdinals: protectedOrdinals ?? target.protectedOrdinals,
    });
    return this;
  }

  /** A StatefulSet in the namespace that is not in `spec.members`. */
  foreignSet(name: string, options: Partial<SetFacts>): this {
    this.set(name, options);
    this.#targets.delete(name);
    return this;
  }

  missing(name: string): this {
    this.set(name);
    this.#sets.set(name, 'absent');
    return this;
  }

  /** The StatefulSet has not been read. */
  unread(name: string): this {
    this.#sets.delete(name);
    return this;
  }

  /** Scales as a user does. The generation increases, and the controller has observed it. */
  scale(name: string, replicas: number): this {
    const set = this.#sets.get(name);
    const generation = typeof set === 'object' ? set.generation + 1 : 0;
    return this.event(name, { replicas, generation, observedGeneration: generation });
  }

  /** A watch event of a StatefulSet. */
  event(name: string, change: Partial<SetFacts> | 'added' | 'deleted'): this {
    const before = this.#sets.get(name);
    if (before === undefined || before === 'absent') throw new Error(`no set ${name}`);
    const after = typeof change === 'string' ? before : { ...before, ...change };
    this.#sets.set(name, change === 'deleted' ? 'absent' : after);
    const previous = change === 'added' ? undefined : before;
    const absenceTimers = afterSetEvent(
      this.memory.absenceTimers,
      name,
      previous,
      change === 'deleted' ? undefined : after,
    );
    this.memory = { ...this.memory, absenceTimers };
    return this;
  }

  /** A watch event that skips a generation. */
  skip(name: string): this {
    return this.event(name, { generation: 3, observedGeneration: 3 });
  }

  /** Makes `count` pods of a StatefulSet voters, starting at ordinal `from`. */
  voters(count: number, set = this.#firstSet(), from = 0): this {
    for (let ordinal = from; ordinal < from + count; ordinal++) this.member(this.idOf(set, ordinal));
    this.leaderId ??= this.configuration[0]?.id;
    return this;
  }

  pod(name: string, facts: Partial<PodFacts> | 'absent' | 'unknown' = {}): this {
    const set = [...this.#sets.keys()].find((each) => new RegExp(`^${each}-\\d+$`).test(name));
    const owner = set === undefined ? undefined : this.#sets.get(set);
    const ownerUid = owner === undefined || owner === 'absent' ? null : owner.uid;
    const standard = { ...running, name, uid: `${name}-uid`, ownerUid };
    const found = typeof facts === 'string' ? facts : { ...standard, ...facts };
    this.#pods.set(name, found);
    if (typeof found !== 'string')
      this.memory = { ...this.memory, absenceTimers: afterPodEvent(this.memory.absenceTimers, found) };
    return this;
  }

  terminating(name: string): this {
    return this.pod(name, { terminating: true });
  }

  spec(spec: Spec): this {
    this.#spec = { ...this.#spec, ...spec };
    this.generation++;
    return this;
  }

  /** A user requests a reconcile. */
  requestsReconcile(requestedAt: string): this {
    this.#requestedAt = requestedAt;
    return this;
  }

  facts(facts: GivenFacts): this {
    this.#facts = { ...this.#facts, ...facts };
    return this;
  }

  after(milliseconds: number): this {
    this.monotonic += milliseconds;
    this.wall += milliseconds;
    return this;
  }

  now(): Moment {
    return { monotonic: this.monotonic + 10, wall: this.wall + 10 };
  }

  settings(): Settings {
    const members = [...this.#targets].map(([statefulSet, { memberId, protectedOrdinals }]) => ({
      statefulSet,
      memberId,
      protectedOrdinals,
    }));
    return settingsOf(
      namespace,
      raftClusterSpec.parse({ store: { type: this.proof === 'quorumRead' ? 'Etcd' : 'Arc' }, members, ...this.#spec }),
    );
  }

  idOf(set: string, ordinal: number): string {
    return memberNameFor(this.#targets.get(set)?.memberId ?? '{pod}', { set, ordinal }, namespace);
  }

  fresh(): FreshObservation {
    return { ...this.observe(), isSteady: false, freshness: 'fresh', firstReadAt: this.monotonic };
  }

  observe(): CachedObservation {
    const settings = this.settings();
    const pods = this.#observedPods(settings);
    const sets = new Map([...this.#sets].filter(([name]) => setsOfInterest(settings, this.status).has(name)));
    for (const name of setsOfInterest(settings, this.status))
      if (!this.#targets.has(name) && !sets.has(name)) sets.set(name, 'absent');
    const { invalid, otherClusters = [], mayRemove = 'allowed', deleting = false, isGuardLifted = false } = this.#facts;
    return {
      freshness: 'cached',
      cluster: {
        name: 'arc',
        uid: this.uid,
        generation: this.generation,
        createdAt: '2027-01-01T00:00:00Z',
        deleting,
        isGuardLifted,
        requestedAt: this.#requestedAt,
        settings: invalid === undefined ? settings : { invalid },
        status: this.status,
      },
      otherClusters,
      sets,
      pods,
      readings: this.poll?.() ?? this.readings(pods),
      ...(settings.removesLostDisks && { disks: this.disks.seenWith(pods) }),
      placement: this.#facts.placement,
      replicaPlacement: this.#facts.replicaPlacement,
      comparison: this.#facts.comparison,
      copies: this.#facts.copies,
      budgets: this.#facts.budgets,
      pvcs: this.pvcs,
      storage: storageOf(pods, this.storage),
      mayRemove,
    };
  }

  readings(pods = this.#observedPods(this.settings())): readonly Reading[] {
    const queried = [...pods]
      .filter(([name, pod]) => pod !== 'absent' && this.ownId(name) !== undefined)
      .map(([name]) => name);
    const first = queried.filter((name) => this.ownId(name) === this.leaderId);
    return [
      ...first.map((name) => this.reading(name, 0, 1)),
      ...queried.filter((name) => !first.includes(name)).map((name) => this.reading(name, 2, 3)),
      ...first.map((name) => this.reading(name, 4, 5)),
    ];
  }

  /** One response of a pod, with its query and response times in milliseconds since the poll began. */
  reading(pod: string, start: number, end: number, overrides?: Partial<View>): Reading {
    const found = this.#pods.get(pod);
    const uid = typeof found === 'object' ? found.uid : `${pod}-uid`;
    const result = overrides ? ({ kind: 'view', view: this.viewWith(pod, overrides) } as const) : this.responseOf(pod);
    return { pod, podUid: uid, queriedAt: this.monotonic + start, respondedAt: this.monotonic + end, result };
  }

  protected ownId(pod: string): string | undefined {
    for (const [name, { memberId }] of this.#targets) {
      const ordinal = new RegExp(`^${name}-(\\d+)$`).exec(pod)?.[1];
      if (ordinal !== undefined) return memberNameFor(memberId, { set: name, ordinal: Number(ordinal) }, namespace);
    }
    return undefined;
  }

  #observedPods(settings: Settings): Map<string, PodFacts | 'absent'> {
    const pods = new Map<string, PodFacts | 'absent'>();
    const members = [
      ...this.configuration,
      ...(this.status.members ?? []).map(({ id, name = id }) => ({ id, name })),
      ...[...this.records.keys(), ...settings.decommission].map(asNamed),
    ];
    for (const name of podsOfInterest(members, settings)) pods.set(name, 'absent');
    for (const [name, set] of this.#sets) {
      if (set === 'absent') continue;
      for (let ordinal = set.start; ordinal < set.start + set.replicas; ordinal++) {
        const pod = podName(name, ordinal);
        pods.set(pod, { ...running, name: pod, uid: `${pod}-uid`, ownerUid: set.uid });
      }
    }
    for (const [name, pod] of this.#pods) {
      if (pod === 'unknown') pods.delete(name);
      else pods.set(name, pod);
    }
    return pods;
  }

  #firstSet(): string {
    const [first] = this.#targets.keys();
    if (first === undefined) throw new Error('call set() first');
    return first;
  }
}
