/** Checks the GitHub workflows with actionlint: a prebuilt one if available, else the one that `.github/actionlint` builds. */
import { spawnSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fromCondaForge } from '../test/testbed/build/conda-forge.ts';

const module = join(import.meta.dirname, '../.github/actionlint');
const version = /rhysd\/actionlint v(\S+)/.exec(readFileSync(join(module, 'go.mod'), 'utf8'))?.[1];
const prebuilt = await fromCondaForge(
  { title: `actionlint ${version}`, packages: [`actionlint=${version}`], programs: ['actionlint'] },
  console.log,
);
if ('missing' in prebuilt) console.log(`building actionlint from source: ${prebuilt.missing}`);
const [file, ...before]: readonly [string, ...string[]] =
  'folder' in prebuilt ? [join(prebuilt.folder, 'actionlint')] : ['go', 'tool', 'actionlint'];
const args = [...before, '-shellcheck=', '-pyflakes=', ...globSync('../workflows/*.yml', { cwd: module })];
process.exitCode = spawnSync(file, args, { cwd: module, stdio: 'inherit' }).status ?? 1;
