import { reasonTexts } from '../src/api/reasons.ts';

/** docs/reference/reasons.md: every reason with its meaning and its remedy. */
export function reasonsPage(): string {
  const rows = Object.entries(reasonTexts)
    .toSorted(([a], [b]) => a.localeCompare(b, 'en'))
    .map(([reason, { meaning, remedy }]) => `| \`${reason}\` | ${meaning} | ${remedy || 'Nothing.'} |`);
  return `<!-- Generated from src/api/reasons.ts by \`make generate\`; do not edit. -->

# Reasons

Every verdict, condition and event has one of these ${rows.length} reasons. Its message adds the pods, numbers and times.

| Reason | Meaning | What to do |
| --- | --- | --- |
${rows.join('\n')}
`;
}
