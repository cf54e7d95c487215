import type { ChildProcess } from 'node:child_process';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';

import { within } from './wait-until.ts';

export interface CommandResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly code: number;
}

/** Collects a command's output and exit code. A command that exceeds `timeout` is killed, and its code is -1. */
export async function resultOf(
  child: ChildProcess & { readonly stdout: Readable; readonly stderr: Readable },
  timeout?: number,
): Promise<CommandResult> {
  const closed = new Promise<number>((resolve, reject) => {
    child.once('error', reject).once('close', (code) => resolve(code ?? -1));
  });
  if (timeout !== undefined) within(timeout, 'the command', closed).catch(() => child.kill('SIGKILL'));
  const [stdout, stderr, code] = await Promise.all([text(child.stdout), text(child.stderr), closed]);
  return { stdout, stderr, code };
}
