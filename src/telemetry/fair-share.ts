/** The bounds of a time slice, in milliseconds of CPU time. */
const [minSlice, maxSlice] = [5, 50];

/**
 * Lets a long task share the event loop. The task yields after as much CPU time as other work used during its last
 * yield, so it gets half of a busy loop and never delays other work for long. Slices use CPU time, because on a
 * throttled CPU a wall-time slice would do little work.
 */
export class FairShare {
  readonly #cpuTime: () => number;
  #before: number;
  #done = 0;
  #share = minSlice;

  /** `cpuTime` returns this thread's CPU time in milliseconds. */
  constructor(cpuTime: () => number = threadCpuTime) {
    this.#cpuTime = cpuTime;
    this.#before = cpuTime();
  }

  /** Call after each unit of work. Yields to the event loop if the slice is used up. */
  async yieldIfDue(): Promise<void> {
    const now = this.#cpuTime();
    this.#done += now - this.#before;
    if (this.#done < this.#share) return;
    await new Promise((resolve) => void setImmediate(resolve));
    this.#share = Math.min(Math.max(this.#cpuTime() - now, minSlice), maxSlice);
    this.#done = 0;
  }

  /** Call before the next unit of work, so that the time in between is not charged to the task. */
  resume(): void {
    this.#before = this.#cpuTime();
  }
}

function threadCpuTime(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}
