import { cluster } from '../../world/world.ts';
import { ids, type Stage } from '../stage.ts';
import { guarded } from './guard.ts';

const set = ({ world }: Stage) => world.set('arc');
const parallel = [{ name: 'arc', replicas: 3, parallel: true }];

const strayPod = guarded(
  '55a',
  'a bad template starts the first updated pod as a cluster of its own, and is reverted',
  { except: 'Vault' },
  async (stage, guard) => {
    stage.users.breakTemplate(set(stage), 'stray');
    await stage.condition('QuorumHealthy', { status: 'False', reason: 'SplitBrain' });
    await guard.expectKept(...ids(2));
    // Any write to the StatefulSet makes its controller try again.
    stage.users.setPartition(set(stage), 0);
    await guard.expectKept(...ids(2));
    await guard.expectRefused(...ids(2));
    stage.users.revertTemplate(set(stage));
    await guard.rolledOut();
    await guard.needs(2, ids(3));
  },
);

const slowAdmission = guarded(
  '55b',
  'admission takes 3 s, while the cluster grows, rolls out and shrinks',
  { store: 'Arc' },
  async (stage, guard) => {
    stage.world.kubernetes.slowAdmission(3_000);
    stage.scale(5);
    let wasPending = false;
    await stage.until('the budget to be raised', () => {
      const { disruptionGuard, conditions = [] } = stage.status;
      const isStored = !guard.budget.startsWith('2 of');
      stage.expect(isStored || disruptionGuard?.minAvailable === 2, 'the status is ahead of the budget');
      wasPending ||= conditions.some(({ reason }) => reason === 'BudgetPending');
      return isStored;
    });
    stage.expect(wasPending, 'the condition stayed True');
    await guard.needs(3, ids(5));
    stage.users.restart(set(stage));
    await guard.rolledOut();
    stage.users.wantSize(cluster, 4);
    await stage.settled({ voters: ids(4) });
    await guard.needs(3, ids(4));
    stage.expectDeletes(['arc-4']);
  },
);

const strategyChanges = guarded(
  '55c',
  'an outdated StatefulSet with a voter down changes from OnDelete to RollingUpdate',
  { sets: parallel, release: '1.36' },
  async (stage, guard) => {
    stage.users.setOnDelete(set(stage));
    stage.users.restart(set(stage));
    await guard.shows('EvictionsAllowed', /pods\/arc-2\/eviction/);
    stage.pods.stayDown('arc-1');
    await guard.needs(2, ['arc-0', 'arc-2']);
    stage.users.setPartition(set(stage), 0);
    await guard.expectKept('arc-0', 'arc-2');
    stage.pods.release('arc-1');
    await guard.rolledOut();
    await guard.needs(2, ids(3));
  },
);

const orphaned = guarded(
  '55d',
  'the StatefulSet of two voters is orphaned, and returns with a new template while the operator is down',
  { replicas: 2 },
  async (stage, guard) => {
    const old = stage.users.deleteSet(set(stage), 'orphan');
    await stage.polls();
    stage.operator.crash();
    if (old) stage.users.recreateSetUpdated(old);
    await guard.expectKept(...ids(2));
    stage.startOperator();
    await guard.shows('RolloutWaiting');
    await guard.expectKept(...ids(2));
  },
);

const defaultPoll = { spec: { admin: { pollInterval: '60s' } } };

const hangs = guarded(
  '55e',
  'a follower hangs and stays Ready, with default settings',
  defaultPoll,
  async (stage, guard) => {
    await guard.needs(2, ids(3));
    stage.store.isolate('arc-2');
    await stage.pass(15_000);
    await guard.expectRefused('arc-1');
    stage.store.reconnect();
    await guard.needs(2, ids(3));
  },
);

const refusedWrites = guarded(
  '55f',
  'budget writes are refused while a rollout waits',
  { replicas: 2 },
  async (stage, guard) => {
    const { faults } = stage.world.kubernetes.server;
    stage.users.restart(set(stage));
    await guard.shows('RolloutWaiting');
    faults.budgetFailure = 'Forbidden';
    stage.users.editCluster(cluster, (spec) => ({
      ...spec,
      disruptionGuard: { evictions: true, rollouts: true, spareVoters: 1 },
    }));
    await stage.until('the refusal to be reported', () => {
      const { disruptionGuard, conditions = [] } = stage.status;
      stage.expect(disruptionGuard?.minAvailable === 2, 'the status is ahead of the budget');
      return conditions.some(({ reason, status }) => reason === 'BudgetUnavailable' && status === 'False');
    });
    stage.users.restart(set(stage));
    await guard.expectKept(...ids(2));
    faults.budgetFailure = undefined;
    await guard.needs(3, ids(2));
  },
);

const deletedBudget = guarded(
  '55g',
  'the budget is deleted while the operator cannot read any member',
  {},
  async (stage, guard) => {
    stage.store.faults({ view: 'hang' });
    await guard.needs(3, ids(3));
    stage.world.kubernetes.objects.delete('poddisruptionbudgets', stage.world.pod('raftcluster-arc'), 'user');
    await guard.needs(3, ids(3));
    await guard.expectRefused(...ids(3));
    stage.store.faults({});
    await guard.needs(2, ids(3));
  },
);

const unreadable = guarded(
  '55h',
  'a rollout begins while the operator cannot read any member of a working cluster',
  { sets: parallel },
  async (stage, guard) => {
    stage.store.faults({ view: 'hang' });
    await guard.needs(3, ids(3));
    stage.users.restart(set(stage));
    await guard.expectKept(...ids(3));
    await guard.releases();
    await guard.expectRefused(...ids(3));
    stage.store.faults({});
    await guard.rolledOut();
    await guard.needs(2, ids(3));
  },
);

const scaledWhileUnreadable = guarded(
  '55i',
  'the user scales down while the operator cannot read any member',
  { replicas: 5 },
  async (stage, guard) => {
    stage.store.faults({ view: 'hang' });
    await guard.needs(5, ids(5));
    stage.scale(4);
    await stage.until('pod arc-4 to be deleted', () => stage.pods.find('arc-4') === undefined);
    await guard.expectRefused(...ids(4));
    stage.store.faults({});
    await stage.settled({ voters: ids(4) });
    stage.expectDeletes(['arc-4']);
  },
);

/** Something else is already wrong, and the voters stay protected. */
export const holdScenarios = [
  strayPod,
  slowAdmission,
  strategyChanges,
  orphaned,
  hangs,
  refusedWrites,
  deletedBudget,
  unreadable,
  scaledWhileUnreadable,
];
