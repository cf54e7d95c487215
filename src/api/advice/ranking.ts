import type { Cause } from './causes.ts';
import type { Finding, FindingSource } from './finding.ts';
import { lineOf } from './message.ts';
import { isLook } from './step.ts';
import type { Step } from './step.ts';

type Ranked = Pick<Finding, 'source'>;

/** The most important first. Only the plugin has those before `QuorumLost`, and `Access`, `Log` and `Suggestion`. */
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
  // What pods log beside a known cause.
  'Log',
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
 * that is only described counts if no finding has one. Neither a remark nor a guess is ever the next thing to do.
 */
export function nextStep<Each extends Finding>(findings: readonly Each[]): NextStep<Each> | undefined {
  const candidates = ranked(findings)
    .filter(({ source }) => source !== 'Remark')
    .map((finding) => ({ finding, steps: withoutGuesses(finding) }))
    .filter(({ steps }) => steps.length > 0);
  // A scale-up can restore quorum at once, so no step that only reads comes before it.
  const change = candidates.find(({ steps }) =>
    firstSteps(steps).some((each) => hasCommand(each) && each.risk !== 'Reads'),
  );
  const isScaleUp =
    change?.finding.source === 'QuorumLost' &&
    firstSteps(change.steps).some(({ command }) => command.kind === 'ScaleStatefulSet') &&
    candidates.every(({ finding }) => finding.source !== 'Status' && finding.source !== 'Volume');
  const chosen =
    (isScaleUp ? change : undefined) ??
    candidates.find(({ steps }) => steps.some((each) => hasCommand(each) && !isLook(each))) ??
    candidates.find(({ steps }) => steps.some(hasCommand)) ??
    candidates[0];
  return chosen && { finding: chosen.finding, steps: firstSteps(chosen.steps) };
}

function firstSteps(steps: readonly Step[]): readonly Step[] {
  const first = Math.max(steps.findIndex(hasCommand), 0);
  const end = steps.findIndex(({ isSequel }, index) => index > first && isSequel !== true);
  return steps.slice(0, end === -1 ? undefined : end);
}

/** These say that a member does not work, and nothing about why. */
const symptoms: ReadonlySet<string> = new Set<Cause>(['CauseUnknown', 'InRange', 'MayHaveLostDisk', 'PodNotRunning']);

/** It changes something for a cause that only its condition names. A revert rests on the pods that run on the old template. */
function isGuess({ risk, condition, command }: Step, { cause }: Finding): boolean {
  return risk !== 'Reads' && condition !== undefined && symptoms.has(cause) && command.kind !== 'RevertTemplate';
}

/** Without their sequels, too. */
function withoutGuesses(finding: Finding): readonly Step[] {
  return finding.steps.filter((each, index, all) => {
    const start = all.findLast(({ isSequel }, at) => at <= index && isSequel !== true) ?? each;
    return !isGuess(each, finding) && !isGuess(start, finding);
  });
}

export function hasCommand(step: Step): boolean {
  return lineOf(step) !== undefined;
}
