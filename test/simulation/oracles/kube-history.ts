import type { Objects } from '../kubernetes/storage/objects.ts';
import type { PodObject, SetObject } from '../kubernetes/storage/objects-of.ts';
import { controllerOf } from '../kubernetes/sets/pod-of-set.ts';

interface SpecVersion {
  readonly from: number;
  readonly start: number;
  readonly replicas: number;
  /** Its controller has seen the newest spec. */
  readonly isObserved: boolean;
  /** The actor that wrote it. */
  readonly by: string;
}

interface Presence {
  readonly uid: string;
  readonly from: number;
  to: number;
}

/** Which ordinals were desired and which pods existed over time, in one namespace. */
export class KubeHistory {
  readonly #objects: Objects;
  /** By StatefulSet. `replicas` is 0 while it does not exist. */
  readonly #specs = new Map<string, SpecVersion[]>();
  readonly #presences = new Map<string, Presence[]>();
  /** Which set owned the pod that had an IP. */
  readonly #owners = new Map<string, string>();

  constructor(objects: Objects) {
    this.#objects = objects;
    objects.watch('statefulsets', ({ after, shown, actor }) => this.#wish(shown.name, after?.object, actor));
    objects.watch('pods', ({ before, after, shown }) => this.#present(shown.name, before?.object, after?.object));
    for (const set of objects.list('statefulsets')) this.#wish(set.metadata.name, set, '');
    for (const pod of objects.list('pods')) this.#present(pod.metadata.name, undefined, pod);
  }

  /** Whether the ordinal was desired at some moment from `from` to `to`. */
  desired(set: string, ordinal: number, from: number, to: number): boolean {
    return this.#during(set, from, to).some(({ start, replicas }) => ordinal >= start && ordinal < start + replicas);
  }

  /** Whether an operator made the last change that scaled this ordinal away. */
  takenByOperator(set: string, ordinal: number): boolean {
    const specs = this.#specs.get(set) ?? [];
    const last = specs.findLastIndex(({ start, replicas }) => ordinal >= start && ordinal < start + replicas);
    return specs[last + 1]?.by.startsWith('operator-') ?? false;
  }

  /** Whether the StatefulSet had 0 replicas throughout the period. */
  hibernated(set: string, from: number, to: number): boolean {
    return this.#during(set, from, to).every(({ replicas }) => replicas === 0);
  }

  /** Whether its controller had not observed the current spec throughout the period. */
  unobserved(set: string, from: number, to: number): boolean {
    const specs = this.#during(set, from, to);
    return specs.length > 0 && specs.every(({ isObserved }) => !isObserved);
  }

  /** Whether a pod of that name existed, in any phase, at any moment from `from` to `to`. */
  existed(pod: string, from: number, to: number): boolean {
    return (this.#presences.get(pod) ?? []).some((presence) => presence.from <= to && presence.to >= from);
  }

  /** When each pod of that name was created. */
  creations(pod: string): readonly number[] {
    return (this.#presences.get(pod) ?? []).map(({ from }) => from);
  }

  /** Since when the pod has been neither desired nor present. Undefined if it is either. */
  goneSince(set: string, ordinal: number): number | undefined {
    const { now } = this.#objects.timeline;
    const pod = `${set}-${ordinal}`;
    if (this.desired(set, ordinal, now, now) || this.existed(pod, now, now)) return undefined;
    const unwanted = (this.#specs.get(set) ?? []).findLast(
      (wish, index, all) =>
        ordinal >= wish.start && ordinal < wish.start + wish.replicas && all[index + 1] !== undefined,
    );
    const specs = this.#specs.get(set) ?? [];
    const next = unwanted && specs[specs.indexOf(unwanted) + 1];
    return Math.max(next?.from ?? 0, ...(this.#presences.get(pod) ?? []).map(({ to }) => to));
  }

  ownerOf(ip: string): string | undefined {
    return this.#owners.get(ip);
  }

  #during(set: string, from: number, to: number): readonly SpecVersion[] {
    const specs = this.#specs.get(set) ?? [];
    return specs.filter(
      ({ from: since }, index) => since <= to && (specs[index + 1]?.from ?? Number.POSITIVE_INFINITY) > from,
    );
  }

  #wish(name: string, set: SetObject | undefined, by: string): void {
    const { now } = this.#objects.timeline;
    const specs = this.#specs.get(name) ?? [];
    const isObserved = (set?.status.observedGeneration ?? 0) >= (set?.metadata.generation ?? 0);
    const wish = {
      from: now,
      start: set?.spec.ordinals?.start ?? 0,
      replicas: set?.spec.replicas ?? 0,
      isObserved,
      by,
    };
    const last = specs.at(-1);
    const isSame = last?.start === wish.start && last.replicas === wish.replicas && last.isObserved === isObserved;
    if (!isSame) specs.push(wish);
    this.#specs.set(name, specs);
  }

  #present(name: string, before: PodObject | undefined, after: PodObject | undefined): void {
    const { now } = this.#objects.timeline;
    const presences = this.#presences.get(name) ?? [];
    this.#presences.set(name, presences);
    if (before === undefined && after !== undefined)
      presences.push({ uid: after.metadata.uid, from: now, to: Number.POSITIVE_INFINITY });
    const last = presences.at(-1);
    if (after === undefined && last !== undefined && last.uid === before?.metadata.uid) last.to = now;
    const { podIP } = after?.status ?? {};
    const owner = after && controllerOf(after);
    if (podIP !== undefined && owner !== undefined) this.#owners.set(podIP, owner.name);
  }
}
