import { bypassKey } from '../../../../src/api/disruption-guard.ts';
import { revisionOf } from '../../kubernetes/sets/pod-of-set.ts';
import type { SetObject } from '../../kubernetes/storage/objects-of.ts';
import { namespace, type World } from '../../world/world.ts';
import type { IsRecent } from '../voter-history.ts';

interface Request {
  readonly madeAt: number;
  /** Undefined once the template has changed. */
  readonly revision: string | undefined;
}

/** Which rollouts the user has handed to Kubernetes, judged by the StatefulSets alone. */
export class Bypasses {
  readonly #world: World;
  readonly #isRecent: IsRecent;
  /** By StatefulSet, and by the value of the annotation. */
  readonly #requests = new Map<string, ReadonlyMap<string, Request>>();
  /** When each StatefulSet last had a request for its current revision. */
  readonly #activeAt = new Map<string, number>();

  constructor(world: World, isRecent: IsRecent) {
    this.#world = world;
    this.#isRecent = isRecent;
  }

  /** The operator needs a deadline to withdraw a bypass. */
  covers(set: string): boolean {
    const activeAt = this.#activeAt.get(set);
    return activeAt !== undefined && this.#isRecent(activeAt);
  }

  update(): void {
    const { kubernetes, now } = this.#world;
    for (const set of kubernetes.objects.list('statefulsets', namespace)) {
      const values = [set, set.spec.template].flatMap(({ metadata }) => metadata.annotations?.[bypassKey] ?? []);
      this.#requests.set(set.metadata.name, new Map(values.map((value) => [value, this.#request(set, value)])));
    }
    for (const [set, requests] of this.#requests)
      if (requests.values().some(({ revision }) => revision !== undefined)) this.#activeAt.set(set, now);
  }

  /** A value applies to the revision with which the operator first sees it. */
  #request(set: SetObject, value: string): Request {
    const { madeAt = this.#world.now, revision } = this.#requests.get(set.metadata.name)?.get(value) ?? {};
    const current = revisionOf(set);
    return { madeAt, revision: this.#isRecent(madeAt) || revision === current ? current : undefined };
  }
}
