import { describe, expect, test } from '@jest/globals';
import { readFileSync } from 'node:fs';

import { core } from '../../scripts/lanes/core.ts';
import { notRunBy, scenarioGroupsNotRunBy, scenariosOfNoStore, testFiles } from '../../scripts/lanes/coverage.ts';
import { extended } from '../../scripts/lanes/extended.ts';
import { requiredParts } from '../../scripts/lanes/gate.ts';
import { parts, selectParts } from '../../scripts/lanes/long.ts';
import { optionalParts } from '../../scripts/lanes/optional.ts';
import { selectSteps } from '../../scripts/lanes/select-steps.ts';
import { schedule } from '../../scripts/steps/schedule.ts';
import type { Step } from '../../scripts/steps/step.ts';
import { prebuiltReleases } from '../testbed/control-plane/versions.ts';

const names = (list: readonly { readonly name: string }[]): readonly string[] => list.map(({ name }) => name);
const long = parts.flatMap(({ steps }) => steps);
const gate = requiredParts.flatMap(({ steps }) => steps);
const all = [...core, ...extended(true), ...long];

test.each([
  ['core', core],
  ['extended', extended(true)],
  ['extended without a container engine', extended(false)],
  ['gate', gate],
  ['optional', optionalParts.flatMap(({ steps }) => steps)],
])('every step of the lane "%s" has its own name and can start', async (_, steps: readonly Step[]) => {
  const started = await schedule(steps, { cpuBound: 1, real: 1 }, ({ name }) => Promise.resolve(name));
  expect(new Set(started).size).toBe(steps.length);
});

test('the core lane starts no real server, and the extended lane only a prebuilt Kubernetes', () => {
  expect(core.filter(({ real }) => real)).toEqual([]);
  const versions = extended(true).flatMap(({ real, env }) => (real ? [env?.['KUBERNETES']] : []));
  expect(new Set(versions)).toEqual(new Set(['oldest', Object.keys(prebuiltReleases).at(-1)]));
});

test('a merge requires every unit test, and the gate runs in isolation those that share a sandbox', () => {
  const units = testFiles().filter((file) => /^test\/(?!e2e).*\.test\.ts$/.test(file));
  expect(notRunBy([...core, ...extended(true)], units)).toEqual([]);
  expect(notRunBy(gate, units)).toEqual(notRunBy(core, units));
});

describe('the check that every test is in a lane', () => {
  test.each([
    ['^end-to-end tests: plugin', 'test/e2e/plugin.test.ts'],
    ['^unit tests: slow', 'test/steps/lanes.test.ts'],
    ['^unit tests: (membership|each)|^branch', 'test/membership/decide.test.ts'],
    ['^container tests', 'test/e2e/container/container.test.ts'],
    ['alert', 'test/alerts/rules.check.ts'],
    ['^minSafeReplicas', 'test/simulation/exhaustive/min-safe-replicas.ts'],
    ['^tests of arcd', 'test/testbed/arcd/api_test.go'],
    ['^real nodes: scenarios', 'test/cluster/cluster.scenarios.ts'],
  ])('without the step %s, reports %s', (step, file) => {
    const others = all.filter(({ name }) => !new RegExp(step).test(name));
    expect(notRunBy(all, [file])).toEqual([]);
    expect(notRunBy(others, testFiles())).toContain(file);
  });

  test('reports scenario groups that no step enables', () => {
    const others = all.filter(({ name }) => !/^(vault 2\S+|rqlite|arc): all/.test(name));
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
    'test bed binaries',
    'bundle',
    'image: reproducible build',
    'container tests',
  ]);
  expect(() => selectSteps(both, 'no such step')).toThrow('No step matches');
});

test('CONTRIBUTING.md says when to run each part outside the gate', () => {
  const page = readFileSync('CONTRIBUTING.md', 'utf8');
  expect(names(optionalParts).filter((name) => !page.includes(`\n| \`${name}\` |`))).toEqual([]);
});

test('the gate starts with the deterministic searches, and has no search that depends on chance', () => {
  expect(requiredParts.findLastIndex(({ steps }) => steps.every(({ real }) => !real))).toBe(0);
  expect(selectParts('required')).toEqual(requiredParts);
  const words = requiredParts.flatMap(({ steps }) => steps.flatMap(({ args }) => args));
  expect(words.filter((word) => /today|twins\/|nats-search/.test(word))).toEqual([]);
});

test('PART=bed and the parts of the simulation together select every part once', () => {
  expect(names(['bed', 'search', 'daily-seeds', 'exhaustive', 'planted'].flatMap(selectParts)).toSorted()).toEqual(
    names(parts).toSorted(),
  );
  expect(() => selectParts('none')).toThrow('PART must be');
});
