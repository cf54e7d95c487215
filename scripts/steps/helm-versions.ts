import { join } from 'node:path';
import { jestTests } from './count.ts';
import type { Step } from './step.ts';

/** The chart with Helm 3: what it renders, and a release through its life. `make test` has the same with Helm 4. */
export function onHelm3(resultsFolder: string): Step {
  const results = join(resultsFolder, 'helm-3.json');
  const tests = ['--testPathPatterns', 'test/e2e/(chart|chart-values|installation)\\.test'];
  return {
    name: 'Helm 3: chart rendering and release lifecycle',
    command: 'jest',
    args: ['--ci', '--selectProjects', 'e2e', '--runInBand', '--json', `--outputFile=${results}`, ...tests],
    env: { NODE_OPTIONS: '--experimental-vm-modules --disable-warning=ExperimentalWarning', HELM: '3' },
    count: jestTests(results),
  };
}
