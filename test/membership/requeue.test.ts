import { describe, expect, test } from '@jest/globals';

import { cluster, scaledDown } from './cluster.ts';
import type { Cluster } from './cluster.ts';

const inMs = (world: Cluster) => world.reconcile().requeueAt - world.now().monotonic;

const healthy = () => cluster().set('arc').voters(3);

/** A removal that has timed out and cannot be verified. */
function overdue(): Cluster {
  const world = scaledDown().settled();
  world.send();
  return world.leader(undefined).after(600_000);
}

/** The delay of 10 s has passed, and the election in it is no break. */
function electedInShortDelay(): Cluster {
  const world = cluster()
    .set('arc', { replicas: 5 })
    .voters(5)
    .spec({ removal: { delay: '10s' } });
  return world.polledFor(10_000).scale('arc', 3).polledFor(9000).after(1000).leader('arc-0');
}

describe('the next reconcile', () => {
  test.each([
    ['is at the poll interval while the cluster is healthy', () => healthy(), 60_000],
    ['is at the poll interval of the spec', () => healthy().spec({ admin: { pollInterval: '10s' } }), 10_000],
    ['is soon after an absence timer starts, to take the first heartbeat sample', () => scaledDown(), 250],
    ['is after 10 s during the removal delay', () => scaledDown().polledFor(300), 10_000],
    ['is at the end of the removal delay', () => scaledDown().polledFor(55_000), 5000],
    [
      'is at the end of that delay even if another check fails',
      () => cluster().set('arc', { start: 1 }).voters(4).leader('arc-1').polledFor(55_000),
      5000,
    ],
    ['is soon after a problem appears', () => healthy().hangs('arc-1'), 250],
    [
      'is late for an old problem',
      () => {
        const world = healthy().hangs('arc-1');
        world.reconcile();
        return world.after(40_000);
      },
      10_000,
    ],
    [
      'is soon again when the problem changes: a member that starts to respond may be live a moment later',
      () => {
        const world = healthy().hangs('arc-1');
        world.reconcile();
        return world.after(40_000).responds('arc-1', { leaderId: null, role: 'Follower' });
      },
      250,
    ],
    [
      'is soon when a pod may be joining',
      () => cluster().set('arc', { replicas: 4 }).voters(3).responds('arc-3', {}),
      250,
    ],
    [
      'is at the poll interval for a pod that is not clustered',
      () => cluster().set('arc', { replicas: 4 }).voters(3),
      60_000,
    ],
    [
      'is when a member that sent heartbeats is checked again',
      () => {
        const world = scaledDown().settled().lastHeartbeat('arc-4', 'just now').lastHeartbeat('arc-3', 'just now');
        return world;
      },
      9_995,
    ],
    ['is when the silence of a member will be known', () => electedInShortDelay(), 9_995],
    [
      'is at once if the last sample was taken slightly too early',
      () => {
        const world = electedInShortDelay();
        world.reconcile();
        return world.after(9_998);
      },
      1,
    ],
    [
      'is at the end of the backoff',
      () => {
        const world = scaledDown().notMember('arc-3').settled();
        world.send();
        world.after(20_010).reconcile();
        return world;
      },
      20_000,
    ],
    [
      'is after a quarter of a removal’s age while it is verified',
      () => {
        const world = scaledDown().settled();
        world.send();
        return world.after(1_000);
      },
      250,
    ],
    [
      'is at most 2 s away while a removal is verified',
      () => {
        const world = scaledDown().settled();
        world.send();
        return world.after(12_000);
      },
      2_000,
    ],
    [
      'is when the removal request expires',
      () => {
        const world = scaledDown().settled();
        world.send();
        return world.after(19_900);
      },
      100,
    ],
    [
      'is paced after the request has expired',
      () => {
        const world = overdue();
        world.reconcile();
        return world.after(600_000);
      },
      5000,
    ],
    [
      'is when a stale leadership claim must have ended',
      () =>
        cluster()
          .set('arc', { replicas: 4 })
          .voters(4)
          .responds('arc-1', { role: 'Leader', leaderId: 'arc-1', term: 6n }),
      250,
    ],
  ])('%s', (_, given, expected) => {
    expect(inMs(given())).toBe(expected);
  });

  test('is when the hourly limit allows the next removal', () => {
    const world = scaledDown().settled();
    const startedAt = '2027-01-31T11:01:01.310Z';
    const one = { member: 'x', startedAt, finishedAt: startedAt, result: 'Removed' as const, answer: '', evidence: '' };
    world.status = { ...world.status, removals: Array.from({ length: 8 }, () => one) };
    expect(inMs(world)).toBe(1_000);
    expect(world.after(1_000).reconcile().removal?.id).toBe('arc-4');
  });

  test('is when ten minutes of failures become Stalled', () => {
    const world = scaledDown()
      .notMember('arc-3')
      .settled()
      .spec({ admin: { pollInterval: '1h' } });
    world.send();
    world.after(20_010).reconcile();
    world.spec({ removal: { mode: 'Observe' } }).after(590_000);
    expect(inMs(world)).toBe(10_000);
  });

  test('backs off by a quarter of the problem’s age, up to 15 s', () => {
    const world = healthy().hangs('arc-1');
    world.reconcile();
    expect(inMs(world.after(8_000))).toBe(2_000);
    expect(inMs(world.after(600_000))).toBe(15_000);
    expect(inMs(world.responds('arc-1', {}))).toBe(60_000);
  });

  test.each([
    ['the poll interval', false, 60_000],
    ['10 s if the store only probes its members', true, 10_000],
  ])('after the delay of a blocked member is %s', (_, probesMembers, expected) => {
    const world = scaledDown().spec({ removal: { mode: 'Observe' } });
    world.environment = { ...world.environment, traits: { ...world.environment.traits, probesMembers } };
    expect(inMs(world.polledFor(61_000))).toBe(expected);
  });

  test('is always in the future, so the operator never spins', () => {
    const world = scaledDown().responds('arc-1', { role: 'Leader', leaderId: 'arc-1', term: 6n });
    const began = world.monotonic;
    for (let count = 0; count < 200; count++) world.after(inMs(world));
    expect(world.monotonic - began).toBeGreaterThan(900_000);
  });
});
