import { expect, test } from '@jest/globals';
import { execFileSync } from 'node:child_process';

/** Variables of an enclosing make, such as ONLY, are left out. */
function make(...args: readonly string[]): string {
  return execFileSync('make', args, { env: { PATH: process.env['PATH'] }, encoding: 'utf8', stdio: 'pipe' });
}

const dryRun = (line: string): string => make('--dry-run', ...line.split(' '));
const listed = (help: string): readonly string[] =>
  [...help.matchAll(/^ {2}make (\S+)/gm)].map(([, name = '']) => name);

const commands = {
  bench: 'bench/footprint.ts',
  'bench-plugin': 'bench/plugin.ts',
  'bench-scale': 'bench/scale/main.ts 1',
  build: 'scripts/install.sh',
  check: 'scripts/check.ts',
  clean: 'rm -rf dist',
  cluster: 'test/cluster/main.ts',
  conformance: 'conformance/main.ts',
  contract: 'arc/contract/contract.check.ts',
  'contract-etcd': 'etcd/contract/contract.check.ts',
  dashboard: 'test/dashboard/main.ts',
  demo: 'test/demo/main.ts',
  e2e: '--selectProjects e2e',
  'e2e STORE=etcd': 'scripts/e2e-stores.ts etcd',
  'e2e STORE=vault VERSION=2.0.1': 'scripts/e2e-stores.ts vault 2.0.1',
  'e2e-cluster': 'test/cluster/e2e.ts',
  'e2e-container': '--selectProjects container',
  'e2e-etcd ETCD=3.5': 'scripts/e2e-stores.ts etcd 3.5',
  'e2e-openbao': 'scripts/e2e-stores.ts openbao',
  'e2e-rqlite': 'scripts/e2e-stores.ts rqlite',
  'e2e-vault': 'scripts/e2e-stores.ts vault',
  'e2e-versions KUBERNETES=1.36': 'scripts/e2e-versions.ts 1.36',
  'e2e-weaviate': 'scripts/e2e-stores.ts weaviate',
  exhaustive: 'exhaustive/main.ts',
  'fixtures-compare STORE=rqlite': 'rqlite/fixtures/compare.ts',
  format: 'oxfmt',
  generate: 'scripts/generate.ts',
  golden: 'golden/main.ts',
  image: 'scripts/image/main.ts',
  install: 'scripts/install.sh',
  'page-picture': 'test/page/picture.ts',
  picture: 'test/demo/picture/main.ts',
  planted: 'planted/main.ts',
  plugin: 'scripts/build-plugin.ts --executable',
  'publish TAG=v1': "publish.sh 'v1'",
  release: 'scripts/release/main.ts',
  simulate: '--seeds=5000',
  soak: '--seeds=1000000',
  'test STEP=demo': "scripts/test.ts 'demo'",
  'test-extended': 'scripts/test.ts --extended',
  'test-list': 'scripts/list-lanes.ts',
  'test-long PART=bed': "scripts/test-long.ts 'bed'",
  'test-times': '-times.txt',
  told: 'golden/main.ts',
  'unit ONLY=quorum': '--testPathPatterns "quorum" --selectProjects unit',
};

test.each(Object.entries(commands))('make %s runs %s', (line, command) => {
  expect(dryRun(line)).toContain(command);
});

test('make e2e rejects a version without a store', () => {
  expect(() => dryRun('e2e VERSION=3.5')).toThrow('VERSION needs STORE');
});

test('make help lists the main targets in groups, and ALL=1 lists the rest too', () => {
  const help = make('help');
  expect(help).toMatch(/^Test a change\n {2}make check /m);
  expect(listed(help).length).toBeLessThanOrEqual(16);
  const targets = new Set(Object.keys(commands).map((line) => line.split(' ')[0]));
  expect(new Set(listed(make('help', 'ALL=1')))).toEqual(targets);
});
