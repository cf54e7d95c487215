import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

/** The minimum and maximum number of concurrent scenarios. */
const minConcurrency = 4;
const maxConcurrency = 24;
/** The mean number of runnable tasks per CPU above which no further scenario starts. */
const maxTasksPerCpu = 3;

/**
 * Starts scenarios one by one, with as many running concurrently as the machine allows. Scenarios mostly wait, so
 * concurrency costs little time. When CPU is short, however, stores lose their leaders and operators miss deadlines.
 */
export class ConcurrencyLimiter {
  #running = 0;
  #before: Promise<void> = Promise.resolve();

  async take<T>(run: () => Promise<T>): Promise<T> {
    const turn = this.#before.then(() => this.#waitForCapacity());
    this.#before = turn;
    await turn;
    try {
      return await run();
    } finally {
      this.#running--;
    }
  }

  async #waitForCapacity(): Promise<void> {
    let isBusy = true;
    while (this.#running >= (isBusy ? minConcurrency : maxConcurrency))
      isBusy = (await runnable()) > maxTasksPerCpu * availableParallelism();
    this.#running++;
  }
}

/** The number of runnable tasks on the machine, averaged over two seconds. */
async function runnable(): Promise<number> {
  const samples = 20;
  let sum = 0;
  for (let sample = 0; sample < samples; sample++) {
    await sleep(100);
    // The file reads `0.42 0.55 0.31 3/412 12345`. One of the three runnable tasks is this process.
    sum += Number(/ (\d+)\//.exec(readFileSync('/proc/loadavg', 'utf8'))?.[1]) - 1;
  }
  return sum / samples;
}
