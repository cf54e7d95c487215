/** The steps that build what the tests run. */
import { join } from 'node:path';

import { script } from '../steps/commands.ts';
import type { Step } from '../steps/step.ts';

const shown = /^(building|built|downloading|waiting|tests with|the real) /;

export const coreBinaries: Step = { ...script('test bed binaries', 'test/testbed/prepare.ts', 'core'), shown };

export const allBinaries: Step = {
  ...script('test bed binaries, with the newest Kubernetes', 'test/testbed/prepare.ts'),
  shown,
};

export const bundle: Step = {
  name: 'bundle',
  command: 'sh',
  args: ['-c', 'node scripts/build.ts && node scripts/build-plugin.ts'],
};

/** Makes the steps with real servers depend on the binaries and the bundle, and saves them from bundling again. */
export function withSetup(binaries: Step, steps: readonly Step[]): readonly Step[] {
  const dependent = (step: Step): Step => ({
    ...step,
    env: { BUNDLE: 'fresh', ...step.env },
    after: [binaries.name, bundle.name, ...(step.after ?? [])],
  });
  return [binaries, bundle, ...steps.map((step) => (step.real === true ? dependent(step) : step))];
}

/** Lets all steps share Node.js's compile cache, so that each source file is stripped of types and compiled once. */
export function shareCompileCache(): void {
  process.env['NODE_COMPILE_CACHE'] ??= join(import.meta.dirname, '../../node_modules/.cache/compiled');
}
