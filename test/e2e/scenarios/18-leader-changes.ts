import { expect } from '@jest/globals';

import { waitUntil } from '../../testbed/wait-until.ts';
import { ApiProxy } from '../harness/operator/api-proxy.ts';
import { operatorBehind } from '../harness/operator/behind-proxy.ts';
import { ids } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';
import type { Scenario } from '../harness/scenario.ts';
import { removalIn } from '../harness/operator/status-writes.ts';

export const leaderChangesBefore = scenario(
  '18a: the leader changes between the reads and the DELETE',
  async (scene) => {
    const proxy = await ApiProxy.start(scene.suite.bed.controlPlane.access);
    try {
      scene.timeOnlyLaterRemovals();
      const store = await scene.store(5);
      await scene.suite.crds();
      const operator = await operatorBehind(proxy, scene, 'operator');
      await store.leadBy('arc-0');
      const raft = await scene.raftCluster();
      await raft.settledAs({ voters: ids(5) }, store);

      store.ungraceful();
      const intercepted = proxy.intercept('request', (write) => removalIn(write) !== undefined);
      await store.scaleTo(3);
      const record = await intercepted;
      const logOffset = operator.output.length;
      await store.leadBy('arc-1');
      // Wait for the write to fail. If the record were still written, the DELETE would go to the old leader.
      await waitUntil('the write of the record to fail', { timeout: 30_000 }, () =>
        operator.output.includes('Reconcile failed, will retry', logOffset),
      );
      record.release();
      await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
      scene.expectDeletes([
        { member: 'arc-4', on: 'arc-1', status: 200 },
        { member: 'arc-3', on: 'arc-1', status: 200 },
      ]);
      raft.expectRemovals(['arc-4 Removed', 'arc-3 Removed']);
      await scene.show('both removed by the new leader');
    } finally {
      proxy.close();
    }
  },
);

/** No snapshot: on a busy machine the DELETE may time out before the leader changes, which gives another reason. */
export const leaderChangesDuring: Scenario = {
  ...scenario('18b: the leader changes while a DELETE is in flight', async (scene) => {
    const { store, raft } = await scene.healthy(5, { admin: { removeTimeout: '15s' } });
    await store.leadBy('arc-0');
    await raft.shows('arc-0 as leader', ({ leader }) => leader === 'arc-0');
    await store.setFaults({ delete: 'hang' }, 'arc-0');

    store.ungraceful();
    await store.scaleTo(3);
    await scene.deletion('the DELETE that hangs', ({ member }) => member === 'arc-4');
    await store.leadBy('arc-1');
    // The new leader's configuration decides the result, but only once the old leader can no longer act on the request.
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    scene.expectDeletes([
      { member: 'arc-4', on: 'arc-0', status: undefined },
      { member: 'arc-3', on: 'arc-1', status: 200 },
      { member: 'arc-4', on: 'arc-1', status: 200 },
    ]);
    raft.expectRemovals(['arc-4 NotRemoved', 'arc-3 Removed', 'arc-4 Removed']);
  }),
  skipsSnapshots: true,
};

// The former leader refuses. The operator verifies that nothing changed before it sends the request to the new leader.
export const leaderStepsDown = stepsDown('18c: the leader steps down as the DELETE arrives', {
  fault: 'step-down',
  status: 500,
  deletes: 2,
  removals: ['arc-4 NotRemoved', 'arc-4 Removed'],
});

export const leaderStepsDownAfter = stepsDown('18d: the leader removes the voter, then steps down before it responds', {
  fault: 'step-down-after',
  status: 200,
  deletes: 1,
  removals: ['arc-4 Removed'],
});

interface StepDown {
  readonly fault: string;
  /** The HTTP status of the first DELETE. */
  readonly status: number;
  readonly deletes: number;
  readonly removals: readonly string[];
}

function stepsDown(title: string, { fault, status, deletes, removals }: StepDown) {
  return scenario(title, async (scene) => {
    const { store, raft } = await scene.healthy(5, { admin: { removeTimeout: '15s' } });
    await store.leadBy('arc-0');
    await raft.becomes('arc-0 leading all five', ({ leader, liveVoters }) => leader === 'arc-0' && liveVoters === 5);
    await store.node('arc-0').setFaults({ delete: fault, count: 1 });

    store.ungraceful();
    await store.scaleTo(4);
    await raft.verdictIs('arc-4', 'Waiting', 'Settling');
    // Its rejoin advances the log past the dead voter's. Otherwise the leader could pick the dead voter as its
    // successor.
    await store.crash('arc-1');
    await raft.settledAs({ voters: ids(4), tolerance: 1 }, store);
    expect(await store.leader()).not.toBe('arc-0');
    const again = { member: 'arc-4', on: raft.status.leader ?? '', status: 200 };
    scene.expectDeletes([{ member: 'arc-4', on: 'arc-0', fault, status }, again].slice(0, deletes));
    raft.expectRemovals(removals);
    await scene.show('removed');
  });
}
