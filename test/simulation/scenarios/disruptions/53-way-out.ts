import { cluster } from '../../world/world.ts';
import { ids, type Stage } from '../stage.ts';
import { type Guard, guarded, longest } from './guard.ts';

/** Two voters: a rollout and every eviction are blocked. */
async function blocked(stage: Stage, guard: Guard): Promise<void> {
  stage.users.restart(stage.world.set('arc'));
  await guard.expectKept(...ids(2));
  await guard.expectRefused(...ids(2));
}

async function rollsOut(stage: Stage, guard: Guard): Promise<void> {
  await stage.until('the rollout to finish', () => guard.outdated.length === 0, longest);
}

const hasNoBudget = ({ world }: Stage): boolean => world.kubernetes.objects.list('poddisruptionbudgets').length === 0;

const lifted = guarded(
  '53a',
  'the guard is lifted while the operator runs',
  { replicas: 2, limit: 'unguarded' },
  async (stage, guard) => {
    await blocked(stage, guard);
    guard.lift();
    await guard.shows('GuardLifted', /./, 'False');
    await rollsOut(stage, guard);
    await stage.becomesHealthy();
    stage.expect(hasNoBudget(stage), 'the budget was created again');
  },
);

const uninstalled = guarded(
  '53b',
  'the guard is lifted after the operator is gone',
  { replicas: 2, limit: 'unguarded' },
  async (stage, guard) => {
    stage.operator.stop();
    await blocked(stage, guard);
    guard.lift();
    await rollsOut(stage, guard);
    await stage.pass(30_000);
    await guard.expectEvicted('arc-0');
  },
);

const suspended = guarded(
  '53c',
  'the RaftCluster is suspended, and then the guard is disabled',
  {},
  async (stage, guard) => {
    stage.users.suspend(cluster, true);
    await guard.shows('Suspended', /./, 'Unknown');
    stage.users.restart(stage.world.set('arc'));
    await guard.expectKept(...ids(3));
    stage.pods.hold('arc-2');
    await guard.expectEvicted('arc-2');
    await guard.expectRefused('arc-1');
    stage.users.editCluster(cluster, (spec) => ({ ...spec, disruptionGuard: undefined }));
    await stage.until('the budget to be deleted', () => hasNoBudget(stage));
    stage.pods.release('arc-2');
    await rollsOut(stage, guard);
  },
);

const deleted = guarded(
  '53d',
  'the RaftCluster is deleted while the operator is down',
  { replicas: 2, limit: 'unguarded' },
  async (stage, guard) => {
    await blocked(stage, guard);
    stage.operator.crash();
    stage.users.deleteCluster(cluster);
    await stage.until('the budget to be collected', () => hasNoBudget(stage));
    await rollsOut(stage, guard);
  },
);

export const wayOutScenarios = [lifted, uninstalled, suspended, deleted];
