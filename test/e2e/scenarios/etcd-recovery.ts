/** A majority of the etcd voters loses its volumes. */
import { expect } from '@jest/globals';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { buildEtcdutl } from '../../testbed/build/etcdutl.ts';
import { installPlugin } from '../../testbed/build/plugin-bundle.ts';
import { EtcdNode } from '../../testbed/etcd-node.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { DeletionGuard } from '../harness/setup/deletion-guard.ts';
import { EtcdUser } from '../harness/users/etcd-user.ts';
import { everyGuard, expectEveryGuard, installDisruptionGuard } from '../harness/setup/every-guard.ts';
import { replaceVolumes } from '../harness/setup/on-disks.ts';
import { Provisioner } from '../harness/setup/provisioner.ts';
import type { RaftCluster } from '../harness/raft-cluster.ts';
import { Runbook, runAsUser } from '../harness/users/runbook.ts';
import { scenario } from '../harness/scenario.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { ScreenUser } from '../harness/users/screen-user.ts';
import type { Store } from '../harness/stores/store.ts';

const page = 'docs/runbooks/recover-etcd.md';
const waitOptions = { timeout: 90_000, interval: 250 };

export const twinCluster = scenario(
  'recovery: empty pods bootstrap a second cluster, which is never reported healthy',
  async (scene) => {
    const { store, raft, operator } = await scene.healthy(3, {}, { etcd: { startup: 'fixedList' } });
    await electUntil(store, 5);
    // A leader that stops hands over, which would raise the survivor's term beyond the twin's.
    await store.leadBy('arc-0');
    const user = await EtcdUser.withData(scene, store);
    await user.stopWriting();
    const { term, index } = await positionOf(store, 'arc-0');
    await loseMajority(scene, store, raft);
    const position = raft.history.length;

    // Against the advice.
    await scene.suite.bed.agent.killAndStayDown(store.pod('arc-0'));
    await store.scaleTo(3);
    await waitUntil('two empty pods', waitOptions, () => store.running.length === 2);
    // Raft identifies an entry by its term and index. Once the twin has the survivor's last one, the survivor follows it.
    await electUntil(store, term);
    const twin = nodeOf(store, 'arc-1');
    await waitUntil('the twin to outgrow the survivor', waitOptions, async () => {
      await Promise.all(Array.from({ length: 100 }, () => twin.call('/v3/kv/put', { key: btoa('twin') })));
      return (await positionOf(store, 'arc-1')).index > index;
    });
    await electUntil(store, term + 1);
    await raft.conditionIs('QuorumHealthy', {
      reason: 'ViewsDisagree',
      message: /may hold data that the others lack: arc-0/,
    });
    await operator.stop();
    scene.suite.bed.agent.release(store.pod('arc-0'));
    await store.allReady(3);
    await scene.operator();

    await raft.conditionIs('QuorumHealthy', { status: 'False', reason: 'SplitBrain', message: /The data of .*arc-0/ });
    expect(await Promise.all(ids(3).map(async (pod) => (await keysOn(store, pod)) >= 500))).toEqual([
      true,
      false,
      false,
    ]);
    await expectFinding(scene, /The data of .* differs/);
    const health = raft.history.slice(position).flatMap(({ object }) => object.status?.conditions ?? []);
    expect(health.filter(({ reason }) => reason === 'Healthy')).toEqual([]);

    const runbook = await etcdRunbook(scene, "survivors=arc-0 lost='arc-1 arc-2'", raft);
    user.note(await runbook.follow(1, 2, 3, 4, 5), page);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expect(raft.status.dataCheck).toBeUndefined();
    await user.expectNoLoss(3, 'recoverEtcd');
  },
);

export const recoverEtcd = scenario(
  'recovery: the sample waits on empty volumes, and the runbook restores it',
  async (scene) => {
    const provisioner = new Provisioner(scene.suite.bed.kube, scene.namespace);
    try {
      const [store] = await Promise.all([
        scene.store(3, { etcd: { startup: 'plainSample' } }),
        bootstrap(scene),
        installDisruptionGuard(scene),
      ]);
      await scene.operator();
      const raft = await scene.raftCluster(everyGuard);
      await raft.settledAs({ voters: ids(3) }, store);
      await raft.conditionIs('DisruptionGuarded', { status: 'True' });
      await new DeletionGuard(scene).enforced();
      await store.leadBy('arc-2');
      const user = await EtcdUser.withData(scene, store);
      await user.stopWriting();

      // The survivor is not the first pod, and it crashes, so it serves no snapshot.
      store.ungraceful();
      await scene.suite.bed.agent.killAndStayDown(store.pod('arc-2'));
      await scene.suite.bed.agent.killAndStayDown(store.pod('arc-0'));
      await afterOutageIsNoticed(raft);
      await replaceVolumes(scene, 'arc-0', 'arc-1');
      scene.suite.bed.agent.release(store.pod('arc-0'));
      await waitUntil('the empty pods to wait', waitOptions, () =>
        ['arc-0', 'arc-1'].every((pod) => user.logOf(pod).split('Waiting for the cluster').length > 3),
      );
      await expect(nodeOf(store, 'arc-0').members()).rejects.toThrow('ECONNREFUSED');
      await raft.conditionIs('QuorumHealthy', {
        message: /a minority of the voters still has its data.*recover from arc-2/,
      });
      scene.suite.bed.agent.release(store.pod('arc-2'));
      await expectEveryGuard(scene, raft, 'arc-2');

      const runbook = await etcdRunbook(scene, "survivors=arc-2 lost='arc-0 arc-1'", raft);
      user.note(await followWithFailures(scene, runbook), page);
      await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
      await expectEveryGuard(scene, raft, 'arc-2');
      await user.expectNoLoss(3, 'recoverEtcd');
    } finally {
      await provisioner.end();
    }
  },
);

export const recoverEtcdAlone = scenario('recovery: the runbook works without an operator', async (scene) => {
  const provisioner = new Provisioner(scene.suite.bed.kube, scene.namespace);
  try {
    const [store, reader] = await Promise.all([scene.store(3), ScreenUser.in(scene)]);
    const user = await EtcdUser.withData(scene, store);
    await user.stopWriting();
    store.ungraceful();
    await store.scaleTo(1);
    await runAsUser(scene, 'kubectl delete pvc data-arc-1 data-arc-2');
    await reader.read('sts/arc', /Quorum is lost\..*Only a minority.*recover from arc-0/);

    const runbook = await etcdRunbook(scene, "survivors=arc-0 lost='arc-1 arc-2'");
    await runbook.follow(1, 2, 3, 4, 5);
    await reader.read('sts/arc', /Healthy\./);
    await user.expectNoLoss(3);
  } finally {
    await provisioner.end();
  }
});

/** The operator recognizes a replaced PVC only if it was created in a later second than the start of the outage. */
async function afterOutageIsNoticed(raft: RaftCluster): Promise<void> {
  await raft.conditionIs('MembersInSync', { status: 'Unknown' });
  await sleep(1000);
}

/** 3→1, and the PVCs are deleted. */
async function loseMajority(scene: Scene, store: Store, raft: RaftCluster): Promise<void> {
  await store.scaleTo(1);
  await raft.conditionIs('QuorumHealthy', {
    reason: 'QuorumLost',
    message: /still have their data, so run `kubectl scale/,
  });
  await expectFinding(scene, /Cannot determine [^]* Only if they do, run:\n +kubectl scale/);
  await runAsUser(scene, 'kubectl delete pvc data-arc-1 data-arc-2');
  await expectFinding(scene, /Only a minority/);
  await raft.conditionIs('QuorumHealthy', { reason: 'QuorumLost', message: /^(?!.*kubectl scale).*Only a minority/ });
}

/** The plugin queries the pods itself, and knows nothing of the cluster's past. */
async function expectFinding(scene: Scene, text: RegExp): Promise<void> {
  const plugin = `${await installPlugin(scene.suite.bed.run.folder('plugin', scene.namespace))}/kubectl-raft`;
  const status = runAsUser(scene, 'COLUMNS=1000 kubectl raft status sts/arc', [plugin]);
  await expect(status).rejects.toMatchObject({ code: 1, stdout: expect.stringMatching(text) });
}

/** Runs the command in the sample's header. */
async function bootstrap(scene: Scene): Promise<void> {
  const sample = readFileSync(new URL('../../../config/samples/etcd.yaml', import.meta.url), 'utf8');
  const [command = 'false'] = /for n in .*done/.exec(sample) ?? [];
  const { agent } = scene.suite.bed;
  const running = () => agent.pods.filter(({ key, pid }) => key.startsWith(`${scene.namespace}/`) && pid !== undefined);
  await waitUntil('three running pods', waitOptions, () => running().length === 3);
  await runAsUser(scene, command.replace('etcd-$n', 'arc-$n'));
}

export async function etcdRunbook(scene: Scene, members: string, raft?: RaftCluster): Promise<Runbook> {
  const settings = `raft=${raft ? 'arc' : ''} statefulset=arc ${members} peer_url=http://POD.arc.${scene.namespace}.svc.cluster.local:2380`;
  raft?.changedByOthers();
  return new Runbook(scene, page, settings, [await buildEtcdutl(() => undefined)]);
}

/** The restore fails once. After it has replaced the survivor's data, the user goes back to step 2. */
async function followWithFailures(scene: Scene, runbook: Runbook): Promise<string> {
  const file = join(runbook.directory, 'backup/arc-2.db');
  const backup = () => ({ content: readFileSync(file, 'base64'), writtenAt: statSync(file).mtimeMs });
  await runbook.follow(1, 2, 3);
  const first = backup();
  await runbook.failAt(4, 'etcdutl');
  await runbook.expectRefused(2, 5);
  await runAsUser(scene, 'kubectl exec recover-arc-2 -- cat /volume/data/member/snap/db | cmp - backup/arc-2.db');
  await runbook.follow(4);
  await runbook.goBackTo(2);
  const script = await runbook.follow(2, 3, 4, 5);
  expect(backup()).toEqual(first);
  return script;
}

/** Moves the leadership between arc-1 and arc-2 until the cluster has reached this term. */
async function electUntil(store: Store, term: number): Promise<void> {
  for (let leader = await store.leader(); (await positionOf(store, leader)).term < term; leader = await store.leader())
    await store.leadBy(leader === 'arc-1' ? 'arc-2' : 'arc-1');
}

async function positionOf(store: Store, pod: string): Promise<{ readonly term: number; readonly index: number }> {
  const node = nodeOf(store, pod);
  await node.call('/v3/cluster/member/list', { linearizable: true });
  const { raftTerm, raftIndex } = (await node.call('/v3/maintenance/status')) as Readonly<Record<string, string>>;
  return { term: Number(raftTerm), index: Number(raftIndex) };
}

function nodeOf(store: Store, pod: string): EtcdNode {
  return new EtcdNode(String(store.running.find(({ key }) => key === store.pod(pod))?.address));
}

/** How many of the user's keys this member serves. */
async function keysOn(store: Store, pod: string): Promise<number> {
  const range = { key: btoa('w/'), range_end: btoa('w0'), count_only: true };
  const { count = '0' } = (await nodeOf(store, pod).call('/v3/kv/range', range)) as { readonly count?: string };
  return Number(count);
}
