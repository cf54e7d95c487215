import { now } from '../clock.ts';
import type { Removal, StoreFigures } from '../control.ts';
import { ClusterState } from './state.ts';

/** The median duration of a removal on real servers. Milliseconds. */
const removalTakes = 8;

/** All clusters of the fake store, and what was requested of them. */
export class Clusters {
  readonly #states = new Map<number, ClusterState>();
  readonly #requests: Record<string, number> = {};
  readonly #removals: Removal[] = [];
  #removed = 0;
  #overlaps = 0;
  #connections = 0;

  get figures(): StoreFigures {
    return {
      requests: this.#requests,
      overlaps: this.#overlaps,
      removed: this.#removed,
      connections: this.#connections,
    };
  }

  get longestPause(): number {
    return this.#states.values().reduce((most, { longestPause }) => Math.max(most, longestPause), 0);
  }

  get stalestPollAt(): number {
    return this.#states.values().reduce((least, { stalestPollAt }) => Math.min(least, stalestPollAt), Infinity);
  }

  get fewestPolls(): number {
    return this.#states.values().reduce((least, { fewestPolls }) => Math.min(least, fewestPolls), Infinity);
  }

  stateOf(cluster: number): ClusterState {
    const known = this.#states.get(cluster) ?? new ClusterState(cluster);
    this.#states.set(cluster, known);
    return known;
  }

  count(request: string): void {
    this.#requests[request] = (this.#requests[request] ?? 0) + 1;
  }

  countConnection(): void {
    this.#connections++;
  }

  /** The removals since the last call. */
  takeRemovals(): readonly Removal[] {
    return this.#removals.splice(0);
  }

  /** Handles a request to node `self` to remove `ordinal`. Succeeds only on the leader, and only with a quorum. */
  remove(state: ClusterState, self: number, ordinal: number | undefined, done: (isRemoved: boolean) => void): void {
    const queriedAt = now();
    if (self !== state.leader || ordinal === undefined || ordinal === self) return done(false);
    if (state.removing > 0) this.#overlaps++;
    state.removing++;
    setTimeout(() => {
      state.removing--;
      const wasDead = state.isDead(ordinal);
      if (!state.remove(ordinal)) return done(false);
      this.#removed++;
      this.#removals.push({ cluster: state.number, queriedAt, doneAt: now(), wasDead });
      done(true);
    }, removalTakes);
  }
}
