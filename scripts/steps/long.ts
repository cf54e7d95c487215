import { saidAtTheEnd } from './count.ts';
import type { Step } from './step.ts';

/** One of the parts of `make test-long`: a night is long enough for all of them, a lunch for one. */
export interface Part {
  readonly name: string;
  /** What it covers that `make test` does not. */
  readonly covers: string;
  readonly steps: readonly Long[];
}

interface Long extends Step {
  /** A case of it that `make test` plays with every change, so that none of this breaks unnoticed. */
  readonly smallest?: Step;
}

const SIMULATION = 'test/simulation';
const isRoot = process.getuid?.() === 0;

export const parts: readonly Part[] = [
  {
    name: 'bed',
    covers:
      'recorded Arc, rqlite and OpenBao responses, all end-to-end scenarios, Kubernetes 1.31 to 1.37, Helm 3, ' +
      'etcd 3.5 to 3.7, Vault, Weaviate, simulation conformance, a real cluster',
    steps: [
      { name: 'recorded Arc responses', command: 'node', args: ['test/stores/arc/fixtures/compare.ts'] },
      { name: 'recorded rqlite responses', command: 'node', args: ['test/stores/rqlite/fixtures/compare.ts'] },
      { name: 'recorded OpenBao responses', command: 'node', args: ['test/stores/openbao/fixtures/compare.ts'] },
      { name: 'npm install from the git URL', command: 'node', args: ['test/release/git-install.check.ts'] },
      { name: 'the plugin’s release archive', command: 'node', args: ['test/release/plugin-archive.check.ts'] },
      counting('Kubernetes 1.31 to 1.37, Helm 3', 'scripts/e2e-versions.ts'),
      { name: 'end-to-end tests: all scenarios', command: 'make', args: ['e2e', 'ONLY=e2e/e2e.test'] },
      counting('etcd 3.5, 3.6 and 3.7: end-to-end scenarios', 'scripts/e2e-stores.ts', '3.5', '3.6', '3.7'),
      counting('the etcd demo: its suggested commands', 'test/demo/keep.check.ts'),
      counting('rqlite: end-to-end scenarios', 'scripts/e2e-stores.ts', 'rqlite'),
      counting('OpenBao: end-to-end scenarios', 'scripts/e2e-stores.ts', 'openbao'),
      counting('Vault: end-to-end scenarios', 'scripts/e2e-stores.ts', 'vault'),
      counting('Weaviate: end-to-end scenarios', 'scripts/e2e-stores.ts', 'weaviate'),
      counting('etcd’s contract: 3.5', 'test/stores/etcd/contract/contract.check.ts', '3.5'),
      counting('etcd’s contract: 3.6', 'test/stores/etcd/contract/contract.check.ts', '3.6'),
      {
        ...counting('conformance of the simulation', `${SIMULATION}/conformance/main.ts`),
        smallest: { ...counting('conformance', `${SIMULATION}/conformance/main.ts`), env: { ONLY: '2' }, waits: true },
      },
      ...(isRoot
        ? [
            {
              name: 'real cluster: kubelet and containerd',
              command: 'make',
              args: ['e2e-cluster'],
              count: saidAtTheEnd,
            },
          ]
        : []),
    ],
  },
  {
    name: 'search',
    covers:
      'random seeds from 501, 10,000 seeds of the scale-down guard, stale caches, lost watch events, single and ' +
      'double crashes at every step',
    steps: [
      counting('random seeds', `${SIMULATION}/search/random.ts`, '--from=501', '--seeds=4500'),
      counting('random seeds of the day', `${SIMULATION}/search/random.ts`, '--from=today', '--seeds=300'),
      counting(
        'disruption guard: random seeds',
        `${SIMULATION}/search/random.ts`,
        '--guard',
        '--from=31',
        '--seeds=200',
      ),
      counting('scale-down guard: 10,000 random seeds', `${SIMULATION}/guarded/main.ts`, '--seeds=10000'),
      withSmallest('stale caches', [`${SIMULATION}/stale/main.ts`], ['--only=3']),
      withSmallest('lost watch events', [`${SIMULATION}/unobserved/main.ts`], ['--only=8a']),
      withSmallest(
        'crashes at every point, and pairs of them',
        [`${SIMULATION}/crash/main.ts`, '--pairs'],
        ['--only=2'],
      ),
    ],
  },
  {
    name: 'exhaustive',
    covers: 'every interleaving in small clusters, and every history for minSafeReplicas',
    steps: [
      withSmallest('small scopes', [`${SIMULATION}/exhaustive/main.ts`], ['3,1,0']),
      counting('minSafeReplicas', `${SIMULATION}/exhaustive/min-safe-replicas.ts`),
    ],
  },
  {
    name: 'planted',
    covers: 'the searches find every planted defect',
    steps: [withSmallest('planted defects', [`${SIMULATION}/planted/main.ts`], ['--only=clause quorum dropped'])],
  },
];

/** The smallest cases, as steps of `make test`. */
export const smallestCases: readonly Step[] = parts.flatMap(({ steps }) =>
  steps.flatMap(({ smallest }) =>
    smallest ? { ...smallest, name: `smallest case of the long tests: ${smallest.name}` } : [],
  ),
);

function withSmallest(name: string, program: readonly string[], only: readonly string[]): Long {
  return { ...counting(name, ...program), smallest: counting(name, ...program, ...only) };
}

function counting(name: string, ...args: readonly string[]): Step {
  return { name, command: 'node', args, count: saidAtTheEnd };
}
