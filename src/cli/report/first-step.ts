import { commandsIn } from '../io/printed-commands.ts';

interface Parts {
  /** The sentences before the one that leads to the first command. */
  readonly state: string;
  /** That sentence, the command, and the warnings that follow it. Absent if the message has no command. */
  readonly step?: string;
  /** Whether further commands follow. */
  readonly hasMore: boolean;
}

/**
 * Splits a message at its first command. Nothing before that command is dropped, because it may be a condition for running
 * it. A command in a sentence that starts with "Then" belongs to the same step.
 */
export function firstStepIn(message: string): Parts {
  const starts = commandsIn(message).map(({ start }, index, all) => {
    const previousEnd = all[index - 1]?.end ?? 0;
    return previousEnd + leadStart(message.slice(previousEnd, start));
  });
  const [first, ...later] = starts;
  if (first === undefined) return { state: message, hasMore: false };
  const end = later.find((start) => !message.startsWith('Then ', start));
  const step = message.slice(first, end);
  return {
    state: message.slice(0, first).trim(),
    step: (end === undefined ? step : step.replace(nextPod, '')).trim(),
    hasMore: end !== undefined,
  };
}

/** In a message about several pods, the part on the next one. */
const nextPod = /(?<=\.) [-a-z0-9.]+-\d+[:,] .*/;

const sentenceEnd = /(?<=[.?]) (?=\S)/;

export function sentencesOf(text: string): readonly string[] {
  return text.split(sentenceEnd);
}

/** Where the last sentence starts, or the one before it if the last refers to it. */
function leadStart(text: string): number {
  const sentences = sentencesOf(text);
  const count = sentences.at(-1)?.startsWith('If that ') === true ? 2 : 1;
  return text.length - sentences.slice(-count).join(' ').length;
}
