import type { Exchange } from '../../engine/exchange.ts';
import type { SetObject } from '../../kubernetes/storage/objects-of.ts';
import type { World } from '../../world/world.ts';

type Kind = 'pods' | 'statefulsets';

/** A pod or a StatefulSet. Only the name of a pod matters. */
type Shown = Pick<SetObject, 'metadata' | 'spec'>;

interface Event {
  readonly type: string;
  readonly object: Shown;
}

/** The objects of one kind by name, from `from` until the next version. */
interface Version {
  readonly from: number;
  readonly objects: ReadonlyMap<string, Shown>;
}

/** The pods and StatefulSets as their watches have shown them to each operator process, which may be late. */
export class Watches {
  readonly #world: World;
  /** By process and kind. */
  readonly #versions = new Map<string, Version[]>();
  /** The initial events of a watch count once they are complete. */
  readonly #initial = new WeakMap<Exchange, Map<string, Shown>>();

  constructor(world: World) {
    this.#world = world;
    world.network.tap({
      sending: (exchange) => {
        if (exchange.isStream && exchange.path.includes('sendInitialEvents=true'))
          this.#initial.set(exchange, new Map());
      },
      streamed: (exchange, line) => {
        const [, kind] = /\/(pods|statefulsets)\?/.exec(exchange.path) ?? [];
        const isIrrelevant = kind === undefined || (kind === 'pods' && line.startsWith('{"type":"MODIFIED"'));
        if (!isIrrelevant) this.#streamed(exchange, `${exchange.process.name} ${kind}`, JSON.parse(line) as Event);
      },
    });
  }

  /** Since when the process has been shown that the pod is out of its StatefulSet's range. Infinity if it is not. */
  scaledAwaySince(process: string, pod: string): number {
    const [, name = '', ordinal] = /^(.*)-(\d+)$/.exec(pod) ?? [];
    return this.#since(process, 'statefulsets', (sets) => {
      const spec = sets.get(name)?.spec;
      const index = Number(ordinal) - (spec?.ordinals?.start ?? 0);
      return spec !== undefined && (index < 0 || index >= spec.replicas);
    });
  }

  /** Since when it has been shown that the pod does not exist. */
  absentSince(process: string, pod: string): number {
    return this.#since(process, 'pods', (pods) => !pods.has(pod));
  }

  /** Whether it was shown the pod at some moment since `from`. */
  showed(process: string, pod: string, from: number): boolean {
    const versions = this.#versions.get(`${process} pods`) ?? [];
    return this.absentSince(process, pod) > from && versions.some(({ objects }) => objects.has(pod));
  }

  /** Since when it has been shown that the pod is out of range and does not exist. */
  goneSince(process: string, pod: string): number {
    return Math.max(this.scaledAwaySince(process, pod), this.absentSince(process, pod));
  }

  /** Whether the process has been shown the current spec of every StatefulSet, and exactly the pods that exist. */
  isCurrent(process: string): boolean {
    return (['pods', 'statefulsets'] as const).every((kind) => {
      const shown = this.#versions.get(`${process} ${kind}`)?.at(-1)?.objects;
      const stored = this.#world.kubernetes.objects.list(kind);
      return (
        stored.length === shown?.size &&
        stored.every(({ metadata: { name, uid, generation } }) => {
          const known = shown.get(name)?.metadata;
          return known?.uid === uid && (kind === 'pods' || known.generation === generation);
        })
      );
    });
  }

  #since(process: string, kind: Kind, holds: (objects: Version['objects']) => boolean): number {
    const versions = this.#versions.get(`${process} ${kind}`) ?? [];
    return versions[versions.findLastIndex(({ objects }) => !holds(objects)) + 1]?.from ?? Infinity;
  }

  #streamed(exchange: Exchange, key: string, { type, object }: Event): void {
    const versions = this.#versions.get(key) ?? [];
    this.#versions.set(key, versions);
    const initial = this.#initial.get(exchange);
    if (type === 'ERROR' || (type === 'BOOKMARK' && !initial)) return;
    const objects = initial ?? new Map(versions.at(-1)?.objects);
    if (type === 'BOOKMARK') this.#initial.delete(exchange);
    else if (type === 'DELETED') objects.delete(object.metadata.name);
    else objects.set(object.metadata.name, object);
    if (!this.#initial.has(exchange)) versions.push({ from: this.#world.now, objects });
  }
}
