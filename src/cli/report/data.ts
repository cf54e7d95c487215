/** The JSON and YAML of `status` and `scan`. The terminal renders each `Message` in it as a string. */
import type { Risk } from '../../api/advice/commands/builder.ts';
import { evidenceOf } from '../../api/advice/finding.ts';
import type { Finding } from '../../api/advice/finding.ts';
import type { Message } from '../../api/advice/message.ts';
import { hasCommand, nextStep } from '../../api/advice/ranking.ts';
import type { Step } from '../../api/advice/step.ts';
import { sentences, text } from '../../api/advice/text.ts';
import { allFindings, withLook } from '../diagnosis/all-findings.ts';
import { isCause, noteOf } from '../diagnosis/findings.ts';
import type { ReportFinding } from '../diagnosis/findings.ts';
import type { Report } from '../diagnosis/report.ts';

/** `Words` is `string` once it is printed. */
export interface ReportData<Words = string> extends Omit<Report, 'summary' | 'findings' | 'headlines' | 'staleness'> {
  readonly summary: Words;
  readonly notes: readonly Words[];
  /** Those `notes` that explain the verdict, most important first. */
  readonly causes: readonly Words[];
  /** The most important first. */
  readonly findings: readonly FindingData<Words>[];
  /** What the screen ends with. Absent for a healthy store, and if no finding has a step. */
  readonly nextStep?: Pick<FindingData<Words>, 'source' | 'cause' | 'subjects' | 'steps'>;
}

export interface FindingData<Words = string> extends Pick<Finding, 'source' | 'cause' | 'subjects' | 'noStep'> {
  readonly message: Words;
  readonly evidence: readonly { readonly source: string; readonly text: Words }[];
  readonly steps: readonly StepData<Words>[];
}

export interface StepData<Words = string> {
  readonly kind: string;
  /** What it acts on, such as `namespace` and `pods`. */
  readonly names: Readonly<Record<string, unknown>>;
  readonly risk: Risk;
  readonly condition?: string | undefined;
  /** It completes the step before it. */
  readonly isSequel?: true | undefined;
  readonly message: Words;
  /** Absent for a step that is only described. */
  readonly command?: Words;
}

export function dataOf(report: Report): ReportData<Message> {
  const { headlines: _headlines, staleness: _staleness, findings: own, ...rest } = report;
  const findings = allFindings(report);
  const next = report.verdict === 'healthy' ? undefined : nextStep(findings);
  return {
    ...rest,
    summary: summaryOf(report),
    notes: notesOf(report),
    causes: own.filter(isCause).map(noteOf),
    findings: findings.map((finding) => findingData(finding, withLook(finding, report))),
    ...(next && { nextStep: { ...identityOf(next.finding), steps: next.steps.map(stepData) } }),
  };
}

/** With the step for a status that is out of date. */
export function summaryOf({ summary, staleness }: Report): Message {
  return sentences(summary, ...(staleness?.steps ?? []));
}

export function notesOf({ findings }: Report): readonly Message[] {
  return findings.map(noteOf).filter((note) => note !== '');
}

/** The message stays that of `notes`. */
function findingData(finding: ReportFinding, { steps, noStep }: Finding): FindingData<Message> {
  return {
    ...identityOf(finding),
    message: noteOf(finding),
    evidence: evidenceOf(finding).map((quotation) => ({ source: quotation.source, text: text`${quotation}` })),
    steps: steps.map(stepData),
    noStep,
  };
}

function identityOf({ source, cause, subjects }: Finding) {
  return { source, cause, subjects };
}

function stepData(step: Step): StepData<Message> {
  const { command, risk, condition, isSequel } = step;
  const { kind, ...names } = command;
  const alone: Step = { ...step, condition: undefined, lead: '', form: 'bare', tail: '' };
  return {
    kind,
    names,
    risk,
    condition,
    isSequel,
    message: text`${step}`,
    ...(hasCommand(step) && { command: text`${alone}` }),
  };
}
