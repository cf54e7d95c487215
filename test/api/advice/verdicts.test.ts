import { globSync, readFileSync } from 'node:fs';

import { expect, test } from '@jest/globals';

const sources = globSync('src/**/*.ts').map((path) => ({ path, source: readFileSync(path, 'utf8') }));

function filesWith(...patterns: readonly RegExp[]): readonly string[] {
  return sources.filter(({ source }) => patterns.every((pattern) => pattern.test(source))).map(({ path }) => path);
}

// A verdict takes a type assertion, which the linter refuses unless a comment allows it.
test('only the stop rule makes a verdict', () =>
  expect(filesWith(/\b(?:StopVerdict|stoppingStep)\b/, /no-unsafe-|@ts-/)).toEqual([
    'src/membership/diagnose/pods/stop-verdict.ts',
  ]));

test('no step is written out by hand, which would need no verdict', () =>
  expect(filesWith(/\bpart: 'step',/).filter((path) => !path.startsWith('src/api/advice/'))).toEqual([]));
