import { quorumOf } from '../../store/raft/configuration.ts';
import { namespace, type World } from '../../world/world.ts';
import type { Span } from '../absences/spans.ts';

/** The periods in which one operator led, and could query one leader of the store and a quorum that followed it. */
export class Health {
  readonly #world: World;
  readonly #periods: { readonly from: number; to: number }[] = [];
  #regime: string | undefined;

  constructor(world: World) {
    this.#world = world;
  }

  sample(): void {
    const { now } = this.#world;
    const [regime, last] = [regimeOf(this.#world), this.#periods.at(-1)];
    if (regime !== undefined && last && regime === this.#regime) last.to = now;
    else if (regime !== undefined) this.#periods.push({ from: now, to: now });
    this.#regime = regime;
  }

  /** The parts of them after `time`, oldest first. */
  since(time: number): readonly Span[] {
    return this.#periods.filter(({ to }) => to > time).map(({ from, to }) => ({ from: Math.max(from, time), to }));
  }
}

/** Changes with every election and failover. Undefined during a break. */
function regimeOf({ store, kubernetes, leaseHolder }: World): string | undefined {
  const { leader, liveVoters, committed } = store;
  const usable = liveVoters.filter((id) => {
    const pod = kubernetes.objects.get('pods', namespace, store.podOf(id));
    return pod && pod.metadata.deletionTimestamp === undefined && store.node(id)?.faults.areViewsSound;
  });
  if (!leader || !leaseHolder || !usable.includes(leader.id) || usable.length < quorumOf(committed)) return undefined;
  return `${leaseHolder.process.name} ${leader.name} ${leader.raft.disk.term}`;
}
