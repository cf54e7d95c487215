import { bypassKey, disruptionGuardKey, liftedValue } from '../../../../src/api/disruption-guard.ts';
import { cluster } from '../../world/world.ts';
import { ids, type Stage } from '../stage.ts';
import { type Guard, guarded } from './guard.ts';

const set = ({ world }: Stage) => world.set('arc');

/** The controller's next retry is then more than five minutes away. Milliseconds. */
const longHold = 700_000;
/** For Kubernetes to replace two pods. Milliseconds. */
const rollout = 30_000;

/** Two voters, which can spare none. */
async function heldForLong(stage: Stage): Promise<void> {
  stage.users.restart(set(stage));
  await stage.pass(longHold);
}

async function rollsOutAtOnce(stage: Stage, guard: Guard): Promise<void> {
  await stage.until('the rollout to finish', () => guard.outdated.length === 0, rollout);
}

const waysOut: Readonly<Record<string, (stage: Stage) => void>> = {
  'the bypass annotation': (stage) => stage.users.annotateSet(set(stage), bypassKey, 'now'),
  'the lift annotation': ({ users }) => users.annotateCluster(cluster, liftedValue, 'user', disruptionGuardKey),
  'an edit of the spec': ({ users }) => users.editCluster(cluster, (spec) => ({ ...spec, disruptionGuard: undefined })),
  'the deletion of the RaftCluster': ({ users }) => void users.deleteCluster(cluster),
};

const afterLongHold = Object.entries(waysOut).map(([way, stepAside], index) =>
  guarded(
    `66${'abcd'[index]}`,
    `a rollout continues at once when ${way} ends a long hold`,
    { replicas: 2, limit: index === 0 ? 'bypassed' : 'unguarded' },
    async (stage, guard) => {
      await heldForLong(stage);
      await stage.condition('Stalled', { reason: 'RolloutWaiting' });
      stepAside(stage);
      await rollsOutAtOnce(stage, guard);
    },
  ),
);

const scaledDownMeanwhile = guarded(
  '66e',
  'a scale-down that was held while the operator was down continues when it returns',
  { replicas: 5 },
  async (stage) => {
    stage.operator.stop();
    stage.scale(4);
    await stage.pass(longHold);
    stage.startOperator();
    await stage.until('arc-4 to be deleted', () => stage.pods.find('arc-4') === undefined, rollout);
    await stage.until('its member to be removed', () => stage.status.voters === 4);
    stage.expectDeletes(['arc-4']);
  },
);

const notPermitted = guarded(
  '66f',
  'the operator may not wake the controller, and the condition gives the command',
  { replicas: 2, limit: 'bypassed' },
  async (stage, guard) => {
    stage.world.kubernetes.server.faults.of = ({ kind, verb }) =>
      kind === 'statefulsets' && verb === 'patch' ? { kind: 'refused', reason: 'Forbidden' } : undefined;
    await heldForLong(stage);
    stage.users.annotateSet(set(stage), bypassKey, 'now');
    await guard.shows('RolloutsUnprotected', /annotate statefulset arc .*requestedAt=/, 'False');
    await guard.expectKept(...ids(2));
    stage.users.annotateSet(set(stage), 'raftcluster.dev/requestedAt', 'now');
    await rollsOutAtOnce(stage, guard);
    await guard.shows('EvictionsBlocked', /^PodDisruptionBudget/);
  },
);

const drainBesideBadTemplate = guarded(
  '66g',
  'a drain of five voters waits while a template has failed on one of them',
  { replicas: 5 },
  async (stage, guard) => {
    stage.users.breakTemplate(set(stage), 'crash');
    await guard.replaces('arc-4');
    await guard.needs(4, ids(4));
    await guard.expectRefused(...ids(4));
    stage.users.revertTemplate(set(stage));
    await guard.rolledOut();
    await guard.needs(3, ids(5));
  },
);

const suspendedBesideBadTemplate = guarded(
  '66h',
  'the RaftCluster is suspended after a bad template has stopped a pod below the leader',
  { release: '1.36', leader: 'arc-2', sets: [{ name: 'arc', replicas: 3, parallel: true }], except: 'Etcd' },
  async (stage, guard) => {
    stage.users.breakTemplate(set(stage), 'crash');
    await guard.replaces('arc-1');
    await stage.polls();
    stage.users.suspend(cluster, true);
    await stage.pass(longHold);
    stage.users.annotateSet(set(stage), 'example.com/retry', 'now');
    await guard.expectKept('arc-0', 'arc-2');
    stage.users.revertTemplate(set(stage));
    stage.users.suspend(cluster, false);
    await guard.rolledOut();
  },
);

const waitingForEachOther = guarded(
  '66i',
  'a scale-down waits for an unready pod whose replacement waits for the scale-down',
  { leader: 'arc-1', sets: [{ name: 'arc', replicas: 3, parallel: false }] },
  async (stage, guard) => {
    stage.users.breakTemplate(set(stage), 'unready');
    stage.pods.delete('arc-0');
    await stage.pass(rollout);
    stage.scale(2);
    await stage.polls();
    stage.users.revertTemplate(set(stage));
    await stage.pass(longHold);
    await stage.condition('Stalled', { reason: 'RolloutWaiting' });
    await guard.follows('scale');
    await guard.rolledOut();
  },
);

/** The end of a hold, and what must not end it. */
export const lettingGoScenarios = [
  ...afterLongHold,
  scaledDownMeanwhile,
  notPermitted,
  drainBesideBadTemplate,
  suspendedBesideBadTemplate,
  waitingForEachOther,
];
