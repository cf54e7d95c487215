/** Every kind of step is pasted into a shell as it is printed. `test/e2e/commands.test.ts` gives it to the real kubectl. */
import { afterAll, expect, test } from '@jest/globals';

import { commandLine, restoreCommand } from '../../src/api/advice/command.ts';
import type { Command } from '../../src/api/advice/command.ts';
import { clusterShell, plainShell } from '../../src/api/advice/commands/builder.ts';
import { manualManager } from '../../src/api/manual-change.ts';
import { kinds, samplesOf } from './sample-commands.ts';
import { StubShell } from './stub-shell.ts';

const stubs = new StubShell();
afterAll(() => stubs.remove());

const hostile = ` '"$(echo a)\`echo b\`;*|&>c #\\`;
const inScript = hostile.replaceAll("'", String.raw`'\''`);
const flags = [`--kubeconfig=a${hostile}`, '--context=b c'];

const callsOf = (command: Command, shell = plainShell) => stubs.paste(commandLine(command, shell) ?? '');
const withCommand = kinds.filter((kind) => samplesOf(kind).some((each) => commandLine(each, plainShell) !== undefined));

test('each kind has one builder', () => {
  expect(withCommand.length).toBeGreaterThan(40);
  expect(kinds.filter((kind, index) => kinds.indexOf(kind) !== index)).toEqual([]);
});

test.each(withCommand)('%s has the same arguments with any names, and passes on the cluster flags', (kind) => {
  const expected = samplesOf(kind).flatMap((command) =>
    callsOf(command).map((words) => withFlags(words.map(unquoted))),
  );
  const calls = samplesOf(kind, hostile).flatMap((command) => callsOf(command, clusterShell(flags)));
  expect(calls.map((words) => words.map(withoutHostile)).toSorted(byWords)).toEqual(expected.toSorted(byWords));
  expect(expected).not.toEqual([]);
  expect(expected.filter(setsFieldForFlux)).toEqual([]);
});

test.each(withCommand)('no name in a status becomes a flag of %s', (kind) => {
  const valid = { ...samplesOf(kind)[0], kind };
  const lists = ['pods', 'pvcs', 'overrides', 'values'].flatMap((name) =>
    [1, 2, 3].map((length) => ({ [name]: Array.from({ length }, () => '--all') })),
  );
  const lines = [...lists, { member: '--all' }, { statefulSet: '--all' }].flatMap((change) => {
    const command = restoreCommand({ ...valid, ...change });
    return (command && commandLine(command, plainShell)) ?? [];
  });
  expect(lines.filter((line) => /(?<! --) --all\b/.test(line))).toEqual([]);
});

/** kubectl refuses flags before the name of a plugin, and `kubectl config` takes only the kubeconfig. */
function withFlags(words: readonly string[]): readonly string[] {
  const [program, verb] = words;
  const added = flags.map((flag) => flag.replace(hostile, '')).slice(0, verb === 'config' ? 1 : undefined);
  return program === 'kubectl' ? words.toSpliced(verb === 'raft' ? 2 : 1, 0, ...added) : words;
}

/** A name is escaped again inside JSON, and inside a script for the shell of a container. */
function withoutHostile(word: string, index: number, words: readonly string[]): string {
  const isScript = words[index - 2] === 'sh' && words[index - 1] === '-c';
  const forms = isScript ? [inScript] : [JSON.stringify(hostile).slice(1, -1), hostile];
  return unquoted(forms.reduce((rest, form) => rest.replaceAll(form, ''), word));
}

function unquoted(word: string): string {
  return word.replaceAll("'", '');
}

/** Flux takes over every field manager whose name starts with `kubectl`. */
function setsFieldForFlux(words: readonly string[]): boolean {
  const sets = words.some((word) => ['patch', 'annotate', 'label'].includes(word)) && !words.at(-1)?.endsWith('-');
  return words[0] === 'kubectl' && sets && !words.includes(`--field-manager=${manualManager}`);
}

function byWords(a: readonly string[], b: readonly string[]): number {
  return a.join(' ').localeCompare(b.join(' '));
}
