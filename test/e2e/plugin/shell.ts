import { spawn } from 'node:child_process';
import { dirname } from 'node:path';
import { text } from 'node:stream/consumers';

import type { ControlPlane } from '../../testbed/control-plane/start.ts';
import type { KubectlResult } from '../../testbed/kubectl.ts';
import type { RunFolder } from '../../testbed/run-folder.ts';

export type Variables = Readonly<Record<string, string>>;

/** The environment of a user who has kubectl, Node.js and the plugin in `pluginFolder`. */
export function userEnvironment(
  { controlPlane, run }: { readonly controlPlane: Pick<ControlPlane, 'kubectl'>; readonly run: RunFolder },
  pluginFolder: string,
): Variables {
  const folders = [pluginFolder, dirname(controlPlane.kubectl), dirname(process.execPath), '/usr/bin', '/bin'];
  return { PATH: folders.join(':'), HOME: run.folder('home') };
}

/** Runs a command line to its end, for at most two minutes. */
export async function shell(line: string, env: Variables): Promise<KubectlResult> {
  const child = spawn('/bin/sh', ['-c', line], {
    env,
    cwd: env['HOME'],
    timeout: 120_000,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const ended = new Promise<number>((resolve, reject) => {
    child.once('error', reject).once('close', (code) => resolve(code ?? -1));
  });
  const [stdout, stderr, code] = await Promise.all([text(child.stdout), text(child.stderr), ended]);
  return { stdout, stderr, code };
}
