import type { Seeded } from '../engine/seeded.ts';
import type { RolloutPolicy } from './disruption/rollout-policy.ts';
import type { Volumes } from './nodes/volumes.ts';
import { type Plan, planOf, type Release } from './sets/plan.ts';
import { controllerOf, identityOf, ownerOf, podOf, revisionOf } from './sets/pod-of-set.ts';
import { CachedView } from './storage/cached-view.ts';
import type { Objects } from './storage/objects.ts';
import type { PodObject, PodTemplate, SetObject } from './storage/objects-of.ts';
import { Refusal } from './storage/refusal.ts';
import { keyOf } from './storage/stored.ts';

const actor = 'statefulset-controller';
/** The controller's client sends 20 requests a second after a burst of 30, and replacing a pod takes two. Milliseconds. */
const throttle = { perPod: 100, burst: 3_000 };

export interface StatefulSetControllerOptions {
  readonly objects: Objects;
  readonly random: Seeded;
  readonly volumes: Volumes;
  readonly policy: Pick<RolloutPolicy, 'denies'>;
  /** Cache lag in milliseconds, drawn for each change. */
  readonly lag?: () => number;
  /** Default: 1.37. */
  readonly release?: Release;
}

/** The StatefulSet controller of kube-controller-manager, over caches that may be stale. */
export class StatefulSetController {
  /** Its caches. `hold` them to make it act on stale data. */
  readonly sets: CachedView<'statefulsets'>;
  readonly pods: CachedView<'pods'>;
  /** A quota or an admission rule denies every new pod. */
  isCreationForbidden = false;
  readonly #objects: Objects;
  readonly #random: Seeded;
  readonly #volumes: Volumes;
  readonly #policy: StatefulSetControllerOptions['policy'];
  readonly #release: Release;
  /** Keys that wait for a sync, and their consecutive failures. */
  readonly #queued = new Set<string>();
  readonly #failures = new Map<string, number>();
  /** Keys that were denied a write since their last success, and when they are retried. */
  readonly #denied = new Set<string>();
  readonly #retries = new Map<string, number>();
  /** Templates by revision. Like ControllerRevisions, they survive a restart. */
  readonly #templates = new Map<string, PodTemplate>();
  #isUp = true;
  #throttledUntil = -Infinity;

  constructor({ objects, random, volumes, policy, lag, release = '1.37' }: StatefulSetControllerOptions) {
    this.#objects = objects;
    this.#random = random.fork(actor);
    this.#volumes = volumes;
    this.#policy = policy;
    this.#release = release;
    this.sets = new CachedView(objects, 'statefulsets', lag);
    this.pods = new CachedView(objects, 'pods', lag);
    this.sets.onChange(({ shown }) => this.#enqueue(shown.key));
    this.pods.onChange(({ before, after }) => {
      for (const each of [before, after]) if (each !== undefined) this.#enqueueOwner(each.object);
    });
    this.#enqueueAll();
  }

  /** It does nothing until `start`. */
  stop(): void {
    this.#isUp = false;
    this.#queued.clear();
  }

  /** Restarts and resyncs everything. */
  start(): void {
    this.#isUp = true;
    this.#failures.clear();
    this.#enqueueAll();
  }

  /** The pods that it would delete now, if no policy held them. */
  wouldDelete(): readonly PodObject[] {
    return this.#objects.list('statefulsets').flatMap((set) => this.#removals(set));
  }

  /** The pods that its next sync would delete, if only the backoff after a denial delays that. */
  awaitingRetry(): readonly PodObject[] {
    const idle = this.#isUp ? [...this.#denied].filter((key) => !this.#queued.has(key)) : [];
    return idle.flatMap((key) => {
      const [namespace = '', name = ''] = key.split('/');
      const set = this.#objects.get('statefulsets', namespace, name);
      // Its cache may be stalled.
      if (!set || set.metadata.resourceVersion !== this.sets.get(namespace, name)?.metadata.resourceVersion) return [];
      const [first] = this.#removals(set);
      return first && !this.#policy.denies(first) ? first : [];
    });
  }

  #removals(set: SetObject): readonly PodObject[] {
    const owned = this.#objects.list('pods').filter((pod) => controllerOf(pod)?.uid === set.metadata.uid);
    return planOf(set, owned, this.#release).remove;
  }

  #enqueueAll(): void {
    for (const { metadata } of this.sets.list()) this.#enqueue(keyOf(metadata.namespace ?? '', metadata.name));
  }

  #enqueueOwner(pod: PodObject): void {
    const owner = controllerOf(pod);
    const name = owner === undefined ? identityOf(pod)?.set : owner.name;
    if (name !== undefined) this.#enqueue(keyOf(pod.metadata.namespace ?? '', name));
  }

  #enqueue(key: string, delay = this.#random.between(1, 20)): void {
    if (!this.#isUp || this.#queued.has(key)) return;
    this.#queued.add(key);
    const { timeline } = this.#objects;
    timeline.after(Math.max(delay, this.#throttledUntil - timeline.now), () => {
      if (this.#queued.delete(key)) this.#pass(key);
    });
  }

  #pass(key: string): void {
    const [namespace = '', name = ''] = key.split('/');
    const set = this.sets.get(namespace, name);
    if (set === undefined) return;
    try {
      this.#sync(set);
      this.#failures.delete(key);
      this.#denied.delete(key);
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      const failures = this.#failures.get(key) ?? 0;
      this.#failures.set(key, failures + 1);
      // As client-go's rate limiter: 5 ms, doubled each time, up to 1000 s.
      const backoff = Math.min(5 * 2 ** failures, 1_000_000);
      if (error.reason === 'Forbidden' || error.reason === 'Invalid') this.#denied.add(key);
      if (this.#denied.has(key)) this.#retry(key, backoff);
      else this.#enqueue(key, backoff);
    }
  }

  /** A backoff that can grow long: events still trigger a sync meanwhile, and only the earliest retry is kept. */
  #retry(key: string, backoff: number): void {
    const { timeline } = this.#objects;
    const due = timeline.now + backoff;
    if ((this.#retries.get(key) ?? Infinity) <= due) return;
    this.#retries.set(key, due);
    timeline.at(due, () => {
      if (this.#retries.get(key) === due && this.#retries.delete(key)) this.#enqueue(key, 0);
    });
  }

  #sync(set: SetObject): void {
    const plan = planOf(set, this.#claim(set), this.#release);
    this.#templates.set(revisionOf(set), set.spec.template);
    try {
      this.#carryOut(set, plan);
    } finally {
      // Like the real controller, write the status even if a step failed.
      this.#report(set, plan.status);
    }
  }

  #carryOut(set: SetObject, { create, remove, failsOn }: Plan): void {
    const { namespace = '' } = set.metadata;
    for (const { ordinal, revision } of create) {
      if (this.isCreationForbidden)
        throw Refusal.of('Forbidden', 'pods', `${set.metadata.name}-${ordinal}`, 'is forbidden: exceeded quota');
      const template = this.#templates.get(revision) ?? set.spec.template;
      this.#objects.create('pods', podOf(set, ordinal, revision, template), actor);
      this.#throttledUntil =
        Math.max(this.#throttledUntil, this.#objects.timeline.now - throttle.burst) + throttle.perPod;
    }
    for (const pod of remove) {
      if (isCondemned(set, pod)) this.#volumes.condemn(set, pod);
      const current = this.#objects.get('pods', namespace, pod.metadata.name);
      if (current && this.#policy.denies(current))
        throw Refusal.of('Forbidden', 'pods', pod.metadata.name, 'is forbidden: the rollout guard holds it');
      // Like the real controller, use no precondition. With a stale cache this may delete the pod's successor.
      this.#objects.delete('pods', { namespace, name: pod.metadata.name }, actor);
    }
    if (failsOn) throw Refusal.of('Invalid', 'pods', failsOn.metadata.name, 'is invalid: its volumes are immutable');
  }

  /** The pods that the StatefulSet owns, after adopting matching orphans. */
  #claim(set: SetObject): readonly PodObject[] {
    const { uid, name, namespace } = set.metadata;
    const labels = Object.entries(set.spec.selector.matchLabels);
    return this.pods.list(namespace).flatMap((pod) => {
      const owner = controllerOf(pod);
      if (owner !== undefined) return owner.uid === uid ? [pod] : [];
      const isMine =
        identityOf(pod)?.set === name &&
        labels.every(([label, value]) => pod.metadata.labels?.[label] === value) &&
        pod.metadata.deletionTimestamp === undefined &&
        set.metadata.deletionTimestamp === undefined;
      return isMine ? this.#adopt(set, pod) : [];
    });
  }

  /** Reads the StatefulSet uncached first: one that was deleted or recreated meanwhile adopts nothing. */
  #adopt(set: SetObject, pod: PodObject): readonly PodObject[] {
    const { namespace = '', name, uid } = set.metadata;
    const now = this.#objects.get('statefulsets', namespace, name);
    if (now?.metadata.uid !== uid || now.metadata.deletionTimestamp !== undefined) return [];
    const key = { namespace, name: pod.metadata.name };
    const adopted = this.#objects.change('pods', key, actor, (fresh) =>
      fresh.metadata.uid === pod.metadata.uid && controllerOf(fresh) === undefined
        ? { ...fresh, metadata: { ...fresh.metadata, ownerReferences: [ownerOf(set)] } }
        : fresh,
    );
    return adopted !== undefined && controllerOf(adopted)?.uid === uid ? [adopted] : [];
  }

  /**
   * Writes to the newest object, as the real controller does after a conflict. The observed generation never decreases.
   */
  #report(set: SetObject, status: SetObject['status']): void {
    const { namespace = '', name, uid } = set.metadata;
    this.#objects.change('statefulsets', { namespace, name }, actor, (fresh) => {
      const isNewer = (fresh.status.observedGeneration ?? 0) > (status.observedGeneration ?? 0);
      return fresh.metadata.uid !== uid || isNewer ? fresh : { ...fresh, status };
    });
  }
}

function isCondemned({ spec }: SetObject, pod: PodObject): boolean {
  const start = spec.ordinals?.start ?? 0;
  const ordinal = identityOf(pod)?.ordinal ?? start;
  return ordinal < start || ordinal >= start + spec.replicas;
}
