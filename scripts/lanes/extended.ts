/** The lane of `make test-extended`: everything else that a change must pass before it is merged. */
import { globSync } from 'node:fs';
import { basename } from 'node:path';

import { laneSeeds } from '../../test/e2e/nats-search/tally.ts';
import { endToEnd, jest, real, script, suite } from '../steps/commands.ts';
import { goFailures, goTests } from '../steps/go-tests.ts';
import type { Step } from '../steps/step.ts';
import { admissionFiles, unitSweeps } from './core.ts';
import { failureMatrix, natsSearch, smokeTests, twinRuns } from './long.ts';
import { allBinaries, bundle, withSetup } from './setup.ts';

/** With `-trimpath`, every clone shares Go's build and test caches. */
const arcd = { folder: 'test/testbed/arcd', env: { GOFLAGS: '-trimpath' } } as const;
const needsPrometheus = { shown: /(is|are) skipped/, after: [allBinaries.name] };

/** The scenarios and the rollbacks come first, because they take longest. */
const endToEndFiles = [
  ...new Set(['e2e', 'rollback', ...globSync('test/e2e/*.test.ts').map((file) => basename(file, '.test.ts'))]),
];

const image: Step = {
  ...script('image: reproducible build', 'scripts/image/main.ts', '--twice'),
  shown: /^(raftcluster-operator|dist)/,
  env: { BUNDLE: 'fresh' },
  after: [bundle.name],
};

/** Without a container engine the image is not built, and the container tests report that they are skipped. */
export function extended(hasContainerEngine: boolean): readonly Step[] {
  return withSetup(allBinaries, [
    ...(hasContainerEngine ? [image] : []),
    script('make plugin with the oldest supported npm', 'test/release/oldest-npm.check.ts'),
    suite('mutation: every condition and boundary of the disruption guard', 'test/mutation/main.ts'),
    unitSweeps,
    // The core lane runs seed 1.
    { ...suite('simulation: scenarios with more seeds', 'test/simulation/scenarios/main.ts'), env: { SEED: '2,3' } },
    suite('simulation: crashes in the scenarios', 'test/simulation/crash/main.ts', '--brief', '--most=350'),
    suite('simulation: crashes while the budget closes', 'test/simulation/crash/main.ts', '--only=57a', '--store=Arc'),
    suite('simulation: random scaling against the scale-down guard', 'test/simulation/guarded/main.ts', '--seeds=150'),
    {
      name: 'go vet: arcd and the wrappers of etcd and NATS',
      command: 'sh',
      args: ['-c', 'go vet ./... && go -C ../etcd vet ./... && go -C ../nats vet ./...'],
      ...arcd,
    },
    { name: 'staticcheck: arcd', command: 'go', args: ['tool', 'staticcheck', './...'], ...arcd },
    { ...suite('alerts', 'test/alerts/rules.check.ts'), ...needsPrometheus },
    { ...suite('alerts: recorded routine operations', 'test/cluster/routine/replay.check.ts'), ...needsPrometheus },
    { ...suite('dashboard: valid PromQL', 'test/dashboard/expressions.check.ts'), ...needsPrometheus },
    { ...script('GitHub workflows', 'scripts/actionlint.ts'), shown: /^(building|downloading) / },
    ...endToEndFiles
      .filter((file) => !admissionFiles.includes(file) && !['nats-search', 'replace', 'sequences'].includes(file))
      .map((file) => endToEnd(`end-to-end tests: ${file}`, file)),
    endToEnd('end-to-end tests: accidents', 'sequences', {
      select: {
        titles: ['^accident: kubectl delete ', '^accident: Flux ', '^accident: helm ', '^accident: hibernation '],
      },
    }),
    endToEnd('end-to-end tests: replacing a member', 'replace', {
      env: { NATS: '2.15' },
      select: {
        titles: [
          '^replace on etcd: a damaged ',
          '^replace on etcd: Bitnami, chart 8 of Milvus ',
          '^replace on etcd: Bitnami, chart 9, a deleted PVC ',
          '^replace on etcd: begun by the last release, and killed after "Removed ',
          '^replace on nats: the leader ',
          '^replace on openbao: the active ',
        ],
      },
    }),
    natsSearch('2.15', laneSeeds.extended),
    twinRuns('7,94,2593,4379'),
    failureMatrix('etcd/(majority-crashed|damaged|expired)|nats/quota|arc/(majority-pending|member)', '--optional'),
    endToEnd('end-to-end tests: NATS', '(e2e|plugin)', {
      env: { NATS: '2.15' },
      select: { titles: ['^nats 2.15, dead servers: 5→3 ', 'chart: NATS without credentials'] },
    }),
    endToEnd('end-to-end tests: harness', 'harness/.*'),
    real(script('documents: commands on a fresh cluster', 'test/documents/documents.check.ts')),
    real(script('documents: examples print what they show', 'test/documents/examples.check.ts')),
    real(script('runbooks: commands as written', 'test/documents/runbooks.check.ts')),
    real({ ...jest('container tests', 'container'), shown: /are skipped/, after: [image.name] }),
    real(script('demo', 'test/demo/main.ts')),
    real(script('demo: cleans up when interrupted', 'test/demo/interrupt.check.ts')),
    real(script('API client: agrees with a real API server', 'test/kube/api-server.check.ts')),
    real(script('test bed: works and cleans up', 'test/testbed/bed.check.ts')),
    real(suite('Arc contract: all generations of arcd', 'test/stores/arc/contract/contract.check.ts')),
    real(suite('etcd contract: real servers', 'test/stores/etcd/contract/contract.check.ts')),
    real({
      name: 'tests of arcd',
      command: 'go',
      args: ['test', '-race', '-json', './...'],
      ...arcd,
      count: goTests,
      readable: goFailures,
    }),
    real({ ...suite('status page in a browser', 'test/page/browser.check.ts'), shown: /is skipped: |^installing / }),
    ...smokeTests,
  ]);
}
