import { causeGroups } from './causes.ts';
import type { Definition } from '../definition.ts';
import { reasonTexts } from '../reasons.ts';
import { conditionTerms, replicaProblemTerms, riskTerms, selfReportTerms, verdictTerms } from '../terms.ts';

export interface GlossaryEntry extends Definition {
  readonly name: string;
  /** What the name is, such as `reason` or `cause`. */
  readonly kind: string;
}

/** Every name that `kubectl raft explain` knows. A name of several kinds has several entries, its reason first. */
export const glossary: readonly GlossaryEntry[] = [
  ...entriesOf('reason', reasonTexts),
  ...entriesOf('cause', ...Object.values(causeGroups).map(({ causes }) => causes)),
  ...entriesOf('condition', conditionTerms),
  ...entriesOf('verdict', verdictTerms),
  ...entriesOf('selfReport', selfReportTerms),
  ...entriesOf('replicaProblem', replicaProblemTerms),
  ...entriesOf('risk', riskTerms),
];

export const glossaryNames: readonly string[] = [...new Set(glossary.map(({ name }) => name))];

function entriesOf(kind: string, ...tables: readonly Readonly<Record<string, Definition>>[]): readonly GlossaryEntry[] {
  return tables
    .flatMap((table) => Object.entries(table))
    .map(([name, { meaning, remedy }]) => ({ name, kind, meaning, remedy }))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
}
