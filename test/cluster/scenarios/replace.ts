import { expect } from '@jest/globals';

import { bothGuards, Guard } from '../../e2e/disruption/guarded.ts';
import { expectSafe } from '../../e2e/harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../../e2e/harness/traffic/acknowledged-writes.ts';
import { DeletionGuard, deletionGuarded } from '../../e2e/harness/setup/deletion-guard.ts';
import { installDisruptionGuard } from '../../e2e/harness/setup/every-guard.ts';
import { volumeOf } from '../../e2e/harness/setup/on-disks.ts';
import type { Scenario } from '../../e2e/harness/scenario.ts';
import { ids } from '../../e2e/harness/scene.ts';
import { expectNothingLeft, startAdministrator } from '../../e2e/replace/site.ts';
import { overwriteFiles } from '../../e2e/replace/volumes.ts';
import { ETCD_PORTS } from '../../testbed/etcd-cluster.ts';
import { clusterOf } from './cluster-of.ts';

/** The command relies on how a real kubelet reports a pod that has stopped while a finalizer holds it. */
export const damagedPod: Scenario = {
  title: 'kubectl raft replace: brings back a damaged etcd pod',
  store: 'etcd',
  version: '3.7',
  skipsSnapshots: true,
  run: async (scene) => {
    const { bed } = scene.suite;
    await installDisruptionGuard(scene);
    const { store, raft } = await scene.healthy(3, { ...bothGuards, ...deletionGuarded });
    raft.changedByOthers();
    const [admin, guard] = [await startAdministrator(scene, 'cluster'), new Guard(scene)];
    await guard.holds('arc-1');
    await new DeletionGuard(scene).enforced('arc-1');
    const writes = new AcknowledgedWrites(scene, store);
    await writes.reach(100);

    const volume = await volumeOf(scene, 'arc-1');
    const folder = () => guard.kubectl('get', 'pv', volume, '-o', 'jsonpath={.spec.hostPath.path}');
    const damaged = await folder();
    await bed.agent.killAndStayDown(store.pod('arc-1'));
    overwriteFiles(damaged);
    bed.agent.release(store.pod('arc-1'));
    const command = await admin.advisedOn('kubectl raft status arc', 'arc-1');
    const longestPause = writes.measurePause(scene);
    // The RaftCluster has the port of the test bed's proxy, which does not listen on localhost.
    const output = await admin.replace(`${command} --port=${ETCD_PORTS.client}`);
    expect(output).toContain(`The old data is on PersistentVolume ${volume}.`);
    const pause = await longestPause();

    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expect(await volumeOf(scene, 'arc-1')).not.toBe(volume);
    expect(await folder()).toBe(damaged);
    await expectNothingLeft(scene);
    await writes.more(20);
    const { count, ...readBack } = await writes.end();
    clusterOf(scene).disruptions.push(
      `replace: ${count} writes acknowledged, longest write pause ${(pause / 1000).toFixed(1)} s`,
    );
    expectSafe(readBack).toEqual({ lost: [], members: 3 });
  },
};
