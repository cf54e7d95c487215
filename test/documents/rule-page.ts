import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** What docs/development/safety-rules.md says of one clause. */
interface ClauseText {
  readonly name: string;
  /** `Blocked Protected` */
  readonly outcomes: readonly string[];
  /** The numbers of the stories that play it. */
  readonly stories: readonly string[];
}

const page = readFileSync(join(import.meta.dirname, '..', '..', 'docs', 'development', 'safety-rules.md'), 'utf8');

/** Every clause of the page, in its order. */
export function clausesOfPage(): readonly ClauseText[] {
  return [...page.matchAll(/^### `(\w+)`$(.*?)(?=^##)/gms)].map(([, name = '', text = '']) => ({
    name,
    outcomes: outcomesIn(point(text, 'Otherwise')),
    stories: storiesIn(point(text, 'Scenarios')),
  }));
}

/** Every number of a story that the page names outside of a clause, too. */
export function storiesOfPage(): readonly string[] {
  return [...page.matchAll(/^- Scenarios: (.+)$/gm)].flatMap(([, numbers = '']) => storiesIn(numbers));
}

/** The numbers of the table of situations, in its order. */
export function situationsOfPage(): readonly string[] {
  return [...page.matchAll(/^\| (\d+) +\|/gm)].map(([, number = '']) => number);
}

/** The scenarios in the tables of the section on disruptions. */
export function disruptionScenariosOfPage(): readonly string[] {
  const [, section = ''] = page.split(/^## \d+\. Disruptions$/m);
  return section.match(/\b\d\d[a-z]\b/g) ?? [];
}

function point(text: string, name: string): string {
  return new RegExp(`^- ${name}: (.+)$`, 'm').exec(text)?.[1] ?? '';
}

/** Of "`A`, `B` (Waiting); `C` (Blocked), …": a verdict stands behind its reasons. */
function outcomesIn(text: string): readonly string[] {
  return [...text.matchAll(/((?:`\w+`(?:, )?)+) \((\w+)\)/g)].flatMap(([, reasons = '', verdict]) =>
    [...reasons.matchAll(/\w+/g)].map(([reason]) => `${verdict} ${reason}`),
  );
}

function storiesIn(text: string): readonly string[] {
  return text === '' ? [] : text.split(', ');
}
