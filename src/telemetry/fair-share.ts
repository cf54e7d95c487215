/** How much one may do in a row. Milliseconds of processor time. */
const [minSlice, maxSlice] = [5, 50];

/**
 * Lets long work share the event loop: it gives way after as much as all others did when it gave way the last time. So it has
 * half of a busy loop, and nobody waits long for it. By processor time: where that is scarce, little would be done in each turn.
 */
export class FairShare {
  readonly #cpuTime: () => number;
  #before: number;
  #done = 0;
  #share = minSlice;

  /** `cpuTime`: how much processor time this thread has had, milliseconds. */
  constructor(cpuTime: () => number = threadCpuTime) {
    this.#cpuTime = cpuTime;
    this.#before = cpuTime();
  }

  /** To be called after each piece of the work; resolves once others had their turn, if it is theirs. */
  async yieldIfDue(): Promise<void> {
    const now = this.#cpuTime();
    this.#done += now - this.#before;
    if (this.#done < this.#share) return;
    await new Promise((resolve) => void setImmediate(resolve));
    this.#share = Math.min(Math.max(this.#cpuTime() - now, minSlice), maxSlice);
    this.#done = 0;
  }

  /** To be called before the next one: what was done in between was no part of it. */
  resume(): void {
    this.#before = this.#cpuTime();
  }
}

function threadCpuTime(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}
