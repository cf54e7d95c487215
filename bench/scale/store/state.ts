import { podsEach } from '../objects/numbering.ts';

/** Without a leader until the others have chosen one. Milliseconds. */
const election = 2000;
/** A request after a longer silence begins a new poll. Milliseconds. */
const betweenPolls = 2000;
const heartbeatEvery = 5000;
const everybody = Array.from({ length: podsEach }, (_, ordinal) => ordinal);
const started = Date.now();

/** One cluster of the fake store. Two entries a second are written and committed at once. */
export class ClusterState {
  readonly number: number;
  /** By ordinal. */
  voters: readonly number[] = everybody;
  leader: number | undefined;
  term: number;
  /** Removals under way. */
  removing = 0;
  readonly #died = new Map<number, number>();
  /** When each was asked last. */
  readonly #asked = new Map<number, number>();
  readonly #polls = everybody.map(() => 0);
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

  /** Between two questions to one node, or since the last. Milliseconds. */
  get longestPause(): number {
    return Math.max(this.#longestPause, Date.now() - Math.min(...this.#asked.values()));
  }

  get fewestPolls(): number {
    return Math.min(...this.#polls);
  }

  ask(ordinal: number): void {
    const now = Date.now();
    if (now - (this.#asked.get(ordinal) ?? 0) > betweenPolls) this.#polls[ordinal] = (this.#polls[ordinal] ?? 0) + 1;
    this.#longestPause = Math.max(this.#longestPause, now - (this.#asked.get(ordinal) ?? now));
    this.#asked.set(ordinal, now);
  }

  isDead(ordinal: number): boolean {
    return this.#died.has(ordinal);
  }

  /** When the others heard from it last. */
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

  /** All run and vote again. */
  revive(): void {
    this.#died.clear();
    this.voters = everybody;
    this.#changes++;
  }

  /** False: the voters that are left alive are too few to agree on it. */
  remove(ordinal: number): boolean {
    const left = this.voters.filter((other) => other !== ordinal);
    if (left.filter((other) => !this.isDead(other)).length <= left.length / 2) return false;
    this.voters = left;
    this.#changes += 2;
    return true;
  }
}
