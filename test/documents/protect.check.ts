/**
 * Follows docs/guides/protect.md on a Helm release of real NATS. Each guard must then refuse a request that was allowed
 * before: `[NATS_CHART=path] node test/documents/protect.check.ts`.
 */
import assert from 'node:assert/strict';

import { helm } from '../e2e/chart/helm.ts';
import { expectSafe } from '../e2e/harness/invariants/unsafe.ts';
import { Installation } from '../e2e/installation/installation.ts';
import { OperatorExecutable, operatorImage } from '../e2e/installation/operator-image.ts';
import { startBed } from '../testbed/bed.ts';
import { buildHelm } from '../testbed/build/helm.ts';
import { buildNats } from '../testbed/build/nats.ts';
import { installPlugin } from '../testbed/build/plugin-bundle.ts';
import { NATS_IMAGE } from '../testbed/nats-cluster.ts';
import { waitUntil } from '../testbed/wait-until.ts';
import { Examples } from './examples.ts';
import { testBedValues, writeNatsChart } from './nats-chart.ts';
import { admitOperatorPods } from './operator-pods.ts';
import { blocksOf } from './pages.ts';
import { Reader } from './reader.ts';

const GUIDE = 'docs/guides/protect.md';
const NAMESPACE = 'store';
const waitOptions = { timeout: 90_000, interval: 500 };

/** Each request with the text of its refusal. */
const unsafe = [
  ['scale statefulset/nats --replicas=1', /risks the quorum of RaftCluster nats/],
  ['delete pvc nats-js-nats-1', /PVC nats-js-nats-1 holds the data/],
  ['delete pod nats-1', /Pod nats-1 is a voter/],
  [`delete namespace ${NAMESPACE}`, /Namespace store holds the data/],
] as const;

const file = await buildHelm(console.error);
const executable = await OperatorExecutable.build();
const images = {
  [`registry.example.com/${operatorImage}`]: executable.path,
  [NATS_IMAGE]: await buildNats('2.15', console.error),
};
const bed = await startBed({ log: () => undefined, images });
const operator = new Installation(bed, 'raftcluster-system');
try {
  admitOperatorPods(bed);
  await Promise.all([installPlugin(bed.run.folder('plugin')), installNats()]);
  const reader = new Reader(bed, file, NAMESPACE);
  const examples = new Examples(reader, 'test/documents/protect.check.ts');
  for (const [request] of unsafe) assert.equal(await refusalOf(`${request} --dry-run=server`), '');
  const before = await objectUids();

  await examples.eventually(GUIDE);
  const laterSteps = new Set(reader.unread(GUIDE).map(({ section }) => section));
  for (const section of laterSteps) {
    console.log(section);
    if (section.startsWith('4.')) assert.match(await kubectl('get raft nats -o json'), /remove that budget/);
    await Promise.all([reader.follow(GUIDE, section), section.startsWith('2.') && operator.identify()]);
  }
  const shown = blocksOf(GUIDE).find(({ language }) => language === 'text')?.text;
  assert.ok(shown !== undefined && reader.output.trim().endsWith(shown.trim()), reader.output);

  for (const [request, refusal] of unsafe) {
    console.log(`kubectl ${request}`);
    // The API server needs a moment to load a policy.
    await waitUntil(`a refusal of ${request}`, waitOptions, async () =>
      refusal.test(await refusalOf(`${request} --dry-run=server`)),
    );
    expectSafe(await refusalOf(request)).toMatch(refusal);
  }
  await examples.eventually(GUIDE);
  await examples.eventually(GUIDE);
  examples.assertAllTrue();
  expectSafe(await objectUids()).toEqual(before);
  await refusesSecondEviction();
  await holdsRollout();
  console.log(`${reader.lines} commands of ${GUIDE} work as written, and all 6 unsafe requests are refused`);
} finally {
  await bed.stop();
  executable.remove();
}

/** Helm looks for the chart `nats/nats` in the reader's folder before it looks for a repository. */
async function installNats(): Promise<void> {
  await bed.namespace(NAMESPACE);
  bed.agent.ungraceful(NAMESPACE);
  const chart = bed.run.folder('reader', NAMESPACE, 'nats', 'nats');
  writeNatsChart(chart, NAMESPACE);
  const values = bed.run.file('nats-values.json', JSON.stringify(testBedValues));
  const place = { file, home: bed.run.folder('home'), kubeconfig: bed.adminKubeconfig };
  await helm(place, 'install', 'nats', chart, '-n', NAMESPACE, '-f', values);
  await kubectl('rollout status statefulset/nats --timeout=90s');
}

/** With one server down, the operator’s budget is the only one, and keeps the other two. */
async function refusesSecondEviction(): Promise<void> {
  const input = JSON.stringify({ apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'nats-1' } });
  const evict = async (query = '') => {
    const uri = `/api/v1/namespaces/${NAMESPACE}/pods/nats-1/eviction${query}`;
    return (await bed.kubectl(['create', '--raw', uri, '-f', '-'], { input })).stderr;
  };
  await waitUntil('an allowed eviction', waitOptions, async () => (await evict('?dryRun=All')) === '');
  await bed.agent.killAndStayDown(`${NAMESPACE}/nats-2`);
  await kubectl('wait raft/nats --for=jsonpath={.status.disruptionGuard.evictionsAllowed}=0 --timeout=60s');
  assert.equal(await kubectl('get pdb -o name'), 'poddisruptionbudget.policy/raftcluster-nats\n');
  await waitUntil('a refused eviction', waitOptions, async () => (await evict('?dryRun=All')) !== '');
  expectSafe(await evict()).toMatch(/TooManyRequests/);
  bed.agent.release(`${NAMESPACE}/nats-2`);
}

/** The policy refuses the StatefulSet controller, which reports that in an event. */
async function holdsRollout(): Promise<void> {
  await kubectl('wait statefulset/nats --for=jsonpath={.status.readyReplicas}=3 --timeout=60s');
  await kubectl('rollout restart statefulset/nats');
  await waitUntil('a held rollout', waitOptions, async () =>
    (await kubectl('get events --field-selector=reason=FailedDelete')).includes('guard of RaftCluster nats holds pod'),
  );
}

async function objectUids(): Promise<string> {
  return kubectl('get pods,pvc -o custom-columns=NAME:.metadata.name,UID:.metadata.uid');
}

/** Empty if the request succeeds. */
async function refusalOf(request: string): Promise<string> {
  const { code, stderr } = await bed.kubectl(['-n', NAMESPACE, ...request.split(' ')]);
  return code === 0 ? '' : stderr;
}

async function kubectl(request: string): Promise<string> {
  return operator.kubectl('-n', NAMESPACE, ...request.split(' '));
}
