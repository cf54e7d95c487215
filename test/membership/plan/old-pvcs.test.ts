import { expect, test } from '@jest/globals';

import type { SetFacts } from '../../../src/membership/model/observation.ts';
import { templateCanJoin } from '../../../src/membership/plan/actions/scale-up.ts';
import type { ScalingContext } from '../../../src/membership/plan/step/context.ts';
import type { Cluster } from '../cluster.ts';
import { explained } from '../explained.ts';
import { bootstraps, scaledBackUp } from '../rejoining.ts';
import { scaledText } from './scaling-clusters.ts';

/** Three voters. `spec.replicas` includes a pod whose member the operator removed. */
function growing(set: Partial<SetFacts> = {}) {
  const world = scaledBackUp(set).scale('etcd', 3).spec({ replicas: 4 });
  world.reconcile();
  return world.after(60_000);
}

const oldPvcsIn = (world: Cluster) => explained(world.reconcile().step?.oldData?.message, world);

const backUp = /^Pod etcd-3 would start on an existing PVC.* Back the volume up/;

test('the next pod waits for its PVC, which is named for deletion if it predates the removal', () => {
  const world = growing();
  expect(world.reconcile().step?.oldData?.claims).toEqual(['data-etcd-3']);
  expect(oldPvcsIn(world)).toBe(
    'Pod etcd-3 cannot start on the data of its removed member. Run `kubectl delete pvc data-etcd-3 -n db`.',
  );
});

test('a PVC that is newer than the removal needs a backup, as does one whose member the operator did not remove', () => {
  const world = growing();
  world.pvcs.set('data-etcd-3', { createdAt: world.wall });
  expect(oldPvcsIn(world)).toMatch(backUp);
  world.pvcs.set('data-etcd-3', { createdAt: 0 });
  world.status = { ...world.status, removals: [] };
  expect(oldPvcsIn(world)).toMatch(backUp);
});

test('an unknown start-up is mentioned before the PVC', () => {
  expect(oldPvcsIn(growing({ startup: undefined }))).toMatch(/does not show how.*data-etcd-3/);
});

test('no PVC has to be deleted if the start script replaces the data', () => {
  const { step } = growing({ startup: { kind: 'repairsItself', source: 'declared' } }).reconcile();
  expect(step).toMatchObject({ to: 4, oldData: undefined });
});

test('no PVC is named while an empty pod would start a second cluster', () => {
  const world = growing({ startup: bootstraps });
  expect(world.reconcile().action).toBeUndefined();
  expect(scaledText(world)).toMatch(/etcd-3 would start a second cluster/);
});

test('the template does not matter to a pod that is still a member, and returns on its data', () => {
  const world = growing({ startup: bootstraps }).member('etcd-3');
  expect(scaledText(world)).not.toMatch(/second cluster/);
  const scaling = { set: world.context().facts.sets.get('etcd'), context: world.context() } as ScalingContext;
  expect(templateCanJoin({ to: 4 }, scaling)).toBeUndefined();
});
