import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { expect, test } from '@jest/globals';

import { glossary } from '../../src/api/advice/glossary.ts';
import { helpText } from '../../src/options.ts';
import { metricCatalogue } from '../../src/telemetry/metric-catalogue.ts';
import { avoidedIn } from './vocabulary.ts';

const root = join(import.meta.dirname, '../..');

function read(pattern: string): string {
  return globSync(pattern, { cwd: root })
    .map((path) => readFileSync(join(root, path), 'utf8'))
    .join('\n');
}

test.each([
  ['the CRD', () => read('crds/raftclusters.yaml')],
  ['the glossary', () => JSON.stringify(glossary)],
  ['the metrics', () => JSON.stringify(metricCatalogue)],
  ['the flags', helpText],
  ['the manifests, alerts and dashboard', () => read('config/*/*.{yaml,json}')],
  ['the chart values and notes', () => read('charts/*/{values.yaml,templates/NOTES.txt}')],
  ['the recorded status messages', () => read('test/{e2e,cluster}/golden/*.txt').replaceAll(/^#.*$/gm, '')],
])('standard terms are used in %s', (_, textOf) => {
  const text = textOf();
  expect(text).not.toBe('');
  expect(avoidedIn(text)).toEqual([]);
});

test('an avoided phrase is found across the lines of a comment', () => {
  expect(avoidedIn('# Gone for\n  # good')).toEqual(['"Gone for good": write dead, or permanently gone']);
});
