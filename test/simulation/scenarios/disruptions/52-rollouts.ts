import { cluster } from '../../world/world.ts';
import { ids, type Stage } from '../stage.ts';
import type { Matching } from '../status-writes.ts';
import { guarded } from './guard.ts';

const restart = ({ users, world }: Stage): void => users.restart(world.set('arc'));

function evicts(pod: string): Matching {
  return ({ path }) => path.endsWith(`/pods/${pod}/eviction`);
}

const leaderFirst = guarded(
  '52a',
  'a rollout reaches the leader',
  { store: 'Etcd', leader: 'arc-2' },
  async (stage, guard) => {
    const leaders: string[] = [];
    for (const pod of ids(3))
      stage.once('sending', evicts(pod), () => leaders.push(stage.store.leader === pod ? pod : 'another'));
    restart(stage);
    await guard.rolledOut();
    stage.expect(leaders.join() === 'another,another,another', `the leaders at the evictions were ${leaders.join()}`);
    await guard.needs(2, ids(3));
  },
);

const previousFirst = guarded(
  '52b',
  'an updated pod is Ready but not live, with voters to spare',
  { replicas: 5 },
  async (stage, guard) => {
    restart(stage);
    await guard.returnsCutOff('arc-4');
    await guard.expectKept(...ids(4));
    await guard.shows('RolloutWaiting', /arc-4/);
    stage.store.reconnect('arc-4');
    await guard.rolledOut();
    await guard.needs(3, ids(5));
  },
);

const oneWrite = guarded(
  '52c',
  'replicas and template change in one write, 5→3',
  { replicas: 5 },
  async (stage, guard) => {
    stage.users.setMode(cluster, 'Observe');
    await stage.polls();
    stage.scale(3);
    restart(stage);
    await guard.expectKept(...ids(3));
    stage.users.setMode(cluster, 'Automatic');
    await guard.rolledOut();
    await guard.needs(2, ids(3));
    stage.expectDeletes(['arc-4', 'arc-3']);
  },
);

const anotherFails = guarded('52d', 'a voter is partitioned during a rollout', {}, async (stage, guard) => {
  stage.pods.hold('arc-2');
  restart(stage);
  await guard.needs(2, ids(2));
  stage.users.setPartition(stage.world.set('arc'), 2);
  stage.pods.release('arc-2');
  await guard.needs(2, ids(3));
  await stage.store.leadBy('arc-2');
  stage.store.isolate('arc-0');
  // Longer than a follower counts as live without a heartbeat, and shorter than a poll.
  await stage.pass(2_500);
  stage.users.setPartition(stage.world.set('arc'), 0);
  // The voter that is cut off is replaced first.
  await guard.replaces('arc-0');
  stage.expect(guard.outdated.includes('arc-1'), 'arc-1 was replaced first');
  await guard.rolledOut();
  await guard.needs(2, ids(3));
});

const parallel = [{ name: 'arc', replicas: 3, parallel: true }];

const withDrain = guarded(
  '52e',
  'a rollout with maxUnavailable 3 competes with constant evictions',
  { sets: parallel },
  async (stage, guard) => {
    stage.users.setMaxUnavailable(stage.world.set('arc'), 3);
    const stop = guard.keepEvicting(['arc-0']);
    restart(stage);
    await stage.pass(60_000);
    stop();
    await guard.rolledOut();
    await guard.needs(2, ids(3));
  },
);

const brokenPod = guarded(
  '52f',
  'a broken pod is evicted and updated although the budget is spent',
  { sets: parallel },
  async (stage, guard) => {
    stage.pods.stayDown('arc-2');
    await guard.needs(2, ids(2));
    const { uid } = stage.pods.find('arc-2')?.metadata ?? {};
    restart(stage);
    await stage.until('arc-2 to be replaced', () => stage.pods.find('arc-2')?.metadata.uid !== uid);
    await guard.expectKept(...ids(2));
    stage.pods.release('arc-2');
    await guard.rolledOut();
    await guard.needs(2, ids(3));
    stage.pods.stayDown('arc-1');
    await guard.needs(2, ['arc-0', 'arc-2']);
    await guard.expectEvicted('arc-1');
    stage.pods.release('arc-1');
    await guard.needs(2, ids(3));
  },
);

const fixWithoutQuorum = guarded(
  '52g',
  'quorum is lost, and the user bypasses the guard for running pods that only a new template fixes',
  {},
  async (stage, guard) => {
    // Only the running processes are cut off: each pod that the rollout replaces is healthy.
    stage.store.isolate();
    await stage.shows('no leader', ({ leader }) => leader === undefined);
    restart(stage);
    await guard.expectKept(...ids(3));
    await guard.follows('bypass');
    await guard.rolledOut();
    await guard.needs(2, ids(3));
  },
);

const thirdVoter = guarded(
  '52h',
  'a rollout on two voters waits, and spec.replicas adds the third',
  { replicas: 2 },
  async (stage, guard) => {
    restart(stage);
    await guard.expectKept(...ids(2));
    stage.users.wantSize(cluster, 3);
    await guard.rolledOut();
    await guard.needs(2, ids(3));
  },
);

const toOneVoter = guarded(
  '52l',
  'a rollout on two voters waits, and a planned 2→1 still works',
  { replicas: 2, store: 'Etcd', spec: { scaling: { removedMembersStayOut: true } } },
  async (stage, guard) => {
    restart(stage);
    await guard.expectKept(...ids(2));
    stage.users.wantSize(cluster, 1);
    await guard.needs(1, ids(1));
    await stage.until('the second pod to be gone', () => stage.pods.all.length === 1);
    stage.expectDeletes(['arc-1']);
  },
);

const brokenWithoutQuorum = guarded(
  '52i',
  'two of three pods crash-loop during a drain, and then recover',
  {},
  async (stage, guard) => {
    const broken = ['arc-1', 'arc-2'];
    for (const pod of broken) stage.pods.crashLoop(pod);
    await guard.needs(3, ids(3));
    const drain = guard.drain(ids(3));
    await guard.expectKept(...ids(3));
    drain.cancel();
    for (const pod of broken) stage.pods.release(pod);
    await guard.needs(2, ids(3));
  },
);

const briefOutage = guarded(
  '52j',
  'quorum is lost for 20 s while a rollout waits',
  { replicas: 2 },
  async (stage, guard) => {
    restart(stage);
    await guard.shows('RolloutWaiting');
    stage.store.isolate('arc-1');
    await stage.shows('no leader', ({ leader }) => leader === undefined);
    await stage.pass(20_000);
    stage.store.reconnect();
    await stage.polls();
    stage.expect(guard.outdated.length === 2, 'a pod was replaced');
  },
);

const withoutPvc = guarded(
  '52k',
  'quorum is lost, and a crash-looping pod keeps its data in emptyDir',
  { sets: [{ name: 'arc', replicas: 3, keepsData: false, parallel: true }] },
  async (stage, guard) => {
    stage.store.isolate();
    await stage.shows('no leader', ({ leader }) => leader === undefined);
    stage.pods.crashLoop('arc-2');
    restart(stage);
    await stage.polls(20);
    stage.expect(guard.outdated.length === 3, 'a pod was replaced');
  },
);

export const rolloutScenarios = [
  leaderFirst,
  previousFirst,
  oneWrite,
  anotherFails,
  withDrain,
  brokenPod,
  fixWithoutQuorum,
  thirdVoter,
  toOneVoter,
  brokenWithoutQuorum,
  briefOutage,
  withoutPvc,
];
