import { describe, expect, test } from '@jest/globals';

import { limits } from '../../../src/api/limits.ts';
import type { View } from '../../../src/membership/model/evidence.ts';
import { newMemory } from '../../../src/membership/state/memory.ts';
import type { Cluster } from '../cluster.ts';
import { scaledDown } from '../cluster.ts';

/** The removal of `arc-4` has just been sent. */
function sent(world: Cluster = scaledDown()): Cluster {
  world.settled().send();
  return world;
}

/** `sent`, before the store has responded. */
function awaitingResponse(before?: Cluster): Cluster {
  const world = sent(before);
  if (!world.memory.attempt) throw new Error('nothing is in flight');
  world.memory = { ...world.memory, attempt: { ...world.memory.attempt, isOver: false } };
  return world;
}

/** The status has another process's removal record, and this operator's start-up delay has elapsed. */
function withForeignRecord(): Cluster {
  const world = scaledDown().settled();
  const removal = {
    member: 'arc-4',
    holder: 'another',
    phase: 'Removing' as const,
    startedAt: '2027-01-31T12:00:59Z',
    attempts: 1,
  };
  world.status = { ...world.status, removal };
  return world;
}

/** The first pod returned empty and started its own cluster. No other pod responds. */
function bootstrapped(world: Cluster, view: Partial<View>): Cluster {
  const configuration = world.configuration.filter(({ id }) => id === 'arc-0');
  return world.hangs('arc-1', 'arc-2').responds('arc-0', { configuration, ...view });
}

const rowOf = (world: Cluster, id: string) => world.status.members?.find((member) => member.id === id);

describe('a removal', () => {
  test('is recorded before it is sent, and shown', () => {
    const world = sent();
    world.reconcile();
    expect(world.status.removal).toEqual({
      member: 'arc-4',
      holder: 'operator-1',
      phase: 'Removing',
      startedAt: '2027-01-31T12:01:00.310Z',
      receiverUid: 'arc-0-uid',
      attempts: 1,
      term: '7',
      commitIndex: '100',
    });
    expect(rowOf(world, 'arc-4')).toMatchObject({ verdict: 'Removing', reason: 'RemovingVoter' });
    expect(rowOf(world, 'arc-3')).toMatchObject({ verdict: 'Waiting', reason: 'Queued' });
  });

  test('of a non-voter records the suffrage, also once finished', () => {
    const world = sent();
    const { removal } = world.status;
    if (!removal) throw new Error('nothing is recorded');
    world.status = { ...world.status, removal: { ...removal, suffrage: 'Nonvoter' } };
    world.notMember('arc-4').after(500).reconcile();
    expect(world.status.removals).toMatchObject([{ member: 'arc-4', result: 'Removed', suffrage: 'Nonvoter' }]);
  });

  test('is Removed once a committed configuration and its quorum lack the member, and the next one follows', () => {
    const world = sent().notMember('arc-4').after(500);
    const { status, removal } = world.reconcile();
    expect(status.removal).toBeUndefined();
    expect(status.removals).toEqual([
      {
        member: 'arc-4',
        startedAt: '2027-01-31T12:01:00.310Z',
        finishedAt: '2027-01-31T12:01:00.810Z',
        result: 'Removed',
        answer: 'not known',
        evidence:
          'absent from the configuration committed by leader arc-0 in term 7 (commit index 100), and confirmed by 3 of 4 voters',
      },
    ]);
    expect(removal?.id).toBe('arc-3');
  });

  test('is Removed if a cluster of one has caught up with the record, since it cannot be distinguished', () => {
    const { status } = bootstrapped(sent().notMember('arc-4'), {}).reconcile();
    expect(status.removals?.[0]?.result).toBe('Removed');
  });

  test('records the store’s response', () => {
    const world = sent();
    if (world.memory.attempt)
      world.memory = { ...world.memory, attempt: { ...world.memory.attempt, response: 'removed' } };
    expect(world.notMember('arc-4').reconcile().status.removals?.[0]?.answer).toBe('removed');
  });

  test.each([
    ['the configuration that lacks it is not committed [an ex-leader’s]', (world: Cluster) => world.commitsNothing()],
    ['too few voters show that configuration', (world: Cluster) => world.responds('arc-2', { term: 1n })],
    ['there is no leader', (world: Cluster) => world.leader(undefined)],
    ['the leader’s term is lower than it was [another cluster]', (world: Cluster) => bootstrapped(world, { term: 6n })],
    [
      'the leader has committed less than it had [another cluster]',
      (world: Cluster) => bootstrapped(world, { lastLogIndex: 9n, commitIndex: 9n }),
    ],
    [
      'another node follows another leader [an empty first pod that bootstrapped itself]',
      (world: Cluster) => world.scale('arc', 4).responds('arc-3', { leaderId: 'arc-2' }),
    ],
  ])('is not reported as removed while %s', (_, change) => {
    const { status } = change(sent().notMember('arc-4')).reconcile();
    expect(status.removal?.member).toBe('arc-4');
    expect(status.removals).toEqual([]);
    expect(status.members?.find(({ id }) => id === 'arc-4')).toMatchObject({ verdict: 'Removing' });
  });

  test('is reported as unconfirmed after its timeout, with the disagreement that prevents verification', () => {
    const world = sent().commitsNothing().after(30_000);
    world.reconcile();
    expect(rowOf(world, 'arc-4')).toMatchObject({
      reason: 'RemovalUnconfirmed',
      message: expect.stringMatching(
        /cannot be verified yet: The configuration reported by leader arc-0 .* is not verified/,
      ),
    });
  });

  test('that is verified is held until its request has a response, and keeps the first result', () => {
    const world = awaitingResponse().notMember('arc-4');
    expect(world.reconcile().status).toMatchObject({ removal: { member: 'arc-4' }, removals: [] });
    expect(world.verdictOn('arc-3')).toBe('Waiting Queued');
    const { status } = world.member('arc-4').after(20_000).reconcile();
    expect(status.removals).toMatchObject([
      { member: 'arc-4', result: 'Removed', finishedAt: '2027-01-31T12:01:00.310Z' },
    ]);
  });

  test('that is verified no longer lists the member while it is held [after a restart, VOTERS was 4 and the message listed five]', () => {
    const world = awaitingResponse(scaledDown()).notMember('arc-4');
    world.memory = newMemory('cluster-uid', world.now().monotonic, 0);
    const { status } = world.reconcile();
    expect(status).toMatchObject({ voters: 4, removal: { member: 'arc-4' } });
    expect(status.members?.map(({ id }) => id)).toEqual(['arc-0', 'arc-1', 'arc-2', 'arc-3']);
    expect(JSON.stringify([status.conditions, status.statefulSets])).not.toContain('arc-4');
    expect(rowOf(world, 'arc-3')).toMatchObject({ reason: 'Settling' });
  });

  test('stays in flight while it is listed and the store may still act', () => {
    const world = sent().after(19_999);
    expect(world.reconcile().status.removal?.member).toBe('arc-4');
    expect(rowOf(world, 'arc-4')).toMatchObject({ reason: 'RemovingVoter' });
  });

  test('is NotRemoved if the leader still lists the member after the request expired, and backs off behind the others', () => {
    const world = sent().after(20_010);
    const { status, removal } = world.reconcile();
    expect(status.removals?.[0]).toMatchObject({ member: 'arc-4', result: 'NotRemoved' });
    expect(status.removal).toBeUndefined();
    expect(rowOf(world, 'arc-4')).toMatchObject({ verdict: 'Waiting', reason: 'RemovalUnconfirmed' });
    expect(removal?.id).toBe('arc-3');
  });

  test('is not decided by a view that was requested before it expired', () => {
    const world = sent().after(20_005);
    expect(world.reconcile().status.removal?.member).toBe('arc-4');
    expect(rowOf(world, 'arc-4')).toMatchObject({ verdict: 'Removing', reason: 'RemovalUnconfirmed' });
  });

  test('waits longer if the store may act after removeTimeout', () => {
    const world = scaledDown();
    world.environment = { ...world.environment, traits: { ...world.environment.traits, maxRequestLifetime: 60_000 } };
    sent(world).after(59_999);
    expect(world.reconcile().status.removal?.member).toBe('arc-4');
    expect(world.after(11).reconcile().status.removal).toBeUndefined();
  });

  test('whose failure was not written is not counted twice', () => {
    const world = sent().after(20_010);
    const before = world.status;
    world.reconcile();
    world.status = before;
    world.reconcile();
    expect(world.memory.failures.get('arc-4')?.count).toBe(1);
  });

  test('backs off exponentially, to five minutes, and succeeds in the end', () => {
    const world = scaledDown().notMember('arc-3').settled();
    const waits: number[] = [];
    for (let attempt = 0; attempt < 6; attempt++) {
      world.send();
      world.after(20_010).reconcile();
      waits.push((world.memory.failures.get('arc-4')?.backoffUntil ?? 0) - world.now().monotonic);
      world.after(waits[attempt] ?? 0);
    }
    expect(waits).toEqual([20_000, 40_000, 80_000, 160_000, 300_000, 300_000]);
    expect(world.freshReconcile().status.removal?.attempts).toBe(7);
    world.notMember('arc-4').reconcile();
    expect(world.memory.failures.size).toBe(0);
  });

  test('that failed no longer stalls the cluster once the member is desired again', () => {
    const world = sent(scaledDown().notMember('arc-3'));
    world.after(20_010).reconcile();
    expect(world.memory.failures.size).toBe(1);
    world.scale('arc', 5).member('arc-3').pod('arc-4').reconcile();
    expect(world.memory.failures.size).toBe(0);
    const { conditions = [] } = world.after(600_000).reconcile().status;
    expect(conditions.find(({ type }) => type === 'Ready')).toMatchObject({ status: 'True', reason: 'Healthy' });
    expect(conditions.some(({ type }) => type === 'Stalled')).toBe(false);
  });

  test('stays open while neither result is verified, and nothing else is sent', () => {
    const world = sent().leader(undefined).after(3_600_000);
    expect(world.reconcile().removal).toBeUndefined();
    expect(world.status.removal?.member).toBe('arc-4');
    expect(rowOf(world, 'arc-4')).toMatchObject({ verdict: 'Removing', reason: 'RemovalUnconfirmed' });
    expect(world.leader('arc-1').notMember('arc-4').reconcile().status.removals?.[0]).toMatchObject({
      result: 'Removed',
    });
  });

  test('also ends if the pod has returned meanwhile', () => {
    const world = sent().scale('arc', 5).pod('arc-4').after(20_010);
    world.reconcile();
    expect(world.status.removals?.[0]).toMatchObject({ result: 'NotRemoved' });
    expect(rowOf(world, 'arc-4')).toMatchObject({ verdict: 'Keep', reason: 'InRange' });
  });

  test('keeps its send time while the status does not show the record yet', () => {
    const world = sent();
    const { removal, ...stale } = world.status;
    world.status = stale;
    world.reconcile();
    world.status = { ...world.status, ...(removal && { removal }) };
    expect(world.after(20_010).reconcile().status.removals?.[0]).toMatchObject({ result: 'NotRemoved' });
  });

  test('displaces an older one when the status is full', () => {
    const world = sent().notMember('arc-4');
    const old = {
      member: 'old',
      startedAt: '2026-01-01T00:00:00Z',
      finishedAt: '2026-01-01T00:00:01Z',
      result: 'Removed' as const,
      answer: '',
      evidence: '',
    };
    world.status = { ...world.status, removals: Array.from({ length: limits.removals }, () => old) };
    expect(world.reconcile().status.removals).toHaveLength(limits.removals);
    expect(world.status.removals?.at(-1)?.member).toBe('arc-4');
  });
});

describe('a record from another process', () => {
  test('is given 3 s more before it counts as not removed', () => {
    const world = withForeignRecord();
    world.reconcile();
    world.after(20_010);
    expect(world.reconcile().status.removal?.member).toBe('arc-4');
    expect(world.after(3_000).reconcile().status.removals?.[0]).toMatchObject({ result: 'NotRemoved' });
  });

  test('blocks other requests for as long even if it disappears', () => {
    const world = withForeignRecord();
    world.reconcile();
    const { removal: _, ...status } = world.status;
    world.status = status;
    expect(world.after(22_999).verdictOn('arc-4')).toBe('Waiting Queued');
    expect(world.after(1).verdictOn('arc-4')).toBe('Removing RemovingVoter, to be removed');
  });

  test('blocks other requests until it is verified and its writer can no longer act', () => {
    const world = withForeignRecord().notMember('arc-4');
    expect(world.reconcile().status).toMatchObject({ removal: { member: 'arc-4' }, removals: [] });
    expect(world.after(22_999).verdictOn('arc-3')).toBe('Waiting Queued');
    expect(world.after(1).verdictOn('arc-3')).toBe('Removing RemovingVoter, to be removed');
    expect(world.status.removals?.[0]).toMatchObject({ member: 'arc-4', result: 'Removed' });
  });

  test('is verified even if its member is no longer known', () => {
    const world = withForeignRecord();
    world.status = {
      ...world.status,
      members: [],
      ...(world.status.removal && { removal: { ...world.status.removal, member: 'forgotten' } }),
    };
    world.leader(undefined).hangs('arc-0', 'arc-1', 'arc-2').reconcile();
    expect(world.status.conditions?.find(({ type }) => type === 'Reconciling')?.message).toBe(
      'The removal of forgotten is being verified.',
    );
  });
});
