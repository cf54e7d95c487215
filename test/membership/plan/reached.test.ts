import { expect, test } from '@jest/globals';

import { said, wanting } from './expelling.ts';

test('Scaled stays True while a member is down, until spec.replicas changes', () => {
  const world = wanting(3, 3);
  expect(said(world)).toBe('True SizeReached: StatefulSet arc has 3 pods, each a live member.');
  expect(said(world.hangs('arc-1'))).toBe('True SizeReached: StatefulSet arc has 3 pods.');
  expect(said(world.hangs('arc-1', 'arc-2'))).toBe('True SizeReached: StatefulSet arc has 3 pods.');
  world.spec({ replicas: 4 }).event('arc', { replicas: 4, statusReplicas: 4, generation: 2, observedGeneration: 2 });
  expect(said(world)).toMatch(/^False ScalingWaits: StatefulSet arc is scaled to 4 pods, but/);
});
