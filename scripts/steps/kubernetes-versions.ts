import { join } from 'node:path';
import { jestTests } from './count.ts';
import type { Count, Step } from './step.ts';

/** Some of the end-to-end tests, selected by name. */
interface Selection {
  readonly title: string;
  readonly files: string;
  readonly names: string;
  /** How many tests the names must match at least. */
  readonly tests: number;
}

const core: Selection = {
  title: 'manifests, scale-down guard, scenarios 1 to 7, a guarded rollout',
  files: '(manifests|guard|e2e)',
  names: '^(the API server |the scale-down guard |[1-7]: |disruption guard: a fix )',
  tests: 109,
};

/** What differs on an old version: its API server cannot stream the initial state of a watch, and its rollouts keep a strict order. */
export const firstScenario: Selection = {
  title: 'scenario 1, a guarded rollout',
  files: 'e2e',
  names: '^(1: |disruption guard: a fix )',
  tests: 2,
};

/** Runs the selected tests on a version of Kubernetes, as `selectControlPlane` takes it. */
export function onKubernetes(version: string, resultsFolder: string, selection = core): Step {
  const results = join(resultsFolder, `kubernetes-${version}.json`);
  const files = ['--testPathPatterns', `test/e2e/${selection.files}\\.test`, '--testNamePattern', selection.names];
  return {
    name: `Kubernetes ${version}: ${selection.title}`,
    command: 'jest',
    args: ['--ci', '--selectProjects', 'e2e', '--runInBand', '--json', `--outputFile=${results}`, ...files],
    env: {
      NODE_OPTIONS: '--experimental-vm-modules --disable-warning=ExperimentalWarning',
      KUBERNETES: version,
      // The names select among all scenarios.
      STORIES: 'all',
    },
    shown: /is skipped/,
    count: () => counted(jestTests(results)(), selection),
  };
}

/** Tests that were not selected are not counted as skipped. Names that no longer match are a failure. */
function counted({ passed, failed }: Count, { tests }: Selection): Count {
  return { passed, failed: passed + failed < tests ? Math.max(failed, 1) : failed };
}
