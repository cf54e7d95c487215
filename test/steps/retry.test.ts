import { afterEach, beforeEach, describe, expect, jest, test } from '@jest/globals';
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

import { jest as jestStep, real, realCases } from '../../scripts/steps/commands.ts';
import { runSteps } from '../../scripts/steps/run-steps.ts';
import type { Step } from '../../scripts/steps/step.ts';
import { expectSafe } from '../e2e/harness/invariants/unsafe.ts';

let folder: string;
let printed: string[];

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'retry-'));
  printed = [];
  jest.spyOn(console, 'log').mockImplementation((text: string) => void printed.push(text));
});

afterEach(() => {
  jest.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

/** Each case appends its letter to the file that `RUNS` names. */
async function outcome(step: Step) {
  await runSteps([{ ...step, folder, env: { ...step.env, RUNS: 'runs' } }]);
  return {
    runs: readFileSync(join(folder, 'runs'), 'utf8'),
    total: printed.at(-1)?.trim(),
    flaky: printed.filter((line) => line.startsWith('FLAKY')),
  };
}

describe('a Jest file', () => {
  /** Case `a` passes. The title of `b` is the start of that of `a`, and is not a valid regular expression. */
  function file(b: string, rest = ''): Step {
    const config = { displayName: 'cases', transform: {}, extensionsToTreatAsEsm: ['.ts'] };
    writeFileSync(join(folder, 'jest.config.json'), JSON.stringify(config));
    writeFileSync(
      join(folder, 'cases.test.ts'),
      `import { appendFileSync, existsSync } from 'node:fs';
       import { expectSafe } from ${JSON.stringify(resolve('test/e2e/harness/invariants/unsafe.ts'))};
       const isFirst = !existsSync('runs');
       test('5→3 (once more', () => appendFileSync(process.env.RUNS, 'a'));
       test.concurrent('5→3 (once', async () => {
         appendFileSync(process.env.RUNS, 'b');
         try { ${b} } catch (cause) { throw new Error('the scene failed', { cause }); }
       });
       ${rest}`,
    );
    return real(jestStep('file', 'cases', { args: [`--cacheDirectory=${join(folder, '.cache')}`] }));
  }

  test('runs only its failed case again, and names it', async () => {
    expect(await outcome(file('expect(isFirst).toBe(false)'))).toEqual({
      runs: 'abb',
      total: '2 passed, 0 failed',
      flaky: ['FLAKY: file: 5→3 (once'],
    });
  });

  test.each([
    ['a failed safety check', 'expectSafe(isFirst).toBe(false)', '', 1],
    ['a failure outside its cases', 'expect(isFirst).toBe(false)', 'afterAll(() => expect(isFirst).toBe(false))', 2],
  ])('is not retried after %s', async (_, b, rest, failed) => {
    expect(await outcome(file(b, rest))).toEqual({ runs: 'ab', total: `1 passed, ${failed} failed`, flaky: [] });
  });
});

describe('a program with cases', () => {
  test.each([
    ['passes', '1 passed, 0 failed', '2 passed, 0 failed', ['FLAKY: cells: b']],
    ['fails again', '0 passed, 1 failed', '1 passed, 1 failed', []],
    ['is skipped', '0 passed, 0 failed', '1 passed, 1 failed', []],
  ])('retries a failed case once, which %s', async (_, second, total, flaky) => {
    const program = `
      const ran = ['a', 'b'].filter((name) => new RegExp(process.argv[1]).test(name));
      fs.appendFileSync(process.env.RUNS, ran.join(''));
      console.log(ran.length === 2 ? 'Failed case: b\\n1 passed, 1 failed' : '${second}');`;
    expect(await outcome(realCases('cells', ['--eval', program], ''))).toEqual({ runs: 'abb', total, flaky });
  });
});

describe('a program without cases', () => {
  const args = ['-c', 'printf a >> $RUNS; echo "$MESSAGE"; grep -q aa $RUNS'];
  const failsOnce = real({ name: 'program', command: 'sh', args });

  test('is retried whole', async () => {
    expect(await outcome(failsOnce)).toEqual({ runs: 'aa', total: '1 passed, 0 failed', flaky: ['FLAKY: program'] });
  });

  test.each<[string, Partial<Step>]>([
    ['starts no real server', { real: false }],
    ['tests nothing but safety', { isNeverRetried: true }],
    ['reports a lost write', { env: { MESSAGE: '  repair: UNSAFE: 2 acknowledged writes are lost' } }],
  ])('is not retried if it %s', async (_, changes) => {
    expect(await outcome({ ...failsOnce, ...changes })).toEqual({ runs: 'a', total: '0 passed, 1 failed', flaky: [] });
  });
});

test('expectSafe marks the failure of every kind of matcher', async () => {
  expect(() => expectSafe([1]).toEqual([expect.any(Number)])).not.toThrow();
  expect(() => expectSafe([1]).toEqual([])).toThrow('UNSAFE');
  expect(() => expectSafe([1]).not.toContain(1)).toThrow('UNSAFE');
  await expect(expectSafe(Promise.resolve()).rejects.toThrow()).rejects.toThrow('UNSAFE');
});

test('tests on real servers check lost writes, evictions and replaced pods with expectSafe', () => {
  const lines = globSync('test/{e2e,cluster}/**/*.ts').flatMap((path) => readFileSync(path, 'utf8').split('\n'));
  const checks = lines.filter((line) => /lost: \[\]|\.evicted\b|\.uidsOf\(|fewest\(\)/.test(line));
  expect(checks).not.toEqual([]);
  expect(checks.filter((line) => /\sexpect\(/.test(line))).toEqual([]);
});
