import { expect, test } from '@jest/globals';

import { cluster, scaledDown } from './cluster.ts';
import type { Cluster } from './cluster.ts';

/** The predicted removal after a reconcile, and in how many milliseconds it is due. */
function foreseenIn(world: Cluster) {
  const { predictedRemoval } = world.pass().memory;
  return predictedRemoval && { id: predictedRemoval.intent.pod, in: predictedRemoval.at - world.now().monotonic };
}

/** The absence timers of two of five voters have just started, and the leader has been queried since. */
function justGone(world = scaledDown()): Cluster {
  world.pass();
  return world.after(300);
}

test('a removal is predicted for the end of the removal delay', () => {
  expect(foreseenIn(justGone())).toEqual({ id: 'arc-4', in: 59_700 });
});

test('the prediction waits for the heartbeat check if the removal delay ends earlier', () => {
  expect(foreseenIn(justGone(scaledDown().spec({ removal: { delay: '10s' } })))).toEqual({ id: 'arc-4', in: 9_995 });
});

test('no removal is predicted before the first heartbeat sample', () => {
  expect(foreseenIn(scaledDown())).toBeUndefined();
});

test('no removal is predicted if another check fails, or the member still sends heartbeats', () => {
  expect(foreseenIn(justGone(scaledDown().spec({ removal: { mode: 'Observe' } })))).toBeUndefined();
  const heard = scaledDown().settled().heardFrom('arc-4', 'just now').heardFrom('arc-3', 'just now');
  expect(foreseenIn(heard)).toBeUndefined();
});

test('members that become due together are predicted in removal order, whichever was absent first', () => {
  const world = cluster().set('arc', { replicas: 3 }).voters(5).pod('arc-4', {});
  world.pass();
  world.after(50).pod('arc-4', 'absent').pass();
  expect(foreseenIn(world.after(300))).toEqual({ id: 'arc-4', in: 59_700 });
});

test('the next removal is predicted while the previous one starts', () => {
  const world = scaledDown().settled();
  world.send();
  const { predictedRemoval } = world.memory;
  expect(predictedRemoval).toMatchObject({ intent: { pod: 'arc-3' }, after: 'arc-4', at: world.now().monotonic });
  expect(foreseenIn(world)).toBeUndefined();
});
