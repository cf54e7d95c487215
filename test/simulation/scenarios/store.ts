import { unregisteredWriter } from '../oracles/progress/verdict.ts';
import type { FaultSettings } from '../store/faults.ts';
import type { StoreNode } from '../store/store-node.ts';
import type { World } from '../world/world.ts';

/** The timeout of one election. Milliseconds. */
const electionTimeout = 5_000;

/** Actions on a scenario's store nodes. */
export class Store {
  readonly #world: World;

  constructor(world: World) {
    this.#world = world;
  }

  get leader(): string | undefined {
    return this.#world.store.leader?.id;
  }

  node(id: string): StoreNode {
    const node = this.#world.store.node(id);
    if (node === undefined) throw new Error(`${id} is not running`);
    return node;
  }

  /** The IDs in a node's latest configuration, committed or not. */
  shown(id: string): readonly string[] {
    return this.node(id).raft.configurations.latest.map((server) => server.id);
  }

  /** From now on, terminating nodes exit without leaving the cluster. */
  ungraceful(): void {
    this.#settings({ leaves: false });
  }

  graceful(): void {
    this.#settings({ leaves: true });
  }

  /** Replaces the admin token that the store accepts. */
  acceptsToken(admin: string): void {
    const { arc } = this.#world;
    arc.settings = { ...arc.settings, tokens: { ...arc.settings.tokens, admin } };
  }

  acceptsPassword(password: string): void {
    this.#world.etcd.changePassword(password);
  }

  /** From now on, the start script of a removed member adds it again. */
  addsRemoved(): void {
    const { etcd } = this.#world;
    etcd.settings = { ...etcd.settings, addsRemoved: true };
  }

  /** Adds a member manually, for a pod that has not started yet. */
  add(pod: string): void {
    this.#world.etcd.add(pod);
  }

  /** Sets the faults of these nodes, or by default of all running nodes. `{}` clears them. */
  faults(settings: Partial<FaultSettings>, ...ids: readonly string[]): void {
    for (const node of this.#of(ids)) node.faults.set(settings);
  }

  /** Cuts these nodes off from Raft. Their admin API keeps responding. */
  isolate(...ids: readonly string[]): void {
    for (const node of this.#of(ids)) node.isolate(true);
  }

  reconnect(...ids: readonly string[]): void {
    for (const node of this.#of(ids)) node.isolate(false);
  }

  /** Makes the node campaign until it is the leader and every running voter follows it. */
  async leadBy(id: string): Promise<void> {
    // An election would interrupt a join that has yet to reach the registry.
    if (this.leader !== id) await this.#world.until(() => unregisteredWriter(this.#world) === undefined, 1_000);
    for (let attempt = 0; attempt < 20; attempt++) {
      if (this.leader !== id) this.node(id).raft.timeoutNow();
      if (await this.#world.until(() => this.#isFollowed(id), electionTimeout)) return;
    }
    throw new Error(`${id} did not become the leader`);
  }

  #isFollowed(id: string): boolean {
    const { leader, liveVoters, runningVoters } = this.#world.store;
    return leader?.id === id && liveVoters.length === runningVoters.length;
  }

  #of(ids: readonly string[]): readonly StoreNode[] {
    return ids.length === 0 ? [...this.#world.store.nodes.values()] : ids.map((id) => this.node(id));
  }

  #settings(settings: Partial<World['store']['settings']>): void {
    this.#world.store.settings = { ...this.#world.store.settings, ...settings };
  }
}
