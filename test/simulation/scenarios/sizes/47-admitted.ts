import { quorumOf, votersOf } from '../../store/raft/configuration.ts';
import { cluster } from '../../world/world.ts';
import { scenario } from '../scenario.ts';
import { ids } from '../stage.ts';
import type { Stage } from '../stage.ts';

/** Longer than any step. Milliseconds. */
const longest = 600_000;
/** The time that a pod has to start for the first time, plus one poll. Milliseconds. */
const startTimeout = 660_000;

/** The start scripts add no members, so the operator does. */
const added = { store: 'Etcd', etcd: { joins: 'announced' }, spec: { scaling: { addMembers: true } } } as const;

const sized = (stage: Stage, timeout = longest) => stage.condition('Scaled', { reason: 'SizeReached' }, timeout);

/** Returns a function that says whether the store has had quorum ever since this call. */
function watchQuorum({ world }: Stage): () => boolean {
  let isLost = false;
  const sample = (): void => {
    const { committed, runningVoters } = world.store;
    isLost ||= runningVoters.length < quorumOf(committed);
    world.timeline.after(20, sample);
  };
  sample();
  return () => !isLost;
}

export const admitted = scenario(
  '47j',
  'spec.replicas changes from 1 to 4, and start scripts add no members',
  { ...added, replicas: 1 },
  async (stage) => {
    await stage.healthy();
    const hadQuorum = watchQuorum(stage);
    stage.users.wantSize(cluster, 4);
    await sized(stage);
    await stage.settled({ voters: ids(4) });
    stage.expect(hadQuorum(), 'quorum was lost');
    stage.expectDeletes([]);
  },
);

export const plannedNeverStarts = scenario(
  '47k',
  'spec.replicas changes from 2 to 3, and the new pod does not start',
  { ...added, replicas: 2 },
  async (stage) => {
    await stage.healthy();
    const hadQuorum = watchQuorum(stage);
    stage.pods.hold('arc-2');
    stage.users.wantSize(cluster, 3);
    await stage.until('arc-2 to be added as a learner', () => stage.world.store.committed.length === 3);
    stage.expect(votersOf(stage.world.store.committed).length === 2, 'arc-2 was added as a voter');
    await stage.until('the learner to be removed', () => stage.world.store.committed.length === 2, startTimeout);
    await stage.until('pod arc-2 to be deleted', () => stage.pods.find('arc-2') === undefined, longest);
    await stage.condition('Stalled', { reason: 'ScalingBlocked', message: /kubectl delete pvc data-arc-2/ }, longest);
    stage.expect(stage.world.store.committed.length === 2, 'a learner was added although its old PVC exists');
    stage.pods.release('arc-2');
    stage.world.kubernetes.volumes.discard(cluster.namespace, 'arc-2');
    await sized(stage);
    await stage.settled({ voters: [...ids(2), 'arc-2~2'] });
    stage.expect(hadQuorum(), 'quorum was lost');
    stage.expectDeletes(['arc-2']);
  },
);

export const plannedDiesEarly = scenario(
  '47l',
  'spec.replicas changes from 1 to 2, and the learner dies before it is promoted',
  { ...added, replicas: 1 },
  async (stage) => {
    await stage.healthy();
    stage.users.wantSize(cluster, 2);
    await stage.until('arc-1 runs', () => stage.world.store.node('arc-1') !== undefined);
    stage.pods.stayDown('arc-1');
    await stage.polls(6);
    stage.expect(votersOf(stage.world.store.committed).length === 1, 'the dead learner was promoted');
    stage.pods.release('arc-1');
    await sized(stage);
    await stage.settled({ voters: ids(2) });
    stage.expectDeletes([]);
  },
);

export const plannedLatePromotion = scenario(
  '47m',
  'spec.replicas changes from 2 to 3, and the promotion request arrives after its timeout',
  { ...added, replicas: 2 },
  async (stage) => {
    await stage.healthy();
    const { store } = stage.world;
    let promotions = 0;
    stage.delay((exchange) => {
      const isVote = !exchange.origin.startsWith('https:') && store.admissionIn?.(exchange)?.member !== undefined;
      return isVote && ++promotions === 1 ? { requestDelay: 8_000 } : {};
    });
    stage.users.wantSize(cluster, 3);
    await sized(stage);
    await stage.settled({ voters: ids(3) });
    stage.expect(promotions === 1, 'the promotion was not requested exactly once');
    stage.expectDeletes([]);
  },
);

export const plannedPromotionWaits = scenario(
  '47n',
  'spec.replicas changes from 3 to 4, and a voter hangs before the learner is promoted',
  { ...added, replicas: 3 },
  async (stage) => {
    await stage.healthy();
    stage.users.wantSize(cluster, 4);
    await stage.until('the pod', () => stage.pods.find('arc-3') !== undefined);
    stage.pods.freeze('arc-1');
    await stage.polls(6);
    stage.expect(votersOf(stage.world.store.committed).length === 3, 'the learner was promoted while a voter hung');
    stage.pods.thaw('arc-1');
    await sized(stage);
    await stage.settled({ voters: ids(4) });
    stage.expectDeletes([]);
  },
);

export const plannedLearnerAgain = scenario(
  '47x',
  'spec.replicas changes from 2 to 3, and a voter hangs just after the learner is added',
  { ...added, replicas: 2 },
  async (stage) => {
    await stage.healthy();
    stage.users.wantSize(cluster, 3);
    await stage.until('arc-2 to be added as a learner', () => stage.world.store.committed.length === 3);
    stage.pods.freeze('arc-1');
    await stage.polls(6);
    stage.pods.thaw('arc-1');
    await sized(stage);
    await stage.settled({ voters: ids(3) });
    stage.expectDeletes([]);
  },
);

export const plannedClockJumps = scenario(
  '47y',
  'spec.replicas changes from 2 to 3, and the clock jumps an hour ahead before the new pod starts',
  { ...added, replicas: 2 },
  async (stage) => {
    await stage.healthy();
    stage.pods.hold('arc-2');
    stage.users.wantSize(cluster, 3);
    await stage.until('arc-2 to be added as a learner', () => stage.world.store.committed.length === 3);
    await stage.polls(1);
    stage.operator.process.clock.jump(3_600_000);
    await stage.polls(6);
    stage.expectDeletes([]);
    stage.pods.release('arc-2');
    await sized(stage);
    await stage.settled({ voters: ids(3) });
    stage.expectDeletes([]);
  },
);
