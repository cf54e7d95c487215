import type { Transit } from '../../engine/exchange.ts';
import type { SimulatedProcess } from '../../engine/process.ts';
import { cluster } from '../../world/world.ts';
import { scenario } from '../scenario.ts';
import { ids } from '../stage.ts';
import { sizes } from '../status-writes.ts';

/** Longer than any step. Milliseconds. */
const longest = 600_000;
/** Long enough for the other operator to finish both changes. Milliseconds. */
const pauseTime = 150_000;

export const plannedByPausedOperator = scenario(
  '47s',
  'spec.replicas changes from 3 to 2, one of two operators pauses before scaling, and a user sets it to 5',
  { sets: [{ name: 'arc', replicas: 3, dropsScaled: true }] },
  async (stage) => {
    await stage.healthy();
    stage.startOperator();
    await stage.pass(20_000);
    stage.store.ungraceful();
    let paused: SimulatedProcess | undefined;
    stage.delay((exchange): Partial<Transit> => {
      if (paused || !sizes(2)(exchange, stage.world.store)) return {};
      paused = exchange.process;
      paused.pause(pauseTime);
      return { requestDelay: pauseTime };
    });
    stage.users.wantSize(cluster, 2);
    await stage.condition('Scaled', { reason: 'SizeReached', message: /has 2 pods/ }, longest);
    stage.expect(paused?.isPaused === true, 'no operator was paused during the step down');
    stage.users.wantSize(cluster, 5);
    await stage.condition('Scaled', { reason: 'SizeReached', message: /has 5 pods/ }, longest);
    stage.expect(paused?.isPaused === true, 'the paused operator resumed too early');
    await stage.until('the paused operator to resume', () => paused?.isPaused === false, pauseTime);
    await stage.polls(3);
    stage.expect(stage.pods.all.length === 5, 'the delayed write scaled the StatefulSet');
    stage.expectDeletes(['arc-2']);
  },
);

export const plannedBesidePipeline = scenario(
  '47t',
  'Helm sets 2 replicas, spec.replicas raises them to 4, and the next release resets them to 2',
  { replicas: 1 },
  async (stage) => {
    await stage.healthy();
    stage.users.scale(cluster, 2, 'helm');
    await stage.settled({ voters: ids(2) });
    stage.users.wantSize(cluster, 4);
    await stage.condition('Scaled', { reason: 'SizeReached', message: /has 4 pods/ }, longest);
    await stage.condition('SizeContested', {
      reason: 'SizeOwnedElsewhere',
      message: /^helm previously scaled StatefulSet arc to 2 replicas.* leave 2 of 4 voters, and quorum needs 3/,
    });
    stage.expect(stage.status.faultTolerance === 1, 'the fault tolerance is not 1');
    await stage.polls(1);
    stage.expectEvents('SizeOwnedElsewhere');

    stage.store.ungraceful();
    stage.users.scale(cluster, 2, 'helm');
    await stage.condition('QuorumHealthy', { status: 'False', reason: 'QuorumLost' });
    const wayOut = /does not revert this\. .* run `kubectl scale statefulset\/arc -n arc --replicas=4`/;
    await stage.condition('Scaled', { status: 'False', reason: 'ScalingOverruled', message: wayOut });
    stage.scale(4);
    await stage.settled({ voters: ids(4) });
    await stage.condition('SizeContested', { reason: 'SizeOwnedElsewhere' });
    stage.expectDeletes([]);
  },
);
