/** The versions of NATS that cannot evacuate. */
import { expect } from '@jest/globals';

import { blocksOf } from '../../documents/pages.ts';
import { buildNatsCli } from '../../testbed/build/nats.ts';
import { NATS_IMAGE } from '../../testbed/nats-cluster.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { bothGuards, guarded } from '../disruption/guarded.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { healthyNats, onNats } from '../harness/stores/nats-scenario.ts';
import type { NatsStore } from '../harness/stores/nats-store.ts';
import { runAsUser } from '../harness/users/runbook.ts';
import type { Scenario } from '../harness/scenario.ts';
import { ids, type Scene } from '../harness/scene.ts';

export const natsUpgrade: Scenario = {
  ...guarded('a healthy cluster is Ready in both modes, and upgrades to 2.15 under writes', async (scene, guard) => {
    const { store, raft } = await healthyNats(scene, 3, {}, bothGuards);
    await raft.apply({ ...bothGuards, removal: { mode: 'Observe' } });
    await raft.becomes('the new mode', ({ observedGeneration }) => observedGeneration === 2);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    await guard.holds('arc-2');

    const { length: before } = raft.history;
    await guard.kubectl('set', 'image', 'statefulset/arc', `nats=${NATS_IMAGE}:2.15`);
    await guard.rolledOut();
    await raft.becomes('2.15 on every member', ({ members = [] }) =>
      members.every(({ version }) => version?.startsWith('2.15.')),
    );
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expectSafe(guard.evicted.map(String).toSorted()).toEqual(ids(3));
    const statuses = raft.history.flatMap(({ object }) => object.status ?? []);
    const live = raft.history
      .slice(before)
      .flatMap(({ object: { status } }) => (status?.leader ? status.liveVoters : []));
    expect(Math.min(...live.map(Number))).toBe(2);
    const conditions = statuses.flatMap((status) => status.conditions ?? []);
    expect(conditions.filter(({ type, status }) => type === 'Stalled' && status === 'True')).toEqual([]);
  }),
  version: ['2.10', '2.11', '2.12', '2.14'],
};

export const movedByHand = onNats(
  ['2.11', '2.12', '2.14'],
  'planned: 4→3 continues once the commands in the status have moved the streams',
  async (scene) => {
    const { store, raft, user } = await healthyNats(scene, 4);
    await addSingle(store);
    await store.data.stream('ORDERS').addConsumer('shipping', 6, 'arc-3');
    await user.planReplicas(3);

    const done = new Set<string>();
    while (done.size < 3) {
      const command = await waitUntil('the next command', { timeout: 90_000, interval: 250 }, () => {
        const { message = '' } = raft.status.conditions?.find(({ type }) => type === 'Scaled') ?? {};
        const [, found] = /`(nats request [^`]*)`/.exec(message) ?? [];
        return found !== undefined && !done.has(found) && found;
      });
      await withCli(scene, store, command);
      done.add(command);
    }
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expect(store.evacuated).toEqual([]);
    scene.expectDeletes([{ member: 'arc-3' }]);
    raft.expectRemovals(['arc-3 Removed']);
  },
);

export const removedByHand = onNats('2.10', 'manual: 4→3 where the operator removes no server', async (scene) => {
  const { store, raft } = await healthyNats(scene, 4, { dataOn: 3 });
  const [, move = '', remove = ''] = pageBlocks();
  const removal = remove.replace('raft nats', 'raft arc').replace('nats-3', 'arc-3');
  await addSingle(store);
  scene.skipTimings();
  await expect(withCli(scene, store, removal)).rejects.toThrow('Command failed');
  await withCli(scene, store, move.replace('ORDERS.AUDIT', 'ORDERS.SINGLE').replace('nats-3', 'arc-3'));
  await waitUntil('an empty arc-3', { timeout: 60_000, interval: 250 }, async () => {
    return (await store.messagesOn('arc-3', 'SINGLE')) === undefined;
  });

  await store.scaleTo(3);
  await raft.verdictIs(
    'arc-3',
    'Blocked',
    'StoreUnsupported',
    /removes no member on NATS 2\.10\.\d+.*Upgrade to 2\.15/,
  );
  await raft.conditionIs('Stalled', { status: 'True', reason: 'StoreUnsupported' });
  await scene.pollsLater(1);
  scene.expectDeletes([]);

  scene.removesByHand('arc-3');
  await withCli(scene, store, removal);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  raft.expectRemovals([]);
});

/** A stream whose only copy is on arc-3, with a consumer and a writer. */
async function addSingle({ data }: NatsStore): Promise<void> {
  const stream = await data.add({ name: 'SINGLE', on: [3] });
  await stream.addConsumer('reader', 5);
  data.keepWriting(stream);
}

/** The login, the move and the removal. */
function pageBlocks(): readonly string[] {
  return blocksOf('docs/guides/scale-down-nats.md')
    .filter(({ section }) => section === 'Scale down before 2.15')
    .map(({ text }) => text);
}

/** Runs commands of the real `nats` CLI after the page's login. */
async function withCli(scene: Scene, store: NatsStore, commands: string): Promise<void> {
  const [login] = pageBlocks();
  await runAsUser(scene, [store.cliTarget('arc-0'), login, commands].join('\n'), [await buildNatsCli(() => undefined)]);
}
