import type { Clock } from '../../ports/clock.ts';
import { HttpError, ShortOfCpu } from '../../ports/http.ts';
import { MessagingError } from '../../ports/messaging.ts';
import type { ConnectMessaging } from '../../ports/messaging.ts';

/**
 * A process is short of CPU if its event loop is busy for this share of the time. Overload keeps it near 1, and a large
 * fleet at rest must stay below it, or a frozen pod would be blamed on the operator.
 */
const busyShare = 0.75;
/** Milliseconds. Any quick request keeps the event loop busy for most of its time. */
const minBusyTime = 250;

/** Starts a measurement. The result reports whether this process has been short of CPU since. */
export function watchCpu(clock: Pick<Clock, 'now' | 'busyTime'>): () => boolean {
  const startedAt = clock.now().monotonic;
  const busyBefore = clock.busyTime();
  return () => clock.busyTime() - busyBefore > Math.max(minBusyTime, busyShare * (clock.now().monotonic - startedAt));
}

/** Sends one request to a store, and may replace the message of its timeout. */
export type ExplainTimeout = <T>(send: () => Promise<T>) => Promise<T>;

/**
 * Gives `cause` for the timeouts during which this process was short of CPU. The error keeps its code, so no decision
 * changes. Its message names no address, because which pods miss their deadline differs from poll to poll.
 */
export function explainingTimeouts(clock: Pick<Clock, 'now' | 'busyTime'>, cause: string): ExplainTimeout {
  return (send) => {
    const wasShort = watchCpu(clock);
    return send().catch((error: unknown) => {
      const isTimeout = (error instanceof HttpError || error instanceof MessagingError) && error.code === 'timeout';
      if (!isTimeout || !wasShort()) throw error;
      const message = `request timed out while ${cause}`;
      throw error instanceof HttpError ? new ShortOfCpu(message, error) : new MessagingError('timeout', message);
    });
  };
}

/** `connect`, with `explain` around the login and around each request. */
export function explainedMessaging(connect: ConnectMessaging, explain: ExplainTimeout): ConnectMessaging {
  return async (target) => {
    const connection = await explain(() => connect(target));
    return {
      request: (subject, body) => explain(() => connection.request(subject, body)),
      close: () => connection.close(),
    };
  };
}
