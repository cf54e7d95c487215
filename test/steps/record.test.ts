import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { lastAttempts, recordFile, remaining, runAndRecord } from '../../scripts/lanes/record.ts';

let checkout: string;
const env = { PATH: process.env['PATH'] };
const git = (...args: readonly string[]) => execFileSync('git', args, { cwd: checkout, env, encoding: 'utf8' }).trim();

function commit(file: string): string {
  writeFileSync(join(checkout, file), file);
  git('add', file);
  git('-c', 'user.name=Test', '-c', 'user.email=test@example.com', 'commit', '-m', file);
  return git('rev-parse', 'HEAD').slice(0, 12);
}

function setVersion(version: string): void {
  writeFileSync(join(checkout, 'package.json'), JSON.stringify({ version }));
}

/** The parts that were started, in order. */
async function run(parts: readonly string[], failing?: string): Promise<readonly string[]> {
  const started: string[] = [];
  await runAndRecord(checkout, remaining(checkout, parts), (part) => {
    started.push(part);
    return Promise.resolve(part !== failing);
  });
  return started;
}

beforeEach(() => {
  checkout = mkdtempSync(join(tmpdir(), 'record-'));
  mkdirSync(join(checkout, 'src'));
  setVersion('1.0.0');
  git('init', '--quiet');
  commit('src/first.ts');
});

afterEach(() => rmSync(checkout, { recursive: true }));

test('a later run skips the parts that passed, and repeats a failed one last', async () => {
  expect(await run(['a', 'b'], 'a')).toEqual(['a', 'b']);
  expect(await run(['a', 'b', 'c'])).toEqual(['c', 'a']);
  expect(await run(['a', 'b', 'c'])).toEqual([]);
});

test('every attempt is recorded with the commit of src, its minutes and its result', async () => {
  const source = commit('src/second.ts');
  commit('README.md');
  await run(['a'], 'a');
  await run(['a']);
  const line = (result: string) => String.raw`a\t${source}\t\d+\.\d\t${result}\t1\.0\.0\n`;
  expect(readFileSync(join(checkout, recordFile), 'utf8')).toMatch(new RegExp(`^${line('failed')}${line('passed')}$`));
});

test('a pass outlasts a fix, but not a new version', async () => {
  await run(['a']);
  commit('src/second.ts');
  expect(await run(['a'])).toEqual([]);
  setVersion('1.1.0');
  expect(await run(['a'])).toEqual(['a']);
});

test('a part that fails after a fix no longer counts as passed', async () => {
  await run(['a']);
  commit('src/second.ts');
  await runAndRecord(checkout, ['a'], () => Promise.resolve(false));
  expect(remaining(checkout, ['a'])).toEqual(['a']);
});

test('uncommitted changes to src are refused', async () => {
  writeFileSync(join(checkout, 'src/new.ts'), '');
  await expect(run(['a'])).rejects.toThrow('uncommitted changes');
});

test('a part during which src changed is not recorded', async () => {
  const running = runAndRecord(checkout, ['a'], () => Promise.resolve(commit('src/second.ts') !== ''));
  await expect(running).rejects.toThrow('src changed while a ran');
  git('reset', '--hard', 'HEAD~');
  expect(lastAttempts(checkout).size).toBe(0);
});
