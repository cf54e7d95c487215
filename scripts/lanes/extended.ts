/** The lane of `make test-extended`, which `.ci/run` runs after `make test`. Within each list, the longest steps come first. */
import { lastRelease } from '../../test/e2e/installation/released-operator.ts';
import { newestPrebuilt } from '../../test/testbed/control-plane/versions.ts';
import { endToEnd, jest, real, script, suite } from '../steps/commands.ts';
import type { Step } from '../steps/step.ts';
import { randomSeeds } from './seeds.ts';
import { bundle, withSetup } from './setup.ts';
import { branchCoverage, extendedUnitTests } from './unit-tests.ts';
import { admission } from './versions.ts';

/** Without a container engine the image is not built, and the container tests report that they are skipped. */
export function extended(hasContainerEngine: boolean): readonly Step[] {
  const steps = [...(hasContainerEngine ? [image] : []), ...withoutServers, ...withServers];
  return withSetup(newestPrebuilt, steps);
}

const image: Step = {
  ...script('image: reproducible build', 'scripts/image/main.ts', '--twice'),
  shown: /^(raftcluster-operator|dist)/,
  env: { BUNDLE: 'fresh' },
  after: [bundle.name],
};

const needsPrometheus = { shown: /(is|are) skipped/ };

const withoutServers: readonly Step[] = [
  extendedUnitTests,
  branchCoverage,
  ...randomSeeds('extended'),
  { ...suite('alerts', 'test/alerts/rules.check.ts'), ...needsPrometheus },
  { ...suite('alerts: recorded routine operations', 'test/cluster/routine/replay.check.ts'), ...needsPrometheus },
  { ...suite('dashboard: valid PromQL', 'test/dashboard/expressions.check.ts'), ...needsPrometheus },
  { ...script('GitHub workflows', 'scripts/actionlint.ts'), shown: /^(building|downloading) / },
];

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

const pluginCases = [
  'status and check --pre ',
  'finds dead voters',
  'calls a member dead only ',
  'prints what its guide shows',
  'sends a credential only ',
  'etcd without the operator: one restart ',
];

const replacements = [
  '^replace on etcd: a damaged ',
  '^replace on etcd: Bitnami, chart 9, a deleted PVC ',
  '^replace on etcd: begun by the last release, and killed after "Removed ',
  '^replace on nats: the leader ',
];

const withServers: readonly Step[] = [
  endToEnd('upgrade and rollback: the last release', 'rollback', {
    select: { titles: [`^Helm: .* ${lastRelease.version} `] },
  }),
  real(script('documents: commands on a fresh cluster', 'test/documents/documents.check.ts')),
  endToEnd('end-to-end tests: installation', 'installation'),
  endToEnd('end-to-end tests: core cases of the plugin', '(plugin|restart)', { select: { titles: pluginCases } }),
  real(script('documents: examples print what they show', 'test/documents/examples.check.ts')),
  endToEnd('Kubernetes oldest: core scenarios', 'e2e', {
    env: { KUBERNETES: 'oldest' },
    select: { titles: scenarios },
  }),
  admission('oldest'),
  real(script('runbooks: commands as written', 'test/documents/runbooks.check.ts')),
  endToEnd('Kubernetes oldest: the owner of a namespace', 'charts', {
    env: { KUBERNETES: 'oldest', NATS: '2.15' },
    select: { titles: ['^before the CRD .* NATS '] },
  }),
  endToEnd('Kubernetes oldest: core cases of replace', 'replace', {
    env: { KUBERNETES: 'oldest', NATS: '2.15' },
    select: { titles: replacements },
  }),
  real({ ...jest('container tests', 'container'), shown: /are skipped/, after: [image.name] }),
  real(script('demo', 'test/demo/main.ts')),
  endToEnd('end-to-end tests: chart, and the harness', '(chart|chart-values|harness/.*)'),
];
