import { cluster } from '../../world/world.ts';
import { scenario } from '../scenario.ts';
import { ids, type Stage } from '../stage.ts';

/** The pods of an unreachable node are evicted within this time, and then stay Terminating. Milliseconds. */
const evictionAfter = 400_000;

export const stuckTerminating = scenario('11a', 'a pod is stuck Terminating on a lost node', {}, async (stage) => {
  const node = await loseNodeOfLast(stage);
  await stage.verdict('arc-4', 'Waiting', 'PodTerminating', /to finish terminating/);
  await stage.pass(evictionAfter);
  await stage.verdict('arc-4', 'Waiting', 'PodTerminating');
  stage.expectDeletes([]);

  stage.world.kubernetes.kubelets.nodes.recover(node);
  await stage.settled({ voters: ids(4) });
  stage.expectDeletes(['arc-4']);
  stage.expectRemovals('arc-4 Removed');
});

export const lostNode = scenario(
  '11b',
  'a pod on a lost node is force-deleted while its process keeps running',
  {},
  async (stage) => {
    const node = await loseNodeOfLast(stage);
    await stage.verdict('arc-4', 'Waiting', 'PodTerminating');
    stage.pods.deleteByForce('arc-4', Infinity);
    await stage.verdict('arc-4', 'Blocked', 'StillAlive');
    await stage.polls(12);
    await stage.verdict('arc-4', 'Blocked', 'StillAlive', /kept running/);
    stage.expectDeletes([]);

    stage.world.kubernetes.kubelets.powerOff(node);
    // The node's other pods are still desired, and return with it.
    stage.world.kubernetes.kubelets.nodes.recover(node);
    await stage.polls(12);
    stage.expectDeletes([]);

    stage.users.decommission(cluster, ['arc-4']);
    await stage.settled({ voters: ids(4) });
    stage.expectDeletes(['arc-4']);
    stage.expectRemovals('arc-4 Removed');
  },
);

export const forceDeletedWithoutMetrics = scenario(
  '11c',
  'a force-deleted pod keeps running while the leader’s metrics are unavailable',
  { store: 'Etcd' },
  async (stage) => {
    const node = await loseNodeOfLast(stage);
    stage.store.faults({ metricsStatus: 503 });
    await stage.verdict('arc-4', 'Waiting', 'PodTerminating');
    stage.pods.deleteByForce('arc-4', Infinity);
    await stage.verdict('arc-4', 'Blocked', 'AdminUnreachable', /GET \/metrics failed/);
    await stage.polls(6);
    stage.expectDeletes([]);

    stage.store.faults({ metricsStatus: 200 });
    await stage.verdict('arc-4', 'Blocked', 'StillAlive');
    stage.world.kubernetes.kubelets.powerOff(node);
    stage.world.kubernetes.kubelets.nodes.recover(node);
    stage.users.decommission(cluster, ['arc-4']);
    await stage.settled({ voters: ids(4) });
    stage.expectDeletes(['arc-4']);
  },
);

export const withoutMetrics = scenario(
  '11d',
  'a dead voter is removed although etcd serves no metrics',
  { store: 'Etcd' },
  async (stage) => {
    await stage.healthy();
    stage.store.faults({ metricsStatus: 404 });
    stage.store.ungraceful();
    stage.scale(4);
    await stage.settled({ voters: ids(4) });
    stage.expectDeletes(['arc-4']);
  },
);

export const forceDeletedUnlisted = scenario(
  '11e',
  'a force-deleted pod keeps running, and autopilot does not list it',
  { store: 'Vault' },
  async (stage) => {
    await loseNodeOfLast(stage);
    stage.store.faults({ autopilotOmits: 'arc-4' });
    await stage.verdict('arc-4', 'Waiting', 'PodTerminating');
    stage.pods.deleteByForce('arc-4', Infinity);
    await stage.verdict('arc-4', 'Waiting', 'Settling', /still receives heartbeats/);
    await stage.polls(6);
    stage.expectDeletes([]);
  },
);

async function loseNodeOfLast(stage: Stage): Promise<string> {
  await stage.healthy();
  stage.store.ungraceful();
  const node = stage.pods.nodeOf('arc-4');
  stage.world.kubernetes.kubelets.nodes.lose(node);
  stage.scale(4);
  return node;
}
