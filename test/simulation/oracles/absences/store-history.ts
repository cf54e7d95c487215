import { namespace, type World } from '../../world/world.ts';
import { type Span, Spans } from './spans.ts';

/** When the real cluster hibernated, and when its leaders were in contact with each member. */
export class StoreHistory {
  /** Every StatefulSet was scaled to 0. */
  readonly hibernating = new Spans();
  readonly #world: World;
  readonly #heard = new Map<string, Spans>();

  constructor(world: World) {
    this.#world = world;
    const { objects } = world.kubernetes;
    const { wire, contacts, ledger } = world.store;
    for (const source of [wire, contacts, ledger]) source.onChange(() => this.#storeChanged());
    objects.watch('statefulsets', () => {
      const sets = world.options.sets.map(({ name }) => objects.get('statefulsets', namespace, name));
      this.hibernating.set(
        sets.every((set) => set?.spec.replicas === 0),
        world.now,
      );
    });
  }

  /** When the member led, or was in contact with the leader. */
  heard(member: string, from: number, to: number): readonly Span[] {
    return this.#heard.get(member)?.within(from, to) ?? [];
  }

  #storeChanged(): void {
    const { store, now } = this.#world;
    const { leader, committed, contacts } = store;
    for (const { id } of committed) if (!this.#heard.has(id)) this.#heard.set(id, new Spans());
    const listener = leader?.runtime.isAwake === true ? leader : undefined;
    for (const [id, spans] of this.#heard)
      spans.set(listener !== undefined && (listener.id === id || contacts.isInContact(listener.name, id)), now);
  }
}
