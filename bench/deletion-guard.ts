/**
 * Measures the latency that the deletion guard adds to a pod deletion. The API server evaluates a policy once for each
 * RaftCluster in the pod's namespace. Rounds with and without the policies alternate, so that load affects both.
 *
 * node bench/deletion-guard.ts [RaftClusters] [rounds]
 */
import { statusOf } from '../test/e2e/guard/fixture.ts';
import { runScript } from '../test/e2e/harness/users/follow-page.ts';
import { raftClusters } from '../test/e2e/harness/invariants/histories.ts';
import { raftClustersServed } from '../test/e2e/harness/setup/served.ts';
import { startBed } from '../test/testbed/bed.ts';
import { KubeResponseError } from '../test/testbed/kube-response-error.ts';
import { waitUntil } from '../test/testbed/wait-until.ts';
import { median, printTable } from './table.ts';

const [clusters = 1_000, rounds = 4] = process.argv.slice(2).map(Number);
const requestsPerRound = 25;
const perSpreadNamespace = 10;
/** The first is protected. The second is a StatefulSet's too, so the policy evaluates it. The third is not. */
const pods = { refused: 'arc-0-0', allowed: 'web-0', 'not of a StatefulSet': 'job' };

const bed = await startBed();
try {
  await runScript(bed, 'kubectl apply --server-side -k crds');
  await raftClustersServed(bed);
  for (let index = 0; index < clusters / perSpreadNamespace; index++) await fill(`spread-${index}`, perSpreadNamespace);
  await compare(`${clusters} RaftClusters, ${perSpreadNamespace} in each namespace`, 'spread-0');
  await fill('crowded', clusters);
  await compare(`${clusters} more in one namespace`, 'crowded');
} finally {
  await bed.stop();
}

async function fill(namespace: string, count: number): Promise<void> {
  await bed.namespace(namespace);
  const names = Array.from({ length: count }, (_, index) => `arc-${index}`).values();
  const create = async () => {
    for (const name of names) {
      const deletionGuard = { volumes: true, pods: true };
      const spec = { store: { type: 'Arc' }, members: [{ statefulSet: name }], deletionGuard };
      await bed.kube.create({ ...raftClusters, metadata: { namespace, name }, spec });
      const voters = [0, 1, 2].map((ordinal) => `${name}-${ordinal}`);
      const lists = { pods: voters, persistentVolumeClaims: voters.map((pod) => `data-${pod}`) };
      const status = { ...(statusOf(name, 'uid', 1, { replicas: 3 }) as object), deletionGuard: lists };
      await bed.kube.patch({ ...raftClusters, namespace, name }, { status }, 'merge', 'status');
    }
  };
  await Promise.all(Array.from({ length: 10 }, create));
}

async function compare(title: string, namespace: string): Promise<void> {
  for (const name of Object.values(pods)) await createPod(namespace, name);
  const cases = Object.entries(pods).map(([what, pod]) => ({ what, pod, on: [] as number[], off: [] as number[] }));
  for (let round = 0; round < rounds * 2; round++) {
    const isOn = round % 2 === 0;
    await runScript(bed, `kubectl ${isOn ? 'apply' : 'delete'} -k config/deletion-guard`);
    await waitUntil('the policies to change', { timeout: 60_000, interval: 250 }, async () => {
      return (await deletion(namespace, pods.refused)).isRefused === isOn;
    });
    for (let request = 0; request < requestsPerRound; request++)
      for (const { pod, on, off } of cases) (isOn ? on : off).push((await deletion(namespace, pod)).milliseconds);
  }
  printTable(
    `${title}: median of ${rounds * requestsPerRound} dry-run pod deletions, milliseconds`,
    cases.map(({ what, on, off }) => [
      what,
      `${median(on).toFixed(1)} with the policies, ${median(off).toFixed(1)} without`,
    ]),
  );
}

async function createPod(namespace: string, name: string): Promise<void> {
  const kind = { apiVersion: 'v1', kind: 'Pod' };
  const labels = /-\d+$/.test(name) ? { 'statefulset.kubernetes.io/pod-name': name } : {};
  const spec = { containers: [{ name: 'app', image: 'none' }], nodeSelector: { 'kubernetes.io/hostname': 'nowhere' } };
  await bed.kube.create({ ...kind, metadata: { namespace, name, labels }, spec });
  await bed.kube.patch({ ...kind, namespace, name }, { status: { phase: 'Running' } }, 'merge', 'status');
}

async function deletion(namespace: string, pod: string) {
  const from = performance.now();
  try {
    await bed.kube.connection.send('DELETE', `/api/v1/namespaces/${namespace}/pods/${pod}`, {
      query: { dryRun: 'All' },
    });
    return { milliseconds: performance.now() - from, isRefused: false };
  } catch (error) {
    if (!(error instanceof KubeResponseError && error.status === 403)) throw error;
    return { milliseconds: performance.now() - from, isRefused: true };
  }
}
