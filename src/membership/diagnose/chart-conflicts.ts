import type { Finding } from '../../api/advice/finding.ts';
import type { Step } from '../../api/advice/step.ts';
import type { Facts } from '../model/observation.ts';

const helmManagers: ReadonlySet<string> = new Set(['helm', 'helm-controller']);

/**
 * Warns of the steps that change a field of a Helm release. kubectl takes that field over, and the server-side apply of Helm 4
 * then fails unless the chart has the same value.
 */
export function withChartWarnings(finding: Finding, facts: Facts): Finding {
  const steps = finding.steps.map((step, index) => {
    const field = chartFieldOf(step, facts);
    if (field === undefined || finding.steps[index + 1]?.isSequel === true) return step;
    const warning = `If your chart sets ${field}, change it there too, or the next helm upgrade may fail on a field conflict.`;
    return { ...step, tail: `${step.tail ?? '.'} ${warning}` };
  });
  return { ...finding, steps };
}

function chartFieldOf({ command }: Step, { sets }: Facts): string | undefined {
  if (command.kind !== 'ScaleStatefulSet' && command.kind !== 'UseRollingUpdate') return undefined;
  const set = sets.get(command.statefulSet);
  if (typeof set !== 'object' || !helmManagers.has(String(set.release?.manager))) return undefined;
  return command.kind === 'ScaleStatefulSet' ? 'the replicas' : 'updateStrategy';
}
