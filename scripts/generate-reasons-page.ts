import { reasons, reasonTexts } from '../src/api/reasons.ts';
import { definitionList } from './pages/definition-list.ts';

/** docs/reference/reasons.md: every reason with its meaning and its remedy. */
export function reasonsPage(): string {
  return `<!-- Generated from src/api/reasons.ts by \`make generate\`; do not edit. -->

# Reasons

Every verdict, condition and event has one of these ${reasons.length} reasons. Its message adds the pods, numbers and times. If you need to act, the remedy is below the reason. A finding can have a more specific [cause](causes.md).

${definitionList(reasonTexts)}
`;
}
