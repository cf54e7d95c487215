import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

/**
 * Wraps a command so that the kernel kills it when this process dies. `setpriv` execs the program, so the pid is the
 * program's own. Without `setpriv`, the command is unchanged.
 */
export function killedWithParent(file: string, args: readonly string[]): readonly [string, string[]] {
  if (SETPRIV === undefined) return [file, [...args]];
  return [SETPRIV, ['--pdeathsig', 'KILL', '--', file, ...args]];
}

const SETPRIV =
  process.platform === 'linux'
    ? (process.env['PATH'] ?? '')
        .split(delimiter)
        .map((folder) => join(folder, 'setpriv'))
        .find((path) => existsSync(path))
    : undefined;
