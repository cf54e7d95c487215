import type { Timer } from '../../../src/ports/clock.ts';

/** What is to be done at a moment. */
class Appointment implements Timer {
  readonly due: number;
  readonly #number: number;
  readonly #agenda: Agenda;
  /** Undefined once it is off the agenda: whoever keeps the timer keeps nothing else alive. */
  action: (() => void) | undefined;
  /** Its place in the heap. */
  index = 0;

  constructor(agenda: Agenda, due: number, number: number, action: () => void) {
    this.#agenda = agenda;
    this.due = due;
    this.#number = number;
    this.action = action;
  }

  cancel(): void {
    this.#agenda.remove(this);
  }

  isBefore(other: Appointment): boolean {
    return this.due < other.due || (this.due === other.due && this.#number < other.#number);
  }
}

/** Actions in the order in which they are due, those of one moment as they were added: a binary heap. */
export class Agenda {
  readonly #heap: Appointment[] = [];
  #added = 0;

  /** When the first is due; Infinity without any. */
  get next(): number {
    return this.#heap[0]?.due ?? Infinity;
  }

  add(due: number, action: () => void): Timer {
    const appointment = new Appointment(this, due, this.#added++, action);
    this.#put(appointment, this.#rise(appointment, this.#heap.length));
    return appointment;
  }

  /** Takes the first off the agenda, if it is due by `now`. */
  take(now: number): (() => void) | undefined {
    const first = this.#heap[0];
    if (!first || first.due > now) return undefined;
    const { action } = first;
    this.remove(first);
    return action;
  }

  remove(appointment: Appointment): void {
    if (!appointment.action) return;
    appointment.action = undefined;
    const last = this.#heap.pop();
    if (last && last !== appointment) this.#put(last, this.#sink(last, this.#rise(last, appointment.index)));
  }

  /** Moves a free place towards the top until `appointment` may have it. */
  #rise(appointment: Appointment, from: number): number {
    let free = from;
    while (free > 0) {
      const above = (free - 1) >> 1;
      const parent = this.#heap[above];
      if (!parent || parent.isBefore(appointment)) break;
      this.#put(parent, free);
      free = above;
    }
    return free;
  }

  /** The same towards the bottom. */
  #sink(appointment: Appointment, from: number): number {
    for (let free = from; ;) {
      const left = this.#heap[2 * free + 1];
      const right = this.#heap[2 * free + 2];
      const child = left && right?.isBefore(left) ? right : left;
      if (!child?.isBefore(appointment)) return free;
      const below = child.index;
      this.#put(child, free);
      free = below;
    }
  }

  #put(appointment: Appointment, index: number): void {
    this.#heap[index] = appointment;
    appointment.index = index;
  }
}
