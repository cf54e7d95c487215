import { describe, expect, test } from '@jest/globals';

import { newMemory } from '../../../src/membership/state/memory.ts';
import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

/** Seven voters are scaled to five. The removal of arc-6 is sent to arc-0, which does not respond to it. */
function awaitingResponse(): Cluster {
  const world = cluster().set('arc', { replicas: 5 }).voters(7).settled();
  world.send();
  if (!world.memory.attempt) throw new Error('nothing is in flight');
  world.memory = { ...world.memory, attempt: { ...world.memory.attempt, isOver: false } };
  return world;
}

/**
 * arc-0 froze after receiving the request, arc-1 is the leader, and the timeout has passed. Pod arc-6 is back, and
 * arc-5 is not.
 */
function frozen(): Cluster {
  const world = awaitingResponse().leader('arc-1').hangs('arc-0').scale('arc', 7).pod('arc-5', 'absent');
  world.reconcile();
  world.after(20_010).reconcile();
  return world;
}

const pending = (world: Cluster) => world.reconcile().status.pendingRemovals?.map(({ member }) => member);
const rowOf = (world: Cluster, id: string) => world.status.members?.find((member) => member.id === id);

describe('a removal request whose receiver is frozen', () => {
  test('is reported as pending however long that lasts', () => {
    const world = frozen();
    expect(world.status.removal).toBeUndefined();
    expect(pending(world.after(3_600_000))).toEqual(['arc-6']);
    expect(rowOf(world, 'arc-6')).toMatchObject({
      live: true,
      reason: 'RemovalUnconfirmed',
      message: expect.stringMatching(/may still take effect\. Waiting until pod arc-0, .* 20s/),
    });
  });

  test('stays pending until the receiver has responded for removeTimeout without a break', () => {
    const world = frozen();
    const thaw = () => world.responds('arc-0', {}).reconcile();
    thaw();
    world.after(15_000).hangs('arc-0').reconcile();
    thaw();
    expect(pending(world.after(19_000))).toEqual(['arc-6']);
    expect(pending(world.after(1010))).toBeUndefined();
    expect(rowOf(world, 'arc-6')).toMatchObject({ verdict: 'Keep', reason: 'InRange' });
  });

  test('ends after its pod was replaced', () => {
    const world = frozen().pod('arc-0', { uid: 'successor' });
    expect(pending(world)).toEqual(['arc-6']);
    expect(rowOf(world, 'arc-6')?.message).toContain('The pod that received it is gone.');
    expect(pending(world.after(20_010))).toBeUndefined();
  });

  test('ends only on a committed configuration', () => {
    const world = frozen().pod('arc-0', { uid: 'successor' });
    world.reconcile();
    expect(pending(world.after(20_010).commitsNothing())).toEqual(['arc-6']);
  });

  test('survives a restart of the operator', () => {
    const world = frozen();
    world.memory = newMemory('cluster-uid', 0, 0);
    expect(pending(world.after(60_000))).toEqual(['arc-6']);
  });

  test('leaves that vote out of minSafeReplicas', () => {
    const minSafe = (world: Cluster) => world.reconcile().status.statefulSets?.[0]?.minSafeReplicas;
    const world = frozen()
      .scale('arc', 9)
      .pod('arc-5')
      .member('arc-7')
      .member('arc-8')
      .responds('arc-0', {})
      .hangs('arc-2', 'arc-3');
    const whilePending = minSafe(world);
    expect([whilePending, minSafe(world.after(20_010))]).toEqual([8, 7]);
  });

  test('holds up the removal of another member while that vote is live', () => {
    const world = frozen().pod('arc-5').member('arc-9').settled();
    expect(world.verdictOn('arc-9')).toBe('Waiting Queued');
    expect(rowOf(world, 'arc-9')?.message).toContain('arc-6');
  });

  test('does not hold up another attempt while the member stays dead', () => {
    const world = awaitingResponse().leader('arc-1').hangs('arc-0');
    world.reconcile();
    // The removal delay has resumed under the new leader, and the wait for the first request has ended.
    expect(world.polledFor(25_010).reconcile().removal?.id).toBe('arc-5');
    expect(pending(world)).toEqual(['arc-6']);
    expect(rowOf(world, 'arc-6')?.message).toContain('may still take effect');
  });

  test('is listed once for each member and receiver', () => {
    const world = awaitingResponse().leader('arc-1').hangs('arc-0');
    const earlier = { member: 'arc-6', receiverUid: 'arc-0-uid', startedAt: '2027-01-31T11:00:00.000Z' };
    world.status = { ...world.status, pendingRemovals: [earlier, { ...earlier, member: 'arc-5' }] };
    expect(pending(world.after(20_010))).toEqual(['arc-5', 'arc-6']);
  });
});

test('a request whose receiver kept responding ends with its timeout', () => {
  const world = awaitingResponse();
  world.after(50).reconcile();
  expect(pending(world.after(19_960))).toBeUndefined();
  expect(world.status.removals).toMatchObject([{ member: 'arc-6', result: 'NotRemoved' }]);
});
