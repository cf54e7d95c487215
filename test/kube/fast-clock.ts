import { createClock } from '../../src/ports/clock.ts';
import type { Clock } from '../../src/ports/clock.ts';

/** A real clock that runs `speed` times faster, so that tests can wait for backoffs and leases. */
export function fastClock(speed = 100): Clock {
  const clock = createClock();
  return {
    busyTime: () => 0,
    now: () => ({ monotonic: clock.now().monotonic * speed, wall: clock.now().wall }),
    after: (delay, action) => clock.after(delay / speed, action),
    sleep: (delay, signal) => clock.sleep(delay / speed, signal),
    deadline: (delay, parent) => clock.deadline(delay / speed, parent),
  };
}
