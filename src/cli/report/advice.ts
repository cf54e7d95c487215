/** Divides the findings of a report into what one screen has to show and what it may leave out. */
import { wholeMessage } from '../../api/advice/finding.ts';
import type { Finding } from '../../api/advice/finding.ts';
import type { Message } from '../../api/advice/message.ts';
import { hasCommand, nextStep } from '../../api/advice/ranking.ts';
import type { Step } from '../../api/advice/step.ts';
import { sentences } from '../../api/advice/text.ts';
import { allFindings, withLook } from '../diagnosis/all-findings.ts';
import { isCause, labelled, withoutDetails } from '../diagnosis/findings.ts';
import type { ReportFinding } from '../diagnosis/findings.ts';
import type { Report } from '../diagnosis/report.ts';

/** Only `step` has a command. */
interface Advice {
  /** What has to be read before `step`, or without one the first cause. */
  readonly causes: readonly Message[];
  readonly otherCauses: readonly Message[];
  readonly remarks: readonly Message[];
  readonly step: Message | undefined;
  /** Why a more important finding than that of `step` has none. */
  readonly noStep: string | undefined;
  /** The finding of `step` has further commands. */
  readonly hasLaterSteps: boolean;
  /** Nothing but the members is missing. */
  readonly isComplete: boolean;
}

export function adviceOf(report: Report): Advice {
  const findings = allFindings(report);
  const next = nextStep(findings);
  const causes = findings.filter((finding) => isCause(finding) || finding.source === 'DisruptionGuard');
  const remarks = findings.filter(({ source }) => source === 'Remark');
  const steps = next ? next.steps.slice(leadingCount(next.steps)) : [];
  const source = next && steps.length > 0 ? next.finding : undefined;
  const required = requiredCount(next?.finding, causes);
  const hasOtherCommands = (finding: Finding) =>
    finding.steps.some((each) => hasCommand(each) && !steps.includes(each));
  const statesOf = (some: readonly ReportFinding[], isRequired: boolean) =>
    some.flatMap((finding) => {
      const state = preambleOf(finding, isRequired);
      return state === '' ? [] : [labelled(finding, state)];
    });
  const action = sentences(...steps);
  const before = source ? findings.slice(0, findings.indexOf(source)) : findings;
  const isStepless = findings.every((finding) => finding.steps.length === 0);
  const unadvised = before.map((finding) => (isStepless ? withLook(finding, report) : finding));
  return {
    causes: statesOf(causes.slice(0, required), true),
    otherCauses: statesOf(causes.slice(required), false),
    remarks: statesOf(remarks, false),
    step: source && (preambleOf(source, true) === '' ? labelled(source, action) : action),
    noStep: unadvised.find((finding) => finding.source !== 'Remark' && finding.noStep !== undefined)?.noStep,
    hasLaterSteps: findings.some((finding) => continues(finding, source) && hasOtherCommands(finding)),
    isComplete:
      // The settings of a RaftCluster are always left out.
      report.operation === undefined &&
      (!report.findings.some(isCause) || report.criticalDomain === undefined) &&
      !findings.some(hasOtherCommands),
  };
}

/** The repairs that may fit an unknown cause are with the finding on its member. */
function continues(finding: Finding, source: Finding | undefined): boolean {
  const repairs = finding.steps.some(({ risk }) => risk !== 'Reads');
  const isOnSamePod =
    source?.cause === 'CauseUnknown' && finding.subjects.some((each) => source.subjects.includes(each));
  return finding === source || (repairs && isOnSamePod);
}

/** How many causes have to be read before the step of `source`. A look at a pod is safe without any. */
function requiredCount(source: Finding | undefined, causes: readonly Finding[]): number {
  if (source === undefined || source.cause === 'CauseUnknown') return 1;
  if (source.source === 'Status') return 0;
  return source.source === 'Suggestion' ? causes.length : causes.indexOf(source) + 1;
}

/**
 * What a finding says before its first command. Details repeat the table. A member's were trimmed for its pod already, and
 * those of the guard may be all that it has to say.
 */
function preambleOf({ source, state, steps }: Finding, isRequired: boolean): Message {
  const keepsDetails = source === 'Member' || (source === 'DisruptionGuard' && isRequired && !steps.some(hasCommand));
  return wholeMessage({
    state: keepsDetails ? state : withoutDetails(state),
    steps: steps.slice(0, leadingCount(steps)),
  });
}

/** How many steps are only described, and come before the first with a command or the step that it completes. */
function leadingCount(steps: readonly Step[]): number {
  const first = steps.findIndex(hasCommand);
  if (first === -1) return steps.length;
  return Math.max(
    steps.findLastIndex(({ isSequel }, index) => index <= first && isSequel !== true),
    0,
  );
}
