import { describe, expect, test } from '@jest/globals';

import { core } from '../../scripts/lanes/core.ts';
import { notRunBy, scenarioGroupsNotRunBy, scenariosOfNoStore, testFiles } from '../../scripts/lanes/coverage.ts';
import { extended } from '../../scripts/lanes/extended.ts';
import { parts, requiredParts, selectParts } from '../../scripts/lanes/long.ts';
import { selectSteps } from '../../scripts/lanes/select-steps.ts';
import { schedule } from '../../scripts/steps/schedule.ts';
import type { Step } from '../../scripts/steps/step.ts';

const names = (list: readonly { readonly name: string }[]): readonly string[] => list.map(({ name }) => name);
const long = parts.flatMap(({ steps }) => steps);
const all = [...core, ...extended(true), ...long];

test.each([
  ['core', core],
  ['extended', extended(true)],
  ['extended without a container engine', extended(false)],
  ['long', long],
])('every step of the lane "%s" has its own name and can start', async (_, steps: readonly Step[]) => {
  const started = await schedule(steps, { cpuBound: 1, real: 1 }, ({ name }) => Promise.resolve(name));
  expect(new Set(started).size).toBe(steps.length);
});

test('the core lane needs only the oldest Kubernetes', () => {
  expect(new Set(core.filter(({ real }) => real).map(({ env }) => env?.['KUBERNETES']))).toEqual(new Set(['oldest']));
});

describe('the check that every test is in a lane', () => {
  test.each([
    ['^end-to-end tests: plugin', 'test/e2e/plugin.test.ts'],
    ['^unit tests: all others', 'test/steps/lanes.test.ts'],
    ['^unit tests: membership', 'test/membership/decide.test.ts'],
    ['^container tests', 'test/e2e/container/container.test.ts'],
    ['^alerts', 'test/alerts/rules.check.ts'],
    ['^minSafeReplicas', 'test/simulation/exhaustive/min-safe-replicas.ts'],
    ['^tests of arcd', 'test/testbed/arcd/api_test.go'],
    ['^real nodes: scenarios', 'test/cluster/cluster.scenarios.ts'],
  ])('without the step %s, reports %s', (step, file) => {
    const others = all.filter(({ name }) => !new RegExp(step).test(name));
    expect(notRunBy(all, [file])).toEqual([]);
    expect(notRunBy(others, testFiles())).toContain(file);
  });

  test('reports scenario groups that no step enables', () => {
    const others = all.filter(({ name }) => !/^(vault|rqlite): |all scenarios$/.test(name));
    expect(scenarioGroupsNotRunBy(all)).toEqual([]);
    expect(scenarioGroupsNotRunBy(others)).toEqual(['make e2e', 'make e2e STORE=rqlite', 'make e2e STORE=vault']);
  });

  test('reports a scenario in the catalog that no store runs', () => {
    const catalog = "export { quorumLost, forgotten } from './a.ts';\nexport {\n  other as planned,\n} from './b.ts';";
    expect(scenariosOfNoStore(catalog)).toEqual(['forgotten']);
  });

  test('reports new files in places where no step looks', () => {
    const files = ['test/e2e/guard/new.test.ts', 'src/new.test.ts', 'test/testbed/etcd/new_test.go'];
    expect(notRunBy(all, files)).toEqual(files);
  });
});

test('STEP selects from both lanes, with dependencies, and each step once', () => {
  const both = [...core, ...extended(true)];
  expect(names(selectSteps(both, '^container'))).toEqual([
    'bundle',
    'test bed binaries, with the newest Kubernetes',
    'image: reproducible build',
    'container tests',
  ]);
  expect(() => selectSteps(both, 'no such step')).toThrow('No step matches');
});

test('a release requires every part but the random searches on real servers and the daily seeds', () => {
  expect(names(parts.filter((part) => !requiredParts.includes(part)))).toEqual(['nats-search', 'twins', 'daily-seeds']);
  expect(selectParts('required')).toEqual(requiredParts);
  const words = requiredParts.flatMap(({ steps }) => steps.flatMap(({ args }) => args));
  expect(words.filter((word) => /today|twins|nats-search/.test(word))).toEqual([]);
});

test('PART=bed and the parts of the simulation together select every part once', () => {
  expect(names(['bed', 'search', 'daily-seeds', 'exhaustive', 'planted'].flatMap(selectParts))).toEqual(names(parts));
  expect(() => selectParts('none')).toThrow('PART must be');
});
