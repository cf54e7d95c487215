import type { Clock } from '../../ports/clock.ts';

const factor = 100;

/**
 * The clock that the operator's rule gets in the plugin. Its limits, such as 250 ms for a straggler and 2 s for the age of
 * a response, suit a client in the cluster that is about to act. Over port forwarding they would report healthy members as
 * not live. On this clock only the request timeouts, which run in real time, end a wait.
 */
export function slowClock(real: Clock): Clock {
  return {
    now: () => {
      const { monotonic, wall } = real.now();
      return { monotonic: monotonic / factor, wall };
    },
    after: (delay, action) => real.after(delay * factor, action),
    deadline: (delay, parent) => real.deadline(delay * factor, parent),
    // A pause between two requests is not a limit.
    sleep: async (delay, signal) => real.sleep(delay, signal),
  };
}
