import { causeGroups } from '../../src/api/advice/causes.ts';
import { definitionList } from './definition-list.ts';

/** docs/reference/causes.md: every cause with its meaning and its remedy. */
export function causesPage(): string {
  const sections = Object.values(causeGroups).map(({ title, causes }) => `## ${title}\n\n${definitionList(causes)}`);
  return `<!-- Generated from src/api/advice/causes.ts by \`make generate\`; do not edit. -->

# Causes

The \`cause\` of a [finding](plugin.md#findings-in-json) is a [reason](reasons.md) or one of these. If you need to act, the remedy is below the cause. Prefer the steps of the finding, which fit your store. \`kubectl raft explain NAME\` prints the same text.

${sections.join('\n\n')}
`;
}
