/** A period in virtual milliseconds. `to` is Infinity while it lasts. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** The periods in which a fact held. */
export class Spans {
  readonly #spans: { readonly from: number; to: number }[] = [];

  set(holds: boolean, now: number): void {
    const last = this.#spans.at(-1);
    if (last?.to === Infinity && !holds) last.to = now;
    else if (last?.to !== Infinity && holds) this.#spans.push({ from: now, to: Infinity });
  }

  /** The parts of them between `from` and `to`. */
  within(from: number, to: number): readonly Span[] {
    return this.#spans
      .filter((span) => span.from < to && span.to > from)
      .map((span) => ({ from: Math.max(span.from, from), to: Math.min(span.to, to) }));
  }
}
