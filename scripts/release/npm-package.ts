import { execFileSync } from 'node:child_process';
import { cpSync, globSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { withLinks } from '../bundle/links.ts';
import { withAbsoluteLinks } from './markdown-links.ts';

interface Manifest extends Readonly<Record<string, unknown>> {
  readonly version: string;
  readonly files: readonly string[];
}

/**
 * Packs the npm package into `target` and returns its path. The file is renamed, because npm's default name is the same
 * as the chart's. Build scripts are dropped from package.json, or npm would warn users about scripts that never run.
 * Dependencies are dropped because the bundle contains them.
 */
export function packNpm(target: string, filesUrl?: string): string {
  const {
    scripts: _,
    dependencies: __,
    devDependencies: ___,
    ...manifest
  } = JSON.parse(readFileSync('package.json', 'utf8')) as Manifest;
  // A copy is packed, because npm 10 runs `prepare` despite --ignore-scripts, and prints its output.
  const folder = mkdtempSync(join(tmpdir(), 'raftcluster-operator-package-'));
  try {
    for (const file of ['LICENSE', 'README.md', ...manifest.files])
      cpSync(file, join(folder, file), { recursive: true });
    for (const file of globSync('crds/*.yaml'))
      writeFileSync(join(folder, file), withLinks(readFileSync(file, 'utf8'), filesUrl));
    writeFileSync(join(folder, 'README.md'), withAbsoluteLinks(readFileSync('README.md', 'utf8'), '.', filesUrl));
    writeFileSync(join(folder, 'package.json'), `${JSON.stringify(manifest, undefined, 2)}\n`);
    const packed = execFileSync('npm', ['pack', folder, '--silent', '--pack-destination', target], {
      encoding: 'utf8',
    });
    const path = join(target, `raftcluster-operator-npm-${manifest.version}.tgz`);
    renameSync(join(target, packed.trim()), path);
    return path;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
