import { expect, test } from '@jest/globals';

import { provisionalStatus } from '../../../src/membership/status/provisional.ts';
import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

const rowOf = (world: Cluster) => world.reconcile().status.statefulSets?.[0];

test('the ordinals of a deleted StatefulSet stay in the status until it is recreated', () => {
  const world = cluster().set('arc', { replicas: 3, start: 2 }).voters(3, 'arc', 2);
  expect(rowOf(world)).not.toHaveProperty('lastOrdinals');
  const missing = { replicas: 0, lastOrdinals: { start: 2, replicas: 3 } };
  expect([rowOf(world.missing('arc')), rowOf(world)]).toMatchObject([missing, missing]);
  expect(rowOf(world.set('arc', { replicas: 3 }))).not.toHaveProperty('lastOrdinals');
});

test.each([false, true])('the status follows whenScaled, with suspend: %s', (suspend) => {
  const world = cluster().set('arc', { replicas: 3 }).voters(3).spec({ suspend });
  const shown = [false, true, false, true].map(
    (deletesClaims) => rowOf(world.set('arc', { deletesClaims }))?.scaleDownDeletesPVCs,
  );
  expect(shown).toEqual([undefined, true, undefined, true]);
  expect(rowOf(world.unread('arc'))?.scaleDownDeletesPVCs).toBe(true);
});

test('whenScaled: Delete is published before the next poll', () => {
  const world = cluster().set('arc', { replicas: 3 }).voters(3);
  world.reconcile();
  world.set('arc', { deletesClaims: true });
  const status = provisionalStatus(world.observe(), world.settings(), new Set(), world.now());
  expect(status?.statefulSets).toMatchObject([{ scaleDownDeletesPVCs: true }]);
});
