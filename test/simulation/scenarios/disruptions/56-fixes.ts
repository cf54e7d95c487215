import { cluster } from '../../world/world.ts';
import { ids, type Stage } from '../stage.ts';
import { type Guard, guarded } from './guard.ts';

const set = ({ world }: Stage) => world.set('arc');

/** Only a new pod of this name starts again. */
async function breakPod(pod: string, stage: Stage, guard: Guard): Promise<void> {
  stage.pods.crashLoop(pod);
  await guard.needs(
    2,
    ids(3).filter((other) => other !== pod),
  );
}

async function fixReaches(pod: string, stage: Stage, guard: Guard): Promise<void> {
  await guard.replaces(pod);
  stage.pods.release(pod);
  await guard.rolledOut();
  await guard.needs(2, ids(3));
}

const lowestPod = (['1.36', '1.37'] as const).map((release, index) =>
  guarded(
    `56${'ab'[index]}`,
    `a new template fixes the lowest pod, on Kubernetes ${release}`,
    { release, leader: 'arc-1' },
    async (stage, guard) => {
      await breakPod('arc-0', stage, guard);
      stage.users.restart(set(stage));
      await fixReaches('arc-0', stage, guard);
    },
  ),
);

const withoutBlock = guarded(
  '56c',
  'the lowest pod is broken, and the strategy has no rollingUpdate block',
  { release: '1.36', leader: 'arc-1' },
  async (stage, guard) => {
    stage.users.setBareRollingUpdate(set(stage));
    await breakPod('arc-0', stage, guard);
    stage.users.restart(set(stage));
    await guard.expectKept(...ids(3));
    await guard.shows('RolloutWaiting', /patch statefulset arc .*"partition":0/);
    stage.users.setPartition(set(stage), 0);
    await fixReaches('arc-0', stage, guard);
  },
);

const twoBroken = guarded(
  '56d',
  'two of three pods crash-loop, the third does not respond, and the user gives them a new template',
  { sets: [{ name: 'arc', replicas: 3, parallel: true }], release: '1.36', leader: 'arc-2' },
  async (stage, guard) => {
    for (const pod of ids(2)) stage.pods.crashLoop(pod);
    stage.store.faults({ view: 'hang' });
    await stage.polls();
    stage.users.restart(set(stage));
    // This controller begins with the highest pod, which is running.
    await guard.expectKept(...ids(3));
    await guard.follows('restart outdated');
    await stage.until('both to be replaced', () => guard.outdated.join() === 'arc-2');
    await guard.expectKept('arc-2');
    stage.store.faults({});
    for (const pod of ids(2)) stage.pods.release(pod);
    await guard.rolledOut();
    await guard.needs(2, ids(3));
  },
);

const leaderLast = guarded(
  '56e',
  'the highest pod leads a store that cannot transfer leadership',
  { leader: 'arc-2', except: 'Etcd' },
  async (stage, guard) => {
    const evicted: string[] = [];
    stage.world.kubernetes.evictions.onGranted(({ metadata }) => evicted.push(metadata.name));
    stage.users.restart(set(stage));
    await guard.rolledOut();
    stage.expect(evicted.join() === 'arc-1,arc-0,arc-2', `the order was ${evicted.join()}`);
  },
);

const stalledStep = guarded(
  '56f',
  'a planned scale-down waits for a budget that has no voter to spare',
  { sets: [{ name: 'arc', replicas: 5, parallel: true }], spareVoters: 1, store: 'Arc' },
  async (stage, guard) => {
    stage.store.isolate('arc-1');
    await guard.needs(4, ['arc-0', 'arc-2', 'arc-3', 'arc-4']);
    stage.users.wantSize(cluster, 4);
    await stage.condition('Stalled', { reason: 'ScalingBlocked', message: /disruption budget/ }, 660_000);
    stage.store.reconnect();
    await stage.settled({ voters: ids(4) });
    stage.expectDeletes(['arc-4']);
  },
);

const lateEviction = guarded(
  '56g',
  'a broken pod recovers and another fails, while the eviction of the first is in admission',
  {},
  async (stage, guard) => {
    stage.pods.stayDown('arc-1');
    await guard.needs(2, ['arc-0', 'arc-2']);
    stage.world.kubernetes.slowAdmission(10_000);
    let isSent = false;
    stage.once(
      'sending',
      ({ path }) => path.endsWith('/eviction'),
      () => (isSent = true),
    );
    stage.users.restart(set(stage));
    await stage.until('an eviction', () => isSent);
    stage.pods.release('arc-1');
    stage.pods.stayDown('arc-2');
    await guard.expectKept(...ids(2));
    stage.world.kubernetes.slowAdmission(0);
    stage.pods.release('arc-2');
    await guard.rolledOut();
  },
);

const chart = [
  { name: 'arc', replicas: 3 },
  { name: 'compactor', replicas: 1, role: 'compactor' },
] as const;

const compactor = guarded(
  '56h',
  'a StatefulSet whose pod never joins holds up neither a drain nor a rollout',
  { sets: chart, store: 'Arc' },
  async (stage, guard) => {
    await guard.needs(2, ids(3));
    await guard.expectEvicted('arc-1');
    for (const { name } of chart) stage.users.restart(stage.world.set(name));
    await guard.rolledOut();
    await guard.needs(2, ids(3));
  },
);

/** The guard never blocks a fix indefinitely. */
export const fixScenarios = [...lowestPod, withoutBlock, twoBroken, leaderLast, stalledStep, lateEviction, compactor];
