import { expect } from '@jest/globals';

import { expectSafe } from '../harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../harness/traffic/acknowledged-writes.ts';
import { withVariableFrom } from '../harness/stores/edit-set.ts';
import { addHangingWebhook } from '../harness/setup/hanging-webhook.ts';
import { ids } from '../harness/scene.ts';
import { bothGuards, evictions, guarded, onDeleteStrategy } from './guarded.ts';

export const strayPod = guarded(
  'a bad template starts a cluster of its own, the other voters are held, and reverting it repairs the pod',
  async (scene, guard) => {
    // The guard would hold a template that shows the other directory.
    await guard.kubectl('create', 'configmap', 'stray', '--from-literal=STRAY_FLAG=--data-dir=/var/lib/etcd/stray');
    const { store, raft } = await scene.healthy(3, bothGuards, {
      etcd: { startup: 'fixedList' },
      edit: withVariableFrom('stray', 'STRAY_FLAG'),
    });
    await guard.holds('arc-2');
    const writes = new AcknowledgedWrites(scene, store);
    await writes.reach(100);
    // The stray pod would acknowledge writes too.
    await writes.end();
    const before = store.uidsOf(ids(2));
    await guard.addFlags('$(STRAY_FLAG)', '--initial-cluster=$(POD_NAME)=$(PEER_URL)');

    await raft.conditionIs('QuorumHealthy', { status: 'False', reason: 'SplitBrain' });
    await raft.conditionIs('DisruptionGuarded', { reason: 'RolloutWaiting', message: /revert the template/ });
    // Longer than any release check waits.
    await scene.pollsLater(4);
    await guard.holds('arc-1');
    await guard.expectRefused(...ids(2));

    await guard.kubectl('rollout', 'undo', 'statefulset/arc');
    await guard.rolledOut();
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expectSafe([store.uidsOf(ids(2)), guard.evicted]).toEqual([before, ['arc-2', 'arc-2']]);
    expectSafe(await writes.end()).toMatchObject({ lost: [], members: 3 });
  },
);

export const slowWebhook = guarded('a webhook that is down delays each budget write by 3 s', async (scene, guard) => {
  const { store, raft } = await scene.healthy(3, evictions);
  await guard.needs(2, ids(3));
  const condition = `request.namespace == "${scene.namespace}"`;
  await addHangingWebhook(scene, { resource: 'poddisruptionbudgets', timeoutSeconds: 3, condition });
  await store.scaleTo(5);
  await raft.conditionIs('DisruptionGuarded', { status: 'False', reason: 'BudgetPending', message: /out of date/ });
  await guard.needs(3, ids(5));
  await raft.conditionIs('DisruptionGuarded', { status: 'True', reason: 'EvictionsAllowed' });
  const [budget] = await guard.budgets();
  expect(budget?.spec.selector.matchLabels).toEqual({ app: 'arc' });

  for (const pod of ['arc-3', 'arc-4']) {
    scene.suite.bed.agent.hold(store.pod(pod));
    await guard.evict(pod);
  }
  await guard.expectRefused('arc-2');
});

export const orphaned = guarded(
  'two voters stay held while their StatefulSet is orphaned, recreated and changes its strategy',
  async (scene, guard) => {
    const { store, raft, operator } = await scene.healthy(2, bothGuards, { leave: 'none' });
    await guard.holds('arc-1');
    const before = store.uidsOf(ids(2));
    await store.delete('Orphan');
    await raft.conditionIs('Ready', { status: 'Unknown', reason: 'TargetMissing' });
    operator.freeze();
    await store.create(2);
    await guard.patchSet(onDeleteStrategy);
    await store.restartAll();
    await guard.holds('arc-1');

    operator.thaw();
    await raft.conditionIs('DisruptionGuarded', { reason: 'EvictionsBlocked', message: /OnDelete/ });
    await guard.patchSet({ updateStrategy: { type: 'RollingUpdate' } });
    await guard.rolloutHeld();
    expectSafe(store.uidsOf(ids(2))).toEqual(before);
  },
);
