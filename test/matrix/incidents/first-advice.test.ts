import { expect, test } from '@jest/globals';

import type { StepData } from '../../../src/cli/report/data.ts';
import { actionsOf } from './first-advice.ts';

const incident = { namesFix: /fsGroup/, trueConditions: /was removed/ };

function stepOf(kind: string, rest: Partial<StepData> = {}): StepData {
  return { kind, names: {}, risk: 'Changes', message: 'Do something.', ...rest };
}

const log = stepOf('ShowPreviousLog', { risk: 'Reads', command: 'kubectl logs a-0 --previous' });
const fix = stepOf('EditPodTemplate', { message: 'Set fsGroup.' });
const scale = stepOf('ScaleStatefulSet', { command: 'kubectl scale' });

test.each<[string, StepData[][], string[]]>([
  ['a step in words that names the fix', [[fix]], ['fix']],
  ['no step in other words', [[stepOf('EditPodTemplate')]], []],
  ['the next finding, if the first only reads', [[log], [fix]], ['fix']],
  ['no second piece of advice', [[scale], [fix]], ['kubectl scale']],
  ['a command and its sequel as one', [[scale, { ...scale, isSequel: true }]], ['kubectl scale && kubectl scale']],
  ['a step whose condition is true', [[{ ...scale, condition: 'If it was removed' }]], ['kubectl scale']],
  ['no step whose condition is false', [[{ ...scale, condition: 'If it hangs' }, fix]], ['fix']],
])('the user follows %s', (_title, steps, expected) => {
  expect(followed(steps, steps.length - 1)).toEqual(expected);
});

test('the user follows no finding after that of the next step, which the screen ends with', () => {
  expect(followed([[log], [fix]], 0)).toEqual([]);
});

function followed(stepsOfEach: readonly StepData[][], next: number): readonly string[] {
  const findings = stepsOfEach.map((steps, index) => ({ source: 'Pod', cause: `Cause${index}`, subjects: [], steps }));
  const nextStep = findings[next];
  const actions = actionsOf({ findings, ...(nextStep && { nextStep }) }, incident);
  return actions.map((action) => (action === 'fix' ? action : action.line));
}
