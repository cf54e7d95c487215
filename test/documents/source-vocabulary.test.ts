import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { expect, test } from '@jest/globals';

import { avoidedIn, sourceWords } from './vocabulary.ts';

const root = join(import.meta.dirname, '../..');

/** Released fields, log keys and reasons, the floor function, and messages that tell the user to ask an administrator. */
const publicNames = /\.(answer|wanted)\b|\b(answer|asked|wanted):|StoreAnswerInvalid|NotAsked|floor\(|'Ask /g;

/** The first string argument of a test, a suite, a scenario or the function that `each` returns. */
const titlePattern =
  /(?:\b(?:test|it|describe|scenario)|[\])]\))\(\s*(?:'[\w ]{1,4}',\s*)?(['"`])((?:\\.|(?!\1).)*)\1\s*,/g;

function titlesIn(source: string): string {
  return [...source.matchAll(titlePattern)]
    .map((match) => match[2])
    .join('\n')
    .replaceAll(/\$\w+/g, '');
}

function wordsIn(source: string): string {
  return source
    .replaceAll(publicNames, '')
    .replaceAll(/([a-z])([A-Z])/g, '$1 $2')
    .replaceAll('_', ' ');
}

test.each([
  ['names, comments and messages in src', 'src/**/*.ts', wordsIn],
  ['test titles', 'test/**/*.ts', titlesIn],
])('standard terms are used in %s', (_, pattern, textOf) => {
  const files = globSync(pattern, { cwd: root }).filter((path) => !path.endsWith('vocabulary.test.ts'));
  const texts = files.map((path) => [path, textOf(readFileSync(join(root, path), 'utf8'))] as const);
  expect(texts.filter(([, text]) => text !== '').length).toBeGreaterThan(200);
  expect(texts.flatMap(([path, text]) => avoidedIn(text, sourceWords).map((each) => `${path}: ${each}`))).toEqual([]);
});

test('an avoided word is found inside a name', () => {
  expect(avoidedIn(wordsIn('const podsToAsk = Math.floor(task);'), sourceWords)).toEqual([
    '"Ask": write query, or request',
  ]);
});

test.each([
  "test('the title', () => {});",
  "test.each([['row', 1]])('the title', () => {});",
  "scenario('19b', 'the title', {}, run);",
])('the title is found in %s', (source) => {
  expect(titlesIn(source)).toBe('the title');
});
