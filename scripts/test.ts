/**
 * Everything that guards a change: `make test`; `make test STEP=simulation` runs the steps whose name matches. Its last line
 * is `N passed, N failed`.
 */
import { globSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { checks } from './steps/checks.ts';
import { jestTests, saidAtTheEnd } from './steps/count.ts';
import { goFailures, goTests } from './steps/go-tests.ts';
import { imageSteps } from './steps/image-steps.ts';
import { firstScenario, onKubernetes } from './steps/kubernetes-versions.ts';
import { smallestCases } from './steps/long.ts';
import { runSteps } from './steps/run-steps.ts';
import type { Step } from './steps/step.ts';

const NODE_OPTIONS = '--experimental-vm-modules --disable-warning=ExperimentalWarning';
/** With the paths left out of what is built, Go finds what it knows from any clone: binaries, and tests that passed. */
const arcd = { folder: 'test/testbed/arcd', env: { GOFLAGS: '-trimpath' } } as const;

/** What decides and what removes: not a branch of it may be without a test. To count that costs a third more. */
const counted = '(membership|stores|controller)/';
const wholly = [
  '--coverage',
  '--coverageThreshold={"global":{"branches":100}}',
  ...['membership/**', 'stores/**', 'controller/execute/**'].map((path) => `--collectCoverageFrom=src/${path}`),
];
const tests = RegExp.escape(join(import.meta.dirname, '../test/'));

/** The step `bundle` makes it, once for all. */
process.env['BUNDLE'] = 'fresh';
/** Every program here starts from the same sources: Node.js takes the types out of them and compiles them once. */
process.env['NODE_COMPILE_CACHE'] ??= join(import.meta.dirname, '../node_modules/.cache/compiled');

const folder = mkdtempSync(join(tmpdir(), 'raftcluster-operator-results-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));

const binaries: Step = {
  name: 'binaries of the test bed',
  command: 'node',
  args: ['test/testbed/prepare.ts'],
  shown: /^(building|built|downloading|waiting|tests with|the real) /,
  waits: true,
};
const bundle: Step = {
  name: 'bundle',
  command: 'sh',
  args: ['-c', 'node scripts/build.ts && node scripts/build-plugin.ts'],
  waits: true,
};

/** With a control plane of its own: that is up and at work long before the last scenario is over. */
const onTheBed = { after: [binaries.name, bundle.name], waits: true } as const;

/** Validation and admission differ between versions, so these files run on the oldest Kubernetes and the rest on the newest. */
const oldest = { KUBERNETES: 'oldest' };
const judgedByVersion = new Set(['manifests', 'guard', 'rollout-policy']);

/** One step a file, the scenarios first: they take longest. */
const endToEnd = ['e2e', ...globSync('test/e2e/*.test.ts').map((file) => basename(file, '.test.ts')), 'harness/.*']
  .filter((file, index, files) => files.indexOf(file) === index)
  .map((file) => ({
    ...jest(`end-to-end tests: ${file}`, 'e2e', '--runInBand', '--testPathPatterns', `test/e2e/${file}\\.test`),
    ...onTheBed,
    ...(judgedByVersion.has(file) && { env: { NODE_OPTIONS, ...oldest } }),
    shown: /is skipped/,
  }));

const steps: readonly Step[] = [
  binaries,
  bundle,
  ...endToEnd,
  { ...onKubernetes(oldest.KUBERNETES, folder, firstScenario), ...onTheBed },
  {
    name: 'documents: their commands on a fresh cluster',
    command: 'node',
    args: ['test/documents/documents.check.ts'],
    ...onTheBed,
  },
  {
    name: 'runbooks: followed word for word',
    command: 'node',
    args: ['test/documents/runbooks.check.ts'],
    ...onTheBed,
  },
  { name: 'demo', command: 'node', args: ['test/demo/main.ts'], ...onTheBed },
  {
    name: 'demo: interrupted, leaves nothing behind',
    command: 'node',
    args: ['test/demo/interrupt.check.ts'],
    ...onTheBed,
  },
  {
    name: 'API client: agrees with a real API server',
    command: 'node',
    args: ['test/kube/api-server.check.ts'],
    ...onTheBed,
  },
  { name: 'test bed: works, leaves nothing behind', command: 'node', args: ['test/testbed/bed.check.ts'], ...onTheBed },
  {
    name: 'Arc’s contract: arcd in all generations',
    command: 'node',
    args: ['test/stores/arc/contract/contract.check.ts'],
    count: saidAtTheEnd,
    ...onTheBed,
  },
  ...smallestCases.map((step) => (step.waits ? { ...step, ...onTheBed } : step)),
  ...imageSteps.map((step) => ({ ...step, ...onTheBed })),
  {
    ...jest('container tests', 'container'),
    shown: /are skipped/,
    waits: true,
    after: [binaries.name, ...imageSteps.map(({ name }) => name)],
  },
  ...checks,
  {
    ...jest('unit tests: rule, stores, controller', 'unit', '--testPathPatterns', `${tests}${counted}`, ...wholly),
    shown: /^Jest: |\.ts +\|/,
  },
  jest('unit tests: all others', 'unit', '--testPathPatterns', `${tests}(?!${counted})`),
  {
    name: 'etcd’s contract: real servers',
    command: 'node',
    args: ['test/stores/etcd/contract/contract.check.ts'],
    count: saidAtTheEnd,
    waits: true,
  },
  {
    name: 'simulation: scenarios',
    command: 'node',
    args: ['test/simulation/scenarios/main.ts'],
    // Seed 1 is played and listened to by `golden events, logs and statuses`.
    env: { SEED: '2,3' },
    count: saidAtTheEnd,
  },
  {
    name: 'simulation: 500 random seeds',
    command: 'node',
    args: ['test/simulation/search/random.ts', '--seeds=500'],
    shown: /^\d+ seeds from/,
  },
  {
    name: 'simulation: 30 random seeds with the disruption guard',
    command: 'node',
    args: ['test/simulation/search/random.ts', '--guard', '--seeds=30'],
    shown: /^\d+ seeds from/,
  },
  {
    name: 'simulation: random scaling against the scale-down guard',
    command: 'node',
    args: ['test/simulation/guarded/main.ts', '--seeds=150'],
    count: saidAtTheEnd,
  },
  {
    name: 'simulation: a crash after every other effect in the scenarios',
    command: 'node',
    args: ['test/simulation/crash/main.ts', '--brief', '--most=350'],
    count: saidAtTheEnd,
  },
  {
    name: 'GitHub workflows',
    command: 'node',
    args: ['scripts/actionlint.ts'],
    shown: /^(building|downloading) /,
  },
  {
    name: 'go vet: arcd and the etcd helpers',
    command: 'sh',
    args: ['-c', 'go vet ./... && go -C ../etcd vet ./...'],
    ...arcd,
  },
  { name: 'staticcheck arcd', command: 'go', args: ['tool', 'staticcheck', './...'], ...arcd },
  {
    name: 'tests of arcd',
    command: 'go',
    args: ['test', '-race', '-json', './...'],
    ...arcd,
    count: goTests,
    readable: goFailures,
    real: true,
  },
  {
    name: 'simulation: golden events, logs and statuses',
    command: 'node',
    args: ['test/simulation/golden/main.ts'],
    count: saidAtTheEnd,
    after: [binaries.name],
  },
  {
    name: 'alerts',
    command: 'node',
    args: ['test/alerts/rules.check.ts'],
    count: saidAtTheEnd,
    shown: /are skipped/,
    after: [binaries.name],
  },
  {
    name: 'dashboard: valid PromQL',
    command: 'node',
    args: ['test/dashboard/expressions.check.ts'],
    count: saidAtTheEnd,
    shown: /is skipped/,
    after: [binaries.name],
  },
  {
    name: 'status page: in a browser, in every state',
    command: 'node',
    args: ['test/page/browser.check.ts'],
    real: true,
    shown: /is skipped: |^installing /,
    count: saidAtTheEnd,
  },
];

const [, , asked = ''] = process.argv;
const wanted = steps.filter(({ name }) => new RegExp(asked).test(name));
if (wanted.length === 0) throw new RangeError(`no step matches ${asked}`);
const needed = new Set(wanted.flatMap(({ after = [] }) => after));
process.exitCode = await runSteps(steps.filter((step) => wanted.includes(step) || needed.has(step.name)));

function jest(name: string, project: string, ...args: readonly string[]): Step {
  const results = join(folder, `${name.replaceAll(/\W+/g, '-')}.json`);
  return {
    name,
    command: 'jest',
    args: ['--ci', '--selectProjects', project, '--json', `--outputFile=${results}`, ...args],
    env: { NODE_OPTIONS },
    count: jestTests(results),
  };
}
