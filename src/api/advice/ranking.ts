import type { Finding, FindingSource } from './finding.ts';
import { lineOf } from './message.ts';
import { isLook } from './step.ts';
import type { Step } from './step.ts';

type Ranked = Pick<Finding, 'source'>;

/** The most important first. Only the plugin has those before `QuorumLost`, and `Access` and `Suggestion`. */
const order: readonly string[] = [
  // Nothing else can be trusted while the status is out of date.
  'Status',
  // A warning about a volume comes before any advice to restart its pod.
  'Volume',
  'Replacement',
  'Container',
  'Network',
  // Only a verified loss of quorum matters more to clients than an alarm.
  'QuorumLost',
  'StoreAlarm',
  'QuorumUnknown',
  'Serving',
  'Membership',
  'Stalled',
  'Pod',
  'Member',
  'Access',
  'Data',
  'DisruptionGuard',
  // What to do if nothing above has a command.
  'Suggestion',
  'Remark',
] satisfies readonly FindingSource[];

/** The one order of findings, for the Ready condition, the status, the plugin and the status page. Equals keep their order. */
export function ranked<Each extends Ranked>(findings: readonly Each[]): readonly Each[] {
  return findings.toSorted((a, b) => tierOf(a) - tierOf(b));
}

export function isKnownSource({ source }: Ranked): boolean {
  return order.includes(source);
}

/** A source that a newer operator has added comes last. */
function tierOf({ source }: Ranked): number {
  return order.includes(source) ? order.indexOf(source) : order.length;
}

export interface NextStep<Each extends Finding = Finding> {
  readonly finding: Each;
  /** Its steps up to the first with a command, and those that complete that one. */
  readonly steps: readonly Step[];
}

/**
 * The safest step of the most important finding that has a command. A look at a pod is the last choice among those. A step
 * that is only described counts if no finding has one. A remark is never the next thing to do.
 */
export function nextStep<Each extends Finding>(findings: readonly Each[]): NextStep<Each> | undefined {
  const candidates = ranked(findings).filter(({ source, steps }) => source !== 'Remark' && steps.length > 0);
  const finding =
    candidates.find(({ steps }) => steps.some((each) => hasCommand(each) && !isLook(each))) ??
    candidates.find(({ steps }) => steps.some(hasCommand)) ??
    candidates[0];
  if (!finding) return undefined;
  const first = Math.max(finding.steps.findIndex(hasCommand), 0);
  const end = finding.steps.findIndex(({ isSequel }, index) => index > first && isSequel !== true);
  return { finding, steps: finding.steps.slice(0, end === -1 ? undefined : end) };
}

export function hasCommand(step: Step): boolean {
  return lineOf(step) !== undefined;
}
