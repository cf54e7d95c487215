import { expect, test } from '@jest/globals';

import type { ReadResult } from '../../../src/membership/model/evidence.ts';
import { conditionOf, natsCluster } from '../replicated.ts';

/** A new store whose pods all wait for this many voters. */
function forming(replicas: number, expectedVoters?: number) {
  const world = natsCluster(replicas);
  const result: ReadResult = {
    kind: 'failed',
    failure: 'leaderless',
    message: 'still forming',
    ...(expectedVoters !== undefined && { expectedVoters }),
  };
  for (let ordinal = 0; ordinal < replicas; ordinal++) world.responds(`arc-${ordinal}`, result);
  world.reconcile();
  return world;
}

test.each([
  [1, 2, 3],
  [1, 3, 3],
  [2, 5, 5],
])('%d pods that expect %d voters are to be scaled to %d', (pods, expected, replicas) => {
  const world = forming(pods, expected);
  expect(conditionOf(world, 'Ready')).toMatch(/^False NoLeader: .*configured as a cluster/);
  expect(world.status.findings).toMatchObject([
    { cause: 'TooFewPods', steps: [{ kind: 'ScaleStatefulSet', replicas }] },
  ]);
});

test.each([
  [2, 3],
  [3, 3],
  [1, undefined],
])('%d pods that expect %s voters may yet form a cluster', (pods, expected) =>
  expect(conditionOf(forming(pods, expected), 'Ready')).not.toContain('configured as a cluster'),
);
