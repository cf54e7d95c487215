/** Other versions of the product, in temporary folders that use the packages installed here. */
import { execFileSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';

import { reworded } from './nonsense.ts';
import { builders } from './source-rules.ts';

const root = join(import.meta.dirname, '../..');

/** Helpers of `plugin.ts` that are one folder higher up to version 0.4.0. */
const movedHelpers = ['test/cli/fakes/fake-cluster.ts', 'test/cli/report/screen.ts'];

/** A copy of the product with nonsense in place of every sentence of `src`. The caller deletes it. */
export function rewordedCheckout(): string {
  const folder = emptyCheckout();
  for (const part of ['src', 'scripts', 'config', 'crds', 'package.json', 'package-lock.json'])
    cpSync(join(root, part), join(folder, part), { recursive: true });
  for (const path of globSync('src/**/*.ts', { cwd: folder, exclude: [builders] }))
    writeFileSync(join(folder, path), reworded(path, readFileSync(join(folder, path), 'utf8')));
  return folder;
}

/** The source and the tests of `commit`. The caller deletes them. */
export function releasedCheckout(commit: string): string {
  const folder = emptyCheckout();
  const archive = join(folder, 'source.tar');
  execFileSync('git', ['archive', '--output', archive, commit, 'src', 'test', 'package.json'], { cwd: root });
  execFileSync('tar', ['-xf', archive, '-C', folder]);
  for (const path of movedHelpers.map((helper) => join(folder, helper)).filter((each) => !existsSync(each))) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, `export * from '../${basename(path)}';\n`);
  }
  return folder;
}

/** Copies these folders of `test` into a checkout, so that they run against its source. */
export function addTests(checkout: string, ...folders: readonly string[]): void {
  for (const folder of folders) cpSync(join(root, 'test', folder), join(checkout, 'test', folder), { recursive: true });
}

function emptyCheckout(): string {
  const folder = mkdtempSync(join(tmpdir(), 'checkout-'));
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  return folder;
}
