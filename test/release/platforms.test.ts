import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { parse } from 'yaml';

import { krewManifest } from '../../scripts/release/krew.ts';
import { platforms, pluginFiles } from '../../scripts/release/platforms.ts';
import { copyPlugins } from '../../scripts/release/plugin.ts';

let folder: string;
let target: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'plugins-'));
  target = join(folder, 'release');
  mkdirSync(target);
  for (const name of platforms.flatMap((platform) => Object.values(pluginFiles('1.2.3', platform))))
    writeFileSync(join(folder, name), name);
});
afterEach(() => rmSync(folder, { recursive: true }));

test('the krew manifest has the archive of every platform', () => {
  const text = krewManifest(copyPlugins(folder, target, '1.2.3'), '1.2.3', 'https://example.com/operator');
  const { spec } = parse(text) as { spec: { platforms: object[] } };
  expect(spec.platforms).toHaveLength(platforms.length);
  expect(text).not.toContain('darwin-amd64');
  expect(spec.platforms).toContainEqual({
    selector: { matchLabels: { os: 'windows', arch: 'amd64' } },
    uri: 'https://example.com/operator/releases/download/v1.2.3/kubectl-raft-1.2.3-windows-amd64.tar.gz',
    sha256: createHash('sha256').update('kubectl-raft-1.2.3-windows-amd64.tar.gz').digest('hex'),
    bin: 'kubectl-raft.exe',
  });
});

test.each(['tar.gz', 'sbom.json'])('a release is refused if a platform has no %s file', (extension) => {
  rmSync(join(folder, `kubectl-raft-1.2.3-darwin-arm64.${extension}`));
  expect(() => copyPlugins(folder, target, '1.2.3')).toThrow(`darwin-arm64.${extension}`);
});

test('every platform has a runner', () => {
  const { jobs } = parse(readFileSync('.github/workflows/plugin.yml', 'utf8')) as {
    jobs: { archive: { strategy: { matrix: { include: { platform: string }[] } } } };
  };
  expect(jobs.archive.strategy.matrix.include.map(({ platform }) => platform)).toEqual(
    platforms.map(({ os, arch }) => `${os}-${arch}`),
  );
});

test('`make plugin` installs Node.js on every platform but Windows', () => {
  const { packages } = JSON.parse(readFileSync('package-lock.json', 'utf8')) as {
    packages: Record<string, { bin?: { node?: string }; os?: string; cpu?: string; integrity?: string }>;
  };
  // `npm ci` links only the commands that the lock lists.
  const installed = Object.values(packages)
    .filter(({ bin, integrity }) => bin?.node !== undefined && integrity !== undefined)
    .map(({ os, cpu }) => `${String(os)}-${String(cpu).replace('x64', 'amd64')}`);
  const needed = platforms.filter(({ os }) => os !== 'windows').map(({ os, arch }) => `${os}-${arch}`);
  expect(installed).toEqual(expect.arrayContaining(needed));
});
