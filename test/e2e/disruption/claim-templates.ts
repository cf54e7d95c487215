import { expectSafe } from '../harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../harness/traffic/acknowledged-writes.ts';
import { type EditSet, withSnapshotPvc } from '../harness/stores/edit-set.ts';
import { fewestRunning } from '../harness/invariants/fewest-running.ts';
import { ids, type Scene } from '../harness/scene.ts';
import { adminOf } from '../restart/admin.ts';
import { bothGuards, type Guard, guarded } from './guarded.ts';

export const newClaimTemplate = guarded(
  'a new claim template rolls out from the lowest pod up',
  async (scene, guard) => {
    const expectUpdated = await recreate(scene, guard, withSnapshotPvc);
    await expectUpdated();
    expectSafe(guard.evicted).toEqual(ids(3));
  },
);

export const newClaimTemplateOnDelete = guarded(
  'a new claim template is restarted from the lowest pod up',
  async (scene, guard) => {
    const admin = await adminOf(scene);
    const expectUpdated = await recreate(scene, guard, (server, spec) => {
      withSnapshotPvc(server, spec);
      spec.updateStrategy = { type: 'OnDelete' };
    });
    await admin.expect('kubectl raft restart sts/arc --outdated --yes --timeout=2m', 0, 'Done.');
    await expectUpdated();
    expectSafe(admin.evicted).toEqual(ids(3));
  },
);

/** The only way to change volumeClaimTemplates. */
async function recreate(scene: Scene, guard: Guard, edit: EditSet): Promise<() => Promise<void>> {
  const { store, raft } = await scene.healthy(3, bothGuards);
  await store.leadBy('arc-0');
  await guard.holds('arc-2');
  const writes = new AcknowledgedWrites(scene, store);
  await writes.reach(50);
  const fewest = fewestRunning(scene, store);
  await store.delete('Orphan');
  await store.create(3, edit);
  return async () => {
    await guard.rolledOut();
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expectSafe(fewest()).toBe(2);
    expectSafe(await writes.end()).toMatchObject({ lost: [], members: 3 });
  };
}
