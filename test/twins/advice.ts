export interface Advice {
  readonly command: string;
  /** The sentence with the command says that it loses data. */
  readonly losesData: boolean;
}

/** In backticks, in parentheses, or after a colon at the end of the message. */
const COMMAND = /`(kubectl [^`]+)`|\(((?:kubectl|echo) [^()]+)\)|: (kubectl [^`]+)$/g;
const READ_ONLY = /^kubectl (-n \S+ )?(get|describe|logs|rollout status|raft (status|check|scan))\b/;
/** The status offers this as soon as the guard is lifted. Running it would cancel the previous command. */
const UNDO = /^kubectl raft guard restore\b/;
const DATA_LOSS = /\b(los(e|es|ing)|eras(e|es|ing)|empt(y|ies))\b.*\b(data|volume|writes|messages)\b|\bdata loss\b/i;

/** The first command in these messages that changes something. */
export function firstAdvice(messages: readonly string[]): Advice | undefined {
  for (const message of messages) {
    for (const match of message.matchAll(COMMAND)) {
      const command = match[1] ?? match[2] ?? match[3] ?? '';
      if (READ_ONLY.test(command) || UNDO.test(command)) continue;
      const before = message.slice(0, match.index).split('. ').at(-1);
      const [after] = message.slice(match.index + match[0].length).split('. ');
      return { command, losesData: DATA_LOSS.test(`${before} ${after}`) };
    }
  }
  return undefined;
}
