/** Follows `kubectl raft status --replace` as a user does. `env` has kubectl, the plugin and a kubeconfig. */
import { spawn } from 'node:child_process';

import { resultOf } from '../../testbed/command-result.ts';
import type { KubectlResult } from '../../testbed/kubectl.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import type { Variables } from '../plugin/shell.ts';

/** Repeats the preview until it prints commands, and runs them. Returns its screen. Throws if a command fails. */
export async function replaceMember(preview: string, env: Variables): Promise<string> {
  for (let attempt = 1; ; attempt++) {
    const screen = await previewUntil(preview, env, 0);
    const { code, stdout, stderr } = await runShell(commandsOn(screen), env);
    if (code === 0) return screen;
    // An election on a busy machine can outdate the commands, whose first one then stops the others.
    if (attempt === 3 || !stdout.includes('Run the preview again')) throw new Error(`${screen}\n${stdout}${stderr}`);
  }
}

/** Repeats the preview until it exits with `code` and its output matches. Returns that output. */
export async function previewUntil(preview: string, env: Variables, code: number, expected = /./): Promise<string> {
  return waitUntil(`exit status ${code} from \`${preview}\``, { timeout: 150_000, interval: 5000 }, async () => {
    const result = await runShell(preview, env);
    if (result.code === code && expected.test(result.stdout + result.stderr)) return result.stdout || result.stderr;
    throw new Error(`exit status ${result.code}:\n${result.stdout}${result.stderr}`);
  });
}

/** The lines that the screen tells the user to paste. */
export function commandsOn(screen: string): string {
  const [, commands] = /first\s+failure:\n(.+)$/s.exec(screen) ?? [];
  if (commands === undefined) throw new Error(`there are no commands in:\n${screen}`);
  return commands;
}

export async function runShell(script: string, env: Variables): Promise<KubectlResult> {
  const child = spawn('/bin/sh', ['-c', script], { env, cwd: env['HOME'], stdio: ['ignore', 'pipe', 'pipe'] });
  const result = await resultOf(child, 240_000);
  if (process.env['SHOW']) process.stderr.write(`\n$ ${script}\n${result.stdout}${result.stderr}[${result.code}]\n`);
  return result;
}
