/** The parts that no release requires. CONTRIBUTING.md names the kind of change that calls for each. */
import { laneSeeds } from '../../test/e2e/nats-search/tally.ts';
import { storeNames, stores } from '../../test/e2e/stores.ts';
import { twinSeeds } from '../../test/known-failures/seeds.ts';
import { supportedVersions } from '../../test/testbed/control-plane/versions.ts';
import { endToEnd, real, script, suite } from '../steps/commands.ts';
import { goFailures, goTests } from '../steps/go-tests.ts';
import type { Step } from '../steps/step.ts';
import { storeStep } from '../store-runs.ts';
import type { Part } from './run-parts.ts';
import { onRealNodes } from './setup.ts';
import { admission, onKubernetes } from './versions.ts';

/** With `-trimpath`, every clone shares Go's build and test caches. */
const arcd = { folder: 'test/testbed/arcd', env: { GOFLAGS: '-trimpath' } } as const;

export const optionalParts: readonly Part[] = [
  {
    name: 'planted',
    description: 'The lanes find every planted defect',
    steps: [suite('planted defects', 'test/simulation/planted/main.ts')],
  },
  {
    name: 'exhaustive',
    description: 'Every interleaving in small clusters, every history for minSafeReplicas, and every crash point',
    steps: [
      suite('small scopes', 'test/simulation/exhaustive/main.ts'),
      suite('minSafeReplicas', 'test/simulation/exhaustive/min-safe-replicas.ts'),
      suite('crashes at every point', 'test/simulation/crash/main.ts'),
    ],
  },
  {
    name: 'daily-seeds',
    description: 'Random seeds of the simulation that change every day',
    steps: [suite('random seeds of the day', 'test/simulation/search/random.ts', '--from=today', '--seeds=300')],
  },
  {
    name: 'twins',
    description: 'Random failures, changes and repairs on real servers, with and without the guards',
    // Up to Kubernetes 1.36, the StatefulSet controller ignores a failing pod below the next one. Seeds 577 and 980 suspend
    // the operator beside such a pod, and 145 commits the bypass annotation while the controller is in a long backoff.
    // In seed 84120, the new credentials of an OnDelete rollout lock the operator out.
    steps: [
      twinRuns('newest', `1-100,145,2593,4379,84120,${twinSeeds.map(({ seed }) => seed).join()}`),
      twinRuns('oldest', '101-200,577,980'),
    ],
  },
  {
    name: 'nats-search',
    description:
      'Random workloads on real NATS servers, read back after scaling, failures, restarts and planted damage',
    steps: [natsSearch('2.15', laneSeeds.long), natsSearch('2.10', laneSeeds.oldest)],
  },
  {
    name: 'versions',
    description: 'The versions of Kubernetes and of the stores that the release gate skips or samples',
    steps: [
      ...supportedVersions.slice(1, -1).flatMap((version) => [admission(version), onKubernetes(version)]),
      ...storeNames.flatMap((store) =>
        stores[store].versions.slice(0, -1).map((version) => storeStep({ store, version })),
      ),
      real(suite('etcd 3.6: contract', 'test/stores/etcd/contract/contract.check.ts', '3.6')),
    ],
  },
  {
    name: 'contracts',
    description: 'The emulators and the simulation, compared with recorded responses and real servers',
    steps: [
      real(suite('Arc contract: all generations of arcd', 'test/stores/arc/contract/contract.check.ts')),
      real(script('recorded Arc responses', 'test/stores/arc/fixtures/compare.ts')),
      real(script('recorded rqlite responses', 'test/stores/rqlite/fixtures/compare.ts')),
      real(script('recorded OpenBao responses', 'test/stores/openbao/fixtures/compare.ts')),
      real(suite('errors in the logs of real servers', 'test/stores/logs/recorder/main.ts')),
      real(suite('conformance of the simulation', 'test/simulation/conformance/main.ts')),
    ],
  },
  {
    name: 'testbed',
    description: 'The test bed and its Go programs',
    steps: [
      {
        name: 'go vet: arcd and the wrappers of etcd and NATS',
        command: 'sh',
        args: ['-c', 'go vet ./... && go -C ../etcd vet ./... && go -C ../nats vet ./...'],
        ...arcd,
      },
      { name: 'staticcheck: arcd', command: 'go', args: ['tool', 'staticcheck', './...'], ...arcd },
      real({
        name: 'tests of arcd',
        command: 'go',
        args: ['test', '-race', '-json', './...'],
        ...arcd,
        count: goTests,
        readable: goFailures,
      }),
      real(script('test bed: works and cleans up', 'test/testbed/bed.check.ts')),
      real(script('demo: cleans up when interrupted', 'test/demo/interrupt.check.ts')),
    ],
  },
  {
    name: 'kubelet',
    description: 'The recordings from real nodes, and their cleanup (needs root)',
    steps: onRealNodes([
      suite('real nodes: recorded pod statuses', 'test/cluster/recorder/main.ts'),
      suite('real nodes: routine operations', 'test/cluster/routine/main.ts'),
      script('real nodes: clean up when interrupted', 'test/cluster/interrupt.check.ts'),
    ]),
  },
];

function twinRuns(kubernetes: 'oldest' | 'newest', seeds: string): Step {
  const step = suite(`twin runs on the ${kubernetes} Kubernetes`, 'test/twins/main.ts', `--seeds=${seeds}`);
  return real({ ...step, env: { KUBERNETES: kubernetes }, shown: /^Twins: |^Known seed /, isNeverRetried: true });
}

function natsSearch(version: string, seeds: string): Step {
  const step = endToEnd(`NATS ${version}: search on real servers`, 'nats-search', {
    env: { NATS: version, SEEDS: seeds },
  });
  return { ...step, shown: /^NATS search: /, isNeverRetried: true };
}
