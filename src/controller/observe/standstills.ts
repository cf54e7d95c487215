import type { Reading } from '../../membership/model/evidence.ts';
import type { Memory } from '../../membership/state/memory.ts';
import { areInStep } from '../../membership/views/in-step.ts';
import type { Clock } from '../../ports/clock.ts';
import { digest } from '../../ports/digest.ts';
import type { Random } from '../../ports/random.ts';
import type { AdminAccess } from '../admin/admin-access.ts';
import { keyOf } from '../resource.ts';
import type { Caches } from './caches.ts';
import type { ReadableCluster } from './facts.ts';

/** One look of so many, by chance, is judged whatever it shows: what should ever be overlooked here does not stay so. */
const judged = 10;

/** What a decision rests on, apart from the answers. */
interface Ground {
  readonly cluster: ReadableCluster;
  readonly access: AdminAccess;
  readonly memory: Memory;
}

interface StandstillsOptions {
  readonly caches: Caches;
  readonly clock: Pick<Clock, 'now'>;
  readonly random: Pick<Random, 'fraction'>;
}

interface Standstill {
  readonly scene: readonly unknown[];
  readonly memory: Memory;
  readonly said: string;
}

/**
 * RaftClusters whose last look left nothing to do, to write or to wait for. While all that it rested on stays the same, another
 * one would come to the same: it need not be judged, which takes a tenth of a poll's time.
 */
export class Standstills {
  readonly #caches: Caches;
  readonly #clock: Pick<Clock, 'now'>;
  readonly #random: Pick<Random, 'fraction'>;
  readonly #known = new Map<string, Standstill>();

  constructor({ caches, clock, random }: StandstillsOptions) {
    this.#caches = caches;
    this.#clock = clock;
    this.#random = random;
  }

  /** By which answers nothing is new; undefined: something else is, or it is time to judge them anyway. */
  at({ cluster, access, memory }: Ground): ((readings: readonly Reading[]) => boolean) | undefined {
    const key = keyOf(cluster);
    const known = this.#known.get(key);
    const isSameGround = known?.memory === memory && isSame(known.scene, this.sceneOf(cluster, access));
    // All that it refers to would be kept for nothing.
    if (!isSameGround) this.forget(key);
    if (!isSameGround || this.#random.fraction() < 1 / judged) return undefined;
    return (readings) =>
      areInStep(cluster.status, readings, this.#clock.now().monotonic) && gistOf(readings) === known.said;
  }

  /**
   * The very objects that events and passes replace when anything about them changes: the RaftCluster as the look has it, which
   * may not be the newest, and what the caches hold.
   */
  sceneOf(cluster: ReadableCluster, access: AdminAccess): readonly unknown[] {
    const { namespace, spec } = cluster;
    let scene: readonly unknown[] = [access, cluster];
    for (const { statefulSet } of spec.members) {
      const set = this.#caches.set(namespace, statefulSet);
      scene = scene.concat([set], this.#caches.clustersOf(namespace, statefulSet), set ? this.#caches.podsOf(set) : []);
    }
    return scene;
  }

  /** `scene` is the one of the moment at which the facts were taken. */
  keep(
    cluster: ReadableCluster,
    standstill: { readonly scene: readonly unknown[]; readonly memory: Memory; readonly readings: readonly Reading[] },
  ): void {
    const { scene, memory, readings } = standstill;
    this.#known.set(keyOf(cluster), { scene, memory, said: gistOf(readings) });
  }

  forget(key: string): void {
    this.#known.delete(key);
  }
}

function isSame(before: readonly unknown[], now: readonly unknown[]): boolean {
  return before.length === now.length && before.every((each, index) => each === now[index]);
}

/** All that the newest answers say, in short, but for what moves on while nothing happens. */
function gistOf(readings: readonly Reading[]): string {
  const newest = new Map(readings.map((reading) => [reading.pod, reading]));
  let last: unknown;
  const gist = [...newest.values()]
    .toSorted((a, b) => (a.pod < b.pod ? -1 : 1))
    .map(({ pod, podUid, result }) => {
      if (result.kind !== 'view') return [pod, podUid, result];
      const { lastLogIndex: _, commitIndex: __, leaderContact: ___, configuration, records, ...view } = result.view;
      const terms = [view.term, view.lastLogTerm].map(String);
      // Drivers that remember what they have read give one text one list.
      const members = configuration === last ? undefined : configuration;
      last = configuration;
      return [pod, podUid, { ...view, term: undefined, lastLogTerm: undefined }, terms, members, [...records.keys()]];
    });
  return digest(JSON.stringify(gist));
}
