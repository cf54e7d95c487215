/**
 * Follows the runbooks as written, on a fresh cluster with real etcd and the operator installed from its
 * manifests. Quorum is really lost before that runbook runs: `node test/documents/runbooks.check.ts`.
 */
import assert from 'node:assert/strict';
import { expectSafe } from '../e2e/harness/invariants/unsafe.ts';
import { Installation } from '../e2e/installation/installation.ts';
import { OperatorExecutable, operatorImage } from '../e2e/installation/operator-image.ts';
import { startBed } from '../testbed/bed.ts';
import { buildEtcd } from '../testbed/build/etcd.ts';
import { installPlugin } from '../testbed/build/plugin-bundle.ts';
import { etcdCluster, etcdImage } from '../testbed/etcd-cluster.ts';
import { waitUntil } from '../testbed/wait-until.ts';
import { admitOperatorPods } from './operator-pods.ts';
import { blocksOf, pages } from './pages.ts';
import { budgetCopySection, pageTests } from './page-tests.ts';
import { Reader } from './reader.ts';

const THIS_FILE = 'test/documents/runbooks.check.ts';
const QUORUM_LOST = 'docs/runbooks/quorum-lost.md';
const GUARD = 'docs/guides/disruption-guard.md';
/** These runbooks only read, so they work on any cluster. */
const OBSERVING = [
  'docs/runbooks/dead-voter-stays.md',
  'docs/runbooks/member-missing.md',
  'docs/runbooks/no-fault-tolerance.md',
  'docs/runbooks/operator-down.md',
  'docs/runbooks/operator-failing.md',
  'docs/runbooks/removal-unconfirmed.md',
  'docs/runbooks/stalled.md',
  'docs/runbooks/writes-refused.md',
  'docs/runbooks/replicas-behind.md',
  'docs/runbooks/state-unknown.md',
  'docs/runbooks/voter-not-live.md',
];
/** These runbooks suspend, resume or restart. Each leaves a healthy cluster. */
const CHANGING = ['docs/runbooks/split-brain.md', 'docs/runbooks/suspended.md', 'docs/runbooks/operator-deaf.md'];
const SYSTEM = 'raftcluster-system';
const NAMESPACE = 'demo';

const executable = await OperatorExecutable.build();
const images = { [operatorImage]: executable.path, [etcdImage('3.7')]: await buildEtcd('3.7', console.error) };
const bed = await startBed({ log: () => undefined, images });
try {
  await installPlugin(bed.run.folder('plugin'));
  admitOperatorPods(bed);
  await bed.namespace(NAMESPACE);
  bed.agent.ungraceful(NAMESPACE);
  await bed.kube.apply(etcdCluster({ namespace: NAMESPACE, name: 'etcd', replicas: 3 }));
  const operator = new Installation(bed, SYSTEM);
  await Promise.all([kubectl('apply', '-k', 'config/default'), operator.identify()]);
  await operator.rolledOut();
  await kubectl('apply', '-n', NAMESPACE, '-f', 'test/demo/raftcluster-etcd.yaml');
  const reader = new Reader(bed, executable.path, NAMESPACE);
  await kubectl('wait', '-n', NAMESPACE, 'raft/etcd', '--for=condition=Ready', '--timeout=90s');

  await followQuorumLost(reader);
  await reader.follow('docs/runbooks/shared-node.md');
  // That runbook restarts a pod, and the status shows it as live a moment after the plugin does.
  await kubectl('wait', '-n', NAMESPACE, 'raft/etcd', '--for=jsonpath={.status.liveVoters}=3', '--timeout=90s');
  for (const page of [...OBSERVING, ...CHANGING]) await reader.follow(page);
  await reader.follow('docs/runbooks/lost-disk.md');
  await operator.rolledOut();
  await followDisruptionGuard(reader);

  expectSafe(bed.requestLog(NAMESPACE).filter(({ member }) => member !== undefined)).toEqual([]);
  const mine = pages().filter((page) => pageTests[page] === THIS_FILE);
  for (const page of mine) {
    const unread = reader.unread(page).filter(({ section }) => section !== budgetCopySection);
    assert.deepEqual(unread, [], `no test runs these commands of ${page}`);
  }
  console.log(`${reader.lines} lines of commands in ${mine.length} pages work as written`);
} finally {
  await bed.stop();
  executable.remove();
}

/** After scaling 3→1 in one step, the runbook's commands restore quorum. */
async function followQuorumLost(reader: Reader): Promise<void> {
  await kubectl('scale', '-n', NAMESPACE, 'statefulset/etcd', '--replicas=1');
  const message = await waitUntil('the lost quorum', { timeout: 90_000 }, async () => {
    const [, text] = /^QuorumLost (.*)$/.exec(await ready()) ?? [];
    return text;
  });
  // The page must show the command from the status message. The namespace comes from the kubectl context.
  const [named] = /kubectl scale [^`]*/.exec(message) ?? [];
  const shown = blocksOf(QUORUM_LOST).flatMap(({ text }) => text.split('\n').map((line) => line.trim()));
  assert.ok(
    named !== undefined && shown.includes(named.replace(` -n ${NAMESPACE}`, '')),
    `${QUORUM_LOST} lacks: ${message}`,
  );
  await reader.follow(QUORUM_LOST, 'Find your case', 0);
  assert.match(reader.output, /kubectl scale statefulset\/etcd .*--replicas=3/);
  await reader.follow(QUORUM_LOST);
  // The page ends by recreating the StatefulSet.
  await waitUntil('a healthy cluster', { timeout: 90_000 }, async () => (await ready()).startsWith('Healthy '));
}

/** Follows the guide and its runbooks. Requiring a spare voter blocks all evictions in a cluster of three. */
async function followDisruptionGuard(reader: Reader): Promise<void> {
  const waitOptions = { timeout: 60_000, interval: 250 };
  const isRefused = async () => {
    const eviction = JSON.stringify({ apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'etcd-0' } });
    const uri = `/api/v1/namespaces/${NAMESPACE}/pods/etcd-0/eviction?dryRun=All`;
    const { code, stderr } = await bed.kubectl(['create', '--raw', uri, '-f', '-'], { input: eviction });
    assert.ok(code === 0 || stderr.includes('TooManyRequests'), stderr);
    return code !== 0;
  };
  await reader.follow(GUARD, 'Enable the guard');
  await kubectl(
    'patch',
    '-n',
    NAMESPACE,
    'raft/etcd',
    '--type=merge',
    '-p={"spec":{"disruptionGuard":{"spareVoters":1}}}',
  );
  await waitUntil('a refused eviction', waitOptions, isRefused);
  await reader.follow('docs/runbooks/disruption-blocked.md', 'Drain or rollout is blocked');
  assert.match(reader.output, /spareVoters/);
  await reader.follow('docs/runbooks/disruption-blocked.md');
  for (const section of ['Lift the guard', 'Lift every guard']) {
    await reader.follow(GUARD, section, 0);
    await kubectl('wait', '-n', NAMESPACE, 'raft/etcd', '--for=condition=DisruptionGuarded=False', '--timeout=60s');
    await waitUntil('an allowed eviction', waitOptions, async () => !(await isRefused()));
    await reader.follow('docs/runbooks/guard-inactive.md');
    await reader.follow(GUARD, 'Restore the guard');
    await waitUntil('a refused eviction', waitOptions, isRefused);
  }
  await reader.follow(GUARD, 'Lift the guard', 1);
  await reader.follow(GUARD, 'A budget without the guard');
}

/** The reason and message of the Ready condition. */
function ready(): Promise<string> {
  const path = '{range .status.conditions[?(@.type=="Ready")]}{.reason} {.message}{end}';
  return kubectl('get', '-n', NAMESPACE, 'raft', 'etcd', '-o', `jsonpath=${path}`);
}

async function kubectl(...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await bed.kubectl(args);
  assert.equal(code, 0, `kubectl ${args.join(' ')}: ${stderr}`);
  return stdout;
}
