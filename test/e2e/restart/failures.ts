/** Restarts of an etcd that is already failing, without the operator. */

import { waitUntil } from '../../testbed/wait-until.ts';
import { Guard, onDeleteStrategy } from '../disruption/guarded.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../harness/traffic/acknowledged-writes.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import type { Admin } from './admin.ts';

const restart = 'kubectl raft restart sts/arc --yes';

export async function soleSurvivor(scene: Scene, admin: Admin): Promise<void> {
  const { store, guard, writes } = await etcdWithData(scene);
  await writes.end();
  const before = store.uidsOf(['arc-0']);
  store.ungraceful();
  await store.scaleTo(1);
  await waitUntil('one pod', { timeout: 60_000 }, async () => (await store.object()).status?.replicas === 1);

  // Longer than a pod has to fail before it is replaced.
  await admin.expect(`${restart} --timeout=45s`, 1, /quorum/i);
  expectSafe(admin.evicted).toEqual([]);
  await guard.kubectl('delete', 'pvc', '--all', '--wait=false');
  await admin.expect(`${restart} --timeout=5s`, 1, 'data-arc-0');
  expectSafe(store.uidsOf(['arc-0'])).toEqual(before);
  expectSafe(await writes.end('serializable')).toMatchObject({ lost: [], members: 1 });
}

export async function shortCrash(scene: Scene, admin: Admin): Promise<void> {
  const { store, guard, writes } = await etcdWithData(scene);
  await guard.addFlags('--no-such-flag');
  const running = await admin.start(`${restart} --outdated`);
  await guard.crashLoops('arc-2');
  await store.downFor('arc-1', 10_000);
  expectSafe(admin.evicted).toEqual(['arc-2']);
  await writes.more(50);
  running.interrupt();
  await running.result;
  await revert(guard, admin, writes);
}

export async function wrongProbe(scene: Scene, admin: Admin): Promise<void> {
  const { store, guard, writes } = await etcdWithData(scene);
  await guard.probeAt('/typo');
  const [running] = await Promise.all([admin.start(`${restart} --outdated`), store.replaced('arc-2')]);
  await store.everyNodeLists(ids(3));
  await running.prints('Pod arc-2 is not Ready');
  running.interrupt();
  await running.result;
  await revert(guard, admin, writes);
}

async function etcdWithData(scene: Scene) {
  const store = await scene.store(3);
  const guard = new Guard(scene);
  await guard.patchSet(onDeleteStrategy);
  await store.leadBy('arc-0');
  const writes = new AcknowledgedWrites(scene, store);
  await writes.reach(50);
  return { store, guard, writes };
}

/** Only arc-2 was given the bad template, and only it is replaced again. */
async function revert(guard: Guard, admin: Admin, writes: AcknowledgedWrites): Promise<void> {
  await guard.kubectl('rollout', 'undo', 'statefulset/arc');
  await admin.expect(`${restart} --outdated --timeout=3m`, 0, 'arc-2');
  expectSafe(admin.evicted).toEqual(['arc-2', 'arc-2']);
  expectSafe(await writes.end()).toMatchObject({ lost: [], members: 3 });
}
