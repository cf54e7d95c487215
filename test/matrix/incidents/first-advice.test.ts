import { expect, test } from '@jest/globals';

import type { StepData } from '../../../src/cli/report/data.ts';
import { actionsOf } from './first-advice.ts';

const incident = { namesFix: /fsGroup/, trueConditions: /was removed/ };

function stepOf(kind: string, rest: Partial<StepData> = {}): StepData {
  return { kind, names: {}, risk: 'Changes', message: 'Do something.', ...rest };
}

const look = stepOf('LookAtPod', { risk: 'Reads', command: 'kubectl logs a-0' });
const log = stepOf('ShowPreviousLog', { risk: 'Reads', command: 'kubectl logs a-0 --previous' });
const fix = stepOf('EditPodTemplate', { message: 'Set fsGroup.' });
const scale = stepOf('ScaleStatefulSet', { command: 'kubectl scale' });

test.each<[string, StepData[][], string[]]>([
  ['a step in words that names the fix', [[fix]], ['fix']],
  ['no step in other words', [[stepOf('EditPodTemplate')]], []],
  ['no later finding, if the first only reads', [[log], [fix]], []],
  ['the next finding, if the first has no advice', [[look], [fix]], ['fix']],
  ['a command and its sequel as one', [[scale, { ...scale, isSequel: true }]], ['kubectl scale && kubectl scale']],
  ['a step whose condition is true', [[{ ...scale, condition: 'If it was removed' }]], ['kubectl scale']],
  ['no step whose condition is false', [[{ ...scale, condition: 'If it hangs' }, fix]], ['fix']],
])('the user follows %s', (_title, findings, expected) => {
  const actions = actionsOf(
    findings.map((steps) => ({ steps })),
    incident,
  );
  expect(actions.map((action) => (action === 'fix' ? action : action.line))).toEqual(expected);
});
