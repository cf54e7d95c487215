import { NodeAgent } from '../../testbed/node-agent/agent.ts';
import { ids } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';

const onOnlyNode = scenario('11b: 5→4 with a pod on a lost node, which is then force-deleted', async (scene) => {
  const { store, raft } = await scene.healthy(5);
  const { agent, kube } = scene.suite.bed;
  if (!(agent instanceof NodeAgent)) throw new Error('this scenario needs the process test bed');
  await store.leadBy('arc-0');
  agent.loseNode();
  try {
    scene.skipTimings();
    await store.scaleTo(4);
    await raft.verdictIs('arc-4', 'Waiting', 'PodTerminating');
    await scene.pollsLater(2);
    await raft.verdictIs('arc-4', 'Waiting', 'PodTerminating');

    const pod = { apiVersion: 'v1', kind: 'Pod', namespace: scene.namespace, name: 'arc-4' };
    await kube.delete(pod, { gracePeriodSeconds: 0 });
    await raft.verdictIs('arc-4', 'Blocked', 'StillAlive');
    await raft.verdictIs('arc-4', 'Blocked', 'StillAlive', /kept running/);
    scene.expectDeletes([]);
  } finally {
    await agent.recoverNode();
  }
  await scene.pollsLater(2);
  scene.expectDeletes([]);
  await raft.apply({ decommission: ['arc-4'] });
  await raft.settledAs({ voters: ids(4), tolerance: 1 }, store);
  scene.expectDeletes([{ member: 'arc-4', status: 200 }]);
  raft.expectRemovals(['arc-4 Removed']);
});

/**
 * The only node loses the API server while its processes keep running. `test/cluster/scenarios` has the version with a
 * real kubelet.
 */
export const lostNode = { ...onOnlyNode, isExclusive: true };
