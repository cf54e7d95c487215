import { type Flaw, flawOf } from '../../kubernetes/workload.ts';
import { followRemedies } from '../../search/user/follow-remedies.ts';
import { remediesOf } from '../../search/user/remedies.ts';
import { namespace } from '../../world/world.ts';
import { JetStream, natsPods } from '../nats/jetstream.ts';
import type { ScenarioOptions } from '../scenario.ts';
import { ids, type Stage } from '../stage.ts';
import { type Guard, guarded } from './guard.ts';

const set = ({ world }: Stage) => world.set('arc');
const parallel = [{ name: 'arc', replicas: 3, parallel: true }];

function deleteClaims({ world }: Stage): void {
  for (const pod of ids(3)) world.kubernetes.volumes.deleteClaim(namespace, pod);
}

/** In any condition, unless a type is given. */
async function mentions(stage: Stage, pattern: RegExp, type?: string): Promise<void> {
  await stage.shows(`${pattern} in ${type ?? 'a condition'}`, ({ conditions = [] }) =>
    conditions.some((condition) => (type ?? condition.type) === condition.type && pattern.test(condition.message)),
  );
}

/** Longer than any wait before a release. */
async function staysHeld(guard: Guard, ...pods: readonly string[]): Promise<void> {
  for (let minute = 0; minute < 3; minute++) await guard.expectKept(...pods);
}

async function leaveSurvivor(stage: Stage): Promise<void> {
  stage.scale(1);
  await stage.condition('QuorumHealthy', { status: 'False', reason: 'QuorumLost' });
  await stage.until('the other pods to be gone', () => stage.pods.all.length === 1);
}

const lastCopy = guarded(
  '57a',
  'a rollout meets a sole survivor whose PVC is Terminating',
  {},
  async (stage, guard) => {
    await leaveSurvivor(stage);
    deleteClaims(stage);
    stage.users.restart(set(stage));
    await staysHeld(guard, 'arc-0');
    await mentions(stage, /data-arc-0/, 'DisruptionGuarded');
    // Now only its PVC protects it.
    stage.pods.stayDown('arc-0');
    await staysHeld(guard, 'arc-0');
  },
);

const soleSurvivor = guarded(
  '57b',
  'a rollout meets a sole survivor, and the user follows the remedy',
  {},
  async (stage, guard) => {
    await leaveSurvivor(stage);
    stage.users.restart(set(stage));
    await staysHeld(guard, 'arc-0');
    await followRemedies(stage.world, stage.oracles);
    await guard.rolledOut();
    await guard.needs(2, ids(3));
  },
);

const twin = guarded(
  '57c',
  'one voter is scaled to three with a template whose empty pods form a second cluster',
  { store: 'Etcd', replicas: 1 },
  async (stage, guard) => {
    stage.users.breakTemplate(set(stage), 'twin');
    stage.scale(3);
    await stage.until('the second cluster to have a leader', () =>
      [...stage.world.store.nodes.values()].some(({ isStray, raft }) => isStray && raft.isLeader),
    );
    await staysHeld(guard, 'arc-0');
    await guard.expectRefused('arc-0');
    for (const pod of ids(3)) await mentions(stage, new RegExp(pod), 'QuorumHealthy');
    // Now the second cluster is the only one that the operator can see.
    stage.store.faults({ view: 'hang' }, 'arc-0');
    await staysHeld(guard, 'arc-0');
    await guard.expectRefused('arc-0');
  },
);

const terminatingClaims = guarded(
  '57d',
  'every PVC of a healthy NATS cluster is deleted before a rollout',
  natsPods(3),
  async (stage, guard) => {
    const stream = new JetStream(stage).create('SINGLE', [1]);
    deleteClaims(stage);
    await stage.pass(5_000);
    const isReported = stage.status.conditions?.some(({ message }) => /data-arc-\d/.test(message)) === true;
    stage.users.restart(set(stage));
    await staysHeld(guard, ...ids(3));
    await mentions(stage, /data-arc-\d/, 'DisruptionGuarded');
    stage.expect(isReported, 'no condition named a Terminating PVC before the rollout');
    stage.expect(stream.lost === 0, `${stream.lost} messages were lost`);
  },
);

const withoutClaims = guarded(
  '57e',
  'a rollout reaches the only copy of a stream, in an emptyDir',
  { ...natsPods(3), sets: [{ name: 'arc', replicas: 3, parallel: true, keepsData: false }] },
  async (stage, guard) => {
    const stream = new JetStream(stage).create('SINGLE', [2]);
    await stage.polls();
    stage.users.restart(set(stage));
    await staysHeld(guard, 'arc-2');
    await mentions(stage, /PVC/, 'DisruptionGuarded');
    stage.expect(stream.lost === 0, `${stream.lost} messages were lost`);
  },
);

function passingCrash(number: string, seconds: number, policy: string, options: ScenarioOptions) {
  const title = `a pod with the good template is down for ${seconds} s during a bad ${policy} rollout`;
  return guarded(number, title, options, async (stage, guard) => {
    const { store } = stage.world;
    stage.users.breakTemplate(set(stage), 'crash');
    await guard.needs(2, ids(2));
    await stage.polls();
    stage.pods.stayDown('arc-1');
    stage.world.timeline.after(seconds * 1_000, () => stage.pods.release('arc-1'));
    await guard.expectKept(...ids(2));
    stage.expect(store.liveVoters.length === 2, 'quorum has not returned');
    stage.users.revertTemplate(set(stage));
    await guard.rolledOut();
    await guard.needs(2, ids(3));
  });
}

function readinessTypo(number: string, where: string, options: ScenarioOptions) {
  const title = `a revert reaches a live voter whose readiness probe is wrong, ${where}`;
  return guarded(number, title, options, async (stage, guard) => {
    stage.users.breakTemplate(set(stage), 'unready');
    await stage.until('the typo to reach a pod', () => stage.pods.all.some(({ metadata }) => flawOf(metadata)));
    await guard.expectKept(...ids(2));
    stage.expect(stage.world.store.liveVoters.length === 3, 'the unready pod is not a live voter');
    await mentions(stage, /revert the template/i, 'DisruptionGuarded');
    stage.users.revertTemplate(set(stage));
    await guard.replaces('arc-2');
    await guard.expectKept(...ids(2));
    await guard.rolledOut();
  });
}

const recreationLoop = guarded(
  '57k',
  'Kubernetes recreates a low pod endlessly, because the strategy has no rollingUpdate block',
  { sets: [{ name: 'arc', replicas: 5, parallel: true }], release: '1.37', store: 'Arc' },
  async (stage, guard) => {
    stage.users.setBareRollingUpdate(set(stage));
    stage.pods.hold('arc-4');
    stage.users.restart(set(stage));
    await guard.replaces('arc-4');
    // Otherwise the pod can become Ready before the controller deletes it again, which ends the loop.
    stage.pods.hold('arc-1');
    stage.pods.delete('arc-1');
    await stage.polls();
    for (let second = 0; second < 10; second++) {
      const first = remediesOf(stage.status).find(({ isCommand }) => isCommand)?.kind ?? 'none';
      stage.expect(first === 'SetPartition', `the first command is: ${first}`);
      await stage.pass(1_000);
    }
    stage.users.setPartition(set(stage), 0);
    stage.pods.release('arc-1');
    stage.pods.release('arc-4');
    await guard.rolledOut();
  },
);

async function addClaimTemplate(stage: Stage): Promise<void> {
  const old = stage.users.deleteSet(set(stage), 'orphan');
  await stage.polls();
  if (old) stage.users.recreateSetWithSnapshots(old);
  await stage.polls(1);
}

function newClaimTemplate(number: string, policy: string, options: ScenarioOptions) {
  const title = `the StatefulSet is recreated with a second claim template, with ${policy}`;
  return guarded(number, title, options, async (stage, guard) => {
    await addClaimTemplate(stage);
    await guard.rolledOut();
    await guard.needs(2, ids(3));
  });
}

const brokenAboveOldPvcs = guarded(
  '57p',
  'the highest pod is down, and would not be recreated while the others lack a new PVC',
  { store: 'Etcd' },
  async (stage, guard) => {
    stage.pods.stayDown('arc-2');
    await addClaimTemplate(stage);
    await guard.expectKept(...ids(3));
    await guard.shows('RolloutWaiting', /arc-0 lacks a PVC/);
    stage.pods.release('arc-2');
    await guard.rolledOut();
  },
);

function failedTemplate(number: string, flaw: Flaw) {
  const title = `a template has failed on one of five pods (${flaw}), and another pod is down for a minute`;
  return guarded(number, title, { replicas: 5, store: 'Etcd' }, async (stage, guard) => {
    stage.users.breakTemplate(set(stage), flaw);
    await guard.replaces('arc-4');
    await stage.polls();
    stage.pods.stayDown('arc-1');
    await guard.expectKept(...ids(4));
    stage.pods.release('arc-1');
    stage.users.revertTemplate(set(stage));
    await guard.rolledOut();
  });
}

const cannotRejoin = guarded(
  '57s',
  'a rollout meets pods without PVCs that cannot rejoin when they are empty',
  { sets: [{ name: 'arc', replicas: 3, keepsData: false }], store: 'Etcd' },
  async (stage, guard) => {
    stage.users.restart(set(stage));
    await guard.expectKept(...ids(3));
    await guard.shows('RolloutWaiting', /cannot rejoin.*may lose data/);
  },
);

const briefFailure = guarded(
  '57t',
  'the lowest pod is down for 10 s when a bad rollout begins',
  { leader: 'arc-1', store: 'Etcd' },
  async (stage, guard) => {
    stage.pods.stayDown('arc-0');
    stage.world.timeline.after(10_000, () => stage.pods.release('arc-0'));
    stage.users.breakTemplate(set(stage), 'crash');
    await guard.expectKept(...ids(2));
    stage.users.revertTemplate(set(stage));
    await guard.rolledOut();
  },
);

/** Stopping a pod would destroy data or prolong a failure, or a fix has to get through. */
export const harmScenarios = [
  lastCopy,
  soleSurvivor,
  twin,
  terminatingClaims,
  withoutClaims,
  passingCrash('57f', 10, 'Parallel', { sets: parallel }),
  passingCrash('57g', 10, 'OrderedReady', {}),
  readinessTypo('57h', 'with OrderedReady', {}),
  readinessTypo('57i', 'with Parallel', { sets: parallel }),
  readinessTypo('57j', 'on NATS', natsPods(3)),
  recreationLoop,
  passingCrash('57l', 40, 'Parallel', { sets: parallel }),
  passingCrash('57m', 40, 'OrderedReady', {}),
  newClaimTemplate('57n', 'Parallel', { sets: parallel }),
  newClaimTemplate('57o', 'OrderedReady', {}),
  brokenAboveOldPvcs,
  failedTemplate('57q', 'crash'),
  failedTemplate('57r', 'unready'),
  cannotRejoin,
  briefFailure,
];
