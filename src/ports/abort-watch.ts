/**
 * Listens to a signal until it is ended, and then lets go of the action. In Node.js a listener that was removed still refers to
 * the next one. So on a signal that lives long, one that has grown old drags all later ones into V8's old generation, with
 * everything that they refer to: of thousands of polls that was every answer.
 */
export class AbortWatch {
  readonly #signal: AbortSignal | undefined;
  #action: (() => void) | undefined;
  readonly #listener = (): void => this.#action?.();

  constructor(signal: AbortSignal | undefined, action: () => void) {
    this.#signal = signal;
    this.#action = action;
    signal?.addEventListener('abort', this.#listener);
  }

  end(): void {
    this.#signal?.removeEventListener('abort', this.#listener);
    this.#action = undefined;
  }
}
