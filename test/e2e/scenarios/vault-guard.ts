import { waitUntil } from '../../testbed/wait-until.ts';
import { enforced, minSafeReplicasOf, guard, scaled } from '../guard/scaling.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { ids } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';
import { asVault } from '../harness/stores/vault-store.ts';

export const guardedWhileSealed = scenario('guard: 3→2 is refused while a remaining pod is sealed', async (scene) => {
  const healthy = await scene.healthy(3, enforced);
  const [store, raft] = [asVault(healthy.store), healthy.raft];
  raft.changedByOthers();
  await guard(scene);

  await store.seal('arc-1');
  await raft.conditionIs('QuorumHealthy', { status: 'True', message: /Not live: arc-1 is sealed/ });
  await waitUntil('the guard to see it', { timeout: 30_000 }, async () => {
    const dryRun = ['scale', 'statefulset/arc', '--replicas=2', '--dry-run=server', '-n', scene.namespace];
    return minSafeReplicasOf(raft) === 3 && (await scene.suite.bed.kubectl(dryRun)).code !== 0;
  });
  expectSafe(await scaled(scene, 2)).toContain('denied request');

  store.keptSealed.clear();
  await waitUntil('the scale-down', { timeout: 90_000, interval: 1_000 }, async () => !(await scaled(scene, 2)));
  await raft.settledAs({ voters: ids(2), tolerance: 0 }, store);
  scene.expectDeletes([{ member: 'arc-2', status: 200 }]);
});
