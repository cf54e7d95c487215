import { execFile } from 'node:child_process';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';

const ROOT = join(import.meta.dirname, '..', '..', '..');

/** Puts the kubectl plugin into `folder`, for the PATH. Builds it first, unless `BUNDLE=fresh` says that was just done. */
export async function installPlugin(folder: string, checkout = ROOT): Promise<string> {
  if (process.env['BUNDLE'] !== 'fresh')
    await promisify(execFile)(process.execPath, ['scripts/build-plugin.ts'], { cwd: checkout });
  copyFileSync(join(checkout, 'dist', 'kubectl-raft.cjs'), join(folder, 'kubectl-raft'));
  return folder;
}
