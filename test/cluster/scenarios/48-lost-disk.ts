import { healthyWithDisks, replaceVolumes } from '../../e2e/harness/setup/on-disks.ts';
import { ids } from '../../e2e/harness/scene.ts';
import { scenario } from '../../e2e/harness/scenario.ts';
import type { Scenario } from '../../e2e/harness/scenario.ts';
import { bindAgain } from '../../e2e/scenarios/48-kept-volume.ts';

/** Uses a real kubelet, which mounts the bound volume and restarts the crashing container. */
export const lostDisk: Scenario = {
  ...scenario('48p: etcd: a retained volume is rebound manually, then deleted with its PVC', async (scene) => {
    const healthy = await healthyWithDisks(scene, 3);
    const { store, raft } = healthy;
    store.ungraceful();
    const volume = await bindAgain(scene, healthy);

    const lostAt = performance.now();
    await replaceVolumes(scene, 'arc-1');
    await scene.suite.kubectl(['delete', 'pv', volume, '--wait=false']);
    await raft.becomes('the removal of arc-1', ({ removals = [] }) => removals.length === 1);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    console.log(`from the loss of the disk to promotion: ${Math.round((performance.now() - lostAt) / 1000)} s`);
    scene.expectDeletes([{ member: 'arc-1', status: 200 }]);
  }),
  store: 'etcd',
  version: '3.7',
  skipsSnapshots: true,
};
