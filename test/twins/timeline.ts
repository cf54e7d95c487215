/** The clock of a history, and what happened in both twins. */
export class Timeline {
  /** Counts ticks, so it falls behind the wall clock while this process is starved of CPU. */
  now = 0;
  readonly #lines: string[] = [];
  readonly #states = new Map<string, string>();

  note(who: string, text: string): void {
    this.#lines.push(`${String(this.now).padStart(5)}s ${who.padEnd(7)} ${text.trim().replaceAll(/\s*\n\s*/g, ' | ')}`);
  }

  /** Notes the state of a subject if it has changed. */
  track(who: string, subject: string, state: string): void {
    const key = `${who} ${subject}`;
    if (this.#states.get(key) !== state) this.note(who, `${subject}: ${state}`);
    this.#states.set(key, state);
  }

  toString(): string {
    return this.#lines.join('\n');
  }
}
