import { describe, expect, test } from '@jest/globals';

import type { ReplicaGroup } from '../../../src/membership/model/evidence.ts';
import type { Cluster } from '../cluster.ts';
import { conditionOf, listing, movable, natsCluster, reports, stream } from '../replicated.ts';

const orders = stream('APP/ORDERS', [0, 1, 4]);

function conditions(world: Cluster, ...types: readonly string[]) {
  expect(world.reconcile().action).toBeUndefined();
  return types.map((type) => conditionOf(world, type));
}

describe('while one member runs a version that allows no removal', () => {
  const view = { version: '2.10.27', replicas: { count: 0, isCurrent: true, canEvacuate: false } };
  const old = (replicas: number) =>
    natsCluster(replicas).responds('arc-1', { ...view, cannotRemove: { message: 'Too old.' } });

  test.each(['Observe', 'Automatic'] as const)('a healthy cluster is Ready in %s mode', (mode) =>
    expect(conditions(old(5).spec({ removal: { mode } }), 'Ready', 'Stalled')).toEqual([
      expect.stringMatching(/^True Healthy/),
      undefined,
    ]),
  );

  test('a dead member without streams stays, and needs a user', () =>
    expect(conditions(listing(old(4), []).settled(), 'RemovalBlocked', 'Stalled')).toEqual([
      'True StoreUnsupported: arc-4: Too old.',
      'True StoreUnsupported: Too old.',
    ]));

  test('a dead member with streams is blocked for them, so that no user removes it', () =>
    expect(conditions(listing(old(4), [orders]).settled(), 'Stalled')).toEqual([
      expect.stringMatching(/^True DataAtRisk: arc-4 holds replicas/),
    ]));

  test('a planned step stops no pod', () =>
    expect(conditions(listing(old(5).spec({ replicas: 4 }), []), 'Scaled')).toEqual([
      expect.stringMatching(/^False ScalingBlocked: .*Too old\.$/),
    ]));
});

describe('a planned step on a version that cannot evacuate', () => {
  const [first, second] = [movable(orders), movable(stream('APP/AUDIT', [4]))];
  const underWay = { ...first, members: [...first.members, 'arc-2'] };

  test.each<[string, readonly ReplicaGroup[], RegExp]>([
    [
      'gives the command for the first stream',
      [first, second],
      /run `nats request \S+\.APP\/ORDERS' '{"peer":"arc-4"}'`\. For all .* --replicas=4`\.$/,
    ],
    [
      'refers to no list for the last stream',
      [second],
      /As its owner, run `nats request \S+\.APP\/AUDIT' '{"peer":"arc-4"}'`\.$/,
    ],
    ['waits for a move in progress', [second, underWay], /^[^`]*Waiting for APP\/ORDERS to finish moving\.$/],
    [
      'gives none for a name that no command can hold',
      [{ ...first, moveCommand: () => undefined }],
      /yourself \(\S+\)\.$/,
    ],
    ['gives none while a move could lose a replica', [first, { ...second, replicas: 5 }], /^[^`]*Lower their[^`]*$/],
  ])('%s', (_, groups, message) => {
    const world = reports(listing(natsCluster(5).spec({ replicas: 4 }), groups), 4, { canEvacuate: false, count: 1 });
    expect(conditions(world, 'Scaled')).toEqual([expect.stringMatching(message)]);
  });
});

test.each([
  ['2.12.15', 'Upgrade to 2.15 (first to 2.14.7 or a later 2.14), or'],
  ['2.14.2', 'Upgrade to 2.15 (first to 2.14.7 or a later 2.14), or'],
  ['2.14.7', 'Upgrade to 2.15, or'],
  ['2.14.10', 'Upgrade to 2.15, or'],
])('with one member on %s, the advice is: %s', (version, advice) => {
  const world = reports(listing(natsCluster(5).spec({ replicas: 4 }), [orders]), 0, { canEvacuate: false });
  world.responds('arc-3', { version, replicas: { count: 0, isCurrent: true, canEvacuate: false } });
  expect(conditions(world, 'Scaled')).toEqual([expect.stringContaining(advice)]);
});

test('one pod that reports voters of another cluster makes the state unknown, and no member dead', () => {
  const failure = {
    kind: 'failed',
    failure: 'unsupported',
    message: 'Leaf nodes vote',
    hasForeignVoters: true,
  } as const;
  const world = listing(natsCluster(4), []).responds('arc-1', failure).settled();
  const unknown = 'Unknown StoreUnsupported: arc-1: Leaf nodes vote.';
  expect(conditions(world, 'Ready', 'MembersInSync')).toEqual([unknown, unknown]);
});

describe('a store whose setup allows no removal', () => {
  const unsupported = 'Removals are not supported with JWT accounts.';
  const inMode = (mode: 'Observe' | 'Automatic', replicas = 5) =>
    natsCluster(replicas).responds('arc-1', { unsupported }).spec({ removal: { mode } });

  test('is Ready in Observe mode, and says so', () =>
    expect(conditions(inMode('Observe'), 'Ready', 'Stalled')).toEqual([
      expect.stringMatching(/^True Healthy: .* JWT accounts\.$/),
      undefined,
    ]));

  test('is Ready in Observe mode if it has no endpoint for removals', () => {
    const world = natsCluster(5)
      .facts({ mayRemove: 'unsupported' })
      .spec({ removal: { mode: 'Observe' } });
    expect(conditions(world, 'Ready', 'Stalled')).toEqual([expect.stringMatching(/^True Healthy/), undefined]);
  });

  test('is Ready in Observe mode although it rejects the password', () =>
    expect(conditions(inMode('Observe').facts({ mayRemove: 'forbidden' }), 'Ready')).toEqual([
      expect.stringMatching(/^True Healthy/),
    ]));

  test('is stalled in Automatic mode', () =>
    expect(conditions(inMode('Automatic'), 'Ready')).toEqual([`False StoreUnsupported: ${unsupported}`]));

  test('keeps a dead member in Observe mode, and needs a user then', () =>
    expect(conditions(listing(inMode('Observe', 4), []).settled(), 'Stalled')).toEqual([
      `True StoreUnsupported: ${unsupported}`,
    ]));
});
