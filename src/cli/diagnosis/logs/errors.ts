/** The findings that quote what failing pods log, whether or not a rule recognises it. */
import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import { evidence, sentences, text } from '../../../api/advice/text.ts';
import { someOf } from '../../../api/text.ts';
import { found } from '../findings.ts';
import type { ReportFinding } from '../findings.ts';
import type { ContainerRun } from './containers.ts';
import { linePatternOf } from './excerpt.ts';
import type { Excerpt } from './excerpt.ts';
import { canBeMasked, fitToShow } from '../masking.ts';

export interface PodLog {
  readonly pod: string;
  readonly run: ContainerRun;
  readonly excerpt: Excerpt | undefined;
  readonly isEmpty: boolean;
  readonly secrets: readonly string[];
}

/** Characters for all lines of a finding, which is five rows of a screen. */
const room = 360;

/** Pods that log alike share one. */
export function errorFindings(logs: readonly PodLog[]): readonly ReportFinding[] {
  const keyOf = ({ excerpt, run, isEmpty }: PodLog) =>
    [run.log.container, isEmpty, ...(excerpt?.lines ?? []).map(({ words }) => linePatternOf(words)).toSorted()].join(
      '\n',
    );
  return [...Map.groupBy(logs, keyOf).values()].flatMap((group) => {
    const [first] = group;
    const pods = group.map(({ pod }) => pod);
    if (!first) return [];
    const cause = hasErrors(first) ? 'ErrorsLogged' : 'NoErrorLogged';
    return { ...found('Log', cause, describe(first, pods.length === 1), ...pods), label: someOf(pods) };
  });
}

function hasErrors({ excerpt }: PodLog): boolean {
  return excerpt !== undefined && excerpt.level !== 'last' && excerpt.staleSince === undefined;
}

function describe({ pod, run, excerpt, isEmpty, secrets }: PodLog, isAlone: boolean): Message {
  const ofStore = isAlone ? 'Its log' : `The log of ${pod}`;
  const log = run.isOfStore ? ofStore : `The log of container ${run.log.container}`;
  if (!excerpt) return isEmpty ? `${log} is empty.` : `${log} has no error that working pods lack.`;
  const { level, lines, staleSince } = excerpt;
  if (!lines.every(({ words }) => canBeMasked(words)))
    return sentences(
      `${log} is not quoted, because it may show a credential.`,
      step(run.log, { lead: 'To read it, run' }),
    );
  const lengths = shares(lines.map(({ words }) => words.length));
  const quotations = lines.map(
    ({ words }, index) => text`${evidence(`the log of ${pod}`, fitToShow(words, secrets, lengths[index] ?? 0))}.`,
  );
  const verb = level === 'last' ? 'ends with' : staleSince === undefined ? 'shows' : `showed at ${staleSince}`;
  return sentences(`${log} ${verb}:`, ...quotations);
}

/** The most characters for each line. A long one gets what the short ones leave. */
function shares(lengths: readonly number[]): readonly number[] {
  const even = Math.floor(room / lengths.length);
  const short = lengths.filter((length) => length <= even);
  const rest = room - short.reduce((sum, length) => sum + length, 0);
  return lengths.map((length) => (length <= even ? even : Math.floor(rest / (lengths.length - short.length))));
}
