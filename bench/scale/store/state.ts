import { podsEach } from '../objects/numbering.ts';

/** The duration of an election. Milliseconds. */
const election = 2000;
/** A request after a longer silence begins a new poll. Milliseconds. */
const betweenPolls = 2000;
const heartbeatEvery = 5000;
const allOrdinals = Array.from({ length: podsEach }, (_, ordinal) => ordinal);
const started = Date.now();

/** One cluster of the fake store. Two entries a second are written and committed at once. */
export class ClusterState {
  readonly number: number;
  /** By ordinal. */
  voters: readonly number[] = allOrdinals;
  leader: number | undefined;
  term: number;
  /** Removals under way. */
  removing = 0;
  readonly #died = new Map<number, number>();
  /** When each node last received a request. */
  readonly #lastRequestAt = new Map<number, number>();
  readonly #polls = allOrdinals.map(() => 0);
  #longestPause = 0;
  #changes = 0;

  constructor(number: number) {
    this.number = number;
    this.leader = number % 3;
    this.term = 2 + (number % 7);
  }

  get lastIndex(): number {
    return 1000 + ((this.number * 13) % 5000) + this.#changes + Math.floor((Date.now() - started) / 500);
  }

  /** The longest interval between two requests to one node, or since the last. Milliseconds. */
  get longestPause(): number {
    return Math.max(this.#longestPause, Date.now() - this.stalestPollAt);
  }

  /** When the node that has waited longest last received a request, in wall milliseconds. */
  get stalestPollAt(): number {
    return Math.min(...this.#lastRequestAt.values());
  }

  get fewestPolls(): number {
    return Math.min(...this.#polls);
  }

  recordRequest(ordinal: number): void {
    const now = Date.now();
    if (now - (this.#lastRequestAt.get(ordinal) ?? 0) > betweenPolls)
      this.#polls[ordinal] = (this.#polls[ordinal] ?? 0) + 1;
    this.#longestPause = Math.max(this.#longestPause, now - (this.#lastRequestAt.get(ordinal) ?? now));
    this.#lastRequestAt.set(ordinal, now);
  }

  isDead(ordinal: number): boolean {
    return this.#died.has(ordinal);
  }

  /** The node's last heartbeat. */
  heardFrom(ordinal: number): Date {
    const phase = (this.number * 37 + ordinal * 911) % heartbeatEvery;
    const at = this.#died.get(ordinal) ?? Date.now();
    return new Date(Math.floor((at - phase) / heartbeatEvery) * heartbeatEvery + phase);
  }

  kill(ordinal: number): void {
    this.#died.set(ordinal, Date.now());
    if (this.leader !== ordinal) return;
    this.leader = undefined;
    setTimeout(() => {
      this.leader = this.voters.find((other) => !this.isDead(other));
      this.term++;
      this.#changes++;
    }, election);
  }

  /** Makes every node a live voter again. */
  revive(): void {
    this.#died.clear();
    this.voters = allOrdinals;
    this.#changes++;
  }

  /** Returns false if the live voters would not be a quorum of the remaining ones. */
  remove(ordinal: number): boolean {
    const left = this.voters.filter((other) => other !== ordinal);
    if (left.filter((other) => !this.isDead(other)).length <= left.length / 2) return false;
    this.voters = left;
    this.#changes += 2;
    return true;
  }
}
