import { describe, expect, test } from '@jest/globals';

import { notOutlived } from '../../src/membership/checks/delay-checks.ts';
import { newMemory, afterFailover } from '../../src/membership/state/memory.ts';
import { memberTargets } from '../../src/membership/state/target.ts';
import { cluster } from './cluster.ts';
import type { Cluster } from './cluster.ts';
import { explained } from './explained.ts';
import { verifiedBy } from './proof.ts';

/** Milliseconds until `arc-4` is to be removed, with a reconcile at each `requeueAt`. Infinity after an hour. */
function timeUntilRemoved(world: Cluster): number {
  const began = world.monotonic;
  while (world.monotonic - began < 3_600_000) {
    const { status, requeueAt } = world.reconcile();
    if (status.members?.some(({ id, verdict }) => id === world.id('arc-4') && verdict === 'Removing'))
      return world.monotonic - began;
    world.after(requeueAt - world.now().monotonic);
  }
  return Infinity;
}

const inSeconds = (milliseconds: number) => Math.round(milliseconds / 1000);

/** The leader receives something from `arc-4`. */
function heartbeat(world: Cluster): void {
  world.lastHeartbeat('arc-4', String(world.monotonic));
}

function rowOf(world: Cluster) {
  return world.reconcile().status.members?.find(({ id }) => id === world.id('arc-4'));
}

function restartOperator(world: Cluster): Cluster {
  world.memory = newMemory(world.uid, 0, 0);
  return world;
}

describe.each(['comparison', 'quorumRead'] as const)('verified by %s', (proof) => {
  /** Five healthy voters, of which `arc-4` is then scaled away. */
  const justScaledDown = () => {
    const world = verifiedBy(proof, cluster).set('arc', { replicas: 5 }).voters(5).lastHeartbeat('arc-4', '1');
    return world.polledFor(1000).scale('arc', 4);
  };

  describe('the delay', () => {
    test('is all that an ordinary scale-down waits for', () => {
      expect(timeUntilRemoved(justScaledDown())).toBe(60_000);
    });

    test('includes an election at its start', () => {
      const world = justScaledDown().leader(undefined).polledFor(4000).leader('arc-1');
      expect(timeUntilRemoved(world)).toBe(56_000);
    });

    test.each(['arc-0', 'arc-1'])('is paused by a later election that %s wins', (winner) => {
      const world = justScaledDown().polledFor(30_000).leader(undefined).polledFor(4000).leader(winner);
      expect(inSeconds(timeUntilRemoved(world))).toBe(30);
    });

    test('is paused by a long time without a leader, and the status says why', () => {
      const world = justScaledDown().polledFor(30_000).leader(undefined).polledFor(16_000);
      const message = expect.stringContaining('delay is paused until the store has a verified leader (NoLeader)');
      expect(rowOf(world)).toMatchObject({ verdict: 'Waiting', message });
      expect(rowOf(world)?.removableAt).toBeUndefined();
      expect(rowOf(world.polledFor(60_000))).toMatchObject({
        reason: 'NoLeader',
        message: expect.stringContaining('delay is paused'),
      });
      expect(inSeconds(timeUntilRemoved(world.leader('arc-1')))).toBe(30);
    });

    test('is paused by a loss of quorum, however short', () => {
      const world = justScaledDown().polledFor(30_000).leader(undefined).pod('arc-2', 'absent').pod('arc-3', 'absent');
      world.polledFor(1000).pod('arc-2').pod('arc-3').leader('arc-1');
      expect(inSeconds(timeUntilRemoved(world))).toBe(30);
    });

    test('is followed by 15 s of silence after a late break', () => {
      expect(inSeconds(timeUntilRemoved(justScaledDown().polledFor(59_000).leader('arc-1')))).toBe(15);
    });

    test('restarts if the member led during a break', () => {
      const world = justScaledDown().polledFor(30_000).leader('arc-4').polledFor(4000).leader('arc-1');
      expect(inSeconds(timeUntilRemoved(world))).toBe(60);
    });

    test('restarts if a follower names the member as its leader, without a time of contact', () => {
      const world = justScaledDown().polledFor(30_000).leader(undefined);
      world.responds('arc-1', { leaderId: 'arc-4', leaderContact: null }).polledFor(4000);
      expect(inSeconds(timeUntilRemoved(world.responds('arc-1', {}).leader('arc-1')))).toBe(60);
    });

    test('of a decommissioned member continues through a rollout', () => {
      const world = justScaledDown()
        .spec({ decommission: ['arc-4'] })
        .polledFor(30_000);
      world.set('arc', { replicas: 4, generation: 3, observedGeneration: 2 }).reconcile();
      world.set('arc', { replicas: 4, generation: 3, observedGeneration: 3 });
      expect(inSeconds(timeUntilRemoved(world))).toBe(30);
    });

    test('restarts at a sign of life', () => {
      const world = justScaledDown().polledFor(40_000, heartbeat);
      expect(rowOf(world)).toMatchObject({ verdict: 'Blocked', reason: 'StillAlive' });
      expect(rowOf(world.polledFor(12_000))).toMatchObject({ verdict: 'Waiting', reason: 'Settling' });
      expect(inSeconds(timeUntilRemoved(world))).toBe(48);
    });

    test('restarts at a sign of life from a leader whose followers cannot be read', () => {
      const followers = ['arc-1', 'arc-2', 'arc-3'];
      const world = justScaledDown().polledFor(30_000);
      world.hangs(...followers).polledFor(4000, heartbeat);
      expect(rowOf(world)).toMatchObject({ verdict: 'Blocked', reason: 'StillAlive' });
    });

    test('restarts if the member responds from another pod', () => {
      const world = justScaledDown().set('other', { replicas: 1 }).responds('other-0', { memberId: 'arc-4' });
      world.polledFor(30_000).responds('other-0', { kind: 'notClustered', message: 'off' });
      expect(inSeconds(timeUntilRemoved(world))).toBe(60);
    });

    test('does not run during hibernation, so a store that wakes in steps keeps its members', () => {
      const world = justScaledDown().scale('arc', 0).leader(undefined).polledFor(600_000);
      world.scale('arc', 3).polledFor(5000).leader('arc-0');
      expect(rowOf(world)?.dead).toBeUndefined();
      expect(inSeconds(timeUntilRemoved(world))).toBe(60);
    });

    test('is paused by a suspension', () => {
      const world = justScaledDown().polledFor(30_000).spec({ suspend: true });
      world.reconcile();
      expect(inSeconds(timeUntilRemoved(world.after(600_000).spec({ suspend: false })))).toBe(30);
    });

    test('continues over a long gap that the records of one leader cover', () => {
      expect(timeUntilRemoved(justScaledDown().polledFor(1000).after(40_000))).toBe(19_000);
    });

    test('is paused by a long gap if the store only probes its members', () => {
      const world = justScaledDown().keepsNoRecords();
      world.environment = {
        ...world.environment,
        traits: { ...world.environment.traits, heartbeatInterval: null, probesMembers: true },
      };
      expect(inSeconds(timeUntilRemoved(world.polledFor(1000).after(40_000)))).toBe(59);
    });

    test('starts with the first report, if that is late', () => {
      const world = justScaledDown().responds('arc-0', { recordsError: 'GET /metrics failed: HTTP 503' });
      expect(inSeconds(timeUntilRemoved(world.polledFor(50_000).responds('arc-0', {})))).toBe(60);
    });

    test('is not inherited by a member that is added under the name of an absent pod', () => {
      const world = justScaledDown().polledFor(10_000);
      world.configuration = [...world.configuration, { id: 'new', name: 'arc-4', suffrage: 'Voter', address: '' }];
      const rows = world.reconcile().status.members?.filter(({ ordinal }) => ordinal === 4);
      const waits = rows?.map(({ removableAt = '' }) => inSeconds(Date.parse(removableAt) - world.wall));
      expect(waits?.toSorted((a, b) => a - b)).toEqual([50, 60]);
    });

    test('restarts at a sign of life of a decommissioned member', () => {
      const world = justScaledDown().spec({ decommission: ['arc-4'] });
      expect(inSeconds(timeUntilRemoved(world.polledFor(300_000, heartbeat)))).toBe(60);
    });
  });

  describe('a new operator leader', () => {
    /** The status has 30 s of silence. */
    const takenOver = () => restartOperator(justScaledDown().polledFor(35_000)).after(600_000);

    test('continues from the stored silence, and does not count the time without an operator', () => {
      expect(inSeconds(timeUntilRemoved(takenOver()))).toBe(30);
    });

    test('keeps the stored silence through an outage and another failover', () => {
      const world = restartOperator(takenOver().leader(undefined).polledFor(20_000));
      expect(inSeconds(timeUntilRemoved(world.leader('arc-1')))).toBe(30);
    });

    test('continues after one change of the StatefulSet', () => {
      expect(inSeconds(timeUntilRemoved(takenOver().scale('arc', 3)))).toBe(30);
    });

    test.each<[string, (world: Cluster) => unknown]>([
      ['the pod was desired meanwhile', (world) => world.scale('arc', 5).scale('arc', 4)],
      ['the leader heard the member meanwhile', heartbeat],
      ['the member was decommissioned meanwhile', (world) => world.spec({ decommission: ['arc-4'] })],
      ['the member leads', (world) => world.leader('arc-4').polledFor(1000).leader('arc-0')],
    ])('restarts the delay if %s', (_, change) => {
      const world = takenOver();
      change(world);
      expect(inSeconds(timeUntilRemoved(world))).toBe(60);
    });

    test('prefers the status to what it observed before it was a standby', () => {
      const world = justScaledDown().polledFor(15_000);
      const standby = afterFailover(world.memory);
      world.polledFor(30_000).memory = standby;
      expect(inSeconds(timeUntilRemoved(world))).toBe(20);
    });
  });

  test('the status of a member that stays blocked stops changing after the delay', () => {
    const world = justScaledDown()
      .spec({ removal: { mode: 'Observe' } })
      .polledFor(61_000);
    const before = rowOf(world);
    expect(before?.silence?.seconds).toBe(60);
    expect(rowOf(world.polledFor(60_000))).toEqual(before);
  });

  test('a shorter delay does not turn an old contact into one that outlived the pod', () => {
    const world = justScaledDown().polledFor(30_000, heartbeat).polledFor(20_000);
    expect(timeUntilRemoved(world.spec({ removal: { delay: '10s' } }))).toBe(0);
  });

  test('a dead member stays dead across a restart of the operator, until it is heard', () => {
    const world = justScaledDown().spec({ removal: { mode: 'Observe' } });
    expect(rowOf(restartOperator(world.polledFor(61_000)))).toMatchObject({ dead: true, reason: 'Settling' });
    expect(rowOf(world.polledFor(1000, heartbeat).polledFor(20_000))?.dead).toBeUndefined();
  });

  describe('a member that outlives its pod by the whole delay', () => {
    const outlived = () => justScaledDown().polledFor(80_000, heartbeat);

    test('is never removed, also by a new operator process', () => {
      const world = outlived();
      expect(rowOf(world)).toMatchObject({ outlivedPod: true, verdict: 'Blocked', reason: 'StillAlive' });
      expect(timeUntilRemoved(restartOperator(world))).toBe(Infinity);
      expect(rowOf(world)?.dead).toBeUndefined();
    });

    test('is remembered if the status was not written', () => {
      const world = outlived();
      world.status = { ...world.status, members: [] };
      expect(rowOf(world.polledFor(20_000))?.outlivedPod).toBe(true);
    });

    test('is removed a delay after it is decommissioned', () => {
      const world = outlived().polledFor(20_000);
      expect(rowOf(world)?.message).toContain(`{"spec":{"decommission":["${world.id('arc-4')}"]}}`);
      expect(inSeconds(timeUntilRemoved(world.spec({ decommission: [world.id('arc-4')] })))).toBe(60);
    });

    test('is judged as usual once its pod has responded as it', () => {
      const world = outlived().scale('arc', 5).polledFor(1000);
      expect(rowOf(world)?.outlivedPod).toBeUndefined();
      expect(timeUntilRemoved(world.scale('arc', 4))).toBe(60_000);
    });

    test('stays protected if its pod returns without it', () => {
      const world = outlived().scale('arc', 5).responds('arc-4', { kind: 'notClustered', message: 'empty' });
      expect(timeUntilRemoved(world.polledFor(5000).scale('arc', 4))).toBe(Infinity);
    });

    test('must lose its pod before it can be decommissioned, even if that pod has lost its disk', () => {
      const world = outlived().scale('arc', 5).responds('arc-4', { kind: 'notClustered', message: 'empty' });
      const context = world.context();
      const refusals = memberTargets(context).flatMap((target) => notOutlived(target, context) ?? []);
      expect(refusals.map(({ message }) => explained(message, world))).toEqual([
        expect.stringContaining('scale its pod away and run'),
      ]);
    });

    test('is recognised although spec.decommission changed between two reports', () => {
      const world = justScaledDown()
        .polledFor(61_000, heartbeat)
        .spec({ decommission: ['arc-4'] });
      expect(rowOf(world.after(1000))?.outlivedPod).toBeUndefined();
      heartbeat(world.after(1000));
      expect(rowOf(world.spec({ decommission: [] }))?.outlivedPod).toBe(true);
    });

    test('is forgotten once it has left', () => {
      expect(outlived().notMember('arc-4').reconcile().memory.outlivedPods).toBeUndefined();
    });

    test('is recognised as the leader, by its followers', () => {
      const world = justScaledDown().leader('arc-4').polledFor(80_000);
      expect(timeUntilRemoved(world.leader('arc-0'))).toBe(Infinity);
    });
  });

  test('one heartbeat at an unknown time does not show that a member outlived its pod', () => {
    const world = justScaledDown().polledFor(1000).after(600_000);
    heartbeat(world);
    expect(inSeconds(timeUntilRemoved(world))).toBe(60);
  });
});
