import type { Message } from '../../api/advice/message.ts';
import { step } from '../../api/advice/step.ts';
import { sentences, text } from '../../api/advice/text.ts';
import { reasons, reasonTexts } from '../../api/reasons.ts';
import { CommandError } from '../io/outcome.ts';
import { table } from '../io/terminal.ts';
import type { Format, Terminal } from '../io/terminal.ts';

/** Prints the entry of docs/reference/reasons.md for a reason, or all reasons. Needs no cluster. */
export function explain(terminal: Terminal, output: Format | undefined, input: string | undefined): void {
  const entries = reasons.toSorted().map((reason) => {
    const { meaning, remedy } = reasonTexts[reason];
    return { reason, meaning, action: remedy || 'Nothing.' };
  });
  if (input === undefined) {
    if (output) return terminal.printData({ items: entries }, output);
    return terminal.print(table([['REASON', 'MEANING'], ...entries.map(({ reason, meaning }) => [reason, meaning])]));
  }
  const entry = entries.find(({ reason }) => lettersOf(reason) === lettersOf(input));
  if (!entry) throw new CommandError(text`"${input}" is not a known reason. ${suggestion(input)}`);
  if (output) return terminal.printData(entry, output);
  terminal.print([`${entry.reason}: ${entry.meaning}`, '', `What to do: ${entry.action}`]);
}

function lettersOf(words: string): string {
  return words.toLowerCase().replaceAll(/[^a-z]/g, '');
}

function suggestion(input: string): Message {
  const start = lettersOf(input).slice(0, 5);
  const similar = start.length < 3 ? [] : reasons.filter((reason) => lettersOf(reason).includes(start));
  if (similar.length > 0) return `Did you mean ${similar.join(' or ')}?`;
  return sentences(step({ kind: 'ListReasons' }, { lead: 'To list them, run' }));
}
