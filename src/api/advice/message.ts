import type { Cause } from './causes.ts';
import { commandLine } from './command.ts';
import { plainShell } from './commands/builder.ts';
import type { Shell } from './commands/builder.ts';
import type { Step } from './step.ts';
import { fromParts, partsOf } from './text.ts';
import type { Detail, Evidence, Text } from './text.ts';

/** What a user reads: a state, with its evidence and its steps. */
export type Message = Text<MessagePart>;

export type MessagePart = Step | Evidence | Detail | Diagnosed;

/** Names the cause that the parts after it describe. It is not shown. */
export interface Diagnosed {
  readonly part: 'diagnosed';
  readonly cause: Cause | (string & {});
  readonly subjects: readonly string[];
  /** Why no step can be given, although the cause needs the user. */
  readonly noStep?: string | undefined;
}

export function diagnosed(cause: Cause, subjects: readonly string[] = [], noStep?: string): Diagnosed {
  return { part: 'diagnosed', cause, subjects, noStep };
}

export function stepsIn(message: Message | MessagePart): readonly Step[] {
  return partsOf<MessagePart>(message).flatMap((part) =>
    typeof part === 'object' && part.part === 'step' ? part : [],
  );
}

/** As one line, for a status, an event, a log or JSON. Nothing may read the result. */
export function render(message: Message | MessagePart, shell = plainShell): string {
  if (typeof message === 'string') return message;
  return partsOf<MessagePart>(message)
    .map((part) => (typeof part === 'string' ? part : renderPart(part, shell)))
    .join('');
}

function renderPart(part: MessagePart, shell: Shell): string {
  if (part.part === 'diagnosed') return '';
  if (part.part !== 'step') return part.text;
  const line = lineOf(part, shell);
  const forms = { backticks: `\`${line}\``, parentheses: `(${line})`, bare: line };
  const words = [leadOf(part), line === undefined ? '' : forms[part.form ?? 'backticks']];
  return `${words.filter(Boolean).join(' ')}${part.tail ?? '.'}`;
}

/** The command to paste. Undefined for a step that is only described. */
export function lineOf({ command, via }: Step, shell = plainShell): string | undefined {
  return commandLine(command, { ...shell, ...via });
}

/** The words before the command. */
export function leadOf({ condition, lead }: Pick<Step, 'condition' | 'lead'>): string {
  return condition === undefined ? lead : `${condition}, ${lead}`;
}

/** Changes how the words of a message are spelled, and leaves its commands alone. */
export function mapWords(message: Message, change: (words: string) => string): Message {
  const changed = (part: string | MessagePart): string | MessagePart => {
    if (typeof part === 'string') return change(part);
    if (part.part === 'diagnosed') return part;
    if (part.part !== 'step') return { ...part, text: change(part.text) };
    const { condition, lead, tail } = part;
    return { ...part, condition: condition && change(condition), lead: change(lead), tail: tail && change(tail) };
  };
  return fromParts(partsOf<MessagePart>(message).map(changed));
}
