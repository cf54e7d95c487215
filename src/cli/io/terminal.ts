import { styleText } from 'node:util';

import { stringify } from 'yaml';

import { clusterShell, plainShell } from '../../api/advice/commands/builder.ts';
import type { Shell } from '../../api/advice/commands/builder.ts';
import { render } from '../../api/advice/message.ts';
import type { Message } from '../../api/advice/message.ts';
import { text as words } from '../../api/advice/text.ts';
import { withPaths } from '../../api/links.ts';
import type { Environment } from '../../http/proxy-from-environment.ts';
import { layOut, textOf } from './layout.ts';
import type { Line, ShownSpan, Span } from './layout.ts';

export type Format = 'json' | 'yaml';

export type { Line };

interface Stream {
  readonly isTTY?: boolean;
  readonly columns?: number;
  write(text: string): unknown;
}

const colours = { healthy: 'green', findings: 'red', unknown: 'yellow' } as const;
const eraseLine = '\r\x1b[K';

/** The smallest usual terminal. */
export const screenSize = { columns: 80, rows: 24 };
/** Columns of text without a terminal, and at most. */
const widths = { usual: screenSize.columns, widest: 100 };

/** All output is written and escaped here, so that no caller can print a control character. */
export class Terminal {
  readonly #out: Stream;
  readonly #err: Stream;
  readonly #hasColour: boolean;
  readonly #hasProgress: boolean;
  /** From the variable COLUMNS. */
  readonly #columns: number | undefined;
  #progress = '';
  /** The rows that notes have taken since the last result. */
  #noteRows = 0;
  #shell = plainShell;

  constructor(out: Stream, err: Stream, env: Environment) {
    this.#out = out;
    this.#err = err;
    this.#columns = /^[1-9]\d*$/.test(env['COLUMNS'] ?? '') ? Number(env['COLUMNS']) : undefined;
    const isCapable = env['TERM'] !== 'dumb';
    this.#hasColour = out.isTTY === true && isCapable && !env['NO_COLOR'];
    this.#hasProgress = err.isTTY === true && isCapable;
  }

  /** From now on, the command of every step carries these flags. Otherwise a pasted one could hit another cluster. */
  repeatInCommands(clusterFlags: readonly string[]): void {
    this.#shell = clusterShell(clusterFlags);
  }

  print(lines: readonly Line[]): void {
    this.progress('');
    this.#write(this.#out, lines, this.#hasColour);
    this.#noteRows = 0;
  }

  /** Whether these lines fit on one screen, between the notes before them and the shell's next prompt. */
  fits(lines: readonly Line[]): boolean {
    return this.#noteRows + this.#rowsOf(this.#out, lines) < screenSize.rows;
  }

  /** A `Message` in the data becomes a string. */
  printData(data: unknown, format: Format): void {
    const safe = printableData(data, this.#shell);
    this.progress('');
    // kubectl reads YAML 1.1, in which a StatefulSet named `on` would be a boolean.
    const text =
      format === 'json'
        ? `${JSON.stringify(safe, undefined, 2)}\n`
        : stringify(safe, { compat: 'yaml-1.1', lineWidth: 0 });
    this.#out.write(text);
  }

  /** Writes to standard error, so that the result can be piped. */
  note(...lines: readonly Line[]): void {
    const progress = this.#progress;
    this.progress('');
    this.#write(this.#err, lines, false);
    this.#noteRows += this.#rowsOf(this.#err, lines);
    this.progress(progress);
  }

  error(message: Message): void {
    this.progress('');
    this.note(words`error: ${message}`);
  }

  /** A line on standard error that the next output replaces. Only on a terminal. */
  progress(text: string): void {
    if (!this.#hasProgress || text === this.#progress) return;
    this.#progress = text;
    // Only one line can be erased.
    this.#err.write(eraseLine + escapeText(withPaths(text)).slice(0, this.#widthOf(this.#err) - 1));
  }

  #layOut(stream: Stream, lines: readonly Line[]): readonly (readonly ShownSpan[])[] {
    const page = {
      width: this.#widthOf(stream),
      wrapsRows: stream.isTTY === true,
      shell: this.#shell,
      printable: escapeText,
    };
    return lines.flatMap((line) => layOut(line, page));
  }

  /** A long command is one line, but the terminal folds it. */
  #rowsOf(stream: Stream, lines: readonly Line[]): number {
    const lengths = this.#layOut(stream, lines).map((spans) => spans.map(textOf).join('').trimEnd().length);
    return lengths.reduce((sum, length) => sum + Math.max(1, Math.ceil(length / this.#widthOf(stream))), 0);
  }

  #write(stream: Stream, lines: readonly Line[], hasColour: boolean): void {
    const paint = (span: ShownSpan) =>
      hasColour && typeof span !== 'string'
        ? styleText(colours[span.tone], span.text, { validateStream: false })
        : textOf(span);
    const rows = this.#layOut(stream, lines);
    stream.write(rows.map((spans) => `${spans.map(paint).join('').trimEnd()}\n`).join(''));
  }

  /** A pseudo-terminal without a size reports 0 columns. */
  #widthOf({ columns }: Stream): number {
    return this.#columns ?? Math.min(columns || widths.usual, widths.widest);
  }
}

/** Rows with aligned columns. On a terminal, the last column is wrapped. */
export function table(rows: readonly (readonly Span[])[]): readonly Line[] {
  const widthOf = (cell: Span = '') => escapeText(textOf(cell)).length;
  const columns = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => widthOf(row[column]))));
  return rows.map((row) => ({
    lead: row.slice(0, -1).flatMap((cell, column) => [cell, ' '.repeat((columns[column] ?? 0) - widthOf(cell) + 2)]),
    body: row.slice(-1),
    isRow: true,
  }));
}

/** Control characters, line separators, lone surrogates, and format characters such as those that reverse text. */
const unsafe = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu;

/** Escapes text so that a terminal shows it literally, on one line. */
export function escapeText(text: string): string {
  return text.replaceAll(unsafe, (character) => {
    const code = (character.codePointAt(0) ?? 0).toString(16);
    return code.length <= 2 ? `\\x${code.padStart(2, '0')}` : `\\u{${code}}`;
  });
}

/** Data is escaped too: JSON and YAML would pass some of these characters, and `jq -r` restores all. */
function printableData(data: unknown, shell: Shell): unknown {
  return JSON.parse(
    JSON.stringify(data, (_, value: unknown) => (isMessage(value) ? escapeText(render(value, shell)) : value)),
  );
}

function isMessage(value: unknown): value is Message {
  if (typeof value !== 'object' || value === null) return typeof value === 'string';
  return 'parts' in value && Array.isArray(value.parts);
}
