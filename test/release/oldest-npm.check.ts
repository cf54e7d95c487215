/**
 * Runs the README's `make plugin` in a copy of the checkout, with the oldest supported npm:
 * `node test/release/oldest-npm.check.ts`. A newer npm on the machine would hide what most users get.
 */
import { equal, match } from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';

import { Lifetime } from '../testbed/lifetime.ts';

const root = join(import.meta.dirname, '../..');
/** The first release of the major version that `scripts/prerequisites.sh` requires. */
const oldestNpm = '10.0.0';

const folder = mkdtempSync(join(tmpdir(), 'raftcluster-oldest-npm-'));
const remove = (): void => rmSync(folder, { recursive: true, force: true });
const lifetime = new Lifetime(async () => remove(), remove);
try {
  check(join(folder, 'checkout'), join(folder, 'npm'));
} finally {
  await lifetime.end();
}

function check(checkout: string, npmFolder: string): void {
  const systemPath = (process.env['PATH'] ?? '').split(delimiter).filter((entry) => !entry.includes('node_modules'));
  const env = { ...process.env, PATH: [join(npmFolder, 'node_modules/.bin'), ...systemPath].join(delimiter) };
  const run = (cwd: string, file: string, ...args: readonly string[]): string =>
    execFileSync(file, args, { cwd, env, encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'], timeout: 600_000 });

  const required = /npm (\d+) or newer/.exec(readFileSync(join(root, 'scripts/prerequisites.sh'), 'utf8'))?.[1];
  equal(oldestNpm, `${required}.0.0`);
  run(folder, 'npm', 'install', `--prefix=${npmFolder}`, '--ignore-scripts', '--no-audit', `npm@${oldestNpm}`);
  equal(run(folder, 'npm', '--version').trim(), oldestNpm);

  const files = run(root, 'git', 'ls-files', '-z', '--cached', '--others', '--exclude-standard').split('\0');
  for (const file of files.filter((name) => name !== '' && existsSync(join(root, name))))
    cpSync(join(root, file), join(checkout, file), { verbatimSymlinks: true });

  run(checkout, 'make', 'plugin');
  match(run(checkout, 'dist/bin/kubectl-raft', 'version', '--client'), /^plugin: \d+\.\d+\.\d+/);
  // Without the link, `make plugin` still passes if the system has Node.js 24.
  match(run(checkout, 'node_modules/.bin/node', '--version'), /^v24\./);

  // A later `npm install` deletes the link again.
  rmSync(join(checkout, 'node_modules/.bin/node'));
  run(checkout, 'make', 'install');
  match(run(checkout, 'node_modules/.bin/node', '--version'), /^v24\./);
}
