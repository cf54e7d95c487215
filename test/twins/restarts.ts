import type { Operator } from './operator.ts';
import type { Timeline } from './timeline.ts';

/** The restarts of the shared operator during one history, whichever seed drew them. */
export class Restarts {
  readonly seconds: number[] = [];
  readonly #operator: Operator;
  readonly #timeline: Timeline;
  #seen: number;
  #isPending = false;

  constructor(operator: Operator, timeline: Timeline) {
    this.#operator = operator;
    this.#timeline = timeline;
    this.#seen = operator.restarts;
  }

  /** A restart that is too soon is tried every second, until this seed or another gets one. */
  tick(isDrawn: boolean): void {
    this.#isPending ||= isDrawn;
    if (this.#isPending) this.#operator.tryRestart();
    if (this.#seen === this.#operator.restarts) return;
    this.#seen = this.#operator.restarts;
    this.#isPending = false;
    this.seconds.push(this.#timeline.now);
    this.#timeline.note('guarded', 'the operator restarts');
  }
}
