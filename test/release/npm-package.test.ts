import { expect, test } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const script = join(import.meta.dirname, '../../scripts/release/npm-package.ts');

test('the npm package has only its files, and packing runs no script with any npm', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'npm-package-'));
  const run = (file: string, ...args: readonly string[]) => execFileSync(file, args, { cwd, encoding: 'utf8' }).trim();
  try {
    const manifest = { name: 'example', version: '1.2.3', files: ['crds'] };
    const dropped = { scripts: { prepare: 'exit 1' }, dependencies: { a: '1' }, devDependencies: { b: '1' } };
    writeFileSync(join(cwd, 'package.json'), JSON.stringify({ ...manifest, ...dropped }));
    mkdirSync(join(cwd, 'crds'));
    for (const file of ['LICENSE', 'README.md', 'crds/crd.yaml', 'other']) writeFileSync(join(cwd, file), file);

    const archive = run(process.execPath, '-p', `require(${JSON.stringify(script)}).packNpm('.')`);
    expect(archive).toBe('raftcluster-operator-npm-1.2.3.tgz');
    expect(run('tar', '-tzf', archive).split('\n').toSorted()).toEqual(
      ['LICENSE', 'README.md', 'crds/crd.yaml', 'package.json'].map((file) => `package/${file}`),
    );
    expect(JSON.parse(run('tar', '-xzOf', archive, 'package/package.json'))).toEqual(manifest);
  } finally {
    rmSync(cwd, { recursive: true });
  }
});
