import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';

import { PROGRAMS, READY_BINARIES } from './build.ts';
import { selectControlPlane } from './select.ts';

const environment = process.env;
let root: string;
let logged: string[];

const select = (version: string) => selectControlPlane(version, (line) => void logged.push(line));

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'select-'));
  logged = [];
  process.env = { PATH: root, XDG_CACHE_HOME: join(root, 'cache') };
});

afterEach(() => {
  process.env = environment;
  rmSync(root, { recursive: true });
});

function folderWithPrograms(name: string): string {
  const folder = join(root, name);
  mkdirSync(folder);
  for (const program of PROGRAMS) writeFileSync(join(folder, program), '');
  return folder;
}

function installer(name: string, script: string): void {
  const lines = ['#!/bin/sh', 'PATH=/usr/bin:/bin', `echo "$*" >> ${root}/calls`, script];
  writeFileSync(join(root, name), lines.join('\n'), { mode: 0o700 });
}

test('any version comes from the project’s variable, else from KUBEBUILDER_ASSETS', async () => {
  process.env['KUBEBUILDER_ASSETS'] = folderWithPrograms('assets');
  expect(dirname((await select('any')).binaries.kubectl)).toBe(join(root, 'assets'));
  process.env[READY_BINARIES] = folderWithPrograms('ready');
  expect(dirname((await select('any')).binaries.kubectl)).toBe(join(root, 'ready'));
});

test.each(['micromamba', 'conda'])('%s downloads a release once, from conda-forge alone', async (name) => {
  const programs = folderWithPrograms('programs');
  installer(name, `until [ "$1" = --prefix ]; do shift; done; mkdir "$2"; cp -r ${programs} "$2/bin"`);
  const first = await select('oldest');
  expect(await select('1.31')).toEqual({ binaries: first.binaries, minor: '1.31' });
  expect(readdirSync(dirname(first.binaries.kubectl))).toEqual(PROGRAMS);
  expect(readFileSync(join(root, 'calls'), 'utf8')).toMatch(
    /^create .* --override-channels --channel conda-forge --prefix \S+ kubernetes-server=1\.31\.4 .*\n$/,
  );
});

test('without an installer, the oldest version is emulated, and the output says so', async () => {
  process.env[READY_BINARIES] = folderWithPrograms('ready');
  expect(await select('oldest')).toMatchObject({ emulatedVersion: '1.34' });
  expect(logged).toEqual([expect.stringMatching(/1\.31 is skipped: micromamba and conda are not on the PATH/)]);
});

test('a failed download caches nothing, and a version that cannot be emulated fails with the cause', async () => {
  installer('micromamba', 'echo no network >&2; exit 1');
  await expect(select('1.33')).rejects.toThrow(/too old to emulate, and micromamba cannot install .*\(no network\)/);
  expect(readdirSync(join(root, 'cache/raftcluster-operator'))).toEqual([]);
});
