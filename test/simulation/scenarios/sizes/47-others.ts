import type { Passage } from '../../engine/exchange.ts';
import type { SimulatedProcess } from '../../engine/process.ts';
import { cluster } from '../../world/world.ts';
import { scenario } from '../scenario.ts';
import { ids } from '../stage.ts';
import { sizes } from '../status-writes.ts';

/** Longer than any step. Milliseconds. */
const longest = 600_000;
/** Long enough for everything that happens meanwhile. Milliseconds. */
const sleep = 150_000;

export const plannedBySleeper = scenario(
  '47s',
  'spec.replicas changes from 3 to 2, one of two operators pauses before scaling, and a user sets it to 5',
  { sets: [{ name: 'arc', replicas: 3, dropsScaled: true }] },
  async (stage) => {
    await stage.healthy();
    stage.startOperator();
    await stage.pass(20_000);
    stage.store.ungraceful();
    let sleeper: SimulatedProcess | undefined;
    stage.delay((exchange): Partial<Passage> => {
      if (sleeper || !sizes(2)(exchange, stage.world.store)) return {};
      sleeper = exchange.process;
      sleeper.stand(sleep);
      return { there: sleep };
    });
    stage.users.wantSize(cluster, 2);
    await stage.condition('Scaled', { reason: 'SizeReached', message: /has 2 pods/ }, longest);
    stage.expect(sleeper?.stands === true, 'another operator has taken the step');
    stage.users.wantSize(cluster, 5);
    await stage.condition('Scaled', { reason: 'SizeReached', message: /has 5 pods/ }, longest);
    stage.expect(sleeper?.stands === true, 'it sleeps all the while');
    await stage.until('it wakes, and its write arrives', () => sleeper?.stands === false, sleep);
    await stage.polls(3);
    stage.expect(stage.pods.all.length === 5, 'the size of a step that is long over changes nothing');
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
    stage.expect(stage.status.faultTolerance === 1, 'nothing is wrong yet');
    await stage.polls(1);
    stage.expectEvents('SizeOwnedElsewhere');

    stage.store.ungraceful();
    stage.users.scale(cluster, 2, 'helm');
    await stage.condition('QuorumHealthy', { status: 'False', reason: 'QuorumLost' });
    const wayOut = /does not revert this\. .* run: kubectl scale statefulset\/arc -n arc --replicas=4$/;
    await stage.condition('Scaled', { status: 'False', reason: 'ScalingOverruled', message: wayOut });
    stage.scale(4);
    await stage.settled({ voters: ids(4) });
    await stage.condition('SizeContested', { reason: 'SizeOwnedElsewhere' });
    stage.expectDeletes([]);
  },
);
