import { bypassKey } from '../../../../src/api/disruption-guard.ts';
import { isReady } from '../../kubernetes/sets/pod-of-set.ts';
import { cluster } from '../../world/world.ts';
import { ids, type Stage } from '../stage.ts';
import { guarded } from './guard.ts';

const set = ({ world }: Stage) => world.set('arc');

const leftover = guarded(
  '59a',
  'a rollout of two voters is bypassed, and the annotation does nothing for the next one',
  { replicas: 2, limit: 'bypassed' },
  async (stage, guard) => {
    stage.users.restart(set(stage));
    await guard.follows('bypass');
    await guard.rolledOut();
    stage.users.restart(set(stage));
    await guard.expectKept(...ids(2));
    await guard.follows('bypass');
    await guard.rolledOut();
  },
);

const endsWithRevision = guarded(
  '59b',
  'a bypass ends when the template changes, and does not return with its revision',
  {},
  async (stage, guard) => {
    stage.users.breakTemplate(set(stage), 'unready');
    stage.users.annotateTemplate(set(stage), bypassKey, 'release-1');
    await guard.releases(...ids(2));
    await guard.shows('RolloutsUnprotected', /bypass-rollout-guard/, 'False');
    await stage.polls();
    stage.users.annotateTemplate(set(stage), 'example.com/setting', 'on');
    await guard.releases();
    stage.users.annotateTemplate(set(stage), 'example.com/setting', undefined);
    await guard.expectKept(...ids(2));
    await guard.releases();
    stage.users.revertTemplate(set(stage));
    await guard.rolledOut();
  },
);

const drainsGuarded = guarded(
  '59c',
  'neither a drain nor the operator evicts a voter during a bypass, until its annotation is removed',
  { replicas: 5, store: 'Etcd' },
  async (stage, guard) => {
    // A pod that crashes at its start would close the budget by itself.
    stage.pods.freeze('arc-4');
    await guard.needs(3, ids(4));
    // The controller stands still only beside a pod that is not Ready.
    await stage.until('arc-4 to fail its probe', () => {
      const pod = stage.pods.find('arc-4');
      return pod !== undefined && !isReady(pod);
    });
    stage.users.restart(set(stage));
    stage.users.annotateSet(set(stage), bypassKey, 'now');
    await guard.releases(...ids(5));
    await guard.expectKept(...ids(5));
    await guard.expectRefused(...ids(4));
    stage.users.annotateSet(set(stage), bypassKey, undefined);
    await guard.replaces('arc-4');
    await guard.rolledOut();
    await guard.needs(3, ids(5));
  },
);

const predatesGuard = guarded(
  '59d',
  'an annotation that predates the guard does nothing',
  { replicas: 2, store: 'Etcd' },
  async (stage, guard) => {
    const disruptionGuard = stage.world.raftCluster?.spec.disruptionGuard;
    stage.users.editCluster(cluster, (spec) => ({ ...spec, disruptionGuard: undefined }));
    stage.users.setPartition(set(stage), 2);
    stage.users.annotateTemplate(set(stage), bypassKey, 'release-1');
    await stage.polls();
    stage.users.editCluster(cluster, (spec) => ({ ...spec, disruptionGuard }));
    await guard.needs(2, ids(2));
    stage.users.setPartition(set(stage), 0);
    await guard.expectKept(...ids(2));
  },
);

const badTemplate = guarded(
  '59e',
  'one change locks the operator out and keeps new pods from starting, and the user follows every command',
  {},
  async (stage, guard) => {
    stage.store.faults({ view: 'hang' });
    for (const pod of ids(3)) stage.pods.hold(pod);
    await guard.needs(3, ids(3));
    stage.users.restart(set(stage));
    await guard.follows('bypass');
    await guard.replaces('arc-2');
    await guard.expectKept(...ids(2));
    guard.expectNoCommand();
    stage.users.annotateSet(set(stage), bypassKey, undefined);
    await guard.expectKept(...ids(2));
    await guard.shows('RolloutWaiting', /Pod arc-2 is not Ready/);
    guard.expectNoCommand();
    stage.store.faults({});
    for (const pod of ids(3)) stage.pods.release(pod);
    await guard.rolledOut();
  },
);

/** The one override hands one revision's rollout to the StatefulSet controller. */
export const bypassScenarios = [leftover, endsWithRevision, drainsGuarded, predatesGuard, badTemplate];
