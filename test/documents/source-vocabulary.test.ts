import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { expect, test } from '@jest/globals';

import { avoidedIn, sourceWords } from './vocabulary.ts';

const root = join(import.meta.dirname, '../..');

/** Their names, comments and strings are checked like those of `src`. */
const checkedFolders = ['bench', 'scripts', 'test'];

/** Released fields, log keys and reasons, the floor function, and messages that tell the user to ask an administrator. */
const publicNames = /\.(answer|wanted)\b|\b(answer|asked|wanted):|StoreAnswerInvalid|NotAsked|floor\(|'Ask /g;

/** The CEL variable and audit text of the released scale-down guard. */
const policyNames = /variables\.floor|'floor'|', floor '/g;

/** A field of the recordings. */
const publicNamesInTests = /\basked\?:/g;

/** A field of the NATS API, the former variable of the scenario selection, and arcd's log phase. */
const testBedNames = /ack_floor|['`]STORIES['`]|(['"`]|"\w )answered|[.\t]Answered|\/\/ Answered/g;

/** A field of Go's DNS package, and the timeout message in the simulation's golden files. */
const simulationAndDnsNames = /response\.Answers|: 'no answer'/g;

/** Store tests cite recordings by name, such as `20-noquorum-A, listAfterAnswer`, in strings and patterns. */
const recordingNames = /(?<=['`/])\^?\d\d[a-z]?-[^'`/\n]*|\w+__[\w-]+/g;

/** These files quote the avoided words, or released make targets. */
const listsOfOldWords = ['**/*vocabulary*.ts', '**/makefile.test.ts'];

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
    .replaceAll(policyNames, '')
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

test.each(checkedFolders)('standard terms are used in %s', (folder) => {
  const files = globSync(`${folder}/**/*.{ts,go,sh,md}`, { cwd: root, exclude: listsOfOldWords });
  const found = files.flatMap((path) => {
    const exempt = [publicNamesInTests, testBedNames, simulationAndDnsNames];
    if (path.startsWith('test/stores/')) exempt.push(recordingNames);
    const source = `${path}\n${readFileSync(join(root, path), 'utf8')}`;
    const text = exempt.reduce((rest, names) => rest.replaceAll(names, ''), source);
    return avoidedIn(wordsIn(text), sourceWords).map((each) => `${path}: ${each}`);
  });
  expect(files).not.toEqual([]);
  expect(found).toEqual([]);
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
