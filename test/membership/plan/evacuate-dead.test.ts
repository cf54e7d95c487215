import { describe, expect, test } from '@jest/globals';

import { limits } from '../../../src/api/limits.ts';
import { evacuationChecks, nounOf } from '../../../src/membership/data/evacuation-checks.ts';
import { evacuationDueAt } from '../../../src/membership/data/evacuations.ts';
import { intentOf } from '../../../src/membership/model/action.ts';
import { memberTargets } from '../../../src/membership/state/target.ts';
import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import {
  conditionOf,
  difference,
  listing,
  movable,
  moving,
  natsCluster,
  reports,
  requested,
  stream,
  unlisted,
} from '../replicated.ts';
import { accepted } from '../sharded.ts';

const orders = stream('APP/ORDERS', [0, 1, 4]);

/** arc-4 is permanently gone, and holds a replica of one stream. */
const dead = (replicas = 4) => listing(natsCluster(replicas), [orders]).settled();

/** `ACTION VERDICT REASON: MESSAGE` for arc-4. */
function outcome(world: Cluster): string {
  const { action, status } = world.reconcile();
  const row = status.members?.find(({ id }) => id === 'arc-4');
  return `${action?.kind ?? 'none'} ${row?.verdict} ${row?.reason}: ${row?.message}`;
}

describe('a dead member with replicas', () => {
  test('is evacuated through the leader, and removed once it holds nothing', () => {
    const world = dead();
    const { action } = world.freshReconcile();
    expect(action).toMatchObject({ kind: 'Evacuate', id: 'arc-4', groups: 1, leader: { pod: 'arc-0' } });
    expect(action && intentOf(action)).toEqual({ key: 'Evacuate arc-4', pod: 'arc-4', readsCluster: true });
    expect(outcome(listing(requested(world), [moving('APP/ORDERS', { progress: "waiting for consumer 'd2'" })]))).toBe(
      'none Waiting DataAtRisk: arc-4 holds replicas of 1 stream: APP/ORDERS. Evacuating them to other members ' +
        "(APP/ORDERS: waiting for consumer 'd2'). If this does not complete, bring the pod back with its PVC " +
        '(kubectl scale statefulset/arc -n db --replicas=5), then scale down with spec.replicas.',
    );
    expect(conditionOf(world, 'Stalled')).toBeUndefined();
    expect(outcome(listing(world, [stream('APP/ORDERS', [0, 1, 2])]))).toMatch(/^RemoveMember /);
    expect(world.memory.evacuations).toBeUndefined();
  });

  test('is evacuated at most every 5 s, and only while a stream is still assigned to it', () => {
    const world = requested(dead());
    expect(world.reconcile().requeueAt - world.monotonic).toBeLessThan(5000);
    expect(outcome(world.after(4999))).toMatch(/^none /);
    expect(outcome(world.after(1))).toMatch(/^Evacuate /);
    expect(outcome(listing(world, [moving('APP/ORDERS')]))).toMatch(/^none /);
  });

  test('shows a failed request until the streams move anyway', () => {
    const world = requested(dead(), 'arc-4', 'no response');
    expect(outcome(world)).toContain('The request to evacuate it failed: no response.');
    expect(outcome(listing(world, [moving('APP/ORDERS')]))).toContain('Evacuating them to other members.');
  });

  test.each<[string, (world: Cluster) => Cluster, RegExp]>([
    ['in Observe mode', (w) => w.spec({ removal: { mode: 'Observe' } }), /Blocked ObserveOnly: .*APP\/ORDERS.*by hand/],
    ['before the delay has elapsed', (w) => w.spec({ removal: { delay: '10m' } }), /Waiting Settling/],
    ['below minVoters', (w) => w.spec({ removal: { minVoters: 5 } }), /Blocked MinVoters/],
    ['without the permission', (w) => w.facts({ mayRemove: 'forbidden' }), /Blocked AdminForbidden/],
    ['while its pod terminates', (w) => w.terminating('arc-4'), /Waiting PodTerminating/],
    [
      'while a request of an earlier process may be in flight',
      (w) => Object.assign(w, { memory: { ...w.memory, quietUntil: w.monotonic + 9000 } }),
      /Waiting Queued/,
    ],
    [
      'while an account has no user',
      (w) => listing(w, [orders], { hidden: { ...unlisted, fact: { kind: 'AccountUserMissing' } } }),
      /Blocked .*account APP\. Add a user of that account to the Secret of \S+ Nothing is moved/,
    ],
    ['on an unsupported server', (w) => w.responds('arc-1', { unsupported: 'Too old.' }), /StoreUnsupported: Too old/],
    [
      'beside a pod that cannot be read',
      (w) => w.responds('arc-1', { kind: 'failed', failure: 'unsupported', message: 'It has a gateway' }),
      /StoreUnsupported: Pod arc-1: It has a gateway\./,
    ],
  ])('is not evacuated %s', (_, change, expected) => {
    const result = outcome(change(dead()));
    expect(result).toMatch(/^none /);
    expect(result).toMatch(expected);
  });
});

describe('each evacuation check', () => {
  type Name = (typeof evacuationChecks)[number][0];
  const rows: readonly [Name, (world: Cluster) => Cluster, RegExp][] = [
    ['versionEvacuates', (w) => reports(w, 1, { canEvacuate: false }), /Blocked .*NATS 2.14.10 cannot evacuate/],
    ['noneHidden', (w) => listing(w, [orders], { hidden: ['APP/R1'] }), /Blocked .*may hold 1 stream .*: APP\/R1\./],
    ['noneHidden', (w) => listing(w, [orders], { hidden: ['APP/R1'], silent: [2] }), /Waiting .*arc-2 to be live/],
    [
      'noneHidden',
      (w) => listing(w, [orders], { hidden: unlisted }),
      /Blocked .*unknown: no user can list account APP/,
    ],
    ['noneHidden', (w) => w.facts({ replicaPlacement: unlisted }), /Waiting .*while the placement is unknown/],
    ['noneHidden', (w) => w.facts({ replicaPlacement: undefined }), /Waiting .*has not been read yet/],
    ['noneHidden', (w) => listing(w, [orders], { hidden: { kind: 'unknown', cause: 'timeout' } }), /Waiting .*timeout/],
    [
      'allMovable',
      (w) =>
        listing(w, [
          movable({ ...orders, immovable: { cause: 'it is odd', fact: { kind: 'UniqueTag' } as const } }),
          stream('OTHER', [4], { immovable: { cause: 'it is new', fact: { kind: 'UniqueTag' } as const } }),
          stream('ELSEWHERE', [0], { immovable: { cause: 'it is odd', fact: { kind: 'UniqueTag' } as const } }),
        ]),
      /Blocked .*Cannot move APP\/ORDERS: it is odd\. Move each stream yourself\. As its owner, run `nats request \S+\.APP\/ORDERS' '{"peer":"arc-4"}'`\./,
    ],
    [
      'allMovable',
      (w) =>
        listing(w, [
          { ...orders, immovable: { cause: 'it is odd', fact: { kind: 'UniqueTag' } as const } },
          stream('OTHER', [0, 1, 4], {
            immovable: { cause: 'it loses data', fact: { kind: 'InterestRetention' } as const, losesData: true },
          }),
        ]),
      /Blocked .*Cannot move \S*OTHER: it loses data\. Set the retention to limits meanwhile\./,
    ],
    [
      'receiverAvailable',
      (w) => listing(w, [{ ...orders, pinnedBy: 'tags', receivers: orders.members }]),
      /Blocked .*APP\/ORDERS is restricted by tags/,
    ],
    ['enoughMembers', (w) => listing(w, [stream('R5', [0, 1, 2, 3, 4])]), /Blocked .*Lower their replicas to 4/],
    ['receiverAvailable', (w) => listing(w, [{ ...orders, receivers: ['arc-0'] }]), /Blocked .*No remaining member/],
    [
      'receiverAvailable',
      (w) => listing(w, [{ ...orders, receivers: ['arc-2'] }]).hangs('arc-2'),
      /Waiting .*arc-2 to be live/,
    ],
    [
      'copiesAgree',
      (w) => listing(w, [orders], { differences: [difference(orders.name, [0], [1])] }),
      /Blocked .*Cannot move APP\/ORDERS: arc-0 lacks messages/,
    ],
    ['roomKept', (w) => listing(w, [orders], { limits: { 2: 1 } }), /Blocked .*not enough room: arc-2 /],
  ];

  test('has a row', () =>
    expect(new Set(rows.map(([name]) => name))).toEqual(new Set(evacuationChecks.map(([name]) => name))));

  test.each(rows)('%s refuses (%#)', (_, change, expected) => {
    const world = change(dead());
    const result = outcome(world);
    expect(result).toMatch(/^none \w+ DataAtRisk/);
    expect(result).toMatch(expected);
    expect(conditionOf(world, 'Stalled') !== undefined).toBe(result.startsWith('none Blocked'));
  });

  test('does not count another dead member as a receiver', () =>
    expect(
      outcome(listing(dead(3), [{ ...orders, receivers: ['arc-3'] }]).spec({ removal: { minVoters: 3 } })),
    ).toContain('No remaining member'));

  test('stores without a noun of their own use "group"', () => expect(nounOf(cluster().environment)).toBe('group'));
});

describe('a blocked member', () => {
  const hiding = (replicas = 4) => listing(dead(replicas), [], { hidden: ['APP/R1'] });

  test('gets the safe way first, which restores every stopped pod', () => {
    const world = hiding(3);
    world.reconcile();
    expect(world.status.members?.find(({ id }) => id === 'arc-3')?.message).toMatch(
      /To keep the streams, .*statefulset\/arc -n db --replicas=5\).* To accept the loss instead, copy its volume and run: kubectl patch/,
    );
  });

  test('is brought back through spec.replicas if that is set', () =>
    expect(outcome(hiding().spec({ replicas: 4 }))).toContain('(kubectl scale raft/arc -n db --replicas=5)'));

  test('gets no command if no replica count brings it back', () => {
    const world = listing(natsCluster(4).set('arc', { start: 1, protectedOrdinals: [] }).leader('arc-1'), [], {
      hidden: ['APP/R1'],
    });
    expect(world.member('elsewhere').settled().reconcile().status.members?.[0]?.message).toContain(
      'with its PVC. To accept',
    );
  });

  test('is brought back whatever other members there are', () => {
    const world = listing(natsCluster(4).set('more', { replicas: 1, start: 7 }), [], { hidden: ['APP/R1'] });
    const replicas = { count: 0, isCurrent: true, canEvacuate: true };
    world.member('more-7').responds('more-7', { replicas }).member('elsewhere');
    expect(outcome(world.settled())).toContain('statefulset/arc -n db --replicas=5)');
  });

  test('keeps its commands whole however long the names are', () => {
    const names = ['a', 'b', 'c', 'd'].map((letter) => letter.repeat(200));
    const world = listing(
      dead(),
      names.map((name) => stream(`${name}2`, [4, 0, 1])),
      { hidden: names },
    );
    world.reconcile();
    expect(conditionOf(world, 'RemovalBlocked')).toMatch(/…(.*)--replicas=5\).*"\]}}}'$/);
    expect(conditionOf(world, 'MembersInSync')?.length).toBeLessThan(limits.text);
  });

  test('is removed once a user accepts the loss', () => expect(outcome(accepted(hiding()))).toMatch(/^RemoveMember /));

  test('is not removed by a version that cannot evacuate, even then', () => {
    const result = outcome(accepted(reports(dead(), 1, { canEvacuate: false })));
    expect(result).toMatch(/^none Blocked DataAtRisk/);
    expect(result).not.toContain('accept');
  });

  test('is not removed on an unsupported server, even then', () => {
    const world = accepted(hiding()).responds('arc-1', { unsupported: 'JWT accounts are not supported.' });
    expect(outcome(world)).toMatch(/^none Blocked StoreUnsupported/);
    expect(conditionOf(world, 'Stalled')).toBe('True StoreUnsupported: JWT accounts are not supported.');
  });
});

test('a version that cannot evacuate removes a member that holds nothing', () =>
  expect(outcome(listing(reports(dead(), 1, { canEvacuate: false }), []))).toMatch(/^RemoveMember /));

describe('the deadline', () => {
  const two = [moving('A'), moving('B')];

  test('blocks after ten minutes without a move, and offers to accept the loss', () => {
    const world = listing(natsCluster(4), two).settled();
    expect(outcome(world.after(599_000))).toMatch(/^none Waiting/);
    expect(outcome(world.after(2000))).toMatch(
      /^none Blocked DataAtRisk: .*No stream has moved for 10 minutes\..*accept/,
    );
    expect(conditionOf(world, 'Stalled')).toMatch(/^True DataAtRisk/);
  });

  test('restarts when a stream has moved, but not when one is added or the leader is lost', () => {
    const world = listing(natsCluster(4), two).settled().after(500_000);
    listing(world, [moving('A')]).reconcile();
    listing(world.after(500_000), two).reconcile();
    expect(outcome(listing(world, [moving('A')]))).toMatch(/^none Waiting/);
    world.hangs('arc-0', 'arc-1', 'arc-2', 'arc-3').reconcile();
    for (const ordinal of [0, 1, 2, 3]) reports(world, ordinal, {});
    world.reconcile();
    expect(outcome(world.after(101_000))).toMatch(/^none Blocked DataAtRisk/);
  });

  test('has not begun for a member that is not tracked', () => {
    const context = natsCluster(5).context();
    expect(memberTargets(context).map((target) => evacuationDueAt(target, context.memory))).toContain(Infinity);
  });

  test('restarts with the first request only, and requests continue past it', () => {
    const world = dead().after(700_000);
    expect(outcome(requested(world))).toMatch(/^none Waiting/);
    expect(outcome(requested(world.after(300_000)))).toMatch(/^none Waiting/);
    expect(outcome(world.after(301_000))).toMatch(/^Evacuate Blocked/);
  });
});
