import { pino, stdSerializers } from 'pino';

import type { Log } from '../ports/log.ts';

/** Logs one JSON object per line to standard output. Uses no transports, because each costs a 16 MB worker thread. */
export function createLog(level: 'debug' | 'info' | 'warn' | 'error'): Log {
  return pino({
    level,
    base: null,
    timestamp: () => `,"time":"${new Date().toISOString()}"`,
    formatters: { level: (label) => ({ level: label }) },
    hooks: { streamWrite: escapeControls },
    serializers: { error: stdSerializers.err },
  });
}

/** JSON escapes only the C0 controls. `kubectl logs` would pass the others, and bidirectional controls, to a terminal. */
function escapeControls(line: string): string {
  return line.replaceAll(/[\x7f-\x9f\p{Cf}]/gu, (character) =>
    character.replaceAll(/./g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`),
  );
}
