import { KubeError } from '../../kube/kube-error.ts';
import type { Clock } from '../../ports/clock.ts';

/** As in kubectl. */
const maxRetries = 10;
/** Milliseconds: without `Retry-After`, and at most. */
const delays = { usual: 1000, longest: 30_000 };

/**
 * Repeats a request after HTTP 429, which means that it had no effect. A read is also repeated after a server error with
 * `Retry-After`.
 */
export async function withRetries<T>(clock: Clock, kind: 'read' | 'write', send: () => Promise<T>): Promise<T> {
  for (let retries = 0; ; retries++) {
    try {
      return await send();
    } catch (error) {
      if (!(error instanceof KubeError)) throw error;
      const { code, message, status = 0, retryAfter } = error;
      if (status !== 429 && (kind === 'write' || status < 500 || retryAfter === undefined)) throw error;
      if (retries === maxRetries) throw new KubeError(code, `${message} (after ${retries} retries)`, { status });
      await clock.sleep(Math.min(retryAfter ?? delays.usual, delays.longest));
    }
  }
}
