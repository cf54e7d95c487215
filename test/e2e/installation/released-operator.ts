import { execFile, spawnSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const root = fileURLToPath(new URL('../../../', import.meta.url));
const run = promisify(execFile);

export interface Release {
  readonly version: '0.1.0' | '0.2.0' | '0.3.0' | '0.4.0';
  /** The last build with that version. */
  readonly commit: string;
}

export const lastRelease: Release = { version: '0.4.0', commit: 'a13cc69a' };

export const releases: readonly Release[] = [
  lastRelease,
  { version: '0.3.0', commit: 'a5916bc6' },
  { version: '0.2.0', commit: '4e1a68d7' },
  { version: '0.1.0', commit: 'af07574c' },
];
/** An earlier build, without the disruption guard and the Kubernetes login. */
export const earlyCommit = '1422023';

/** False in a shallow clone or a source archive. A clone with the early commit has the later ones too. */
export const hasReleasedCommit = spawnSync('git', ['cat-file', '-e', earlyCommit], { cwd: root }).status === 0;

export interface Released {
  readonly bundle: string;
  readonly chart: string;
  readonly config: string;
}

/** Builds the operator of `commit` in `folder`, with the packages that are installed here. */
export async function buildReleased(folder: string, commit: string): Promise<Released> {
  await extract(folder, commit);
  await run(process.execPath, ['scripts/build.ts'], { cwd: folder });
  return {
    bundle: join(folder, 'dist/operator.js'),
    chart: join(folder, 'charts/raftcluster-operator'),
    config: join(folder, 'config'),
  };
}

/** Builds the plugin of `commit` in `folder`, and returns that folder for the PATH. */
export async function installReleasedPlugin(folder: string, commit: string): Promise<string> {
  await extract(folder, commit);
  await run(process.execPath, ['scripts/build-plugin.ts'], { cwd: folder });
  // Node.js would take a copy without the extension for an ES module, because of the package.json beside it.
  symlinkSync(join(folder, 'dist/kubectl-raft.cjs'), join(folder, 'kubectl-raft'));
  return folder;
}

async function extract(folder: string, commit: string): Promise<void> {
  const archive = join(folder, 'source.tar');
  const parts = ['src', 'scripts', 'charts', 'config', 'crds', 'package.json', 'package-lock.json'];
  await run('git', ['archive', '--output', archive, commit, ...parts], { cwd: root });
  await run('tar', ['-xf', archive, '-C', folder]);
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
}
