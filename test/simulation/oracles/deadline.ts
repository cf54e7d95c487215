/**
 * By when the operator must have acted on a change. It needs one uninterrupted stretch of time for that, so an obstacle
 * starts the stretch again. What it has had time for stays due.
 */
export class Deadline {
  #freeSince = 0;
  #due = -Infinity;

  /** Whether the operator has had its time since that moment. */
  hasPassedFor(time: number): boolean {
    return time < this.#due;
  }

  obstructUntil(time: number): void {
    this.#freeSince = Math.max(this.#freeSince, time);
  }

  /** `allowed` in milliseconds. */
  advance(now: number, allowed: number): void {
    if (now - allowed >= this.#freeSince) this.#due = Math.max(this.#due, now - allowed);
  }
}
