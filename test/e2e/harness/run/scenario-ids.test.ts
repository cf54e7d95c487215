import { expect, test } from '@jest/globals';
import { globSync } from 'node:fs';
import { join } from 'node:path';

import * as catalog from '../../scenarios/catalog.ts';
import { stores } from '../../stores.ts';
import type { Scenario } from '../scenario.ts';

const files = globSync(join(import.meta.dirname, '../../{scenarios,errors,disruption}/*.ts'));
const modules = await Promise.all(files.map(async (file) => (await import(file)) as Record<string, unknown>));

/** Every scenario, whichever of them this run selects. */
const scenarios = [...new Set(modules.flatMap((module) => Object.values(module).filter(isScenario)))];

test('no two scenarios have the same number', () => {
  const numbers = scenarios.flatMap(({ title }) => /^\d\w*(?=:)/.exec(title) ?? []);
  expect(numbers).toContain('19e');
  expect(duplicatesIn(numbers)).toEqual([]);
});

test('no two scenarios share the ID of their snapshots', () => {
  // A scenario takes snapshots only on Arc. On other stores, a word before the colon names a group.
  const onOtherStores = new Set<Scenario>(Object.values(catalog));
  const ids = scenarios
    .filter((scenario) => scenario.skipsSnapshots !== true && !onOtherStores.has(scenario))
    .map(({ title }) => title.split(':')[0] ?? title);
  expect(ids).toContain('upgrade');
  expect(duplicatesIn(ids)).toEqual([]);
});

test('no two scenarios have the same title', () => {
  expect(duplicatesIn(scenarios.map(({ title }) => title))).toEqual([]);
});

test('a store lists each scenario at most once, and every scenario of the catalog has a store', () => {
  const listed = Object.values(stores).map(({ scenarios: sets, defaultVersionScenarios = {} }) =>
    [sets, defaultVersionScenarios].flatMap(({ basic = [], full = [] }) => [basic, full].flat(2)),
  );
  expect(listed.flatMap(duplicatesIn)).toEqual([]);
  const onOlderVersions = Object.values(stores).flatMap(({ older }) => {
    const { basic = [], full = [] } = older?.scenarios ?? {};
    return [basic, full].flat(2);
  });
  expect(new Set([...listed.flat(), ...onOlderVersions])).toEqual(new Set(Object.keys(catalog)));
});

function isScenario(value: unknown): value is Scenario {
  return typeof value === 'object' && value !== null && 'title' in value && 'run' in value;
}

function duplicatesIn(values: readonly string[]): readonly string[] {
  return values.filter((value, index) => values.indexOf(value) !== index);
}
