/** Pods with another name or address than their members, and each repair of docs/runbooks/recover-identity.md. */
import { expect } from '@jest/globals';

import { peerIdOf } from '../../../src/stores/nats/peer-id.ts';
import { buildEtcd } from '../../testbed/build/etcd.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { etcdVersion } from '../harness/run/etcd-version.ts';
import { scenario } from '../harness/scenario.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { onNats } from '../harness/stores/nats-scenario.ts';
import { asNats } from '../harness/stores/nats-store.ts';
import type { NatsStore } from '../harness/stores/nats-store.ts';
import type { Store } from '../harness/stores/store.ts';
import { EtcdUser } from '../harness/users/etcd-user.ts';
import { runAsUser } from '../harness/users/runbook.ts';
import { ScreenUser } from '../harness/users/screen-user.ts';
import { etcdRunbook } from './etcd-recovery.ts';
import { natsRunbook } from './nats-recovery.ts';

const waitOptions = { timeout: 90_000, interval: 1000 };
const onDelete = `kubectl patch sts/arc -p '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}'`;

async function recreate(store: Store, user: ScreenUser, ...pods: readonly string[]): Promise<void> {
  await Promise.all([
    ...pods.map(async (pod) => store.replaced(pod)),
    user.run(`kubectl delete pod ${pods.join(' ')}`),
  ]);
}

export const etcdOnNewIps = scenario('identity: one etcd pod gets a new IP, and then all do', async (scene) => {
  const podIp = { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } };
  const store = await scene.store(3, { edit: (server) => void server.env.unshift(podIp) });
  const [user, client] = await Promise.all([ScreenUser.in(scene), EtcdUser.withData(scene, store)]);
  const urlOf = (pod: string, port = 2380) =>
    `http://${store.running.find(({ key }) => key === store.pod(pod))?.address}:${port}`;
  const tools = [await buildEtcd(etcdVersion, () => undefined)];
  const withEtcdctl = async (script: string) =>
    runAsUser(scene, `export ETCDCTL_ENDPOINTS=${urlOf('arc-0', 2379)}; ${script}`, tools);
  await user.run(onDelete, "kubectl set env sts/arc 'PEER_URL=http://$(POD_IP):2380'");
  for (const pod of ids(3))
    await withEtcdctl(
      `etcdctl member update "$(etcdctl member list | grep ' ${pod},' | cut -d, -f1)" --peer-urls=${urlOf(pod)}`,
    );

  await recreate(store, user, 'arc-2');
  const { commands } = await user.read('sts/arc', /The address of arc-2 has changed.*etcdctl member update/);
  await withEtcdctl(String(commands.find((command) => command.startsWith('etcdctl'))));
  await withEtcdctl(`etcdctl member list | grep -F ${urlOf('arc-2')}`);
  await user.read('sts/arc', /^(?!.*has changed).*Healthy\./);
  await client.writesMore();

  await client.stopWriting();
  for (const pod of ids(3)) scene.suite.bed.agent.hold(store.pod(pod));
  await user.run('kubectl delete pod arc-0 arc-1 arc-2');
  for (const pod of ids(3)) scene.suite.bed.agent.release(store.pod(pod));
  await user.read('sts/arc', /advertise DNS names, and recover the store/, 180_000);
  const runbook = await etcdRunbook(scene, "survivors='arc-0 arc-1 arc-2' lost=");
  await runbook.follow(1, 2);
  await user.run(`kubectl set env sts/arc 'PEER_URL=http://$(POD_NAME).arc.${scene.namespace}.svc.cluster.local:2380'`);
  await runbook.follow(3, 4, 5);
  await user.read('sts/arc', /Healthy\./);
  await client.expectNoLoss(3);
});

async function rename(scene: Scene, store: NatsStore, ...pods: readonly string[]): Promise<ScreenUser> {
  const user = await ScreenUser.in(scene);
  // The request log has only the ID of a server whose name is gone.
  scene.removesByHand(...pods, ...pods.map(peerIdOf));
  await user.run(onDelete, "kubectl set env sts/arc -c nats 'SERVER_NAME=eu-$(POD_NAME)'");
  for (const [index, pod] of pods.entries()) {
    await recreate(store, user, pod);
    await waitUntil(
      `the new name of ${pod}`,
      waitOptions,
      async () => (await store.at(pod).voters()).length === 4 + index,
    );
  }
  return user;
}

export const natsRenamed = onNats('2.15', 'identity: one server is renamed', async (scene) => {
  const store = asNats(await scene.store(3));
  const user = await rename(scene, store, 'arc-2');
  await user.read('sts/arc', /The name of arc-2 has changed.*eu-arc-2.*Otherwise, remove the old names/);
  const runbook = await natsRunbook(scene, store, 'raft= lost=arc-2');
  await runbook.goBackTo(2);
  await runbook.follow(2);
  await store.data.stopWriting();
  await waitUntil('a full copy on the renamed server', waitOptions, async () => {
    return ((await store.messagesOn('arc-2', 'ORDERS')) ?? 0) >= store.data.stream('ORDERS').acknowledged;
  });
});

export const natsAllRenamed = onNats('2.15', 'identity: every server is renamed', async (scene) => {
  const store = asNats(await scene.store(3, { nats: { dataOn: 0 } }));
  await store.data.add({ name: 'OLD', on: [0, 1, 2] });
  await store.data.stopWriting();
  store.data.forget(store.data.stream('OLD'));
  const user = await rename(scene, store, 'arc-2', 'arc-1', 'arc-0');
  await user.read(
    'sts/arc',
    /^(?!.*ring back).*The name of arc-0, arc-1, arc-2 has changed.*remove the old names.*Do not revert/,
  );
  const runbook = await natsRunbook(
    scene,
    store,
    "raft= survivors='eu-arc-0 eu-arc-1 eu-arc-2' lost='arc-0 arc-1 arc-2'",
  );
  await waitUntil('every server to lose its leader', waitOptions, async () => {
    return (await Promise.all(ids(3).map(async (pod) => store.at(pod).leader()))).every((leader) => leader === '');
  });
  await runbook.follow(1, 2, 3);
  await user.read('sts/arc', /Voters 3, live 3/);
  // As the runbook warns.
  for (const pod of ids(3)) expect((await store.messagesOn(pod, 'OLD')) ?? 0).toBe(0);
  await store
    .client()
    .request('$JS.API.STREAM.DELETE.OLD')
    .catch(() => undefined);
  await user.read('sts/arc', /Healthy\./);
});
