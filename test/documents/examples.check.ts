/**
 * Compares the output that the README and the guides show with what their commands print, on the Arc test node and real
 * etcd. Also follows Arc's page on the StatefulSets of its chart: `node test/documents/examples.check.ts`.
 */
import assert from 'node:assert/strict';

import { expectSafe } from '../e2e/harness/invariants/unsafe.ts';
import { raftClustersServed } from '../e2e/harness/setup/served.ts';
import { Installation } from '../e2e/installation/installation.ts';
import { OperatorExecutable, operatorImage } from '../e2e/installation/operator-image.ts';
import { arcChart } from '../testbed/arc-chart.ts';
import { arcCluster, tokenSecret } from '../testbed/arc-cluster.ts';
import { startBed } from '../testbed/bed.ts';
import { buildEtcd } from '../testbed/build/etcd.ts';
import { installPlugin } from '../testbed/build/plugin-bundle.ts';
import { etcdCluster, etcdImage } from '../testbed/etcd-cluster.ts';
import { EtcdNode } from '../testbed/etcd-node.ts';
import { waitUntil } from '../testbed/wait-until.ts';
import { Examples } from './examples.ts';
import { admitOperatorPods } from './operator-pods.ts';
import { blocksOf } from './pages.ts';
import { Reader } from './reader.ts';

const README = 'README.md';
const ARC = 'docs/stores/arc.md';
const RESTART = 'docs/guides/restart.md';
const SCALE_DOWN = 'docs/guides/scale-down-guard.md';
const DISRUPTION = 'docs/guides/disruption-guard.md';
const DELETION = 'docs/guides/deletion-guard.md';
/** The namespace of the guides. */
const STORE = 'store';
const CHART = 'chart';
const WRITERS = 'writers';
const token = 'a-token-of-at-least-thirty-two-characters';

const executable = await OperatorExecutable.build();
const images = { [operatorImage]: executable.path, [etcdImage('3.7')]: await buildEtcd('3.7', console.error) };
const bed = await startBed({ log: () => undefined, images });
const operator = new Installation(bed, 'raftcluster-system');
const reader = new Reader(bed, executable.path, STORE);
const examples = new Examples(reader, 'test/documents/examples.check.ts');
try {
  await Promise.all([installPlugin(bed.run.folder('plugin')), installOperator(), bed.namespace(STORE)]);
  bed.agent.ungraceful(STORE);
  // The removal delay takes most of the time, so the others run meanwhile.
  const results = await Promise.allSettled([onArc(), onEtcd(), onArcChart(), onFiveWriters()]);
  for (const result of results) if (result.status === 'rejected') throw result.reason;
  examples.assertAllTrue();
  console.log('every example prints what its page shows');
} finally {
  await bed.stop();
  executable.remove();
}

async function installOperator(): Promise<void> {
  admitOperatorPods(bed);
  await Promise.all([operator.kubectl('apply', '--server-side', '-k', 'config/default'), operator.identify()]);
  await raftClustersServed(bed);
  await operator.rolledOut();
}

async function onArc(): Promise<void> {
  const secret = 'arc-bootstrap-token';
  const arc = arcCluster({ namespace: STORE, name: 'arc', replicas: 5, tokenSecret: secret });
  await bed.kube.apply([tokenSecret(STORE, secret, token), ...arc]);
  await kubectl('rollout status statefulset/arc --timeout=120s');
  await reader.follow(README, 'Run');
  await kubectl('wait raft/arc --for=jsonpath={.status.liveVoters}=5 --timeout=120s');

  const leader = /arc-[0-2]/g;
  await examples.once(README);
  await examples.eventually(README, leader);
  assert.equal(
    await kubectl('get raft/arc -o jsonpath={.status.conditions[?(@.type=="MembersInSync")].status}'),
    'False',
  );
  await examples.once(README);
  await examples.eventually(README, leader);
  assertShownRemovals();
  assert.match(await kubectl('get raft/arc -o jsonpath={.status.removals[*].result}'), /Removed.* Removed/);

  await reader.follow(SCALE_DOWN, 'Enable the guard');
  await examples.eventually(SCALE_DOWN);
}

/** The README shows the requests that Arc accepted. None went to the node that it names. */
function assertShownRemovals(): void {
  const removals = bed.requestLog(STORE).filter(({ method }) => method === 'DELETE');
  expectSafe(removals.filter(({ node, path }) => path.endsWith(`/${node}`))).toEqual([]);
  const accepted = removals.filter(({ status, isLeader }) => status === 200 && isLeader);
  const shown = blocksOf(README).find(({ language }) => language === 'http')?.text ?? '';
  // The two delays end within milliseconds of each other, in either order.
  assert.deepEqual(
    accepted.map(({ method, path }) => `${method} ${path}`).toSorted(),
    shown.trim().split('\n').toSorted(),
  );
}

async function onEtcd(): Promise<void> {
  await bed.kube.apply(etcdCluster({ namespace: STORE, name: 'etcd', replicas: 3 }));
  await kubectl('rollout status statefulset/etcd --timeout=120s');
  await leadByFirstEtcd();
  // The new leader varies, and a pod that returns slowly adds lines.
  await examples.once(RESTART, /(?<= to )etcd-[12] \(\w+\)|^Waiting: [^]*?(?=^(Step|Transferred|Done))/gm);

  await kubectl('apply -f test/demo/raftcluster-etcd.yaml');
  await reader.follow(DISRUPTION, 'Enable the guard');
  await reader.follow(DELETION, 'Enable the guard');
  await examples.eventually(DELETION);
  await examples.eventually(DELETION);

  await leadByFirstEtcd();
  await bed.agent.killAndStayDown(`${STORE}/etcd-2`);
  await examples.eventually(DISRUPTION, /\(\w+\)/g);
  await examples.eventually(RESTART, /leader|follower/g);
}

async function leadByFirstEtcd(): Promise<void> {
  const nodeOf = (pod: string) => {
    const running = bed.agent.pods.find(({ key, pid }) => key === `${STORE}/${pod}` && pid !== undefined);
    assert.ok(running, `${pod} runs`);
    return new EtcdNode(running.address);
  };
  await waitUntil('etcd-0 to lead', { timeout: 60_000, interval: 500 }, async () => {
    const leader = await nodeOf('etcd-0').leader();
    if (leader !== 'etcd-0') await nodeOf(leader).transferLeadershipTo('etcd-0');
    return leader === 'etcd-0';
  });
}

/** The chart's defaults up to 26.09.1. No member may be removed while the StatefulSets are stopped. */
async function onArcChart(): Promise<void> {
  const user = await installArcChart(CHART, { writers: 1, readers: 2, compactor: true, generation: 'A' }, 3);
  user.write('token.txt', `${token}\n`);
  const sections = new Set(blocksOf(ARC).map(({ section }) => section));
  sections.delete('Scaling down');
  for (const section of sections) await user.follow(ARC, section);
  await votersAreLive(CHART, 3);
  expectSafe(bed.requestLog(CHART).filter(({ method }) => method === 'DELETE')).toEqual([]);
}

/** The commands must not return while a dead voter remains, because Helm then restarts the others. */
async function onFiveWriters(): Promise<void> {
  const user = await installArcChart(WRITERS, { writers: 5, readers: 1, compactor: true, generation: 'B' }, 5);
  bed.agent.ungraceful(WRITERS);
  await user.follow(ARC, 'Scaling down');
  assert.equal(await kubectl('get raft/arc -o jsonpath={.status.removals[*].result}', WRITERS), 'Removed Removed');
}

type Shape = Pick<Parameters<typeof arcChart>[0], 'writers' | 'readers' | 'compactor' | 'generation'>;

async function installArcChart(namespace: string, shape: Shape, voters: number): Promise<Reader> {
  const secret = 'arc-enterprise-bootstrap-token';
  const release = arcChart({ namespace, name: 'arc-enterprise', tokenSecret: secret, ...shape });
  await bed.namespace(namespace);
  await bed.kube.apply([tokenSecret(namespace, secret, token), ...release]);
  const input = blocksOf(ARC).find(({ section }) => section === 'Example')?.text ?? '';
  const applied = await bed.kubectl(['apply', '-n', namespace, '-f', '-'], { input });
  assert.equal(applied.code, 0, applied.stderr);
  await votersAreLive(namespace, voters);
  await kubectl('patch raft/arc --type=merge -p {"spec":{"removal":{"mode":"Automatic","delay":"10s"}}}', namespace);
  return new Reader(bed, executable.path, namespace);
}

async function votersAreLive(namespace: string, voters: number): Promise<void> {
  await kubectl(`wait raft/arc --for=jsonpath={.status.liveVoters}=${voters} --timeout=120s`, namespace);
}

async function kubectl(request: string, namespace = STORE): Promise<string> {
  return operator.kubectl('-n', namespace, ...request.split(' '));
}
