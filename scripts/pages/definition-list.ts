import type { Definition } from '../../src/api/definition.ts';

/** A Markdown list in alphabetical order, with each remedy below its name. */
export function definitionList(definitions: Readonly<Record<string, Definition>>): string {
  return Object.entries(definitions)
    .toSorted(([a], [b]) => a.localeCompare(b, 'en'))
    .map(([name, { meaning, remedy }]) => `- \`${name}\`: ${meaning}${remedy ? `\n  - ${remedy}` : ''}`)
    .join('\n');
}
