import { ReadOnlyServer } from './read-only-server.ts';
import type { Reply } from './read-only-server.ts';

/** Human-readable reasons why a probe fails. Empty if it passes. */
interface Health {
  /** Hangs that only a restart fixes. */
  readonly hung: () => readonly string[];
  readonly unready: () => readonly string[];
}

/** Serves `/livez` and `/readyz`. If the event loop is blocked, both probes time out. */
export function healthServer({ hung, unready }: Health, onError: (error: unknown) => void): ReadOnlyServer {
  return new ReadOnlyServer((path): Reply => {
    if (path !== '/livez' && path !== '/readyz') return { status: 404, text: 'not found\n' };
    const reasons = path === '/livez' ? hung() : unready();
    return reasons.length === 0 ? { status: 200, text: 'ok\n' } : { status: 503, text: `${reasons.join('\n')}\n` };
  }, onError);
}

const headers = { 'content-type': 'text/plain; version=0.0.4; charset=utf-8' };

/** Serves the output of `expose` at `/metrics`. */
export function metricsServer(expose: () => AsyncIterable<string>, onError: (error: unknown) => void): ReadOnlyServer {
  return new ReadOnlyServer(
    (path): Reply =>
      path === '/metrics' ? { status: 200, text: expose(), headers } : { status: 404, text: 'not found\n' },
    onError,
  );
}
