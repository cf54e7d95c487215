import { expect } from '@jest/globals';

import { waitUntil } from '../../testbed/wait-until.ts';
import { WeaviateData } from '../../testbed/weaviate-data.ts';
import { enforced, guard, minSafeReplicasOf, scaled } from '../guard/scaling.ts';
import { expectSafe, throwUnsafe } from '../harness/invariants/unsafe.ts';
import type { RaftCluster } from '../harness/raft-cluster.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';
import type { Store } from '../harness/stores/store.ts';

export const dataSurvives = scenario('data: 3→2→3 in Automatic mode returns every object', async (scene) => {
  const { store, raft } = await scene.healthy(3);
  const data = dataIn(store);
  await data.writeCollection('Article', 300);

  await store.scaleTo(2);
  await raft.verdictIs('arc-2', 'Blocked', 'DataAtRisk', /holds 1 shard/);
  await raft.conditionIs('Stalled', { status: 'True', reason: 'DataAtRisk' });
  await raft.expectEvents('DataAtRisk');
  await raft.apply({ decommission: ['arc-2'] });
  await raft.verdictIs('arc-2', 'Blocked', 'DataAtRisk', /holds 1 shard/);
  await scene.pollsLater(1);

  await run(scene, commandFor(raft, 'scale'));
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  await expectAllObjects(data, 300);
  scene.expectDeletes([]);
});

export const plannedWithData = scenario(
  'data: kubectl scale raft waits until the shard replicas have moved',
  async (scene) => {
    const { store, raft } = await scene.healthy(4);
    const data = dataIn(store);
    await data.writeCollection('Article', 400);
    await scene.suite.permit('rbac-scaling');
    scene.onlyPlannedSteps();
    scene.skipTimings();
    raft.changedByOthers();

    await run(scene, 'kubectl patch raft arc --type merge -p \'{"spec":{"replicas":4}}\'');
    await run(scene, 'kubectl scale raft/arc --replicas=3');
    await raft.conditionIs('Stalled', { reason: 'ScalingBlocked', message: /arc-3 holds 1 shard/ });
    await scene.pollsLater(1);
    expect((await store.object()).spec.replicas).toBe(4);

    await data.moveReplicas('arc-3', 'arc-0');
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    await expectAllObjects(data, 400);
    await run(scene, 'kubectl scale raft/arc --replicas=4');
    await raft.settledAs({ voters: ids(4), tolerance: 1 }, store);
    await expectAllObjects(data, 400);
    scene.expectDeletes([{ member: 'arc-3', status: 200 }]);
  },
);

export const guardedShards = scenario(
  'data: the scale-down guard keeps a pod until its shards have moved',
  async (scene) => {
    const { store, raft } = await scene.healthy(4);
    const data = dataIn(store);
    await data.writeCollection('Article', 400);
    scene.skipTimings();
    await raft.becomes('that quorum alone allows the step', () => minSafeReplicasOf(raft) === 3);
    await raft.apply(enforced);
    await guard(scene);
    await raft.conditionIs('ScaleDownSafe', { status: 'False', message: /arc-3 holds shards/ });
    expect(await scaled(scene, 3)).toContain('risks the data');

    await data.moveReplicas('arc-3', 'arc-0');
    await waitUntil(
      'the guard to allow 3',
      { timeout: 60_000, interval: 1000 },
      async () => (await scaled(scene, 3)) === undefined,
    );
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    await expectAllObjects(data, 400);
    scene.expectDeletes([{ member: 'arc-3', status: 200 }]);
  },
);

export const acceptedLoss = scenario('data: inactive tenants block until their loss is accepted', async (scene) => {
  const { store, raft, operator } = await scene.healthy(3);
  const data = dataIn(store);
  await data.writeInactiveTenants('Note', 3, 50);
  scene.skipTimings();
  raft.changedByOthers();
  await store.scaleTo(2);
  await raft.verdictIs('arc-2', 'Blocked', 'DataAtRisk', /holds 1 shard/);

  // The pod returns and leaves again while no operator runs.
  await operator.stop();
  await run(scene, commandFor(raft, 'patch'));
  await store.scaleTo(3);
  await store.allReady(3);
  await store.scaleTo(2);
  await store.allReady(2);
  await scene.operator();
  await raft.verdictIs('arc-2', 'Blocked', 'DataAtRisk', /does not match this departure/);
  scene.expectDeletes([]);

  await run(scene, commandFor(raft, 'patch'));
  await raft.settledAs({ voters: ids(2), tolerance: 0 }, store);
  await store.scaleTo(3);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  scene.expectDeletes([{ member: 'arc-2', status: 200 }]);
  // The accepted loss is real: the tenant of arc-2 is empty now, although its PVC was kept.
  expectSafe({ written: data.written, read: await data.readBack() }).toEqual({ written: 150, read: 100 });
});

function dataIn(store: Store): WeaviateData {
  return new WeaviateData(() => store.running.find(({ key }) => key === store.pod('arc-0'))?.address ?? '');
}

/** A pod that just returned may still be loading its shards. */
async function expectAllObjects(data: WeaviateData, count: number): Promise<void> {
  expect(data.written).toBe(count);
  await waitUntil(`all ${count} objects`, { timeout: 60_000, interval: 1000 }, async () => {
    const read = await data.readBack();
    if (read !== count) throw new Error(`${read} were returned`);
    return true;
  }).catch(throwUnsafe);
}

/** The kubectl command with this verb in the message of the blocked member. */
function commandFor(raft: RaftCluster, verb: 'scale' | 'patch'): string {
  const message = raft.status.members?.find(({ reason }) => reason === 'DataAtRisk')?.message ?? '';
  const pattern = verb === 'scale' ? /kubectl scale .*?--replicas=\d+/ : /kubectl patch .*'/;
  return pattern.exec(message)?.[0] ?? `kubectl has no ${verb} command in "${message}"`;
}

async function run({ suite, namespace }: Scene, command: string): Promise<void> {
  const words = command.match(/'[^']*'|\S+/g)?.map((word) => word.replaceAll("'", '')) ?? [];
  await suite.kubectl([...words.slice(1), ...(words.includes('-n') ? [] : ['-n', namespace])]);
}
