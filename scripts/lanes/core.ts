/** The lane of `make test`. Its steps need only the README's prerequisites, and install no system packages. */
import { join } from 'node:path';

import { coveredFolders } from '../../test/jest/covered-tests.ts';
import { checks } from '../steps/checks.ts';
import { endToEnd, jest, script, suite } from '../steps/commands.ts';
import type { Step } from '../steps/step.ts';
import { coreBinaries, withSetup } from './setup.ts';

/** conda-forge has the oldest supported Kubernetes prebuilt. The extended lane uses the newest. */
const env = { KUBERNETES: 'oldest' };

/** End-to-end files that run here in full, because validation and admission differ between Kubernetes versions. */
export const admissionFiles = ['guard', 'manifests', 'rollout-policy'];

const scenarios = [
  '^1: ',
  '^4: ',
  '^7: ',
  '^19e: ',
  '^guard: 7→2 ',
  '^disruption guard: a fix ',
  '^etcd 3.7, 3: ',
  '^etcd 3.7, 6: ',
  '^etcd 3.7, 47f: ',
  '^etcd 3.7, 48: ',
  '^etcd 3.7, secured: ',
  '^etcd 3.7, disruption guard: a rollout waits ',
];

/** The code that decides and sends removals needs 100% branch coverage. Measuring it is slow, so other tests run without. */
const coverage = [
  '--coverage',
  '--coverageThreshold={"global":{"branches":100}}',
  ...['membership/**', 'stores/**', 'controller/execute/**'].map((path) => `--collectCoverageFrom=src/${path}`),
];
const tests = RegExp.escape(join(import.meta.dirname, '../../test/'));
const covered = `(${coveredFolders.join('|')})/`;
/** Unit tests that replay many seeds or interrupt a command at every step. They take minutes, so the extended lane runs them. */
const sweeps = '(simulation/search/regressions|cli/replace/interruptions|documents/failing-commands)\\.test';
export const unitSweeps = jest('unit tests: regression seeds and interruptions', 'unit', { files: tests + sweeps });
const seeds = /^\d+ seeds from/;

/** Within each kind, the longest steps come first. */
export const core: readonly Step[] = withSetup(coreBinaries, [
  {
    ...jest('unit tests: membership, stores, controller', 'covered', { args: [...coverage, '--verbose=false'] }),
    shown: /^Jest: |\.ts +\|/,
  },
  ...checks,
  jest('unit tests: all others', 'unit', { files: `${tests}(?!${covered}|${sweeps})` }),
  { ...script('simulation: 500 random seeds', 'test/simulation/search/random.ts', '--seeds=500'), shown: seeds },
  {
    ...suite('simulation: every scenario, with golden files', 'test/simulation/golden/main.ts'),
    after: [coreBinaries.name],
  },
  {
    ...script(
      'simulation: 30 random seeds with the disruption guard',
      'test/simulation/search/random.ts',
      '--guard',
      '--seeds=30',
    ),
    shown: seeds,
  },
  {
    ...script('simulation: 20 random seeds with NATS', 'test/simulation/search/random.ts', '--nats', '--seeds=20'),
    shown: seeds,
  },
  {
    ...script(
      'simulation: 40 random seeds with lasting faults',
      'test/simulation/search/random.ts',
      '--lasting',
      '--seeds=40',
    ),
    shown: seeds,
  },
  endToEnd('end-to-end tests: core scenarios', 'e2e', { env, select: { titles: scenarios } }),
  ...admissionFiles.map((file) => endToEnd(`end-to-end tests: ${file}`, file, { env })),
  // The plugin tests that install the operator need MutatingAdmissionPolicy, which the oldest Kubernetes lacks.
  endToEnd('end-to-end tests: core plugin test', 'plugin', { env, select: { titles: ['calls a member dead only'] } }),
]);
