import type { Step } from './step.ts';

/** What holds for every file; each counts as one test. */
export const checks: readonly Step[] = [
  { name: 'formatting', command: 'oxfmt', args: ['--check'] },
  { name: 'lint and import rules', command: 'oxlint', args: ['--type-aware', '--deny-warnings'] },
  { name: 'lint rules reject known violations', command: 'node', args: ['scripts/lint-proof.ts'] },
  { name: 'types', command: 'tsc', args: [] },
  { name: 'unused files, exports and packages', command: 'knip', args: ['--no-progress'] },
  { name: 'generated files', command: 'node', args: ['scripts/generate.ts', '--check'] },
  { name: 'commands in the documentation', command: 'node', args: ['scripts/documented-commands.ts'] },
];
