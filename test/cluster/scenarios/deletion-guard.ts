import { expect } from '@jest/globals';

import { expectSafe } from '../../e2e/harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../../e2e/harness/traffic/acknowledged-writes.ts';
import { DeletionGuard, deletionGuarded } from '../../e2e/harness/setup/deletion-guard.ts';
import { runAsUser } from '../../e2e/harness/users/runbook.ts';
import type { Scenario } from '../../e2e/harness/scenario.ts';
import { ids } from '../../e2e/harness/scene.ts';
import { restartAsAdvised } from '../../e2e/scenarios/deletion-guard.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { clusterOf } from './cluster-of.ts';

const taint = 'raftcluster.dev/test=true:NoExecute';

/** The kubelets here are administrators, whom the guard does not exempt. They pass because their pods are Terminating. */
export const deletionGuard: Scenario = {
  title: 'deletion guard: refuses a drain without evictions, and traps no taint, restart or garbage collection',
  store: 'etcd',
  version: '3.7',
  skipsSnapshots: true,
  run: async (scene) => {
    const { namespace } = scene;
    const { store, raft } = await scene.healthy(3, deletionGuarded);
    const writes = new AcknowledgedWrites(scene, store);
    await writes.reach(100);
    const guard = await new DeletionGuard(scene).enforced();
    const [pvcs, pods] = [await guard.surviving(), await guard.surviving('Pod')];
    const first = clusterOf(scene).cluster.pods.all.find(({ metadata }) => metadata.namespace === namespace);
    const [node, pod] = [String(first?.spec.nodeName), String(first?.metadata.name)];
    const recovered = async () => {
      await store.allReady(3);
      await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    };

    for (const args of ['delete pvc --all', 'delete pod --all --force', `delete namespace ${namespace}`])
      expectSafe(await guard.refusalsOf(`${args} --wait=false`)).not.toEqual([]);
    try {
      const drain = `drain ${node} --pod-selector=app=arc --delete-emptydir-data --disable-eviction --timeout=30s`;
      expectSafe(await guard.refusalsOf(drain)).not.toEqual([]);
      expect(await guard.surviving('Pod')).toEqual(pods);
      await runAsUser(scene, `kubectl taint node ${node} ${taint}`);
      await waitUntil(`the taint to evict ${pod}`, { timeout: 60_000, interval: 250 }, async () =>
        (await guard.surviving('Pod')).some((each) => each.startsWith(`${pod} `) && !pods.includes(each)),
      );
    } finally {
      await scene.suite.bed.kubectl(['taint', 'node', node, `${taint}-`]);
      await runAsUser(scene, `kubectl uncordon ${node}`);
    }
    await recovered();
    await guard.enforced('arc-1');
    await restartAsAdvised(scene, guard, 'arc-1');

    await runAsUser(scene, 'kubectl delete statefulset arc --cascade=foreground --timeout=90s');
    expectSafe(await guard.refusalsOf('delete pvc --all --wait=false')).toHaveLength(3);
    await store.create(3);
    await recovered();
    expect(await guard.surviving()).toEqual(pvcs);
    const { count, ...readBack } = await writes.end();
    clusterOf(scene).disruptions.push(`deletion guard: ${count} writes acknowledged, ${readBack.lost.length} lost`);
    expectSafe(readBack).toEqual({ lost: [], members: 3 });
  },
};
