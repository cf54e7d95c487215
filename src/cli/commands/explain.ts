import type { Message } from '../../api/advice/message.ts';
import { step } from '../../api/advice/step.ts';
import { sentences, text } from '../../api/advice/text.ts';
import { glossary, glossaryNames } from '../../api/advice/glossary.ts';
import { CommandError } from '../io/outcome.ts';
import { table } from '../io/terminal.ts';
import type { Format, Terminal } from '../io/terminal.ts';

/** Prints the meaning and the remedy of a name, or lists all names. Needs no cluster. */
export function explain(terminal: Terminal, output: Format | undefined, input: string | undefined): void {
  // The released JSON has the name under `reason`.
  const entries = glossary.map(({ name, kind, meaning, remedy }) => ({
    reason: name,
    kind,
    meaning,
    action: remedy || 'Nothing.',
  }));
  if (input === undefined) {
    if (output) return terminal.printData({ items: entries }, output);
    const rows = entries.map(({ reason, kind, meaning }) => [reason, kind, meaning]);
    return terminal.print(table([['NAME', 'KIND', 'MEANING'], ...rows]));
  }
  const [entry, ...others] = entries.filter(({ reason }) => lettersOf(reason) === lettersOf(input));
  if (!entry) throw new CommandError(text`"${input}" is not a known reason or cause. ${suggestion(input)}`);
  if (output) return terminal.printData({ ...entry, ...(others.length > 0 && { others }) }, output);
  terminal.print([
    `${entry.reason}: ${entry.meaning}`,
    '',
    `What to do: ${entry.action}`,
    ...others.flatMap(({ kind, meaning, action }) => ['', `As a ${kind}: ${meaning}`, `What to do: ${action}`]),
  ]);
}

function lettersOf(words: string): string {
  return words.toLowerCase().replaceAll(/[^a-z]/g, '');
}

function suggestion(input: string): Message {
  const similar = namesLike(lettersOf(input));
  if (similar.length > 0) return `Did you mean ${similar.join(' or ')}?`;
  return sentences(step({ kind: 'ListReasons' }, { lead: 'To list them, run' }));
}

/** The names that contain the longest start of `letters`, which must have five letters, or all of at least three. */
function namesLike(letters: string): readonly string[] {
  if (letters.length < 3) return [];
  const found = glossaryNames.filter((name) => lettersOf(name).includes(letters));
  return found.length > 0 || letters.length <= 5 ? found : namesLike(letters.slice(0, -1));
}
