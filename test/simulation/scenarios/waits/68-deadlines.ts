import { scenario } from '../scenario.ts';
import { ids, type Stage } from '../stage.ts';

const minute = 60_000;
const lost = { status: 'False', reason: 'QuorumLost' } as const;

export const downBeforeHibernation = scenario(
  '68a',
  'a store that is down is scaled to 0 and back',
  { replicas: 3 },
  async (stage) => {
    await stage.healthy();
    stage.store.ungraceful();
    for (const pod of ids(3)) {
      stage.pods.hold(pod);
      stage.pods.delete(pod);
    }
    await stage.pass(2 * minute);
    await stage.condition('Ready', lost);
    await hibernateAndWake(stage);
    await stage.condition('Ready', lost, minute);
    stage.expect(!stage.statuses.reasonsOf('Ready').has('ScalingUp'), 'the outage was reported as a start');
    await recover(stage);
  },
);

export const neverStarts = scenario(
  '68b',
  'no pod starts after hibernation, and the operator keeps restarting',
  { replicas: 3 },
  async (stage) => {
    await stage.healthy();
    stage.store.ungraceful();
    for (const pod of ids(3)) stage.pods.hold(pod);
    await hibernateAndWake(stage);
    await restartOperator(stage, 4, 7 * minute);
    await stage.pass(minute);
    await stage.condition('Ready', { status: 'Unknown', reason: 'ScalingUp' });
    await stage.condition('Ready', lost, 2 * minute);
    await recover(stage);
  },
);

export const neverTerminates = scenario(
  '68c',
  'a scaled-away pod stays Terminating, and the operator keeps restarting',
  {},
  async (stage) => {
    await stage.healthy();
    stage.store.ungraceful();
    const { nodes } = stage.world.kubernetes.kubelets;
    const node = stage.pods.nodeOf('arc-4');
    nodes.lose(node);
    stage.scale(4);
    await restartOperator(stage, 3, 3 * minute);
    stage.expect(stage.statuses.reasonsOf('Stalled').size === 0, 'Stalled before the deadline');
    await stage.condition('Stalled', { reason: 'PodTerminating', message: /delete the Node/ }, 2 * minute);
    stage.expectDeletes([]);

    nodes.recover(node);
    await stage.settled({ voters: ids(4) });
    stage.expect(stage.statuses.reasonsOf('Stalled').size === 1, 'the removal was reported as late');
    stage.expectDeletes(['arc-4']);
  },
);

async function hibernateAndWake(stage: Stage): Promise<void> {
  stage.scale(0);
  await stage.until('no pod is left', () => stage.pods.all.length === 0);
  await stage.condition('Ready', { status: 'Unknown', reason: 'Hibernating' });
  stage.scale(3);
}

async function restartOperator(stage: Stage, times: number, interval: number): Promise<void> {
  for (let round = 0; round < times; round++) {
    await stage.pass(interval);
    stage.operator.crash();
    stage.startOperator();
  }
}

async function recover(stage: Stage): Promise<void> {
  for (const pod of ids(3)) stage.pods.release(pod);
  await stage.settled({ voters: ids(3) });
  stage.expectDeletes([]);
}
