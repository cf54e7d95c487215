import { Agenda } from './agenda.ts';
import type { Timer } from '../../../src/ports/clock.ts';

/**
 * Virtual time: one queue of events, in milliseconds since the start of the run. Events of one moment happen in the order in
 * which they were planned. Nothing else decides an order, so one seed gives one run.
 */
export class Timeline {
  readonly #agenda = new Agenda();
  #now = 0;
  #isTouched = false;
  /** How many events have happened. */
  steps = 0;

  get now(): number {
    return this.#now;
  }

  at(time: number, action: () => void): Timer {
    return this.#agenda.add(Math.max(time, this.#now), action);
  }

  after(delay: number, action: () => void): Timer {
    return this.at(this.#now + Math.max(delay, 0), action);
  }

  /** Said by whoever lets asynchronous code go on: what it left to promises is done before the next event. */
  touch(): void {
    this.#isTouched = true;
  }

  /** Lets everything happen up to and including `until`, or until `holds` says that it is enough (asked after each event). */
  async run(until: number, holds: () => boolean = () => false): Promise<void> {
    await this.#settle();
    while (!holds()) {
      const { next } = this.#agenda;
      const action = this.#agenda.take(until);
      if (action === undefined) break;
      this.#now = next;
      this.steps++;
      action();
      if (this.#isTouched) await this.#settle();
    }
    if (!holds()) this.#now = Math.max(this.#now, until);
  }

  /** Everything that waits for promises only gets its turn: the next tick comes when no promise has anything left to do. */
  async #settle(): Promise<void> {
    this.#isTouched = false;
    await new Promise((resolve) => process.nextTick(resolve));
  }
}
