import { pino, stdSerializers } from 'pino';

import type { Log } from '../ports/log.ts';

/** Logs one JSON object per line to standard output. Uses no transports, because each costs a 16 MB worker thread. */
export function createLog(level: 'debug' | 'info' | 'warn' | 'error'): Log {
  return pino({
    level,
    base: null,
    timestamp: () => `,"time":"${new Date().toISOString()}"`,
    formatters: { level: (label) => ({ level: label }) },
    serializers: { error: stdSerializers.err },
  });
}
