import { expect, test } from '@jest/globals';

import { cluster, scaledDown } from './cluster.ts';
import type { Cluster } from './cluster.ts';

/** The removal that a reconcile predicts, and the milliseconds until it is due. */
function predictionIn(world: Cluster) {
  const { predictedRemoval } = world.reconcile().memory;
  return predictedRemoval && { id: predictedRemoval.intent.pod, in: predictedRemoval.at - world.now().monotonic };
}

/** The absence timers of two of five voters have just started, and the leader has been queried since. */
function justDeleted(world = scaledDown()): Cluster {
  world.reconcile();
  return world.after(300);
}

test('a removal is predicted for the end of the removal delay', () => {
  expect(predictionIn(justDeleted())).toEqual({ id: 'arc-4', in: 59_700 });
});

test('the prediction waits for the heartbeat check if the removal delay ends earlier', () => {
  const world = scaledDown()
    .spec({ removal: { delay: '10s' } })
    .scale('arc', 5)
    .polledFor(15_000)
    .scale('arc', 3);
  expect(predictionIn(justDeleted(world))).toEqual({
    id: 'arc-4',
    in: 9_995,
  });
});

test('no removal is predicted before the first heartbeat sample', () => {
  expect(predictionIn(scaledDown())).toBeUndefined();
});

test('no removal is predicted if another check fails, or the member still sends heartbeats', () => {
  expect(predictionIn(justDeleted(scaledDown().spec({ removal: { mode: 'Observe' } })))).toBeUndefined();
  const heartbeating = scaledDown().settled().lastHeartbeat('arc-4', 'just now').lastHeartbeat('arc-3', 'just now');
  expect(predictionIn(heartbeating)).toBeUndefined();
});

test('members that become due together are predicted in removal order, whichever was absent first', () => {
  const world = cluster().set('arc', { replicas: 3 }).voters(5).pod('arc-4', {});
  world.reconcile();
  world.after(50).pod('arc-4', 'absent').reconcile();
  expect(predictionIn(world.after(300))).toEqual({ id: 'arc-4', in: 59_700 });
});

test('the next removal is predicted while the previous one starts', () => {
  const world = scaledDown().settled();
  world.send();
  const { predictedRemoval } = world.memory;
  expect(predictedRemoval).toMatchObject({ intent: { pod: 'arc-3' }, after: 'arc-4', at: world.now().monotonic });
  expect(predictionIn(world)).toBeUndefined();
});
