import { script } from './commands.ts';
import type { Step } from './step.ts';

/** The static checks of `make check`. Each counts as one test. */
export const checks: readonly Step[] = [
  { name: 'formatting', command: 'oxfmt', args: ['--check'] },
  { name: 'lint and import rules', command: 'oxlint', args: ['--type-aware', '--deny-warnings'] },
  script('lint rules reject known violations', 'scripts/lint-proof.ts'),
  { name: 'types', command: 'tsc', args: [] },
  { name: 'unused files, exports and packages', command: 'knip', args: ['--no-progress'] },
  script('generated files', 'scripts/generate.ts', '--check'),
  script('commands in the documentation', 'scripts/documented-commands.ts'),
  script('every test is in a lane', 'scripts/list-lanes.ts', '--check'),
];
