/** Picks the lines of any log that most likely say why its process fails. It knows levels, and no store's errors. */
import { formatTime } from '../../../ports/wall-time.ts';
import { jsonEntryOf, timedLines } from '../../../stores/common/log.ts';
import type { Run } from '../../../stores/common/log.ts';

export interface Excerpt {
  /** `last`: the log has no error, and this is its last line. */
  readonly level: 'last' | 'warning' | 'error' | 'fatal';
  /** Distinct, and the oldest first. They may contain credentials. */
  readonly lines: readonly ExcerptLine[];
  /** When the newest was logged, if that was long before the end of the run. */
  readonly staleSince: string | undefined;
}

export interface ExcerptLine {
  /** Its start, as it was logged. */
  readonly raw: string;
  /** Without its time and level. Never cut, because a part of a credential could not be masked. */
  readonly words: string;
  readonly time: number;
  /** Undefined if the line has none, as in the output of a script. */
  readonly level: Level | undefined;
}

type Level = 'info' | 'warning' | 'error' | 'fatal';

const maxLines = 3;
const maxContinuations = 4;
/** Only so much of a line decides whether it is quoted. */
const maxLineLength = 8192;
/** A server may flush some lines of its log after it has printed why it exits. */
const maxAfterExit = 8;
/** Milliseconds. A server repeats an error that lasts within this time. */
const recent = 120_000;

/** The newest lines of the highest level, or else the last line. Undefined if only `isNoise` is left. */
export function excerptOf(
  { log, end, exitCode }: Run,
  isNoise: (line: ExcerptLine) => boolean = () => false,
): Excerpt | undefined {
  const all = entriesOf(log);
  const last = all.at(-1);
  if (!last) return undefined;
  const hasExited = exitCode !== undefined;
  // A start script's error is over once the server logs on.
  const resumed = all.filter(({ level }) => level !== undefined).at(-maxAfterExit);
  const final = new Set(all.slice(resumed ? all.indexOf(resumed) : 0));
  const levelOf = (line: ExcerptLine) => {
    if (line.level !== undefined) return line.level;
    if (!final.has(line) || !readsAsError(line.raw)) return 'info';
    return hasExited ? 'fatal' : 'error';
  };
  const counts = Map.groupBy(all, ({ words }) => linePatternOf(words));
  // A server warns once about its settings, and repeatedly about what it cannot do.
  const isHarmless = (line: ExcerptLine) =>
    levelOf(line) === 'warning' && !hasExited && counts.get(linePatternOf(line.words))?.length === 1;
  const problems = all.filter((line) => levelOf(line) !== 'info' && !isHarmless(line) && !isNoise(line));
  const current = problems.filter(({ time }) => time >= end - recent);
  const candidates = current.length > 0 ? current : problems.filter((line) => levelOf(line) !== 'warning');
  const level = (['fatal', 'error', 'warning'] as const).find((each) =>
    candidates.some((line) => levelOf(line) === each),
  );
  // What a process prints past its logger, just before it exits, says more than a warning.
  const isLastWord = hasExited && last.level === undefined && level === 'warning' && !isNoise(last);
  if (level === undefined && isNoise(last)) return undefined;
  if (level === undefined || isLastWord) return { level: 'last', lines: [last], staleSince: undefined };
  const newestFirst = candidates.filter((line) => levelOf(line) === level).toReversed();
  const groups = [...Map.groupBy(newestFirst, ({ words }) => linePatternOf(words)).values()];
  const newest = groups.flatMap(([line]) => line ?? []);
  const distinct = newest.filter((line) => !newest.some((other) => other !== line && extendsLine(other, line)));
  const staleSince = current.length > 0 ? undefined : formatTime(distinct[0]?.time ?? end);
  return { level, lines: distinct.slice(0, maxLines).toReversed(), staleSince };
}

export function entriesOf(log: string): readonly ExcerptLine[] {
  return withContinuations(linesOf(log));
}

/** As a logged panic does the shorter one that the runtime prints. */
function extendsLine(longer: ExcerptLine, shorter: ExcerptLine): boolean {
  return linePatternOf(longer.words).startsWith(`${linePatternOf(shorter.words)}:`);
}

/** Equal for lines that differ only in counts, addresses, ordinals and IDs. */
export function linePatternOf(words: string): string {
  return words
    .slice(0, maxLineLength)
    .replace(/^panic: /, '')
    .replaceAll(/[\da-f]*\d[\da-f]*/gi, '0');
}

function linesOf(log: string): readonly ExcerptLine[] {
  const entries: { time: number; raw: string }[] = [];
  for (const { time, line } of timedLines(log)) {
    // oxlint-disable-next-line no-control-regex -- it removes the colours of start scripts
    const raw = line.replaceAll(/\u001b\[[\d;]*m/g, '');
    const previous = entries.at(-1);
    if (raw.trim() === '') continue;
    // Vault continues a value on further lines.
    const continued = /^ +(?:\||\w+=$)/.test(raw) && previous !== undefined;
    if (continued) previous.raw += ` ${raw.replace(/^ +\|?/, '').trim()}`;
    else entries.push({ time, raw });
  }
  return entries.map(({ time, raw }) => ({
    time,
    raw: raw.slice(0, maxLineLength),
    ...(fromJson(raw) ?? fromText(raw)),
  }));
}

/** An error that a process prints past its logger can take several lines. A trace or a usage text ends it. */
function withContinuations(lines: readonly ExcerptLine[]): readonly ExcerptLine[] {
  const joined: ExcerptLine[] = [];
  let left = 0;
  for (const line of lines) {
    const previous = joined.at(-1);
    const isPlain = line.level === undefined;
    if (!isPlain || /^(?:goroutine \d|usage\b|\[signal |\++ )/i.test(line.raw)) left = 0;
    if (left > 0 && previous) {
      joined[joined.length - 1] = { ...previous, words: `${previous.words} ${line.words.trim()}` };
      left--;
    } else {
      joined.push(line);
      left = isPlain && readsAsError(line.raw) ? maxContinuations : 0;
    }
  }
  return joined;
}

/** Other fields can hold arguments, keys and values. */
function fromJson(raw: string): Pick<ExcerptLine, 'words' | 'level'> | undefined {
  if (!raw.startsWith('{')) return undefined;
  const entry = jsonEntryOf(raw);
  const first = (...keys: readonly string[]) =>
    keys.map((key) => entry?.get(key) ?? entry?.get(`@${key}`)).find((value) => typeof value === 'string');
  const words = [first('msg', 'message'), first('error', 'err'), first('path')].filter(Boolean).join(': ');
  return {
    words: words || 'an entry without a message',
    level: levelNamed(first('level', 'severity') ?? '') ?? 'info',
  };
}

/** Up to a time, a process ID and a program's name stand before the level. */
const levelInText =
  /^(?:\S{1,40}\s+){0,4}?(?:\[([A-Za-z]{3,7})\]|level=([a-z]{3,7})|([A-Z]{3,7})|(?<=\t)([a-z]{4,6})(?=\t)):?\s+(?:==> )?/;

function fromText(raw: string): Pick<ExcerptLine, 'words' | 'level'> {
  const [prefix = '', ...names] = levelInText.exec(raw) ?? [];
  const level = levelNamed(names.find(Boolean) ?? '');
  return { words: level === undefined ? raw : raw.slice(prefix.length), level };
}

const levels: Readonly<Record<Level, RegExp>> = {
  fatal: /^(?:fatal|ftl|d?panic|crit)$/i,
  error: /^(?:error|err)$/i,
  warning: /^(?:warning|warn|wrn)$/i,
  info: /^(?:info|inf|notice|debug|dbg|trace|trc)$/i,
};

function levelNamed(name: string): Level | undefined {
  return (['fatal', 'error', 'warning', 'info'] as const).find((level) => levels[level].test(name));
}

/** Usage texts are indented, and the frames of a stack trace are calls. */
function readsAsError(raw: string): boolean {
  return /^\S/.test(raw) && !/^(?:created by |\S+\(.*\)$)/.test(raw) && errorWords.test(raw);
}

const errorWords = /\b(?:error|fatal|panic|failed|cannot|unable to|invalid|denied|no such|not (?:found|defined))\b/i;
