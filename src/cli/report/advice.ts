/** Gathers every finding of a report, and divides them into what one screen has to show and what it may leave out. */
import { wholeMessage } from '../../api/advice/finding.ts';
import type { Finding } from '../../api/advice/finding.ts';
import type { Message } from '../../api/advice/message.ts';
import { hasCommand, nextStep, ranked } from '../../api/advice/ranking.ts';
import type { Step } from '../../api/advice/step.ts';
import { sentences, text } from '../../api/advice/text.ts';
import { setNameOf } from '../../membership/diagnose/pods/not-running.ts';
import { spreadingFindings } from '../diagnosis/failure-domains.ts';
import { found, isCause, labelled, withoutDetails } from '../diagnosis/findings.ts';
import type { ReportFinding } from '../diagnosis/findings.ts';
import { lookAtMember } from '../diagnosis/look.ts';
import { guardFinding } from '../diagnosis/operation.ts';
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

/** Those of the report itself, of its guards and of its nodes, and a look at a pod if none has a command. Ranked. */
export function allFindings(report: Report): readonly ReportFinding[] {
  const { findings, staleness, deletionGuard, verdict } = report;
  const inactive = deletionGuard?.state === 'inactive' && text`Deletion guard inactive: ${deletionGuard.message ?? ''}`;
  const all = [
    ...(staleness ? [staleness] : []),
    ...guardFindings(report),
    ...(inactive ? [found('Remark', 'DeletionGuardInactive', inactive)] : []),
    ...findings,
    ...(findings.some(isCause) ? [] : spreadingFindings(report)),
  ];
  const next = nextStep(all.filter(({ source }) => source !== 'Suggestion'));
  const look = verdict === 'healthy' || next?.steps.some(hasCommand) === true ? undefined : lastResort(report, all);
  return ranked(look ? [look, ...all] : all);
}

/** The look at a pod for a screen without another command. A pod that never joins is worth one only if nothing has a step. */
export function lastResort(report: Report, findings: readonly Finding[] = allFindings(report)): Finding | undefined {
  const hasStep = nextStep(findings.filter(({ cause }) => cause !== 'CauseUnknown')) !== undefined;
  const otherPods = (report.otherPods ?? []).filter(({ name }) => !hasStep || !neverJoins(name, report));
  return lookAtMember({ ...report, otherPods });
}

/** It runs beside a leader, in a StatefulSet that has no member. */
function neverJoins(name: string, { members, otherPods = [] }: Report): boolean {
  const isRunning = otherPods.some((pod) => pod.name === name && pod.podStatus === 'Running');
  const hasSibling = members.some(({ pod }) => pod !== undefined && setNameOf(pod) === setNameOf(name));
  return isRunning && !hasSibling && members.some(({ role }) => role === 'leader');
}

/** A guard that refuses evictions beside a broken store only repeats that. */
function guardFindings(report: Report): readonly ReportFinding[] {
  const guard = report.operation?.disruptionGuard;
  const isBroken = report.findings.some(
    (finding) =>
      isCause(finding) && !(finding.source === 'Pod' && finding.subjects.every((pod) => neverJoins(pod, report))),
  );
  const isImplied = guard?.state === 'EvictionsBlocked' && guard.waiting === undefined && isBroken;
  const finding = guard && !isImplied ? guardFinding(guard) : undefined;
  return finding ? [finding] : [];
}

const noCommand = 'The plugin has no command for this cause.';

/** A cause for which no remedy is known gets the step that shows more about its pod, or says that there is none. */
export function withLook(finding: ReportFinding, report: Report): ReportFinding {
  if (report.verdict === 'healthy' || finding.source === 'Remark') return finding;
  if (finding.steps.length > 0 || finding.noStep !== undefined) return finding;
  const look = lookAtMember(report, finding.subjects) ?? lookAtMember(report);
  if (look) return { ...finding, steps: look.steps };
  // A member without a pod to look at only waits for the operator.
  return finding.source === 'Member' ? finding : { ...finding, noStep: noCommand };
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
    hasLaterSteps: source !== undefined && hasOtherCommands(source),
    isComplete:
      // The settings of a RaftCluster are always left out.
      report.operation === undefined &&
      (!report.findings.some(isCause) || report.criticalDomain === undefined) &&
      !findings.some(hasOtherCommands),
  };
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
