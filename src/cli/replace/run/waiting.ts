import { render } from '../../../api/advice/message.ts';
import type { Message } from '../../../api/advice/message.ts';
import { text } from '../../../api/advice/text.ts';
import type { Clock } from '../../../ports/clock.ts';
import { RefusedError } from '../../io/outcome.ts';
import type { CommandError } from '../../io/outcome.ts';
import { usualWait } from '../../operation/pace.ts';

/** Says what a replacement waits for, and ends it when that takes too long. Times are monotonic milliseconds. */
export class Waiting {
  readonly #clock: Clock;
  readonly #timeout: number;
  readonly #log: (line: Message) => void;
  readonly #shown = new Set<string>();
  #since = 0;
  #blockedSince: number | undefined;

  constructor(clock: Clock, timeout: number, log: (line: Message) => void) {
    this.#clock = clock;
    this.#timeout = timeout;
    this.#log = log;
  }

  /** The last step has had the time that it usually takes. */
  get isOverdue(): boolean {
    return this.#elapsedSince(this.#since) >= Math.min(usualWait, this.#timeout);
  }

  /** The timeout applies to each step. */
  restart(): void {
    this.#since = this.#clock.now().monotonic;
    this.#shown.clear();
  }

  /** Throws `RefusedError` after the timeout. */
  for(cause: Message): 'wait' {
    if (this.#elapsedSince(this.#since) >= this.#timeout) throw new RefusedError(text`Timed out. ${cause}`);
    if (!this.#shown.has(render(cause))) this.#log(text`Waiting: ${cause}`);
    this.#shown.add(render(cause));
    return 'wait';
  }

  /** For a cause that may never pass. Throws `error` once such causes have lasted for `patience`. */
  blockedBy(error: CommandError, patience: number): 'wait' {
    this.#blockedSince ??= this.#clock.now().monotonic;
    if (this.#elapsedSince(this.#blockedSince) >= patience) throw error;
    return this.for(error.advice);
  }

  unblock(): void {
    this.#blockedSince = undefined;
  }

  #elapsedSince(time: number): number {
    return this.#clock.now().monotonic - time;
  }
}
