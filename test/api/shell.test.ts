import { execFileSync } from 'node:child_process';

import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { commandLine } from '../../src/api/advice/command.ts';
import { plainShell } from '../../src/api/advice/commands/builder.ts';
import { sh } from '../../src/api/shell.ts';

/** The arguments that a shell passes to the program of this command. */
function argumentsOf(command: string): readonly string[] {
  const script = command.replace(/^\S+/, () => String.raw`printf '%s\0'`);
  return execFileSync('/bin/sh', ['-c', script], { encoding: 'utf8' }).split('\0').slice(0, -1);
}

test('any text is one word to the shell', async () => {
  const text = fc.string({ unit: fc.constantFrom(...'a \'"\\$`;*~#(){}!=-\n'.split('')) });
  const words = await fc.sample(text, { seed: 1, numRuns: 300 });
  expect(argumentsOf(sh`program ${words}`)).toEqual(words);
});

test('plain words are not quoted, and an empty list leaves no gap', () =>
  expect(sh`kubectl ${[]} scale sts/${'db'} --replicas=${3} ${''}`).toBe("kubectl scale sts/db --replicas=3 ''"));

test('a peer URL that etcd accepts stays one argument of the suggested command', () => {
  const url = 'http://db-1.db:2380?;echo MARKER';
  expect(
    argumentsOf(String(commandLine({ kind: 'AddEtcdLearner', member: 'db-1', values: [url] }, plainShell))),
  ).toEqual(['member', 'add', 'db-1', '--learner', `--peer-urls=${url}`]);
});
