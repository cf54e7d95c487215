import { execFile, spawnSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const root = fileURLToPath(new URL('../../../', import.meta.url));
const run = promisify(execFile);

/** The previous release. */
export const releasedCommit = '1422023';

/** False in a shallow clone or a source archive. */
export const hasReleasedCommit = spawnSync('git', ['cat-file', '-e', releasedCommit], { cwd: root }).status === 0;

export interface Released {
  readonly bundle: string;
  readonly crds: string;
}

/** Builds the released operator in `folder`, with the packages that are installed here. */
export async function buildReleased(folder: string): Promise<Released> {
  const archive = join(folder, 'source.tar');
  const parts = ['src', 'scripts', 'crds', 'package.json', 'package-lock.json'];
  await run('git', ['archive', '--output', archive, releasedCommit, ...parts], { cwd: root });
  await run('tar', ['-xf', archive, '-C', folder]);
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  await run(process.execPath, ['scripts/build.ts'], { cwd: folder });
  return { bundle: join(folder, 'dist/operator.js'), crds: join(folder, 'crds') };
}
