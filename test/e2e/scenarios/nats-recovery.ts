import { buildNatsCli } from '../../testbed/build/nats.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { healthyNats, onNats } from '../harness/stores/nats-scenario.ts';
import { asNats, type NatsStore } from '../harness/stores/nats-store.ts';
import { Runbook } from '../harness/users/runbook.ts';
import type { Scene } from '../harness/scene.ts';
import { ScreenUser } from '../harness/users/screen-user.ts';

const replicated = ['ORDERS', 'KV_carts', 'INVOICES', 'KV_rates'];

export const recoverNats = onNats('2.15', 'manual: recover from one of three servers', async (scene) => {
  const { store, raft } = await healthyNats(scene, 3);
  scene.skipTimings();
  raft.changedByOthers();
  await loseMajority(scene, store);
  await raft.conditionIs('QuorumHealthy', { status: 'False', reason: 'QuorumLost' });

  const runbook = await natsRunbook(scene, store, "raft=arc lost='arc-1 arc-2'");
  await runbook.failAt(1, 'nats');
  await runbook.expectRefused(2);
  await runbook.follow(1, 2, 3);
  await raft.settledAs({ voters: ['arc-0'] }, store);
  raft.expectRemovals([]);
  await expectWrites(store);
});

export const recoverNatsAlone = onNats('2.15', 'manual: recover without an operator', async (scene) => {
  const [store, user] = await Promise.all([scene.store(3).then(asNats), ScreenUser.in(scene)]);
  await loseMajority(scene, store);
  await user.read('sts/arc', /Quorum is lost\./);

  const mistyped = await natsRunbook(scene, store, "raft= lost='arc-1 nats-2'");
  await mistyped.expectFailure(1, 'The meta group has no member nats-2.');
  const runbook = await natsRunbook(scene, store, "raft= lost='arc-1 arc-2'");
  await runbook.follow(1, 2, 3);
  await store.everyNodeLists(['arc-0']);
  await user.read('sts/arc', /Voters 1, live 1/);
  await expectWrites(store);
});

/** The procedure keeps only what has reached the survivor. */
async function loseMajority(scene: Scene, store: NatsStore): Promise<void> {
  await store.data.stopWriting();
  await waitUntil('every message on arc-0', { timeout: 30_000, interval: 250 }, async () => {
    for (const name of replicated)
      if (((await store.messagesOn('arc-0', name)) ?? 0) < store.data.stream(name).acknowledged) return false;
    return true;
  });
  await store.shrinkTo(1);
  await waitUntil(
    'arc-0 to lose its leader',
    { timeout: 60_000 },
    async () => (await store.at('arc-0').leader()) === '',
  );
  scene.removesByHand('arc-1', 'arc-2');
}

export async function natsRunbook(scene: Scene, store: NatsStore, names: string): Promise<Runbook> {
  const settings = `export survivors=arc-0 ${names}; ${store.cliTarget('arc-0')}`;
  return new Runbook(scene, 'docs/runbooks/recover-nats.md', settings, [await buildNatsCli(() => undefined)]);
}

async function expectWrites(store: NatsStore): Promise<void> {
  for (const stream of replicated.map((name) => store.data.stream(name))) {
    await stream.writeMany(5);
    stream.expectReplicas(1);
  }
}
