import { createClock } from '../ports/clock.ts';

/** Bytes. The responses of a usual poll are smaller, and never wait. */
export const pacedBodySize = 524_288;

/** The pause after a body, as a share of the time that it blocked the event loop, and at most in milliseconds. */
const pauseShare = 0.2;
const maxPause = 50;

const clock = createClock();
/** One for the process, like the event loop. The first entry is running, or its pause is. */
const queue: (() => void)[] = [];

/**
 * Delivers large bodies one at a time, with a pause after each. Decoding one blocks the event loop, and a poll takes
 * several round trips. Without the pause, each of them would wait behind every large body.
 */
export function pace(deliver: () => void): void {
  if (queue.push(deliver) === 1) setImmediate(deliverFirst);
}

function deliverFirst(): void {
  const startedAt = clock.now().monotonic;
  queue[0]?.();
  // The receiver decodes in promise callbacks, which all run before this. Unlike the clock's timers, these keep the
  // process alive, as the request's socket did.
  setImmediate(() => setTimeout(endPause, Math.min(pauseShare * (clock.now().monotonic - startedAt), maxPause)));
}

function endPause(): void {
  queue.shift();
  if (queue.length > 0) setImmediate(deliverFirst);
}
