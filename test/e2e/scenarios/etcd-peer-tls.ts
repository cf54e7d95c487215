import { ids } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';

/** The reverse, TLS for clients alone, is `secured`. */
export const peerTls = scenario('peer TLS: 5→3 with TLS between peers only', async (scene) => {
  const { store, raft } = await scene.healthy(5, {}, { etcd: { peerTls: true } });
  store.ungraceful();
  await store.scaleTo(3);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  scene.expectDeletes([
    { member: 'arc-4', status: 200 },
    { member: 'arc-3', status: 200 },
  ]);
});
