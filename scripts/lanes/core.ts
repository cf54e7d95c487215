/** The lane of `make test`. Its steps need only Node.js, on Linux or macOS, as any user. */
import { checks } from '../steps/checks.ts';
import { script, suite } from '../steps/commands.ts';
import type { Step } from '../steps/step.ts';
import { sharedUnitTests } from './unit-tests.ts';

/** The longest steps come first. */
export const core: readonly Step[] = [
  suite('simulation: every scenario, with golden files', 'test/simulation/golden/main.ts', '--without-go'),
  script("the built operator: the README's scale-down", 'test/simulation/bundle/main.ts'),
  ...sharedUnitTests,
  ...checks,
];
