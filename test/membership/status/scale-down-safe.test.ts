import { expect, test } from '@jest/globals';

import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

function messageOf(world: Cluster): string | undefined {
  return world.reconcile().status.conditions?.find(({ type }) => type === 'ScaleDownSafe')?.message;
}

test('a StatefulSet that cannot be scaled down is named with the voter counts', () => {
  expect(messageOf(cluster().set('arc', { replicas: 2 }).voters(2))).toBe(
    'StatefulSet arc cannot be scaled down safely. 2 of 2 voters are live (quorum: 2).',
  );
});

test('a StatefulSet without members is named if it may be why no other can be scaled down', () => {
  const beside = (replicas: number) => cluster().set('arc', { replicas: 3 }).set('compactor', { replicas }).voters(3);
  expect(messageOf(beside(1))).toMatch(
    /arc.* cannot be scaled down.* StatefulSet compactor has no member, so its pods/,
  );
  expect(messageOf(beside(0))).toBe('Every StatefulSet can be scaled down by one pod safely.');
});
