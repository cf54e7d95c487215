/** Wording is free: the operator and the plugin decide the same with nonsense in place of every sentence. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';

import { afterAll, expect, test } from '@jest/globals';

import { addTests, rewordedCheckout } from './checkouts.ts';
import { operatorDecisions, pluginDecisions } from './decisions.ts';
import * as operator from './incidents.ts';
import { reworded } from './nonsense.ts';
import * as plugin from './plugin.ts';

const checkout = rewordedCheckout();
afterAll(() => rmSync(checkout, { recursive: true }));
addTests(checkout, 'advice', 'cli', 'controller', 'e2e/manifests', 'kube', 'ports', 'telemetry');
const rewordedOperator = (await import(join(checkout, 'test/advice/incidents.ts'))) as typeof operator;
const rewordedPlugin = (await import(join(checkout, 'test/advice/plugin.ts'))) as typeof plugin;

test.each(Object.keys(operator.incidents))('the wording decides nothing if %s', async (incident) => {
  const [objects, others] = [await operator.objectsAfter(incident), await rewordedOperator.objectsAfter(incident)];
  expect(operatorDecisions(others)).toEqual(operatorDecisions(objects));
  const [output, other] = [await plugin.statusOfRaftCluster(objects), await rewordedPlugin.statusOfRaftCluster(others)];
  expect(other.screen).not.toBe(output.screen);
  expect(pluginDecisions(other)).toEqual(pluginDecisions(output));
});

test.each(Object.keys(plugin.directIncidents))('the wording decides nothing if %s', async (incident) => {
  const [output, other] = [
    await plugin.statusOfStatefulSet(incident),
    await rewordedPlugin.statusOfStatefulSet(incident),
  ];
  expect(other.screen).not.toBe(output.screen);
  expect(pluginDecisions(other)).toEqual(pluginDecisions(output));
});

test('sentences become nonsense, and values, flags and fields stay', () => {
  const source = "['not live', `Pod ${pod} is down.\\n`, 'Pass --all or set spec.admin first.']";
  expect(reworded('src/a.ts', source)).toMatch(
    /^\['not live', `(?!Pod)\w{3} \$\{pod\} \w\w (?!down)\w{4}\.\\n`, '(?!Pass)\w{4} --all \w\w \w{3} spec\.admin \w{5}\.'\]$/,
  );
});

test('a search for one of our sentences no longer finds it, but a driver still knows the words of its store', () => {
  const search = "text.includes('has no leader')";
  const [sentence, searched] = reworded('src/cli/a.ts', `'has no leader';${search}`).match(/'.*?'/g) ?? [];
  expect(searched).not.toBe(sentence);
  expect(reworded('src/stores/a.ts', search)).toBe(search);
});

test("a driver's table keeps the store's error as its key, and our remedy becomes nonsense", () => {
  const table = "[['etcdserver: user name is empty', 'Set a user name']]";
  expect(reworded('src/stores/a.ts', table)).toMatch(/^\[\['etcdserver: user name is empty', '(?!Set)/);
  expect(reworded('src/kube/a.ts', table)).not.toContain('user name is empty');
});
