import { helpText } from '../../src/options.ts';

/** docs/reference/flags.md: the output of `--help`. */
export function flagsPage(): string {
  return `<!-- Generated from src/options.ts by \`make generate\`; do not edit. -->

# Flags

\`\`\`text
${helpText()}\`\`\`

A flag overrides its environment variable, and the manifests pass \`--log-level\` as a flag. In the chart, set variables with \`extraEnv\`.
`;
}
