import { expect, test } from '@jest/globals';

import { reasonIn } from '../../scripts/steps/failure.ts';
import { goFailures, goTests } from '../../scripts/steps/go-tests.ts';

/** The events of one test, or of the package, as `go test -json` prints them. */
function events(Test: string | undefined, result: string | undefined, ...printed: readonly string[]): string[] {
  const actions = [
    { Action: Test === undefined ? 'start' : 'run' },
    ...printed.map((line) => ({ Action: 'output', Output: `${line}\n` })),
    ...(result === undefined ? [] : [{ Action: result }]),
  ];
  return actions.map((action) => JSON.stringify({ ...action, Package: 'arcd', Test }));
}

const passing = (name: string) => events(name, 'pass', `=== RUN   ${name}`, `--- PASS: ${name} (0.10s)`);

test('the summary names the failing Go test and its message, although passing tests follow', () => {
  const output = [
    ...events('TestRejoin', 'fail', '=== RUN   TestRejoin', '    rejoin_test.go:40: no leader', '--- FAIL: TestRejoin'),
    ...passing('TestA'),
    ...passing('TestB'),
    ...events(undefined, 'fail', 'FAIL'),
  ].join('\n');
  expect(goTests(output)).toEqual({ passed: 2, failed: 1, skipped: 0 });
  expect(reasonIn(goFailures(output))).toBe(
    ['--- FAIL: TestRejoin in arcd', '    rejoin_test.go:40: no leader', '--- FAIL: arcd'].join('\n'),
  );
});

test('the summary names a Go test that never finished', () => {
  const output = [...passing('TestA'), ...events('TestHangs', undefined, 'panic: test timed out after 10m0s')];
  expect(reasonIn(goFailures(output.join('\n')))).toBe(
    '--- FAIL: TestHangs in arcd\npanic: test timed out after 10m0s',
  );
});

test('the summary shows a compiler error', () => {
  const error = JSON.stringify({ ImportPath: 'arcd', Action: 'build-output', Output: './main.go:3:1: syntax error\n' });
  const output = [error, ...events(undefined, 'fail', 'FAIL\tarcd [build failed]')].join('\n');
  expect(goTests(output).failed).toBe(1);
  expect(reasonIn(goFailures(output))).toBe('--- FAIL: arcd\n./main.go:3:1: syntax error');
});
