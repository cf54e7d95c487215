import { expect } from '@jest/globals';

import { waitUntil } from '../../testbed/wait-until.ts';
import type { RaftCluster } from '../harness/raft-cluster.ts';
import type { Scene } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';
import type { Store } from '../harness/stores/store.ts';

/** Matches both leaders, in either order. */
const splitBrain =
  /^(?=.*arc-0 \(term \d+, 1 voter\))(?=.*arc-2 \(term \d+, 4 voters\)).*Find out which cluster has your data/;
const real = ['arc-1', 'arc-2', 'arc-3'];

export const secondCluster = scenario(
  '23a: ordinal 0 restarts without data and leads a second cluster',
  async (scene) => {
    const { store, raft } = await scene.healthy(5, {}, { storage: 'emptyDir' });
    await withoutFirst(scene, store, raft);
    scene.timeOnlyLaterRemovals();

    store.ungraceful();
    await store.scaleTo(4);
    await raft.verdictIs('arc-4', 'Waiting', 'Settling');
    scene.suite.bed.agent.release(store.pod('arc-0'));
    await raft.conditionIs('QuorumHealthy', { status: 'False', reason: 'SplitBrain', message: splitBrain });
    await raft.conditionIs('Ready', { status: 'False', reason: 'SplitBrain' });
    await raft.expectEvents('SplitBrain');
    await scene.pollsLater(2);
    await raft.verdictIs('arc-4', 'Blocked', 'SplitBrain', splitBrain);
    await scene.show('two clusters');
    scene.expectDeletes([]);

    await scene.suite.bed.agent.killAndStayDown(store.pod('arc-0'));
    await settledWithoutFirst(store, raft);
    scene.expectDeletes([{ member: 'arc-4', on: 'arc-2', status: 200 }]);
    raft.expectRemovals(['arc-4 Removed']);
  },
);

export const onlySecondCluster = scenario(
  '23b: only the second cluster responds while a removal is in flight',
  async (scene) => {
    const { store, raft } = await scene.healthy(5, { admin: { removeTimeout: '15s' } }, { storage: 'emptyDir' });
    const { agent } = scene.suite.bed;
    await withoutFirst(scene, store, raft);
    scene.skipTimings();
    await store.node('arc-2').setFaults({ delete: 'hang', count: 1 });

    store.ungraceful();
    await store.scaleTo(4);
    await scene.deletion('the DELETE that hangs', ({ member }) => member === 'arc-4');
    for (const id of real) await store.node(id).setFaults({ view: 'hang' });
    const releasedAt = Date.now();
    agent.release(store.pod('arc-0'));
    // arc-0 leads a single-node cluster that never had the member, which proves nothing about the removal.
    await waitUntil('a poll of the second cluster’s leader', { timeout: 30_000 }, () =>
      scene.requests.some(({ at, node, isLeader }) => at > releasedAt && node === 'arc-0' && isLeader),
    );
    await raft.verdictIs('arc-4', 'Removing', 'RemovalUnconfirmed', /cannot be verified yet/);
    await scene.pollsLater(2);
    expect(raft.status).toMatchObject({ removal: { member: 'arc-4' } });
    await scene.show('only the second cluster responds');
    raft.expectRemovals([]);

    for (const id of real) await store.node(id).setFaults({});
    await raft.conditionIs('QuorumHealthy', { status: 'False', reason: 'SplitBrain', message: splitBrain });
    await agent.killAndStayDown(store.pod('arc-0'));
    await settledWithoutFirst(store, raft);
    scene.expectDeletes([
      { member: 'arc-4', on: 'arc-2', fault: 'hang' },
      { member: 'arc-4', on: 'arc-2', status: 200 },
    ]);
    raft.expectRemovals(['arc-4 NotRemoved', 'arc-4 Removed']);
  },
);

/**
 * Makes `arc-2` the leader. `arc-0` leaves and loses its disk, and its next process is held. No seed will respond to
 * it.
 */
async function withoutFirst({ suite, namespace }: Scene, store: Store, raft: RaftCluster): Promise<void> {
  const { agent, kube } = suite.bed;
  await store.leadBy('arc-2');
  await raft.becomes('arc-2 leading all five', ({ leader, liveVoters }) => leader === 'arc-2' && liveVoters === 5);
  agent.hold(store.pod('arc-0'));
  await kube.delete({ apiVersion: 'v1', kind: 'Pod', namespace, name: 'arc-0' });
  await store.everyNodeLists([...real, 'arc-4']);
  for (const id of [...real, 'arc-4']) await store.node(id).partitionFrom('arc-0');
}

/** The dead voter is removed. The RaftCluster is not Ready, because its first pod is desired and is not a member. */
async function settledWithoutFirst(store: Store, raft: RaftCluster): Promise<void> {
  await raft.becomes(
    'three live voters',
    ({ voters, liveVoters, removal }) => voters === 3 && liveVoters === 3 && !removal,
  );
  await raft.conditionIs('Ready', { status: 'False', reason: 'MemberMissing', message: /^arc-0: / });
  await store.everyNodeLists(real);
}
