import { describe, expect, test } from '@jest/globals';

import type { Cluster } from '../cluster.ts';
import { conditionOf, listing, moving, natsCluster, reports, requested, stream, unlisted } from '../replicated.ts';

const orders = stream('APP/ORDERS', [0, 1, 4]);

/** A scale-down from five pods to three. The last pod holds a replica. */
const planned = () => reports(listing(natsCluster(5).spec({ replicas: 3 }), [orders]), 4, { count: 1 });

function outcome(world: Cluster): string {
  const { action } = world.reconcile();
  return `${action?.kind ?? 'none'} ${conditionOf(world, 'Scaled')}`;
}

const rowOf = (world: Cluster) => world.reconcile().status.statefulSets?.[0];

describe('a planned step down', () => {
  test('evacuates the last member, publishes the lower limit, and then deletes its pod', () => {
    const world = planned();
    expect(world.reconcile().action).toMatchObject({ kind: 'Evacuate', id: 'arc-4', preflight: { set: 'arc', to: 4 } });
    expect(outcome(listing(requested(world), [moving('APP/ORDERS')]))).toMatch(
      /^none False ScalingWaits: .*arc-4 holds replicas of 1 stream: APP\/ORDERS\. Evacuating/,
    );
    expect(outcome(listing(world, []))).toMatch(/^none False ScalingWaits: .*Pod arc-4 holds streams\.$/);
    expect(outcome(reports(world, 4, { count: 0 }))).toContain('must reach the scale-down guard');
    expect(world.reconcile().step).toMatchObject({ to: 4 });
  });

  test('moves a stream whose placement another member satisfies', () =>
    expect(outcome(listing(planned(), [{ ...orders, pinnedBy: 'tags' }]))).toMatch(/^Evacuate/));

  test('says so if new streams are placed on the member during its evacuation', () => {
    const world = planned();
    world.reconcile();
    expect(outcome(listing(world, [orders, stream('EARLY', [4])]))).not.toContain('New streams');
    expect(outcome(listing(requested(world), [moving('APP/ORDERS')]))).not.toContain('New streams');
    expect(outcome(listing(world, [stream('NEW', [4])]))).toMatch(
      /still being placed on it \(NEW\).*Pause the creation/,
    );
    expect(outcome(world.facts({ replicaPlacement: unlisted }))).not.toContain('New streams');
  });

  test.each<[string, (world: Cluster) => Cluster, RegExp]>([
    ['a pod is not live', (w) => w.hangs('arc-2'), /Waits: .*arc-2 is not a live member/],
    [
      'the step would cost quorum',
      (w) => ['a', 'b', 'c'].reduce((all, id) => all.member(id), w),
      /Too few voters are live/,
    ],
    [
      'a dead member cannot be evacuated',
      (w) => listing(w.member('arc-5'), [orders, stream('PINNED', [0, 1, 5], { receivers: [] })]).settled(),
      /Blocked: .*Dead member arc-5 may hold data/,
    ],
    ['the mode is Observe', (w) => w.spec({ removal: { mode: 'Observe' } }), /Blocked: .*Observe/],
    ['the step would pass minVoters', (w) => w.spec({ removal: { minVoters: 5 } }), /Blocked: .*minVoters/],
    [
      'the member could not be removed',
      (w) => w.facts({ mayRemove: 'forbidden' }),
      /Blocked: .*rejected the credentials/,
    ],
    ['a server is unsupported', (w) => w.responds('arc-1', { unsupported: 'Too old.' }), /Blocked: .*Too old/],
    ['an account has no user', (w) => listing(w, [orders], { hidden: unlisted }), /Blocked: .*list account APP/],
    ['the placement was not read', (w) => w.facts({ replicaPlacement: undefined }), /Waits: .*not been read yet/],
    ['a stream is being created', (w) => listing(w, [orders], { hidden: ['R1'] }), /Waits: .*new stream to appear/],
    ['the member listed nothing', (w) => listing(w, [], { hidden: ['R1'], silent: [4] }), /Waits: .*arc-4 to be live/],
    [
      'a stream that a user must move has too many replicas for that',
      (w) =>
        listing(w, [
          stream('R5', [0, 1, 2, 3, 4], { immovable: { cause: 'it is odd', fact: { kind: 'UniqueTag' } as const } }),
        ]),
      /Blocked: .*Lower their replicas/,
    ],
    ['a stream has five replicas', (w) => listing(w, [stream('R5', [0, 1, 2, 3, 4])]), /Blocked: .*replicas of R5/],
  ])('moves nothing while %s', (_, change, expected) => {
    const result = outcome(change(planned()));
    expect(result).toMatch(/^none False/);
    expect(result).toMatch(expected);
  });

  test('stops not even an empty pod while an account has no user', () =>
    expect(outcome(listing(natsCluster(5).spec({ replicas: 4 }), [], { hidden: unlisted }))).toMatch(
      /^none False ScalingBlocked: .*No pod is stopped until every stream can be listed: no user can list account APP\.$/,
    ));

  test('is blocked after ten minutes without a move, but not while streams keep moving', () => {
    const world = listing(planned(), [moving('A'), moving('B')]);
    world.reconcile();
    listing(world.after(500_000), [moving('A')]).reconcile();
    expect(outcome(world.after(500_000))).toMatch(/ScalingWaits/);
    expect(outcome(world.after(101_000))).toMatch(/ScalingBlocked: .*No stream has moved for 10 minutes/);
    expect(conditionOf(world, 'Stalled')).toMatch(/^True ScalingBlocked/);
    expect(outcome(listing(world, [orders]))).toMatch(/^Evacuate False ScalingBlocked/);
  });
});

describe('minSafeReplicas', () => {
  test('covers the last pod that holds a stream, and names it', () => {
    const world = reports(reports(natsCluster(5), 0, { count: 2 }), 4, { count: 1 });
    expect(rowOf(world)).toMatchObject({ minSafeReplicas: 5, minSafeCause: 'Pod arc-4 holds streams.' });
    expect(conditionOf(world, 'ScaleDownSafe')).toMatch(/^False NoMargin: .* Pod arc-4 holds streams\.$/);
    expect(rowOf(reports(reports(world, 4, {}), 3, { count: 1 }))).toMatchObject({ minSafeReplicas: 4 });
  });

  test('names no pod if quorum needs more', () => {
    const row = rowOf(reports(natsCluster(5), 0, { count: 1 }));
    expect(row).toMatchObject({ minSafeReplicas: 3 });
    expect(row).not.toHaveProperty('minSafeCause');
  });

  test('covers a pod that is down or catching up, unless it is verified to hold nothing', () => {
    const world = natsCluster(5).hangs('arc-4');
    expect(rowOf(world)?.minSafeCause).toBe('Pod arc-4 is down or catching up, and may hold streams.');
    expect(rowOf(reports(natsCluster(5), 4, { isCurrent: false }))).toMatchObject({ minSafeReplicas: 5 });
    expect(rowOf(listing(world, [], { silent: [4] }))).toMatchObject({ minSafeReplicas: 3 });
  });
});
