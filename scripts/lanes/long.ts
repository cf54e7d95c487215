/** The lane of `make test-long`. The scheduled workflow runs one job for each part, so keep each under 100 minutes. */
import { laneSeeds } from '../../test/e2e/nats-search/tally.ts';
import { storeNames, stores } from '../../test/e2e/stores.ts';
import { twinSeeds } from '../../test/known-failures/seeds.ts';
import { supportedVersions } from '../../test/testbed/control-plane/versions.ts';
import { endToEnd, real, script, suite } from '../steps/commands.ts';
import { summaryLine } from '../steps/count.ts';
import type { Step } from '../steps/step.ts';
import { accidents, onHelm3, onKubernetes } from './versions.ts';

export interface Part {
  readonly name: string;
  readonly description: string;
  /** Its result depends on the date or on chance, so a release does not require it. */
  readonly isNightlyOnly?: true;
  readonly steps: readonly LongStep[];
}

interface LongStep extends Step {
  /** A small case that the extended lane runs, so that a change cannot break the long step unnoticed. */
  readonly smoke?: Step;
}

const SIMULATION = 'test/simulation';
const RANDOM = `${SIMULATION}/search/random.ts`;
const needsRoot = process.getuid?.() === 0 ? {} : { unavailable: 'real nodes need root' };

const versionResult = /[✓✗] .*: end-to-end scenarios/;

/** Arc is the default store. Its scenarios run as in `make e2e`, which also checks the operator's use of its permissions. */
const arcSteps: readonly Step[] = [
  endToEnd('end-to-end tests: all scenarios', 'e2e', { env: { SCENARIOS: 'all' } }),
  endToEnd("end-to-end tests: every shape of Arc's chart", 'charts', {
    select: { titles: ['chart: Arc '], atLeast: 4 },
    env: { SCENARIOS: 'all' },
  }),
];

const storeParts: readonly Part[] = storeNames.map((name) => ({
  name,
  description: `All end-to-end scenarios on ${[name, stores[name].versions.join(', ') || '(emulated)'].join(' ')}`,
  steps:
    name === 'arc'
      ? arcSteps
      : [real({ ...suite(`${name}: end-to-end scenarios`, 'scripts/e2e-stores.ts', name), shown: versionResult })],
}));

/** The parts with real servers. `PART=bed` selects all of them. */
const bedParts: readonly Part[] = [
  ...storeParts,
  {
    name: 'nats-search',
    description:
      'Random workloads on real NATS servers, read back after scaling, failures, restarts and planted damage',
    isNightlyOnly: true,
    steps: [natsSearch('2.15', laneSeeds.long), natsSearch('2.10', laneSeeds.oldest)],
  },
  {
    name: 'twins',
    description: 'Random failures, changes and repairs on real servers, with and without the guards',
    isNightlyOnly: true,
    // Up to Kubernetes 1.36, the StatefulSet controller ignores a failing pod below the next one. Seeds 577 and 980 suspend
    // the operator beside such a pod, and 145 commits the bypass annotation while the controller is in a long backoff.
    // In seed 84120, the new credentials of an OnDelete rollout lock the operator out.
    steps: [
      twinRuns(`1-100,145,84120,${twinSeeds.map(({ seed }) => seed).join()}`),
      twinRuns('101-200,577,980', 'oldest'),
    ],
  },
  {
    name: 'matrix',
    description: 'Failures of real etcd, Vault and NATS, and of Arc: the status, alerts, screens and repairs',
    steps: [failureMatrix('.'), real(suite('public incidents', 'test/matrix/incidents/main.ts'))],
  },
  {
    name: 'replace',
    description:
      '`kubectl raft replace` on every store that it supports, on every version of etcd, and on the oldest Kubernetes',
    steps: [
      endToEnd('replacing a member', 'replace', { env: { NATS: '2.15', VAULT: stores.vault.versions.at(-1) ?? '' } }),
      ...stores.etcd.versions
        .filter((version) => version !== stores.etcd.defaultVersion)
        .map((ETCD) =>
          endToEnd(`replacing a member: etcd ${ETCD}`, 'replace', {
            env: { ETCD },
            select: { titles: ['^replace on etcd: '] },
          }),
        ),
      endToEnd('replacing a member: the oldest Kubernetes', 'replace', {
        env: { KUBERNETES: 'oldest' },
        select: {
          titles: [
            'static disks',
            'a provisioner ',
            'refused for a limit',
            'an unfinished ',
            'given up',
            'a damaged first pod',
          ].map((title) => `^replace on etcd: ${title}`),
        },
      }),
    ],
  },
  {
    name: 'kubernetes',
    description: 'Every supported Kubernetes version, and Helm 3',
    steps: [...supportedVersions.map(onKubernetes), ...accidents, onHelm3],
  },
  {
    name: 'contracts',
    description: 'The emulators and the simulation, compared with recorded responses and real servers',
    steps: [
      real(script('recorded Arc responses', 'test/stores/arc/fixtures/compare.ts')),
      real(script('recorded rqlite responses', 'test/stores/rqlite/fixtures/compare.ts')),
      real(script('recorded OpenBao responses', 'test/stores/openbao/fixtures/compare.ts')),
      real(suite('errors in the logs of real servers', 'test/stores/logs/recorder/main.ts')),
      real(suite('etcd contract: 3.5', 'test/stores/etcd/contract/contract.check.ts', '3.5')),
      real(suite('etcd contract: 3.6', 'test/stores/etcd/contract/contract.check.ts', '3.6')),
      {
        ...real(suite('conformance of the simulation', `${SIMULATION}/conformance/main.ts`)),
        smoke: real({ ...suite('conformance', `${SIMULATION}/conformance/main.ts`), env: { ONLY: '2' } }),
      },
    ],
  },
  {
    name: 'packaging',
    description: 'Release artifacts, upgrades, the etcd demo and the dashboard',
    steps: [
      endToEnd('upgrade and rollback: every release with each tool', 'rollback', { env: { SCENARIOS: 'all' } }),
      real(script('npm install from the git URL', 'test/release/git-install.check.ts')),
      { name: 'make plugin', command: 'make', args: ['plugin'] },
      { ...script('plugin: smoke test', 'test/release/plugin-smoke.check.ts', 'dist/bin'), after: ['make plugin'] },
      real(script('plugin: krew and the SBOM', 'test/release/plugin-archive.check.ts')),
      real(script('registry: push, sign, verify and install', 'test/release/registry.check.ts')),
      real(suite('etcd demo: suggested commands', 'test/demo/keep.check.ts')),
      real(suite('quickstart: on its own cluster', 'test/demo/quickstart.check.ts')),
      real(script('protection guide: every guard refuses', 'test/documents/protect.check.ts')),
      real(script('dashboard: every panel has data', 'test/dashboard/main.ts')),
    ],
  },
  {
    name: 'cluster',
    description: 'Real nodes with kubelet and containerd (needs root)',
    steps: [
      real({ name: 'real nodes: scenarios', command: 'make', args: ['e2e-cluster'], count: summaryLine, ...needsRoot }),
      real({
        ...script('real nodes: recorded pod statuses', 'test/cluster/recorder/main.ts'),
        count: summaryLine,
        ...needsRoot,
      }),
      real({
        name: 'real nodes: routine operations',
        command: 'make',
        args: ['routine'],
        count: summaryLine,
        ...needsRoot,
      }),
      real({ ...script('real nodes: clean up when interrupted', 'test/cluster/interrupt.check.ts'), ...needsRoot }),
    ],
  },
];

export const parts: readonly Part[] = [
  ...bedParts,
  {
    name: 'search',
    description: 'More random seeds, stale caches, lost watch events, and single and double crashes at every step',
    steps: [
      suite('disruption guard: random seeds', RANDOM, '--guard', '--from=31', '--seeds=200'),
      suite('known failing seeds', 'test/known-failures/main.ts'),
      suite('lasting faults: random seeds', RANDOM, '--lasting', '--from=41', '--seeds=760'),
      suite('NATS with the disruption guard: random seeds', RANDOM, '--nats', '--guard', '--seeds=100'),
      suite('NATS: random seeds', RANDOM, '--nats', '--from=21', '--seeds=300'),
      suite('random seeds', RANDOM, '--from=501', '--seeds=4500'),
      suite('scale-down guard: 10,000 random seeds', `${SIMULATION}/guarded/main.ts`, '--seeds=10000'),
      withSmokeTest('crashes', [`${SIMULATION}/crash/main.ts`], '--only=2'),
    ],
  },
  {
    name: 'daily-seeds',
    description: 'Random seeds of the simulation that change every day',
    isNightlyOnly: true,
    steps: [suite('random seeds of the day', RANDOM, '--from=today', '--seeds=300')],
  },
  {
    name: 'exhaustive',
    description: 'Every interleaving in small clusters, and every history for minSafeReplicas',
    steps: [
      withSmokeTest('small scopes', [`${SIMULATION}/exhaustive/main.ts`], '3,1,0'),
      suite('minSafeReplicas', `${SIMULATION}/exhaustive/min-safe-replicas.ts`),
    ],
  },
  {
    name: 'planted',
    description: 'The searches find every planted defect',
    steps: [withSmokeTest('planted defects', [`${SIMULATION}/planted/main.ts`], '--only=check quorumKept dropped')],
  },
];

/** The parts that must pass on the commit of a release. */
export const requiredParts: readonly Part[] = parts.filter(({ isNightlyOnly }) => !isNightlyOnly);

export const smokeTests: readonly Step[] = parts.flatMap(({ steps }) =>
  steps.flatMap(({ smoke }) => (smoke ? { ...smoke, name: `smoke test of the long lane: ${smoke.name}` } : [])),
);

/** The parts that `PART=` selects. The empty string selects all of them. */
export function selectParts(name: string): readonly Part[] {
  if (name === '') return parts;
  if (name === 'bed') return bedParts;
  if (name === 'required') return requiredParts;
  const part = parts.find((each) => each.name === name);
  if (part === undefined)
    throw new RangeError(`PART must be bed, required or one of ${parts.map((each) => each.name).join(', ')}`);
  return [part];
}

export function natsSearch(version: string, seeds: string): Step {
  const env = { NATS: version, SEEDS: seeds };
  return { ...endToEnd(`NATS ${version}: search on real servers`, 'nats-search', { env }), shown: /^NATS search: / };
}

export function twinRuns(seeds: string, kubernetes?: 'oldest'): Step {
  const name = kubernetes ? `twin runs on the ${kubernetes} Kubernetes` : 'twin runs';
  const env = kubernetes && { env: { KUBERNETES: kubernetes } };
  return real({ ...suite(name, 'test/twins/main.ts', `--seeds=${seeds}`), ...env, shown: /^Twins: |^Known seed / });
}

/** `cells` is a regular expression for their names. With `--optional`, a missing promtool skips them instead of failing. */
export function failureMatrix(cells: string, ...flags: readonly '--optional'[]): Step {
  return real({
    ...suite('failure matrix', 'test/matrix/main.ts', `--cells=${cells}`, ...flags),
    shown: /^Matrix: |is skipped/,
  });
}

function withSmokeTest(name: string, program: readonly string[], smallCase: string): LongStep {
  return { ...suite(name, ...program), smoke: suite(name, ...program, smallCase) };
}
