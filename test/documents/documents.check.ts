/**
 * Runs the documented commands as written, on a fresh control plane: every installation method, the plugin and the quickstart
 * on real etcd, and the other pages on the Arc test node. `node test/documents/documents.check.ts`; page-tests.ts lists the few
 * lines that are skipped, and why.
 */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import type { RaftClusterStatus } from '../../src/api/raftcluster.ts';
import { withoutRefusedRemovals } from '../e2e/harness/invariants/refusals.ts';
import { Installation } from '../e2e/installation/installation.ts';
import { OperatorExecutable, operatorImage } from '../e2e/installation/operator-image.ts';
import { arcCluster, tokenSecret } from '../testbed/arc-cluster.ts';
import { type Bed, startBed } from '../testbed/bed.ts';
import { buildEtcd } from '../testbed/build/etcd.ts';
import { buildHelm } from '../testbed/build/helm.ts';
import { installPlugin } from '../testbed/build/plugin-bundle.ts';
import { etcdCluster, etcdImage } from '../testbed/etcd-cluster.ts';
import { EtcdNode } from '../testbed/etcd-node.ts';
import type { KubeObject } from '../testbed/kube-object.ts';
import { waitUntil } from '../testbed/wait-until.ts';
import { admitOperatorPods } from './operator-pods.ts';
import { loginSections, pageTests, rotationSections } from './page-tests.ts';
import { Reader } from './reader.ts';

const THIS_FILE = 'test/documents/documents.check.ts';
const INSTALLATION = 'docs/installation.md';
const QUICKSTART = 'docs/quickstart.md';
const SYSTEM = 'raftcluster-system';
const STORE = 'demo';
const token = 'a-token-of-at-least-thirty-two-characters';
const ETCD = 'quickstart';
const raftClusters = { apiVersion: 'raftcluster.dev/v1alpha1', kind: 'RaftCluster' };

interface RaftCluster extends KubeObject {
  readonly status?: RaftClusterStatus;
}

const helm = await buildHelm(console.error);
const executable = await OperatorExecutable.build();
// The image names that the manifests and installation.md use.
const images = {
  [operatorImage]: executable.path,
  [`registry.example.com/${operatorImage}`]: executable.path,
  [etcdImage('3.7')]: await buildEtcd('3.7', console.error),
};
const bed = await startBed({ log: () => undefined, images });
try {
  await installPlugin(bed.run.folder('plugin'));
  await bed.namespace(ETCD);
  await bed.kube.apply(etcdCluster({ namespace: ETCD, name: 'etcd', replicas: 5, initialSize: 3 }));
  await startArc(bed, STORE, 5);
  const newcomer = new Reader(bed, helm, ETCD);
  const reader = new Reader(bed, helm, STORE);
  await fromSource(reader);
  await kubectl('rollout', 'status', '-n', ETCD, 'statefulset/etcd', '--timeout=120s');
  await newcomer.follow('README.md', 'Find dead voters');
  admitOperatorPods(bed);
  await byKubectl(reader);
  await byHelm(reader);
  await readmeAndQuickstart(newcomer);
  await inOneNamespace(reader);

  const runElsewhere = new Set([...loginSections, ...Object.values(rotationSections)]);
  const mine = Object.keys(pageTests).filter((page) => pageTests[page] === THIS_FILE);
  for (const page of mine) {
    const skipped = new Set(newcomer.unread(page).map(({ text }) => text));
    const unread = reader.unread(page).filter(({ text, section }) => skipped.has(text) && !runElsewhere.has(section));
    assert.deepEqual(unread, [], `no test runs these commands of ${page}`);
  }
  console.log(`${newcomer.lines + reader.lines} lines of commands on ${mine.length} pages work as written`);
} catch (error) {
  console.error(await whatRuns());
  throw error;
} finally {
  await bed.stop();
  executable.remove();
}

/** The operator as a local process, with the README's RaftCluster. */
async function fromSource(reader: Reader): Promise<void> {
  await reader.follow(INSTALLATION, 'From source');
  const process = reader.startEndless(INSTALLATION);
  await kubectl('rollout', 'status', '-n', STORE, 'statefulset/arc', '--timeout=120s');
  await reader.follow('README.md', 'Run');
  await process.stop(10_000);
  await kubectl('delete', '-n', STORE, 'raft', 'arc');
  await kubectl('delete', 'namespace', SYSTEM, '--timeout=60s');
}

async function byKubectl(reader: Reader): Promise<void> {
  await Promise.all([reader.follow(INSTALLATION, 'With kubectl'), new Installation(bed, SYSTEM).identify()]);
  await reader.follow('README.md', 'Run');
  await reader.follow('docs/reference/rbac.md');
  await reader.follow('docs/guides/tls-and-auth.md', 'TLS');
  await kubectl(
    'auth',
    'can-i',
    'get',
    'configmaps/etcd-ca',
    '-n',
    STORE,
    `--as=system:serviceaccount:${SYSTEM}:raftcluster-operator`,
  );
  await reader.follow('docs/guides/status-page.md');
  await reader.follow('docs/troubleshooting.md');
  await reader.follow('docs/guides/disruption-guard.md', 'Lift every guard');
  await reader.follow(INSTALLATION, 'Uninstall', 0);
}

/** After each step of the quickstart, the status shows what the page says it does. */
async function readmeAndQuickstart(reader: Reader): Promise<void> {
  await Promise.all([reader.follow('README.md', 'Install'), new Installation(bed, SYSTEM).identify()]);
  const etcd = { ...raftClusters, namespace: ETCD, name: 'etcd' };
  const step = async (section: string, expected: Pick<RaftClusterStatus, 'voters' | 'faultTolerance'>) => {
    await reader.follow(QUICKSTART, section);
    return waitUntil(`${JSON.stringify(expected)} after "${section}"`, { timeout: 30_000 }, async () => {
      const { status } = await bed.kube.get<RaftCluster>(etcd);
      return (
        status !== undefined &&
        status.voters === expected.voters &&
        status.faultTolerance === expected.faultTolerance &&
        status
      );
    });
  };
  await reader.follow(QUICKSTART, '1. Preview a scale-down');
  assert.match(reader.output, /Voters 5, live 5[^]*Scaling etcd to 3 keeps quorum\./);
  await reader.follow(QUICKSTART, '2. Find the dead voters');
  assert.match(reader.output, /2 dead voters\.[^]*exit status 1/);
  await step('3. Create a RaftCluster', { voters: 5, faultTolerance: 0 });
  const { removals } = await step('4. Remove them', { voters: 3, faultTolerance: 1 });
  const finished = withoutRefusedRemovals('Etcd', removals ?? []);
  assert.deepEqual(finished.map(({ pod, result }) => `${pod} ${result}`).toSorted(), [
    'etcd-3 Removed',
    'etcd-4 Removed',
  ]);
  await step('5. Scale back up', { voters: 5, faultTolerance: 2 });
  await reader.follow(QUICKSTART, '6. Clean up');
  const last = bed.agent.pods.find(({ key }) => key === `${ETCD}/etcd-4`);
  assert.ok(last, 'etcd-4 runs');
  assert.equal((await new EtcdNode(last.address).voters()).length, 5);
  await reader.follow(INSTALLATION, 'Uninstall', 1);
}

async function byHelm(reader: Reader): Promise<void> {
  const operator = new Installation(bed, SYSTEM);
  await Promise.all([reader.follow(INSTALLATION, 'With Helm'), operator.identify()]);
  await operator.rolledOut();
  await reader.follow(INSTALLATION, 'Uninstall', 1);
}

async function inOneNamespace(reader: Reader): Promise<void> {
  const operator = new Installation(bed, STORE);
  const section = 'In one namespace';
  await reader.follow(INSTALLATION, section, 0);
  await Promise.all([reader.follow(INSTALLATION, section, 1), operator.identify()]);
  await operator.rolledOut();
  // The page offers the next block as an alternative, so uninstall first.
  await kubectl('delete', '-n', STORE, '-k', 'config/namespaced', '--timeout=60s');
  await Promise.all([reader.follow(INSTALLATION, section, 2), operator.identify()]);
  await operator.rolledOut();
}

async function startArc({ agent, kube }: Bed, namespace: string, replicas: number): Promise<void> {
  await bed.namespace(namespace);
  agent.ungraceful(namespace);
  await kube.apply([
    tokenSecret(namespace, 'arc-bootstrap-token', token),
    ...arcCluster({ namespace, name: 'arc', replicas, tokenSecret: 'arc-bootstrap-token' }),
  ]);
}

async function kubectl(...args: readonly string[]): Promise<void> {
  const { code, stderr } = await bed.kubectl(args);
  assert.equal(code, 0, `kubectl ${args.join(' ')}: ${stderr}`);
}

/** For a failure message: the pods, and the end of the operator's logs. */
async function whatRuns(): Promise<string> {
  const { stdout } = await bed.kubectl(['get', 'pods', '-A', '-o', 'wide']);
  const logs = globSync(`${bed.run.folder('logs')}/*/raftcluster-operator-*.log`);
  return [stdout, ...logs.map((log) => `${log}\n${readFileSync(log, 'utf8').slice(-1500)}`)].join('\n');
}
