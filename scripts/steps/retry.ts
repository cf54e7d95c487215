/** Gives the failed cases of a step with real servers a second run, because such tests can lose a race. */
import { unsafeMark } from '../../test/e2e/harness/invariants/unsafe.ts';
import { type Result, runStep, type Step } from './step.ts';

/** The result of the step after its failed cases have run again, or undefined if they must not. */
export async function retried(step: Step, first: Result): Promise<Result | undefined> {
  const again = retryOf(step, first);
  if (again === undefined) return undefined;
  console.log(`retrying alone: ${failedCases(first).join('; ')}`);
  const second = await runStep(again);
  // A case that did not run again has not passed.
  if (second.failed === 0 && second.passed < first.failed) return first;
  return {
    ...second,
    passed: second.passed + (again === step ? 0 : first.passed),
    elapsed: first.elapsed + second.elapsed,
    cpu: first.cpu + second.cpu,
  };
}

/** A program that names no cases counts as one. */
export function failedCases({ name, cases = [] }: Result): readonly string[] {
  return cases.length === 0 ? [name] : cases.map((each) => `${name}: ${each}`);
}

function retryOf(step: Step, { failed, cases = [], error, output = '' }: Result): Step | undefined {
  if (failed === 0 || step.real !== true || step.isNeverRetried || output.includes(unsafeMark)) return undefined;
  if (step.only === undefined) return step;
  // A failure outside the cases, such as a crash of the program, would be lost.
  if (error !== undefined || cases.length !== failed) return undefined;
  return step.only(
    cases.map((name) => `^${RegExp.escape(name)}$`),
    step,
  );
}
