import { expect, test } from '@jest/globals';

import type { HeldReplicas } from '../../../../src/membership/model/evidence.ts';
import { natsCluster, reports } from '../../replicated.ts';
import { guarded } from './guarded.ts';

const unchecked = { isCurrent: false };
const behind = { isCurrent: false, problem: 'NotCurrent' } as const;
const lackOfCpu = /The health check of the streams timed out while the operator was short of CPU\./;

test.each<[string, readonly Partial<HeldReplicas>[], RegExp]>([
  ['health checks time out', [unchecked, unchecked], lackOfCpu],
  ['a voter reports that it is behind', [behind], /Not yet current in all their streams: arc-1\./],
  ['one times out and another is behind', [unchecked, behind], /Not yet current in all their streams: arc-1, arc-2\./],
])('the budget closes with the true cause if the operator is short of CPU and %s', (_, replicas, cause) => {
  const guard = guarded(5, {}, natsCluster(5));
  const { world } = guard;
  for (const [index, each] of replicas.entries()) reports(world, index + 1, each);
  world.poll = () =>
    world.readings().map((reading) => ({ ...reading, result: { ...reading.result, wasShortOfCpu: true } }));
  guard.settle();
  expect(guard.budget).toMatch(/^5 of/);
  expect(guard.condition).toMatch(cause);
});
