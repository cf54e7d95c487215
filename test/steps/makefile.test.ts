import { expect, test } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';

/** Variables of an enclosing make, such as ONLY, are left out. */
function make(...args: readonly string[]): string {
  return execFileSync('make', args, { env: { PATH: process.env['PATH'] }, encoding: 'utf8', stdio: 'pipe' });
}

const dryRun = (line: string): string => make('--dry-run', ...line.split(' '));
const listed = (help: string): readonly string[] =>
  [...help.matchAll(/^ {2}make (\S+)/gm)].map(([, name = '']) => name);

/** Users and their scripts rely on these names. */
const releasedTargets = `
  bench bench-plugin bench-scale build check clean cluster conformance contract contract-etcd dashboard demo e2e
  e2e-cluster e2e-container e2e-etcd e2e-openbao e2e-rqlite e2e-vault e2e-versions e2e-weaviate exhaustive
  fixtures-compare format generate golden image install page-picture picture planted plugin publish release simulate
  soak test test-extended test-list test-long test-times told unit
`
  .trim()
  .split(/\s+/);

/** These repeat `make golden` and `make e2e STORE=…`. */
const aliases = ['told', 'e2e-etcd', 'e2e-openbao', 'e2e-rqlite', 'e2e-vault', 'e2e-weaviate'];

test('every released target exists, and runs only files that exist', () => {
  const files = make('--dry-run', ...releasedTargets).match(/\b(bench|scripts|test)\/[\w/.-]+\.(ts|sh)\b/g) ?? [];
  expect(files.length).toBeGreaterThan(releasedTargets.length);
  expect(files.filter((file) => !existsSync(file))).toEqual([]);
});

test.each([
  ['e2e STORE=vault VERSION=2.0.1', 'e2e-stores.ts vault 2.0.1'],
  ['e2e-etcd ETCD=3.5', 'e2e-stores.ts etcd 3.5'],
  ['e2e-vault', 'e2e-stores.ts vault'],
  ['e2e-versions KUBERNETES=1.36', 'e2e-versions.ts 1.36'],
  ['fixtures-compare STORE=rqlite', 'rqlite/fixtures/compare.ts'],
  ['publish TAG=v1', "push.sh 'v1'"],
  ['test STEP=demo', "test.ts 'demo'"],
  ['test-long PART=bed', "test-long.ts 'bed'"],
  ['test-release PART=etcd', "test-release.ts 'etcd'"],
  ['unit ONLY=quorum', '--testPathPatterns "quorum"'],
])('make %s passes its variables on', (line, command) => {
  expect(dryRun(line)).toContain(command);
});

test('make test requires neither Go nor Linux', () => {
  expect(dryRun('test').match(/prerequisites\.sh.*/g)).toEqual(['prerequisites.sh node']);
});

test('where the demo cannot run, it names what can', () => {
  const onMac = 'uname() { echo Darwin; }; . scripts/prerequisites.sh';
  const args = /prerequisites\.sh (.* linux)/.exec(dryRun('demo'))?.[1]?.split(' ') ?? [];
  expect(() => execFileSync('sh', ['-c', onMac, 'sh', ...args], { stdio: 'pipe' })).toThrow(
    /Linux is required.*`make test`/s,
  );
});

test('make e2e rejects a version without a store', () => {
  expect(() => dryRun('e2e VERSION=3.5')).toThrow('VERSION needs STORE');
});

test('make help lists the main targets in groups, and ALL=1 lists the rest without the aliases', () => {
  const help = make('help');
  expect(help).toMatch(/^Test a change\n {2}make check /m);
  expect(listed(help).length).toBeLessThanOrEqual(16);
  const all = listed(make('help', 'ALL=1'));
  expect(releasedTargets.filter((name) => !all.includes(name)).toSorted()).toEqual(aliases.toSorted());
});
