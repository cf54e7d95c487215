/** Breaks messages into short lines. A command gets a line of its own and is never wrapped, so that it can be copied. */
import type { Shell } from '../../api/advice/commands/builder.ts';
import { leadOf, lineOf, render } from '../../api/advice/message.ts';
import type { Message, MessagePart } from '../../api/advice/message.ts';
import { fromParts, partsOf } from '../../api/advice/text.ts';
import type { Evidence } from '../../api/advice/text.ts';
import type { CommandOutcome } from './outcome.ts';

export type Span = Message | { readonly text: Message; readonly tone: CommandOutcome };

/** A span as it is shown. */
export type ShownSpan = string | { readonly text: string; readonly tone: CommandOutcome };

/** Text to the right of a lead, which is never wrapped. */
export interface Hanging {
  readonly lead: readonly Span[];
  readonly body: readonly Span[];
  /** A row of a table stays one line in a pipe, for grep and awk. */
  readonly isRow?: boolean;
}

/** Spans without a lead are one paragraph. */
export type Line = Span | readonly Span[] | Hanging;

export interface Page {
  readonly width: number;
  readonly wrapsRows: boolean;
  readonly shell: Shell;
  /** Gives text as it is shown, which can be longer. */
  readonly printable: (text: string) => string;
}

/** A line of a script or of help, which is printed as it is. */
export function verbatim(text: Message): Line {
  return { lead: [text], body: [] };
}

/** With less room beside its lead, a body starts on the next line. */
const minRoom = 20;
const tab = 2;

/** The lines of the screen. Only the first is not indented, so text from the cluster cannot pose as another entry. */
export function layOut(line: Line, { width, wrapsRows, shell, printable }: Page): readonly (readonly ShownSpan[])[] {
  const { lead: given, body, isRow = false } = asHanging(line);
  const shown = (span: Span) => withText(span, printable(inline(messageIn(span), shell)));
  const lead = given.map(shown);
  const leadWidth = plain(lead).length;
  const fits = leadWidth + plain(body.map(shown)).length <= width;
  if (body.length === 0 || (isRow && (fits || !wrapsRows))) return [[...lead, ...body.map(shown)]];

  const isBeside = leadWidth === 0 || width - leadWidth >= minRoom;
  const indent = isBeside && leadWidth > 0 ? leadWidth : tab;
  const lines = blocksOf(body, shell).flatMap((block, index) => {
    if (typeof block === 'string') return [[' '.repeat(tab), printable(block)]];
    const runs = block.map((run) => withText(run, printable(textOf(run))));
    return fill(runs, width - (index === 0 && isBeside ? leadWidth : indent), width - indent);
  });
  const [first = [], ...rest] = isBeside ? lines : [[], ...lines];
  return [[...lead, ...first], ...rest.map((spans) => [' '.repeat(indent), ...spans])];
}

function asHanging(line: Line): Hanging {
  if (typeof line === 'string' || 'text' in line || 'parts' in line) return { lead: [], body: [line] };
  return 'lead' in line ? line : { lead: [], body: line };
}

/** Runs of prose, and the commands between them as strings. */
function blocksOf(spans: readonly Span[], shell: Shell): readonly (readonly ShownSpan[] | string)[] {
  const blocks: (ShownSpan[] | string)[] = [];
  for (const span of spans)
    for (const { text, isCommand } of piecesOf(messageIn(span), shell)) {
      const last = blocks.at(-1);
      if (isCommand) blocks.push(text);
      else if (Array.isArray(last)) last.push(withText(span, text));
      else blocks.push([withText(span, text)]);
    }
  return blocks;
}

/** The prose and the commands of a message. The punctuation around a command becomes a colon before it. */
function piecesOf(message: Message, shell: Shell): readonly Piece[] {
  const pieces: Piece[] = [];
  let prose = '';
  const sinceCommand = (): string => (pieces.length === 0 ? prose : prose.replace(/^[.,]? */, ''));
  for (const part of partsOf<MessagePart>(message)) {
    const step = typeof part === 'object' && part.part === 'step' ? part : undefined;
    const line = step && lineOf(step, shell);
    if (!step || line === undefined) {
      prose += inline(part, shell);
      continue;
    }
    prose += leadOf(step);
    const before = sinceCommand().trimEnd();
    pieces.push({ text: before.replace(/(?<=[^:.])$/, ':'), isCommand: false }, { text: line, isCommand: true });
    prose = step.tail ?? '.';
  }
  return [...pieces, { text: sinceCommand(), isCommand: false }].filter(({ text }) => text !== '');
}

interface Piece {
  readonly text: string;
  readonly isCommand: boolean;
}

/** With its commands in their sentences. */
function inline(message: Message | MessagePart, shell: Shell): string {
  return partsOf<MessagePart>(message)
    .map((part) => (typeof part === 'object' && part.part === 'evidence' ? quoted(part) : render(part, shell)))
    .join('');
}

/**
 * A phrase such as "connection refused" ends our sentence. What could pass for our advice gets quotation marks, and what
 * could pass for our command also its source.
 */
function quoted({ source, text }: Evidence): string {
  if (/`|\brun:|\b(kubectl|etcdctl|helm) /i.test(text)) return `"${text}" (from ${source})`;
  return /[.!?] +\S/.test(text) ? `"${text}"` : text;
}

/** A sentence that does not fit on the current line starts a new one, so that few are broken. */
function fill(spans: readonly ShownSpan[], firstRoom: number, room: number): readonly (readonly ShownSpan[])[] {
  const text = plain(spans);
  const lines: (readonly ShownSpan[])[] = [];
  for (let start = 0; start < text.length;) {
    const end = start + lineLength(text.slice(start), lines.length === 0 ? firstRoom : room);
    lines.push(slice(spans, start, end));
    start = end + (/^ */.exec(text.slice(end))?.[0].length ?? 0);
  }
  return lines;
}

/** Ends after a sentence, a late comma or a word. A word that is longer than the room, such as a URL, stays whole. */
function lineLength(text: string, room: number): number {
  if (text.length <= room) return text.length;
  const head = text.slice(0, room + 1);
  const sentences = /^.{3,}[.?](?= )/.exec(head)?.[0].length;
  const comma = /^.*[,:](?= )/.exec(head)?.[0].length ?? 0;
  const words = comma > 0.6 * room ? comma : head.lastIndexOf(' ');
  return sentences ?? (words > 0 ? words : (/^ *[^ ]*/.exec(text)?.[0].length ?? text.length));
}

function slice(spans: readonly ShownSpan[], start: number, end: number): readonly ShownSpan[] {
  let offset = 0;
  return spans.flatMap((span) => {
    const text = textOf(span).slice(Math.max(0, start - offset), Math.max(0, end - offset));
    offset += textOf(span).length;
    return text === '' ? [] : [withText(span, text)];
  });
}

/** The message, and then the message with ever fewer sentences. A step or a quotation stays whole, with its warnings. */
export function beginningsOf(message: Message): readonly Message[] {
  const parts = partsOf<MessagePart>(message);
  const shorter = parts.flatMap((part, index) => {
    if (typeof part !== 'string') return [];
    // The space after a step ends a sentence too.
    const ends = [...part.matchAll(/(?<=[.?]) /g)].map((space) => space.index);
    const before = parts[index - 1];
    if (typeof before === 'object' && before.part === 'step' && part.startsWith(' ')) ends.unshift(0);
    return ends.map((end) => fromParts([...parts.slice(0, index), part.slice(0, end)]));
  });
  return [message, ...shorter.toReversed()];
}

export function textOf(span: Span): string {
  return render(messageIn(span));
}

function messageIn(span: Span): Message {
  return typeof span === 'object' && 'tone' in span ? span.text : span;
}

function withText(span: Span, text: string): ShownSpan {
  return typeof span === 'object' && 'tone' in span ? { tone: span.tone, text } : text;
}

function plain(spans: readonly Span[]): string {
  return spans.map(textOf).join('');
}
