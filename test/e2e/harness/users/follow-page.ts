import { execFile } from 'node:child_process';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

import { blocksOf } from '../../../documents/pages.ts';
import type { SceneBed } from '../scene-bed.ts';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
/** Milliseconds. Long enough for a multi-step scale-down with a removal delay for each step. */
const timeoutMs = 240_000;

/** Runs the commands in one section of a manual page. `adapted` replaces the example names. */
export async function followPage(
  bed: SceneBed,
  page: string,
  section: string,
  adapted: (script: string) => string,
): Promise<void> {
  const shell = blocksOf(page).filter((block) => block.section === section && block.language === 'sh');
  if (shell.length === 0) throw new Error(`${page} has no commands under “${section}”`);
  await runScript(bed, adapted(shell.map(({ text }) => text).join('\n')));
}

/** Runs shell commands in the repository's root, with the bed's kubectl as admin. */
export async function runScript(bed: SceneBed, script: string): Promise<void> {
  const env = {
    PATH: [dirname(bed.controlPlane.kubectl), process.env['PATH']].join(':'),
    HOME: bed.run.folder('home'),
    KUBECONFIG: bed.adminKubeconfig,
  };
  await promisify(execFile)('sh', ['-euc', script], { cwd: root, env, timeout: timeoutMs, killSignal: 'SIGKILL' });
}
