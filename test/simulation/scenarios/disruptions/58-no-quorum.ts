import type { Release } from '../../kubernetes/sets/plan.ts';
import { advisedIn } from '../../search/user/remedies.ts';
import { namespace } from '../../world/world.ts';
import { scenario } from '../scenario.ts';
import { ids, type Stage } from '../stage.ts';
import { Guard, guarded } from './guard.ts';

const parallel = [{ name: 'arc', replicas: 3, parallel: true }];
const upper = ['arc-1', 'arc-2'];

/** A rollout begins just after these pods have stopped. */
async function stopAndRollOut(stage: Stage, pods: readonly string[]): Promise<void> {
  for (const pod of pods) stage.pods.crashLoop(pod);
  await stage.pass(5_000);
  stage.users.restart(stage.world.set('arc'));
}

async function recover(stage: Stage, guard: Guard): Promise<void> {
  for (const pod of ids(3)) stage.pods.release(pod);
  await guard.rolledOut();
  await guard.needs(2, ids(3));
}

function released(number: string, release: Release, remaining: readonly string[]) {
  const title = `the controller of Kubernetes ${release} replaces stopped pods as it would without the guard`;
  return guarded(number, title, { sets: parallel, release }, async (stage, guard) => {
    await stopAndRollOut(stage, upper);
    await guard.replaces('arc-2');
    await guard.expectKept(...remaining);
    stage.expect(guard.outdated.join() === remaining.join(), `${guard.outdated.join()} are outdated`);
    await recover(stage, guard);
  });
}

const ordered = guarded(
  '58c',
  'with OrderedReady the controller replaces no stopped pod, so the user does',
  {},
  async (stage, guard) => {
    await stopAndRollOut(stage, upper);
    await guard.releases('arc-1');
    await guard.expectKept(...ids(3));
    await guard.expectRefused(...ids(3));
    await guard.follows('restart outdated');
    await recover(stage, guard);
  },
);

const releaseEnds = guarded(
  '58d',
  'a released pod starts again while the operator is down',
  { replicas: 2 },
  async (stage, guard) => {
    await stopAndRollOut(stage, ['arc-1']);
    await guard.releases('arc-1');
    stage.operator.crash();
    stage.pods.release('arc-1');
    await guard.expectKept(...ids(2));
  },
);

const terminatingPvc = guarded(
  '58e',
  'a stopped pod whose PVC is Terminating is not released',
  { sets: parallel, store: 'Etcd' },
  async (stage, guard) => {
    stage.world.kubernetes.volumes.deleteClaim(namespace, 'arc-2');
    await stopAndRollOut(stage, upper);
    await guard.releases('arc-1');
    await guard.expectKept('arc-0', 'arc-2');
  },
);

const returnsOutdated = guarded(
  '58f',
  'stopped pods have no PVC, and would return outdated without a rollingUpdate block',
  { sets: [{ name: 'arc', replicas: 3, keepsData: false }], store: 'Vault' },
  async (stage, guard) => {
    stage.users.setBareRollingUpdate(stage.world.set('arc'));
    await stopAndRollOut(stage, ids(2));
    await guard.follows('patch');
    await guard.expectKept(...ids(3));
    await guard.shows('RolloutWaiting', /no PVC/);
    guard.expectNoCommand();
  },
);

const notActive = scenario(
  '58g',
  'the guard is enabled during an outage and a rollout',
  { replicas: 3, settings: { leaves: false }, spec: { disruptionGuard: { evictions: true, rollouts: true } } },
  async (stage) => {
    const guard = new Guard(stage);
    stage.world.kubernetes.rolloutPolicy.install();
    await stage.world.formed();
    await stopAndRollOut(stage, upper);
    stage.world.apply();
    stage.startOperator();
    await guard.expectKept(...ids(3));
    await guard.shows('BudgetPending', /./, 'False');
    stage.expect(stage.status.disruptionGuard === undefined, 'the guard holds or releases pods');
    await recover(stage, guard);
  },
);

function hanging(number: string, keepsData: boolean) {
  const title = `hung pods ${keepsData ? 'with' : 'without'} a PVC are ${keepsData ? '' : 'not '}advised to be deleted`;
  const sets = [{ name: 'arc', replicas: 3, parallel: true, keepsData }];
  return scenario(number, title, { sets, store: 'Etcd' }, async (stage) => {
    await stage.healthy({ leader: 'arc-0' });
    // The others elect a leader, and so commit an entry that arc-0 lacks.
    stage.world.store.node('arc-0')?.isolate(true);
    await stage.pass(30_000);
    for (const pod of upper) stage.pods.freeze(pod);
    stage.world.store.node('arc-0')?.isolate(false);
    await stage.pass(120_000);
    const kinds = advisedIn(stage.status, 'QuorumLost', 'QuorumUnknown').map(({ command }) => command.kind);
    stage.expect(kinds.includes('DeletePods') === keepsData, `the steps are: ${kinds.join()}`);
    for (const pod of upper) stage.pods.thaw(pod);
    await stage.becomesHealthy();
  });
}

/** Without a quorum, the guard takes no initiative. */
export const noQuorumScenarios = [
  released('58a', '1.36', ids(2)),
  released('58b', '1.37', ids(1)),
  ordered,
  releaseEnds,
  terminatingPvc,
  returnsOutdated,
  notActive,
  hanging('58h', false),
  hanging('58i', true),
];
