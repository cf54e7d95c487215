import { type Scenario, scenario } from '../scenario.ts';
import { ids, type Stage } from '../stage.ts';

const sets = [{ name: 'arc', replicas: 5, parallel: true }];
/** By how much a break may postpone a removal beyond its own length. Milliseconds. */
const slack = 30_000;
const longDelay = 600_000;
const withLongDelay = { sets, spec: { removal: { delay: '10m' } } };

const rollout = scenario(
  '67b',
  '5→3 with a rollout, in which each survivor is down for 25 s, 45 s apart',
  { sets, spec: { removal: { delay: '60s' } } },
  async (stage) => {
    await stage.healthy();
    scaleToThree(stage);
    const outages = [];
    for (const pod of ['arc-2', 'arc-1', 'arc-0']) {
      await stage.pass(45_000);
      stage.pods.hold(pod);
      stage.pods.delete(pod);
      await stage.pass(25_000);
      if (!stage.world.store.hasQuorum) outages.push(pod);
      stage.pods.release(pod);
    }
    stage.expect(outages.join() === 'arc-2', `quorum was lost without ${outages.join(', ')}`);
    await bothRemoved(stage);
  },
);

const failover = scenario('67c', 'the operator fails over late in a long delay', withLongDelay, async (stage) => {
  await stage.healthy({ operator: { elects: true } });
  const first = stage.operator;
  stage.startOperator({ elects: true });
  scaleToThree(stage);
  await stage.pass(510_000);
  first.stop();
  await stage.pass(longDelay - 510_000);
  stage.expectDeletes([]);
  await bothRemoved(stage, slack);
});

const hangingFollower = scenario(
  '67d',
  'the admin API of a follower hangs for 30 s late in a long delay',
  withLongDelay,
  async (stage) => {
    await stage.healthy();
    scaleToThree(stage);
    await stage.pass(540_000);
    stage.store.faults({ view: 'hang' }, 'arc-1');
    await stage.pass(30_000);
    stage.store.faults({}, 'arc-1');
    await bothRemoved(stage, longDelay - 540_000 + slack);
  },
);

const lostDisk = scenario(
  '67e',
  'quorum is lost late in the delay of a member whose volume is lost',
  { store: 'Etcd', replicas: 3, spec: { removal: { delay: '120s', lostDisks: 'Remove' } } },
  async (stage) => {
    await stage.healthy();
    stage.store.ungraceful();
    stage.pods.startEmpty('arc-1');
    await stage.verdict('arc-1', 'Waiting', 'Settling', /Volume was lost/);
    await stage.pass(100_000);
    // A new leader may admit the empty pod under its old ID.
    stage.pods.hold('arc-1');
    stage.pods.stayDown('arc-2');
    await stage.pass(30_000);
    stage.pods.release('arc-2');
    await stage.until('the removal of arc-1', () => stage.sent.length > 0, 20_000 + slack);
    stage.pods.release('arc-1');
    await stage.settled({ voters: ['arc-0', 'arc-1~2', 'arc-2'] });
    stage.expectDeletes(['arc-1']);
  },
);

function scaleToThree(stage: Stage): void {
  stage.store.ungraceful();
  stage.scale(3);
}

async function bothRemoved(stage: Stage, within?: number): Promise<void> {
  await stage.until('both removals', () => stage.sent.length === 2, within);
  await stage.settled({ voters: ids(3) });
  // Their stored silence can differ by a step, which decides the order.
  stage.expectDeletes(stage.sent[0] === 'arc-3' ? ['arc-3', 'arc-4'] : ['arc-4', 'arc-3']);
}

export const progress: readonly Scenario[] = [rollout, failover, hangingFollower, lostDisk];
