/**
 * The parts that a release requires, in the order in which they run. They vary one thing at a time: everything runs on the
 * newest version of Kubernetes and of each store, and a short list on the oldest.
 */
import { stores, type StoreName } from '../../test/e2e/stores.ts';
import { endToEnd, real, realCases, script, suite } from '../steps/commands.ts';
import type { Step } from '../steps/step.ts';
import { storeStep } from '../store-runs.ts';
import type { Part } from './run-parts.ts';
import { randomSeeds } from './seeds.ts';
import { onRealNodes } from './setup.ts';
import { isolatedUnitTests } from './unit-tests.ts';
import { accidents, admission, onHelm3, onKubernetes } from './versions.ts';

const CRASHES = 'test/simulation/crash/main.ts';
const ETCD_CONTRACT = 'test/stores/etcd/contract/contract.check.ts';

const packaging: readonly Step[] = [
  script('make plugin with the oldest supported npm', 'test/release/oldest-npm.check.ts'),
  { name: 'make plugin', command: 'make', args: ['plugin'] },
  { ...script('plugin: smoke test', 'test/release/plugin-smoke.check.ts', 'dist/bin'), after: ['make plugin'] },
  endToEnd('upgrade and rollback: every release', 'rollback'),
  real(script('npm install from the git URL', 'test/release/git-install.check.ts')),
  real(script('plugin: krew and the SBOM', 'test/release/plugin-archive.check.ts')),
  endToEnd('links to the manual', 'links'),
  real(suite('etcd demo: suggested commands', 'test/demo/keep.check.ts')),
  real(suite('quickstart: on its own cluster', 'test/demo/quickstart.check.ts')),
  real(script('protection guide: every guard refuses', 'test/documents/protect.check.ts')),
  real(script('dashboard: every panel has data', 'test/dashboard/main.ts')),
];

export const requiredParts: readonly Part[] = [
  // This comes first, because a fault in the core calls for every part with real servers again.
  {
    name: 'search',
    description: 'Deterministic searches: random seeds, scenarios on every store, crashes and mutation',
    atOnce: 2,
    steps: [
      ...randomSeeds('gate'),
      suite('known failing seeds', 'test/known-failures/main.ts'),
      { ...suite('scenarios on every store', 'test/simulation/scenarios/main.ts'), env: { SEED: '2,3' } },
      suite('golden files, with the real kstatus', 'test/simulation/golden/main.ts'),
      suite('crashes in the scenarios', CRASHES, '--brief'),
      suite('crashes while the budget closes', CRASHES, '--only=57a', '--store=Arc'),
      suite('every order of events in a small cluster', 'test/simulation/exhaustive/main.ts', '3,1,0'),
      suite('mutation: every condition and boundary of the disruption guard', 'test/mutation/main.ts'),
      { ...suite('mutation: the alerting rules', 'test/alerts/rules.check.ts', '--mutate'), shown: /are skipped/ },
      isolatedUnitTests,
    ],
  },
  {
    name: 'matrix',
    description: 'Failures of real etcd, Vault and NATS, and of Arc: the status, alerts, screens and repairs',
    steps: [
      { ...realCases('failure matrix', ['test/matrix/main.ts'], '--cells='), shown: /^Matrix: / },
      realCases('public incidents', ['test/matrix/incidents/main.ts'], '--only='),
    ],
  },
  {
    name: 'replace',
    description: '`kubectl raft replace` on every store that it supports',
    steps: [
      endToEnd('replace: every case', 'replace', { env: { NATS: newest('nats'), VAULT: newest('vault') } }),
      replaceOnEtcd('the oldest etcd', { ETCD: oldest('etcd') }, [
        'a damaged first pod',
        'a fixed peer list, and a pod ',
        'a script that does not add its only founder',
        'a CORRUPT alarm',
        'Bitnami, chart 8 of Milvus ',
        'Bitnami, chart 9, a deleted PVC ',
      ]),
      replaceOnEtcd('the oldest Kubernetes', { KUBERNETES: 'oldest' }, [
        'static disks',
        'a provisioner ',
        'refused for a limit',
        'an unfinished ',
        'given up',
        'a damaged first pod',
      ]),
    ],
  },
  {
    name: 'arc',
    description: 'All end-to-end scenarios on the Arc emulator',
    steps: [
      // Unlike a store's step, this also checks the operator's use of its permissions.
      endToEnd('arc: all scenarios', 'e2e', { env: { SCENARIOS: 'all' } }),
      endToEnd('arc: every shape of its chart', 'charts', {
        select: { titles: ['chart: Arc '], atLeast: 4 },
        env: { SCENARIOS: 'all' },
      }),
    ],
  },
  storePart('etcd', [
    // The scenarios that `test/e2e/stores.ts` lists for every version.
    storeStep({ store: 'etcd', version: oldest('etcd') }, ['^etcd \\S+ (?!restart)']),
    ...[newest('etcd'), oldest('etcd')].map((version) =>
      real(suite(`etcd ${version}: contract`, ETCD_CONTRACT, version)),
    ),
  ]),
  storePart('nats', [
    storeStep({ store: 'nats', version: oldest('nats') }),
    // The chart's default. Only 2.11 to 2.14 remove a server without evacuating it first.
    storeStep({ store: 'nats', version: '2.14' }, [
      '^dead servers: only the one ',
      '^planned: 4→3 continues ',
      '^streams: the only copy ',
    ]),
  ]),
  storePart('vault', [
    storeStep({ store: 'vault', version: oldest('vault') }, [
      '^1: ',
      '^3: ',
      '^6: ',
      '^setNodeId: one pod ',
      '^login: the guide ',
    ]),
  ]),
  storePart('rqlite'),
  storePart('openbao'),
  storePart('weaviate'),
  {
    name: 'programs',
    description: 'The plugin, leader election, kubeconfig files, telemetry and the status page',
    atOnce: 3,
    steps: [
      ...['restart', 'plugin', 'leadership', 'kubeconfig', 'commands', 'telemetry', 'helm-after-steps'].map((file) =>
        endToEnd(`end-to-end tests: ${file}`, file),
      ),
      real(script('API client: agrees with a real API server', 'test/kube/api-server.check.ts')),
      real({ ...suite('status page in a browser', 'test/page/browser.check.ts'), shown: /is skipped: |^installing / }),
    ],
  },
  {
    name: 'kubernetes',
    description: 'The oldest and the newest Kubernetes, and Helm 3',
    atOnce: 2,
    steps: [onHelm3, onKubernetes('oldest'), accidents('oldest'), admission('newest'), accidents('newest')],
  },
  {
    name: 'packaging',
    description: 'Release artifacts, upgrades from every release, the demos and the dashboard',
    atOnce: 2,
    steps: [
      ...packaging,
      // This runs alone, because it builds other bundles in `dist`.
      {
        ...real(script('registry: push, sign, verify and install', 'test/release/registry.check.ts')),
        after: packaging.map(({ name }) => name),
      },
    ],
  },
  {
    name: 'cluster',
    description: 'Real nodes with kubelet and containerd (needs root)',
    steps: onRealNodes([realCases('real nodes: scenarios', ['test/cluster/e2e.ts'], '')]),
  },
];

function storePart(store: StoreName, shortLists: readonly Step[] = []): Part {
  const version = stores[store].versions.at(-1);
  return {
    name: store,
    description: `All end-to-end scenarios on ${store} ${version ?? '(emulated)'}`,
    steps: [storeStep({ store, version }), ...shortLists],
  };
}

function replaceOnEtcd(name: string, env: Readonly<Record<string, string>>, titles: readonly string[]): Step {
  return endToEnd(`replace: ${name}`, 'replace', {
    env,
    select: { titles: titles.map((title) => `^replace on etcd: ${title}`) },
  });
}

function oldest(store: StoreName): string {
  return stores[store].versions[0] ?? '';
}

function newest(store: StoreName): string {
  return stores[store].versions.at(-1) ?? '';
}
