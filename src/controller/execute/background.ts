import type { Clock } from '../../ports/clock.ts';

/** Admission webhooks may take 30 s, and the API server ends a write after 34 s. Milliseconds. */
export const admissionTimeout = 35_000;
/** How long a reconcile waits for such a write. Short, because a removal or the status may be waiting. Milliseconds. */
const patience = 1000;

/**
 * Whether `request` succeeded within a second. Throws if it failed by then. Otherwise it continues in the background, and
 * `onLate` is called when it ends, so the request has to report its own failure.
 */
export async function finishesSoon(request: Promise<void>, clock: Clock, onLate: () => void): Promise<boolean> {
  const late = Promise.withResolvers<boolean>();
  const timer = clock.after(patience, () => {
    late.resolve(false);
    void request.then(onLate, onLate);
  });
  try {
    return await Promise.race([request.then(() => true), late.promise]);
  } finally {
    timer.cancel();
  }
}
