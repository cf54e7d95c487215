import { reasonTexts } from '../src/api/reasons.ts';

/** docs/reference/reasons.md: every reason with its meaning and its remedy. */
export function reasonsPage(): string {
  const entries = Object.entries(reasonTexts)
    .toSorted(([a], [b]) => a.localeCompare(b, 'en'))
    .map(([reason, { meaning, remedy }]) => `- \`${reason}\`: ${meaning}${remedy ? `\n  - ${remedy}` : ''}`);
  return `<!-- Generated from src/api/reasons.ts by \`make generate\`; do not edit. -->

# Reasons

Every verdict, condition and event has one of these ${entries.length} reasons. Its message adds the pods, numbers and times. If you need to act, the remedy is below the reason.

${entries.join('\n')}
`;
}
