import type { Finding, FindingSource } from './finding.ts';
import type { Step } from './step.ts';

type Ranked = Pick<Finding, 'source'>;

/** The most important first. `Status`, `Container`, `Access` and `Remark` are sources that only the plugin has. */
const order: readonly string[] = [
  // Nothing else can be trusted while the status is out of date.
  'Status',
  'Container',
  // Only a verified loss of quorum matters more to clients than an alarm.
  'QuorumLost',
  'StoreAlarm',
  'QuorumUnknown',
  'Membership',
  'Stalled',
  'Pod',
  'Member',
  'Access',
  'DisruptionGuard',
  'Remark',
] satisfies readonly FindingSource[];

/** The one order of findings, for the Ready condition, the status, the plugin and the status page. Equals keep their order. */
export function ranked<Each extends Ranked>(findings: readonly Each[]): readonly Each[] {
  return findings.toSorted((a, b) => tierOf(a) - tierOf(b));
}

/** A source that a newer operator has added comes last. */
function tierOf({ source }: Ranked): number {
  return order.includes(source) ? order.indexOf(source) : order.length;
}

export interface NextStep {
  readonly finding: Finding;
  /** Its first step, and those that complete it. */
  readonly steps: readonly Step[];
}

/** The safest step of the most important finding that has one. */
export function nextStep(findings: readonly Finding[]): NextStep | undefined {
  const finding = ranked(findings).find(({ steps }) => steps.length > 0);
  if (!finding) return undefined;
  const end = finding.steps.findIndex(({ isSequel }, index) => index > 0 && isSequel !== true);
  return { finding, steps: finding.steps.slice(0, end === -1 ? undefined : end) };
}
