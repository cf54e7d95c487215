import { lookCommands } from '../../../src/api/advice/commands/inspect.ts';
import type { ReportData, StepData } from '../../../src/cli/report/data.ts';
import { type Advice, firstAdvice } from '../../twins/advice.ts';
import type { Incident } from './incident.ts';

export type Action = 'fix' | Advice;

/** What a user does who follows the first finding that has advice, in order. Reading a log repairs nothing. */
export function actionsOf(
  findings: readonly Pick<ReportData['findings'][number], 'steps'>[],
  { namesFix, trueConditions }: Pick<Incident, 'namesFix' | 'trueConditions'>,
): readonly Action[] {
  const { steps = [] } = findings.find((each) => each.steps.some(({ kind }) => !(kind in lookCommands))) ?? {};
  return withSequels(steps).flatMap((group): readonly Action[] => {
    const [{ condition, message }] = group;
    if (namesFix.test(message)) return ['fix'];
    if (condition !== undefined && trueConditions?.test(condition) !== true) return [];
    const advice = firstAdvice([group], { follows: ['PreviewReplacement'] });
    return advice ? [advice] : [];
  });
}

function withSequels(steps: readonly StepData[]): readonly (readonly [StepData, ...StepData[]])[] {
  const groups: [StepData, ...StepData[]][] = [];
  for (const step of steps) {
    const last = groups.at(-1);
    if (step.isSequel && last) last.push(step);
    else groups.push([step]);
  }
  return groups;
}
