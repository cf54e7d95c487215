import { describe, expect, test } from '@jest/globals';

import { cluster, scaledDown } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

const since = (world: Cluster, ordinal: number) => world.memory.absenceTimers.get(`ordinal:arc/${ordinal}`)?.since;

/** Seven healthy voters. */
function seven(): Cluster {
  return cluster().set('arc', { replicas: 7 }).voters(7);
}

describe('an absence timer', () => {
  test('starts when the ordinal is out of range and its pod returns 404', () => {
    const world = seven();
    world.reconcile();
    expect(since(world, 6)).toBeUndefined();
    world.scale('arc', 6).terminating('arc-6').reconcile();
    expect(since(world, 6)).toBeUndefined();
    world.pod('arc-6', 'absent').reconcile();
    expect(since(world, 6)).toBe(world.now().monotonic);
  });

  test('survives a slow scale-down from 7 to 3, so that each member is removed after its own delay', () => {
    const world = seven();
    for (const replicas of [6, 5, 4, 3]) {
      world.scale('arc', replicas).reconcile();
      world.after(300).reconcile();
      expect(world.after(60_000).send().id).toBe(`arc-${replicas}`);
      world.notMember(`arc-${replicas}`).after(500).reconcile();
    }
    expect(world.status.removals?.map(({ member }) => member)).toEqual(['arc-6', 'arc-5', 'arc-4', 'arc-3']);
    expect(world.status).toMatchObject({ voters: 3, faultTolerance: 1 });
  });

  test('keeps its start while other ordinals are scaled away', () => {
    const world = seven().scale('arc', 6);
    world.reconcile();
    const began = since(world, 6);
    world.after(10_000).scale('arc', 5).reconcile();
    world.after(10_000).scale('arc', 4).reconcile();
    expect(since(world, 6)).toBe(began);
    expect(since(world, 4)).toBe(began === undefined ? undefined : began + 20_000);
  });

  test('ends only for an ordinal that is desired again [replicas flapping between 4 and 5, older dead members 7 and 8]', () => {
    const world = cluster().set('arc', { replicas: 5 }).voters(5).member('arc-7').member('arc-8');
    for (let flap = 0; flap < 4; flap++) {
      world.scale('arc', 4).reconcile();
      world.after(20_000).scale('arc', 5).reconcile();
      world.after(300);
    }
    expect(since(world, 4)).toBeUndefined();
    expect(world.verdictOn('arc-8')).toBe('Removing RemovingVoter, to be removed');
  });

  test('ends when a generation was skipped [3→5→3 inside a gap of the watch]', () => {
    const world = scaledDown().settled();
    expect(world.skip('arc').verdictOn('arc-4')).toBe('Waiting Settling');
  });

  test('continues after an event that repeats the generation', () => {
    const world = scaledDown().settled();
    expect(world.event('arc', {}).verdictOn('arc-4')).toBe('Removing RemovingVoter, to be removed');
  });

  test('ends when the generation goes back, as after a restore', () => {
    const world = scaledDown().settled();
    expect(world.event('arc', { generation: 0 }).verdictOn('arc-4')).toBe('Waiting Settling');
  });

  test('ends when the set is re-created', () => {
    const world = scaledDown().settled();
    world.event('arc', { uid: 'new' });
    expect(since(world, 4)).toBeUndefined();
    expect(world.verdictOn('arc-4')).toBe('Waiting Settling');
  });

  test('ends when the StatefulSet is being deleted, disappears or appears', () => {
    const world = scaledDown().settled();
    expect(world.event('arc', { deleting: true }).memory.absenceTimers.size).toBe(0);
    expect(scaledDown().settled().event('arc', 'deleted').memory.absenceTimers.size).toBe(0);
    expect(scaledDown().settled().event('arc', 'added').memory.absenceTimers.size).toBe(0);
  });

  test('is not touched by the events of another set', () => {
    const world = scaledDown().set('brc', { replicas: 1 }).settled();
    expect(world.skip('brc').verdictOn('arc-4')).toBe('Removing RemovingVoter, to be removed');
  });

  test('ends at once when a pod of that name appears, in any phase', () => {
    const world = scaledDown().settled().pod('arc-4', { terminating: true }).pod('arc-4', 'absent');
    expect(world.verdictOn('arc-4')).toBe('Waiting Settling');
  });

  test('ends when the pod becomes unknown, because absence is never inferred', () => {
    const world = scaledDown().settled().pod('arc-4', 'unknown');
    world.reconcile();
    expect(since(world, 4)).toBeUndefined();
  });

  test('continues while no node responds', () => {
    const world = scaledDown().settled().hangs('arc-0', 'arc-1', 'arc-2');
    const began = since(world, 4);
    world.reconcile();
    world.status = { ...world.status, members: [] };
    world.reconcile();
    expect(began).toBeDefined();
    expect(since(world, 4)).toBe(began);
  });

  test('does not begin under a UID that is not accepted', () => {
    const world = scaledDown();
    world.scale('arc', 5).reconcile();
    world.set('arc', { uid: 'new', replicas: 3 }).pod('arc-2', { ownerUid: 'arc-uid' }).reconcile();
    expect(since(world, 4)).toBeUndefined();
  });

  test('is bound to the UID of the RaftCluster', () => {
    const world = scaledDown().settled();
    world.memory = { ...world.memory, uid: 'another' };
    expect(world.verdictOn('arc-4')).toBe('Waiting Settling');
    expect(world.memory.uid).toBe('cluster-uid');
    expect(world.memory.quietUntil).toBe(world.now().monotonic + 18_000);
  });
});
