/**
 * An abort listener that releases its action on `end`. In Node.js, a removed listener still references the next one. On
 * a long-lived signal, one listener in V8's old generation therefore promotes all later ones and everything that they
 * reference, which was every response of thousands of polls.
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
