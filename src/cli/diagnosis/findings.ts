/** Findings as a report holds them: made, merged and trimmed by their data. */
import { isDeepStrictEqual } from 'node:util';

import type { Cause } from '../../api/advice/causes.ts';
import { findingOf, trimmed, wholeMessage } from '../../api/advice/finding.ts';
import type { Finding, FindingSource } from '../../api/advice/finding.ts';
import type { Message, MessagePart } from '../../api/advice/message.ts';
import { isLook } from '../../api/advice/step.ts';
import type { Step } from '../../api/advice/step.ts';
import { fromParts, partsOf, text } from '../../api/advice/text.ts';

export interface ReportFinding extends Finding {
  /** What its message starts with, before a colon: the pods or members that it is about. */
  readonly label?: string | undefined;
}

export function found(source: FindingSource, cause: Cause, message: Message, ...subjects: readonly string[]): Finding {
  return findingOf({ source, cause, subjects }, message);
}

/** With a reason why the plugin gives no step, unless the finding has one. */
export function orNoStep(finding: Finding, noStep: string): Finding {
  return finding.steps.length > 0 ? finding : { ...finding, noStep: finding.noStep ?? noStep };
}

export function noteOf(finding: ReportFinding): Message {
  return labelled(finding, wholeMessage(finding));
}

export function labelled({ label }: Pick<ReportFinding, 'label'>, message: Message): Message {
  return label === undefined ? message : text`${label}: ${message}`;
}

/** Whether a finding explains the verdict, as opposed to a remark or a finding with a place of its own. */
export function isCause({ source }: Finding): boolean {
  return !['Status', 'DisruptionGuard', 'Suggestion', 'Remark'].includes(source);
}

/** Findings that differ only in their subjects become one, which is labelled with all their names. */
export function merged(entries: Iterable<readonly [name: string, finding: Finding]>): readonly ReportFinding[] {
  const groups: { readonly first: Finding; readonly names: string[]; readonly subjects: string[] }[] = [];
  for (const [name, finding] of entries) {
    const group = groups.find(({ first }) => isDeepStrictEqual({ ...first, subjects: finding.subjects }, finding));
    group?.names.push(name);
    group?.subjects.push(...finding.subjects);
    if (!group) groups.push({ first: finding, names: [name], subjects: [...finding.subjects] });
  }
  return groups.map(({ first, names, subjects }) => ({ ...first, subjects, label: names.join(', ') }));
}

/** The advice on a new template starts with the name of the pod. */
export function withoutNeedlessLabel(finding: ReportFinding): ReportFinding {
  const { label, ...rest } = finding;
  const namesPod = rest.steps[0]?.command.kind === 'RevertTemplate';
  return namesPod && label === rest.steps.flatMap(podsOf)[0] ? rest : finding;
}

function podsOf({ command }: Step): readonly string[] {
  return 'pods' in command ? command.pods : [];
}

export function inNameOrder<Value>(entries: Iterable<readonly [string, Value]>): readonly (readonly [string, Value])[] {
  return [...entries].toSorted(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }));
}

/** The finding with steps that name their store in this way. */
export function withVia<Each extends Finding>(finding: Each, via: Step['via']): Each {
  return { ...finding, steps: finding.steps.map((step) => ({ ...step, via })) };
}

/** For a finding of the operator. The plugin knows more about the pods, and chooses the one to look at itself. */
export function withoutLooks(finding: Finding): Finding {
  return { ...finding, steps: finding.steps.filter((step) => !isLook(step)) };
}

/** Leaves out the details, or only one that the message starts with, and the space beside each. */
export function withoutDetails(message: Message, which: 'all' | 'leading' = 'all'): Message {
  const parts = partsOf<MessagePart>(message).slice(0, which === 'all' ? undefined : 1);
  const dropped = new Set<unknown>(parts.filter((part) => typeof part === 'object' && part.part === 'detail'));
  if (dropped.size === 0) return message;
  const kept = partsOf<MessagePart>(fromParts(partsOf<MessagePart>(message).filter((part) => !dropped.has(part))));
  return fromParts(
    kept.map((part, index) => {
      if (typeof part !== 'string') return part;
      return (index === 0 ? part.trimStart() : part).replaceAll(/ {2,}/g, ' ');
    }),
  );
}

export function isEmpty({ state, steps }: Finding): boolean {
  return steps.length === 0 && trimmed(state) === '';
}
