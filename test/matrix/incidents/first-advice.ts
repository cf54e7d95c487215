import type { ReportData, StepData } from '../../../src/cli/report/data.ts';
import { type Advice, firstAdvice } from '../../twins/advice.ts';
import type { Incident } from './incident.ts';

export type Action = 'fix' | Advice;

type Finding = NonNullable<ReportData['nextStep']>;

/** What a user does, in order. The screen's advice ends with the finding of `nextStep`, and reading a log repairs nothing. */
export function actionsOf(
  { findings, nextStep }: { readonly findings: readonly Finding[]; readonly nextStep?: Finding },
  { namesFix, trueConditions }: Pick<Incident, 'namesFix' | 'trueConditions'>,
): readonly Action[] {
  const last = findings.findIndex(({ source, cause }) => source === nextStep?.source && cause === nextStep.cause);
  const repairs = (step: StepData) => step.risk !== 'Reads';
  const { steps = [] } = findings.slice(0, last + 1).find((each) => each.steps.some(repairs)) ?? {};
  return withSequels(steps).flatMap((group): readonly Action[] => {
    const [{ condition }] = group;
    if (group.some(({ message }) => namesFix.test(message))) return ['fix'];
    if (condition !== undefined && trueConditions?.test(condition) !== true) return [];
    const advice = firstAdvice([group]);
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
