import { votersOf } from '../store/raft/configuration.ts';
import { namespace, type World } from '../world/world.ts';
import { isScaledAway, stayingVoters } from './available-voters.ts';

/** Whether an event at this time may still be unknown to the component that decides. */
export type IsRecent = (time: number) => boolean;

/** When each voter actually joined, was available and returned. */
export class VoterHistory {
  readonly #world: World;
  /** When each voter was last available, as far as the store could show. */
  readonly #availableAt = new Map<string, number>();
  /** When the store last had so many voters. */
  readonly #sizeAt = new Map<number, number>();
  /** Since when each state has held without interruption. */
  #since = { voter: new Map<string, number>(), desired: new Map<string, number>(), live: new Map<string, number>() };
  /** The voters' pods that are scaled away, or were when their StatefulSet was deleted. */
  #scaledAway: readonly string[] = [];

  constructor(world: World) {
    this.#world = world;
  }

  update(): void {
    const { store, now } = this.#world;
    const voters = votersOf(store.committed).map(({ id }) => id);
    // A stuck log is detectable only once it has missed an entry.
    const committed = store.ledger.real?.entries.length ?? 0;
    const available = stayingVoters(this.#world)
      .filter(({ raft }) => !raft.isStuck || raft.disk.lastIndex >= committed)
      .map(({ id }) => id);
    for (const id of available) this.#availableAt.set(id, now);
    this.#sizeAt.set(voters.length, now);
    const continued = (before: ReadonlyMap<string, number>, ids: readonly string[]) =>
      new Map(ids.map((id) => [id, before.get(id) ?? now]));
    this.#scaledAway = voters.map((id) => store.podOf(id)).filter((pod) => this.#isScaledAway(pod));
    const desired = voters.filter((id) => !this.#scaledAway.includes(store.podOf(id)));
    this.#since = {
      voter: continued(this.#since.voter, voters),
      desired: continued(this.#since.desired, desired),
      live: continued(this.#since.live, available),
    };
  }

  /** It has become a voter, a voter with a desired pod, or an available voter. */
  hasBecome(what: 'voter' | 'desired' | 'live', id: string, isRecent: IsRecent): boolean {
    return isRecent(this.#since[what].get(id) ?? this.#world.now);
  }

  availableRecently(isRecent: IsRecent): readonly string[] {
    return [...this.#availableAt].flatMap(([id, at]) => (isRecent(at) ? id : []));
  }

  fewestVoters(isRecent: IsRecent): number {
    return Math.min(...[...this.#sizeAt].flatMap(([size, at]) => (isRecent(at) ? size : [])));
  }

  /** Deleting a StatefulSet does not make a pod desired again. */
  #isScaledAway(pod: string): boolean {
    const set = this.#world.kubernetes.objects.get('statefulsets', namespace, pod.replace(/-\d+$/, ''));
    return set ? isScaledAway(this.#world, pod) : this.#scaledAway.includes(pod);
  }
}
