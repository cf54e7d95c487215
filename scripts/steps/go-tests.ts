import type { Count } from './step.ts';

/** One line of `go test -json`. */
interface GoEvent {
  readonly Action: string;
  readonly Package?: string;
  readonly Test?: string;
  readonly Output?: string;
}

/** Counts the tests in the output of `go test -json`. A package that fails without a failed test counts as one. */
export function goTests(output: string): Count {
  const events = eventsIn(output);
  const tests = events.filter(({ Test }) => Test !== undefined);
  const count = (action: string): number => tests.filter(({ Action }) => Action === action).length;
  const failed = count('fail');
  const isBroken = events.some(({ Action, Test }) => Action === 'fail' && Test === undefined);
  return { passed: count('pass'), failed: failed === 0 && isBroken ? 1 : failed, skipped: count('skip') };
}

/**
 * The output of `go test -json` as text, reduced to what did not pass: each name, followed by what it printed. A test that
 * is still running at a timeout or a panic has no result, and is included.
 */
export function goFailures(output: string): string {
  const events = eventsIn(output);
  const compiler = events.flatMap(({ Action, Output = '' }) => (Action === 'build-output' ? [Output] : []));
  const byTest = Map.groupBy(
    events.filter(({ Package }) => Package !== undefined),
    ({ Package, Test }) => (Test === undefined ? Package : `${Test} in ${Package}`),
  );
  const failures = [...byTest]
    .filter(([, own]) => !own.some(({ Action }) => Action === 'pass' || Action === 'skip'))
    .map(([name, own]) => ({ name, printed: printedBy(own), isPackage: own[0]?.Test === undefined }))
    .toSorted((a, b) => Number(a.isPackage) - Number(b.isPackage))
    .map(({ name, printed, isPackage }) => `--- FAIL: ${name}\n${isPackage ? compiler.join('') : ''}${printed}`);
  const plain = output.split('\n').filter((line) => !line.startsWith('{'));
  return `${failures.join('')}${plain.join('\n')}`;
}

/** Without the lines that only mark the start and the end of a test. */
function printedBy(events: readonly GoEvent[]): string {
  return events.flatMap(({ Output = '' }) => (/^\s*(===|--- FAIL|FAIL\b)/.test(Output) ? [] : [Output])).join('');
}

function eventsIn(output: string): readonly GoEvent[] {
  return output.split('\n').flatMap((line) => (line.startsWith('{') ? [JSON.parse(line) as GoEvent] : []));
}
