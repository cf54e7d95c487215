/** Completes the findings of a report with those that follow from its other fields, and with the fallback step. */
import type { Finding } from '../../api/advice/finding.ts';
import { hasCommand, nextStep, ranked } from '../../api/advice/ranking.ts';
import { text } from '../../api/advice/text.ts';
import { setNameOf } from '../../membership/diagnose/pods/not-running.ts';
import { spreadingFindings } from './failure-domains.ts';
import { found, isCause } from './findings.ts';
import type { ReportFinding } from './findings.ts';
import { lookAtMember } from './look.ts';
import { guardFinding } from './operation.ts';
import type { Report } from './report.ts';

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

/** The step that reads a pod's log or events, if no finding has a command. It skips a pod that never joins, unless nothing has a step. */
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
