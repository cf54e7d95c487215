import type { Cause } from './causes.ts';
import { restoreCommand } from './command.ts';
import { render } from './message.ts';
import type { Diagnosed, Message, MessagePart } from './message.ts';
import type { Step } from './step.ts';
import { detail, evidence, fromParts, partsOf, sentences } from './text.ts';
import type { Evidence } from './text.ts';
import type { StoredFinding } from '../status-findings.ts';

export type FindingSource =
  | 'Status'
  | 'Volume'
  | 'Replacement'
  | 'Container'
  | 'Network'
  | 'QuorumLost'
  | 'StoreAlarm'
  | 'QuorumUnknown'
  | 'Serving'
  | 'Membership'
  | 'Stalled'
  | 'Pod'
  | 'Member'
  | 'Access'
  | 'Data'
  | 'Log'
  | 'DisruptionGuard'
  | 'Suggestion'
  | 'Remark';

/** Something that a user should know about a store, with what they can do. */
export interface Finding {
  /** What it is about, which decides its rank. A newer operator may report other sources and causes. */
  readonly source: FindingSource | (string & {});
  readonly cause: Cause | (string & {});
  /** The pods, members or StatefulSets that it is about. */
  readonly subjects: readonly string[];
  /** What is the case. It has no step, and has to be read before the first. */
  readonly state: Message;
  /** The safest first. */
  readonly steps: readonly Step[];
  /** Why there is none, although it needs the user. */
  readonly noStep?: string | undefined;
}

/** The finding that a message describes. Its first diagnosis is more specific than `about`. */
export function findingOf(about: Pick<Finding, 'source' | 'cause' | 'subjects'>, message: Message): Finding {
  const parts = partsOf<MessagePart>(message);
  const state: (string | MessagePart)[] = [];
  const steps: Step[] = [];
  for (const part of parts) {
    const last = steps.at(-1);
    if (typeof part === 'object' && part.part === 'diagnosed') continue;
    if (typeof part === 'object' && part.part === 'step') {
      if (part.isWithoutPlugin !== true) steps.push(part);
    } else if (!last) state.push(part);
    else if (typeof part === 'object' && part.part === 'detail') {
      // A detail is never a warning about the step before it.
      state.push(part, ' ');
      steps[steps.length - 1] = { ...last, tail: last.tail?.trimEnd() };
    }
    // What follows a step may be a warning about it.
    else steps[steps.length - 1] = { ...last, tail: `${last.tail ?? '.'}${render(part)}` };
  }
  const diagnosis = parts.find((part): part is Diagnosed => typeof part === 'object' && part.part === 'diagnosed');
  return {
    source: about.source,
    cause: diagnosis?.cause ?? about.cause,
    subjects: [...new Set([...about.subjects, ...(diagnosis?.subjects ?? [])])],
    state: fromParts(state),
    steps: steps.map((each) => ({ ...each, tail: each.tail?.trimEnd() })),
    noStep: steps.length === 0 ? diagnosis?.noStep : undefined,
  };
}

/** The finding as one message again. */
export function wholeMessage({ state, steps }: Pick<Finding, 'state' | 'steps'>): Message {
  return sentences(trimmed(state), ...steps);
}

/** Without the space that stood between it and a step. */
export function trimmed(message: Message): Message {
  const parts = partsOf<MessagePart>(message);
  const last = parts.at(-1);
  return typeof last === 'string' ? fromParts([...parts.slice(0, -1), last.trimEnd()]) : message;
}

export function evidenceOf({ state }: Finding): readonly Evidence[] {
  return partsOf<MessagePart>(state).flatMap((part) =>
    typeof part === 'object' && part.part === 'evidence' ? part : [],
  );
}

/** A finding from a status. A step of an unknown kind or with invalid names is dropped, and so are the steps after it. */
export function restoreFinding(
  stored: StoredFinding,
  site: { readonly namespace: string; readonly raftCluster: string },
): Finding {
  const steps: Step[] = [];
  for (const { risk, condition, lead, tail, isSequel, ...names } of stored.steps ?? []) {
    const command = restoreCommand({ ...names, ...site });
    if (!command) break;
    steps.push({ part: 'step', command, risk, condition, lead, tail, isSequel: isSequel || undefined });
  }
  const state = stored.state.map(({ text: words, source, isDetail }): string | MessagePart => {
    if (source !== undefined) return evidence(source, words);
    return isDetail === true ? detail(words) : words;
  });
  const { source, cause, subjects = [], noStep } = stored;
  return { source, cause, subjects, state: fromParts(state), steps, noStep };
}
