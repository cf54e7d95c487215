import { waitUntil } from '../../testbed/wait-until.ts';
import { followPage } from '../harness/follow-page.ts';
import { ids } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';

/** What no other store does: a removed member never comes back on its old data. */
export const oldClaim = scenario('old claim: a pod comes back after its member was removed', async (scene) => {
  // The last of those that make the cluster comes late: the others have their quorum by then, and list it.
  const store = await scene.store(2, { etcd: { initialSize: 3 } });
  await store.scaleTo(3);
  await store.allReady(3);
  await scene.operator();
  const raft = await scene.raftCluster();
  await raft.settledAs({ voters: ids(3) }, store);
  await store.scaleTo(4);
  await raft.settledAs({ voters: ids(4) }, store);
  store.ungraceful();
  await store.scaleTo(3);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  scene.expectDeletes([{ member: 'arc-3', status: 200 }]);

  await store.scaleTo(4);
  const pod = { apiVersion: 'v1', kind: 'Pod', namespace: scene.namespace, name: 'arc-3' };
  await waitUntil('arc-3 to end again and again', { timeout: 60_000 }, async () => {
    const found = await scene.suite.bed.kube.find<PodObject>(pod);
    return (found?.status?.containerStatuses?.[0]?.restartCount ?? 0) >= 2;
  });
  await store.everyNodeLists(ids(3));

  await followPage(
    scene.suite.bed,
    'docs/stores/etcd.md',
    'A pod that comes back after its member was removed',
    (script) => script.replaceAll('etcd-3', 'arc-3').replaceAll('kubectl ', `kubectl -n ${scene.namespace} `),
  );
  await raft.settledAs({ voters: ids(4) }, store);
  scene.expectDeletes([{ member: 'arc-3', status: 200 }]);
  raft.expectRemovals(['arc-3 Removed']);
});

interface PodObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string };
  readonly status?: { readonly containerStatuses?: readonly { readonly restartCount: number }[] };
}
