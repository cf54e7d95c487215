import { healthyWithDisks, volumeOf } from '../../e2e/harness/setup/on-disks.ts';
import { ids } from '../../e2e/harness/scene.ts';
import { scenario } from '../../e2e/harness/scenario.ts';
import type { Scenario } from '../../e2e/harness/scenario.ts';
import { clusterOf } from './cluster-of.ts';

/** Kubernetes cannot stop a process on a lost node, so the old member keeps voting while a new pod has its name. */
export const keepsRunning: Scenario = {
  ...scenario('48f: etcd: a pod on a lost node is force-deleted while its process keeps running', async (scene) => {
    const { store, raft } = await healthyWithDisks(scene, 3);
    const { suite, namespace } = scene;
    const { cluster } = clusterOf(scene);
    const leader = await store.leader();
    const name = ids(3).find((id) => id !== leader) ?? '';
    const pod = cluster.pods.all.find(({ metadata }) => metadata.namespace === namespace && metadata.name === name);
    const node = cluster.nodes.find((each) => each.name === pod?.spec.nodeName);
    if (node === undefined) throw new Error(`${name} runs on no node`);
    const here = ['-n', namespace, '--wait=false'];
    const volume = await volumeOf(scene, name);

    await node.stopKubelet();
    try {
      await node.becomes('Unknown', cluster.kube);
      await suite.kubectl(['delete', 'pvc', `data-${name}`, ...here]);
      await suite.kubectl(['delete', 'pod', name, '--force', '--grace-period=0', ...here]);
      await suite.kubectl(['delete', 'pv', volume, '--wait=false']);
      const heard = new RegExp(`still hears from .*${name}`);
      await raft.verdictIs(name, 'Blocked', 'StillAlive', heard);
      await scene.pollsLater();
      scene.expectDeletes([]);
    } finally {
      node.startKubelet();
    }
    // The kubelet finds a pod that the API server no longer has, and kills it.
    await node.becomes('True', cluster.kube);
    await raft.becomes(`the removal of ${name}`, ({ removals = [] }) => removals.length === 1);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    scene.expectDeletes([{ member: name, status: 200 }]);
  }),
  store: 'etcd',
  version: '3.7',
  skipsSnapshots: true,
};
