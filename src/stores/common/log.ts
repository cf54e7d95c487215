/** Recognises a store's own errors in its log. Only the plugin reads logs. */
import { parseTime } from '../../ports/wall-time.ts';

export type LogCause =
  | 'BadSetting'
  | 'DiskFull'
  | 'VolumeUnwritable'
  | 'StartScriptFails'
  | 'MemberStillListed'
  | 'MemberRemoved'
  | 'VolumeDamaged'
  | 'VolumeEmpty'
  | 'OtherCluster'
  | 'OtherNamespace'
  | 'DuplicateName'
  | 'PeerUnreachable'
  | 'PeerUnresolved';

export interface LogRule {
  /** `OtherNamespace` stands for any line that names a peer. The caller knows whether its namespace is another. */
  readonly cause: LogCause;
  /**
   * - `fatal`: the process exits after it.
   * - `repeated`: the process runs on, and logs it again while the problem lasts.
   * - `lasting`: it is logged once, and holds until the next start.
   */
  readonly kind: 'fatal' | 'repeated' | 'lasting';
  /**
   * Starts with `^`, because clients choose some words of other lines. Only its groups are quoted, so none may match a value
   * that a user chose. The group `peer` is a host or an IP address. It needs the flag `d`.
   */
  readonly pattern: RegExp;
  /** A later line that shows that the problem is over. */
  readonly until?: RegExp;
}

export interface LogFormat {
  /** A line as the patterns expect it: its level, if it has one, and its words. */
  readonly wordsOf: (line: string) => string;
  /** The server starts again, as in the loop of a start script, so what it logged before is over. */
  readonly start: RegExp;
  /** The most specific first. */
  readonly rules: readonly LogRule[];
}

/** One run of a container. */
export interface Run {
  /** Its last lines, each after the kubelet's timestamp. */
  readonly log: string;
  /** When it exited, or else now. Wall time in milliseconds. */
  readonly end: number;
  readonly exitCode?: number | undefined;
}

export interface LogMatch {
  readonly cause: LogCause;
  /** The known parts of the line, with `…` for what lies between them. */
  readonly quotation: string;
  readonly peer: string | undefined;
  readonly time: number;
}

/** Milliseconds. Every store repeats its complaints within this time, and exits within it after a fatal error. */
const recent = 30_000;
/** A longer line is none of those that are known, and is not searched. */
const maxLineLength = 8192;
/** The container was signalled to stop, as after a failed liveness probe. */
const stopped: ReadonlySet<number | undefined> = new Set([0, 137, 143]);

/** The known lines that still held at the end of the run: in the order of the rules, and then the newest first. */
export function matchesIn({ log, end, exitCode }: Run, { wordsOf, start, rules }: LogFormat): readonly LogMatch[] {
  const all = timedLines(log).flatMap(({ time, line }) =>
    line.length > maxLineLength ? [] : { time, words: wordsOf(line) },
  );
  const lines = after(start, all);
  const applies = {
    fatal: exitCode !== undefined,
    repeated: exitCode === undefined || stopped.has(exitCode),
    lasting: true,
  };
  return rules
    .filter(({ kind }) => applies[kind])
    .flatMap(({ cause, kind, pattern, until }) =>
      (until ? after(until, lines) : lines).toReversed().flatMap(({ time, words }) => {
        const match = kind === 'lasting' || time >= end - recent ? pattern.exec(words) : null;
        return match ? { cause, quotation: quotationOf(match), peer: match.groups?.['peer'], time } : [];
      }),
    );
}

/** The lines of a log, each with the kubelet's timestamp split off. */
export function timedLines(log: string): readonly { readonly time: number; readonly line: string }[] {
  return log.split(/\r?\n/).flatMap((line) => {
    const space = line.indexOf(' ');
    const time = parseTime(line.slice(0, space));
    return space === -1 || time === undefined ? [] : { time, line: line.slice(space + 1) };
  });
}

/** Whether a rule names the cause of this line. */
export function isQuotedByRule(line: string, { wordsOf, rules }: LogFormat): boolean {
  const words = wordsOf(line);
  return rules.some(({ cause, pattern }) => cause !== 'OtherNamespace' && pattern.test(words));
}

function after<Line extends { readonly words: string }>(pattern: RegExp, lines: readonly Line[]): readonly Line[] {
  return lines.slice(lines.findLastIndex(({ words }) => pattern.test(words)) + 1);
}

function quotationOf({ input, indices }: RegExpExecArray): string {
  // oxlint-disable-next-line typescript/no-non-null-assertion -- every pattern has the flag `d`
  const spans = indices!.slice(1).filter((span) => span !== undefined);
  return spans
    .map(([from, to], index) => (from > (spans[index - 1]?.[1] ?? from) ? '…' : '') + input.slice(from, to))
    .join('');
}

/** What Go's `flag` package prints before a server has read its settings. */
export const flagRules = rulesFor(
  'BadSetting',
  'fatal',
  /^(flag provided but not defined: -[a-z][a-z\d_-]{0,63})$/d,
  /^(invalid (?:boolean )?value ")(?:[^"\\]|\\.)*(" for (?:flag )?-[a-z][a-z\d_-]{0,63}):/d,
);

/** Rules that differ only in their patterns. */
export function rulesFor(cause: LogCause, kind: LogRule['kind'], ...patterns: readonly RegExp[]): readonly LogRule[] {
  return patterns.map((pattern) => ({ cause, kind, pattern }));
}

/** For a log in JSON, where flag errors and Go's panics are plain lines. The first of `subjects` that an entry has follows its message. */
export function jsonWords(...subjects: readonly string[]): LogFormat['wordsOf'] {
  return (line) => {
    const entry = jsonEntryOf(line);
    if (!entry) return line;
    const subject = subjects.flatMap((key) => entry.get(key)).find((value) => typeof value === 'string');
    const [level, words] = [entry.get('level'), entry.get('msg')];
    if (typeof level !== 'string' || typeof words !== 'string') return '';
    return subject === undefined ? `${level} ${words}` : `${level} ${words}: ${subject}`;
  };
}

/** Undefined unless the line is a JSON object. */
export function jsonEntryOf(line: string): ReadonlyMap<string, unknown> | undefined {
  try {
    return line.startsWith('{') ? new Map(Object.entries(Object(JSON.parse(line)))) : undefined;
  } catch {
    return undefined;
  }
}
