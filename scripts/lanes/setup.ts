/** The steps that build what the tests run. */
import { join } from 'node:path';

import { script } from '../steps/commands.ts';
import type { Step } from '../steps/step.ts';

export function binaries(kubernetes: string): Step {
  return {
    ...script('test bed binaries', 'test/testbed/prepare.ts'),
    env: { KUBERNETES: kubernetes },
    shown: /^(building|built|downloading|waiting|tests with|the real) /,
  };
}

export const bundle: Step = {
  name: 'bundle',
  command: 'sh',
  args: ['-c', 'node scripts/build.ts && node scripts/build-plugin.ts'],
};

/**
 * Makes the steps with real servers depend on the binaries and the bundle, and saves them from bundling again. They use
 * this version of Kubernetes, unless they name another.
 */
export function withSetup(kubernetes: string, steps: readonly Step[]): readonly Step[] {
  const setup = [binaries(kubernetes), bundle];
  const dependent = (step: Step): Step => ({
    ...step,
    env: { BUNDLE: 'fresh', KUBERNETES: kubernetes, ...step.env },
    after: [...setup.map(({ name }) => name), ...(step.after ?? [])],
  });
  return [...setup, ...steps.map((step) => (step.real === true ? dependent(step) : step))];
}

/** Adds the build of the image that real nodes load. */
export function onRealNodes(steps: readonly Step[]): readonly Step[] {
  const image: Step = {
    name: 'real nodes: image',
    command: 'make',
    args: [process.env['OPERATOR_IMAGE'] || 'dist/image.tar'],
  };
  const needsRoot = process.getuid?.() === 0 ? {} : { unavailable: 'real nodes need root' };
  return [image, ...steps.map((step) => ({ ...step, ...needsRoot, real: true, after: [image.name] }))];
}

/** Lets all steps share Node.js's compile cache, so that each source file is stripped of types and compiled once. */
export function shareCompileCache(): void {
  process.env['NODE_COMPILE_CACHE'] ??= join(import.meta.dirname, '../../node_modules/.cache/compiled');
}
