import { expect } from '@jest/globals';

import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';
import { watched } from '../harness/watched.ts';
import { longestOutage, toSize } from './47-vote-first.ts';

const size = 5;

async function growing(scene: Scene, addsItself: boolean): Promise<void> {
  const spec = addsItself ? {} : { scaling: { addMembers: true } };
  const { store, raft } = await scene.healthy(1, spec, { etcd: { addsItself } });
  await scene.suite.permit('rbac-scaling');
  raft.changedByOthers();
  const startedAt = performance.now();
  const seen = watched(scene, store);
  await toSize(scene, size);
  const { outage, tolerance } = await seen();
  await raft.settledAs({ voters: ids(size), tolerance: Math.floor((size - 1) / 2) }, store);
  const seconds = Math.round((performance.now() - startedAt) / 1000);
  // Whoever made the StatefulSet, by server-side apply, gave it one pod, and would do so again.
  const contested = {
    reason: 'SizeOwnedElsewhere',
    message: /^testbed previously scaled StatefulSet arc to 1 replica/,
  };
  await raft.conditionIs('SizeContested', contested);
  // The field belongs to whoever changed it last: to take it out of the manifest changes nothing then.
  await store.applyWithoutSize();
  expect((await store.object()).spec.replicas).toBe(size);
  await store.create(size);
  await raft.becomes('nothing contested', ({ conditions = [] }) =>
    conditions.every(({ type }) => type !== 'SizeContested'),
  );
  console.log(`one to ${size} in ${seconds} s`, { addsItself, outage, tolerance });
  // A voter that adds itself counts before it runs: the second of two is missed until then.
  expect(tolerance).toBeGreaterThanOrEqual(addsItself ? -1 : 0);
  expect(outage).toBeLessThan(addsItself ? 4 * longestOutage : longestOutage);
  scene.expectDeletes([]);
}

export const admitted = scenario('47j: a scale-up from one member, where the operator adds learners', (scene) =>
  growing(scene, false),
);

export const addingThemselves = scenario(
  '47zh: a scale-up from one member, where new members add themselves',
  (scene) => growing(scene, true),
);
