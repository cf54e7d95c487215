import { expect } from '@jest/globals';

import { expectSafe } from '../harness/invariants/unsafe.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';
import { longestOutage, watchAvailability } from '../harness/traffic/availability.ts';
import { scaleAndWait } from './47-member-first.ts';

const size = 5;

async function growing(scene: Scene, addsItself: boolean): Promise<void> {
  const spec = addsItself ? {} : { scaling: { addMembers: true } };
  const { store, raft } = await scene.healthy(1, spec, { etcd: { addsItself } });
  await scene.suite.permit('rbac-scaling');
  raft.changedByOthers();
  const startedAt = performance.now();
  const stopWatching = watchAvailability(scene, store);
  await scaleAndWait(scene, size);
  const { outage, tolerance } = await stopWatching();
  await raft.settledAs({ voters: ids(size), tolerance: Math.floor((size - 1) / 2) }, store);
  const seconds = Math.round((performance.now() - startedAt) / 1000);
  // The field manager that applied the StatefulSet set one replica, and would do so again.
  const contested = {
    reason: 'SizeOwnedElsewhere',
    message: /^testbed previously scaled StatefulSet arc to 1 replica/,
  };
  await raft.conditionIs('SizeContested', contested);
  // The last manager to change the field owns it, so removing it from the manifest has no effect.
  await store.applyWithoutSize();
  expect((await store.object()).spec.replicas).toBe(size);
  await store.create(size);
  await raft.becomes('nothing contested', ({ conditions = [] }) =>
    conditions.every(({ type }) => type !== 'SizeContested'),
  );
  console.log(`one to ${size} in ${seconds} s`, { addsItself, outage, tolerance });
  // A voter that adds itself counts before it runs, so a cluster of two has no quorum until it starts.
  expectSafe(tolerance).toBeGreaterThanOrEqual(addsItself ? -1 : 0);
  expect(outage).toBeLessThan((addsItself ? 4 : 1) * longestOutage());
  scene.expectDeletes([]);
}

export const admitted = scenario('47j: a scale-up from one member, where the operator adds learners', (scene) =>
  growing(scene, false),
);

export const addingThemselves = scenario(
  '47zh: a scale-up from one member, where new members add themselves',
  (scene) => growing(scene, true),
);
