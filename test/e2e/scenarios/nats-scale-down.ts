/** Direct scale-downs of NATS after which the dead servers can be removed. */
import { expect } from '@jest/globals';

import { waitUntil } from '../../testbed/wait-until.ts';
import { healthyNats, onNats } from '../harness/stores/nats-scenario.ts';
import { asNats } from '../harness/stores/nats-store.ts';
import { ids, type Scene } from '../harness/scene.ts';

export const deadServersEvacuated = onNats('2.15', 'dead servers: 5→3 evacuates and removes both', async (scene) => {
  const { store, raft } = await healthyNats(scene, 5);
  scene.skipTimings();
  await store.scaleTo(3);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  expect(store.evacuated.toSorted()).toEqual(['arc-3', 'arc-4']);
  expectBothRemoved(scene);
});

export const namelessPeers = onNats('2.15', 'dead servers: a full restart forgets their names', async (scene) => {
  const store = asNats(await scene.store(5, { nats: { serverNamePrefix: 'eu-' } }));
  const { agent } = scene.suite.bed;
  scene.skipTimings();
  await store.shrinkTo(3);
  await Promise.all(ids(3).map((pod) => agent.killAndStayDown(store.pod(pod))));
  for (const pod of ids(3)) agent.release(store.pod(pod));
  await waitUntil('two peers without a name', { timeout: 60_000, interval: 250 }, async () => {
    const { leader, peers = {} } = await store.at('arc-0').metaGroup();
    return leader !== undefined && Object.values(peers).filter(({ name }) => name === '').length === 2;
  });

  const raft = await scene.raftCluster({ members: [{ statefulSet: 'arc', memberId: 'eu-{pod}' }] });
  await scene.operator();
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  expectBothRemoved(scene);
});

export const onlyEmptyServers = onNats(
  ['2.11', '2.12', '2.14'],
  'dead servers: only the one without streams is removed',
  async (scene) => {
    const { store, raft, user } = await healthyNats(scene, 5, { dataOn: 4 });
    await store.scaleTo(3);
    await raft.becomes('the removal of arc-4', ({ removals = [] }) => removals.length === 1);
    await raft.verdictIs(
      'arc-3',
      'Blocked',
      'DataAtRisk',
      /holds replicas of 2 streams.*NATS 2\.\d+\.\d+ cannot evacuate/,
    );
    await raft.conditionIs('Stalled', { status: 'True', reason: 'DataAtRisk' });
    await scene.pollsLater(1);
    expect(JSON.stringify(raft.status)).not.toContain('acceptDataLoss');

    await user.follow('kubectl scale');
    await raft.settledAs({ voters: ids(4), tolerance: 1 }, store);
    expect(store.evacuated).toEqual([]);
    scene.expectDeletes([{ member: 'arc-4' }]);
    raft.expectRemovals(['arc-4 Removed']);
  },
);

/** The server whose streams have left first is removed first. */
function expectBothRemoved(scene: Scene): void {
  const order = scene.deletions[0]?.member === 'arc-3' ? ['arc-3', 'arc-4'] : ['arc-4', 'arc-3'];
  scene.expectDeletes(order.map((member) => ({ member, status: 200 })));
}
