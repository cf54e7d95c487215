/** Finds tests that no lane runs. */
import { globSync, readFileSync } from 'node:fs';
import { matchesGlob, resolve } from 'node:path';

import { storeNames, stores } from '../../test/e2e/stores.ts';
import { filesOf } from '../../test/jest/groups.ts';
import type { Step } from '../steps/step.ts';
import { storeStep } from '../store-runs.ts';

/** Entry points under `test/` that are tools, child processes or only compiled, not tests. */
const notTests = [
  'test/cluster/main.ts',
  'test/demo/quickstart.ts',
  'test/demo/picture/{main,tour}.ts',
  'test/kube/models.types.ts',
  'test/membership/checks/removal-context.types.ts',
  'test/page/picture.ts',
  'test/simulation/*/{replay,worker}.ts',
  'test/simulation/conformance/real-run.ts',
  'test/testbed/{vault/sidecar,weaviate/pod}.ts',
];

/** Each of its cases belongs to one store, whose step runs it. */
const chartTests = 'test/e2e/charts.test.ts';

interface JestProject {
  readonly displayName: string;
  readonly testMatch: readonly string[];
  readonly testPathIgnorePatterns?: readonly string[];
}

const jestProjects = (JSON.parse(readFileSync('jest.config.json', 'utf8')) as { projects: JestProject[] }).projects;

/**
 * Every Jest file, check, test program and Go test. The programs are taken from knip's entry points, which are complete:
 * knip rejects a file that is neither imported nor listed there.
 */
export function testFiles(): readonly string[] {
  const { entry } = JSON.parse(readFileSync('knip.json', 'utf8')) as { entry: string[] };
  const patterns = [
    ...entry.filter((pattern) => pattern.startsWith('test/')),
    '{bench,scripts,src,test}/**/{*.test.ts,*.check.ts,*_test.go}',
  ];
  return globSync(patterns, { exclude: notTests }).toSorted();
}

/** The files that none of the steps runs in full. */
export function notRunBy(steps: readonly Step[], files: readonly string[]): readonly string[] {
  const shared = new Set(steps.flatMap(({ env }) => (env?.['GROUP'] ? filesOf(env['GROUP']) : [])));
  return files.filter((file) => !shared.has(file) && !steps.some((step) => runs(step, file)));
}

/** The groups of end-to-end scenarios that a plain run of `e2e.test.ts` leaves out, and that none of the steps enables. */
export function scenarioGroupsNotRunBy(steps: readonly Step[]): readonly string[] {
  const runsAll = steps.some((step) => step.env?.['SCENARIOS'] === 'all' && runs(step, 'test/e2e/e2e.test.ts'));
  const missingStores = storeNames
    .filter((name) => stores[name].server !== 'emulated' || stores[name].scenarios.full !== undefined)
    .filter((store) => {
      const newest = storeStep({ store, version: stores[store].versions.at(-1) });
      return !steps.some(({ name }) => name === newest.name);
    });
  return [...(runsAll ? [] : ['make e2e']), ...missingStores.map((name) => `make e2e STORE=${name}`)];
}

/** The scenarios in the source text of `test/e2e/scenarios/catalog.ts` that no row of the store table names. */
export function scenariosOfNoStore(catalog: string): readonly string[] {
  const sets = Object.values(stores).flatMap((row) => [
    row.scenarios,
    row.defaultVersionScenarios ?? {},
    row.older?.scenarios ?? {},
  ]);
  const named = new Set<string>(sets.flatMap(({ basic = [], full = [] }) => [basic, full].flat(2)));
  return [...catalog.matchAll(/^export \{(.*?)\}/gms)]
    .flatMap(([, names = '']) => names.match(/\w+(?=\s*(?:,|$))/g) ?? [])
    .filter((name) => !named.has(name));
}

function runs({ command, args, env, folder = '.' }: Step, file: string): boolean {
  switch (command) {
    case 'node':
      return (
        args[0] === file || (args[0] === 'test/cluster/e2e.ts' && matchesGlob(file, 'test/cluster/*.scenarios.ts'))
      );
    case 'go':
      return args[0] === 'test' && args.includes('./...') && matchesGlob(file, `${folder}/**/*_test.go`);
    case 'jest':
      return jestRuns(args, file) || (file === chartTests && env?.['SCENARIOS'] === 'every store');
    default:
      return false;
  }
}

function jestRuns(args: readonly string[], file: string): boolean {
  const option = (name: string): string | undefined => (args.includes(name) ? args[args.indexOf(name) + 1] : undefined);
  const relative = (pattern: string): string => pattern.replace('<rootDir>/', '');
  const project = jestProjects.find(({ displayName }) => displayName === option('--selectProjects'));
  return (
    project !== undefined &&
    option('--testNamePattern') === undefined &&
    project.testMatch.some((pattern) => matchesGlob(file, relative(pattern))) &&
    !project.testPathIgnorePatterns?.some((pattern) => file.startsWith(relative(pattern))) &&
    new RegExp(option('--testPathPatterns') ?? '').test(resolve(file))
  );
}
