import { describe, expect, test } from '@jest/globals';

import {
  hasShortCopy,
  podsOf,
  refuseDiffering,
  uncomparedGroupsOf,
} from '../../../src/membership/data/fuller-copies.ts';
import { groupStopRisks } from '../../../src/membership/data/group-stop-risks.ts';
import type { CopyDifference, UncomparedGroup } from '../../../src/membership/model/copies.ts';
import type { ReplicaGroup } from '../../../src/membership/model/evidence.ts';
import type { PodFacts } from '../../../src/membership/model/observation.ts';
import type { Cluster } from '../cluster.ts';
import { guarded } from '../plan/disruption/guarded.ts';
import { difference, listing, natsCluster, reports, stream } from '../replicated.ts';

const log = stream('LOG', [0, 1, 4], { copies: ['arc-0', 'arc-1', 'arc-4'] });
const short = difference('LOG', [0], [1, 4]);
const consumed = { group: 'LOG', why: 'consumed', lastHolders: ['arc-4'] } as const;
const unconfirmed = { group: 'LOG', why: 'unconfirmed' } as const;
const busy = { group: 'LOG', why: 'busy' } as const;
const having = (found: CopyDifference | UncomparedGroup, group: ReplicaGroup = log, world = natsCluster(5)) =>
  listing(world, [group, stream('OTHER', [2])], 'why' in found ? { uncompared: [found] } : { differences: [found] });

/** An earlier poll has found a short copy. */
function afterShort(): Cluster {
  const world = having(short);
  world.reconcile();
  return world;
}

function risks(world: Cluster, name: string, isVolatile = false): string {
  const all = groupStopRisks({ name } as PodFacts, isVolatile, world.context());
  return all.map(({ isLasting, message }) => `${isLasting ? 'lasting' : 'wait'}: ${message}`).join(' ');
}

describe('stopping a pod', () => {
  const lasting = /^lasting: Pod arc-4 has messages that arc-0.* lacks.*: LOG\.$/;
  const lastHolder = /^lasting: Pod arc-4 .* unknown whether they were consumed.*: LOG\.$/;

  test.each<[string, Cluster, string, boolean, RegExp]>([
    ['with a fuller copy on a PVC', having(short), 'arc-4', false, lasting],
    ['with a fuller copy and no PVC', having(short), 'arc-4', true, lasting],
    ['with the short copy', having(short), 'arc-0', true, /^$/],
    ['without a copy', having(short), 'arc-2', false, /^$/],
    ['that keeps consumed messages on a PVC', having(consumed), 'arc-4', false, /^$/],
    ['that keeps them without one', having(consumed), 'arc-4', true, lastHolder],
    ['that keeps them in memory', having(consumed, { ...log, isInMemory: true }), 'arc-4', false, lastHolder],
    ['that keeps them beside another', having({ ...consumed, lastHolders: [] }), 'arc-4', true, /^$/],
    ['with a copy that is too busy to compare', having(busy), 'arc-4', true, /^$/],
    ['with a fuller copy that has become too busy', having(busy, log, afterShort()), 'arc-4', false, lasting],
    ['with a fuller copy that has become equal', listing(afterShort(), [log]), 'arc-4', false, /^$/],
    [
      'with a fuller copy, while the short one is unread',
      listing(afterShort(), [log], { silent: [0] }),
      'arc-4',
      false,
      lasting,
    ],
    ['whose copy may be fuller', having(unconfirmed), 'arc-4', true, /^wait: .*compare the copies of LOG/],
    [
      'beside a current one that has not listed its copy',
      listing(natsCluster(5), [log], { silent: [0] }),
      'arc-4',
      false,
      /^wait: .*compare the copies on arc-0/,
    ],
    [
      'beside one that is behind, for which other checks wait',
      reports(listing(natsCluster(5), [log], { silent: [0] }), 0, { isCurrent: false }),
      'arc-4',
      false,
      /^$/,
    ],
  ])('%s', (_, world, pod, isVolatile, expected) => expect(risks(world, pod, isVolatile)).toMatch(expected));

  test('a hold names no pod to repair unless its copy is shown to be wrong', () => {
    const guard = guarded(5, { rollouts: true }, natsCluster(5));
    const differences = [difference('LOG', [0, 1], [4])];
    listing(guard.world.set('arc', { revision: 'new', rolling: 1 }), [log], { differences });
    expect(guard.settle()).toBeUndefined();
    expect(guard.condition).toMatch(/arc-4 has messages that .* Find out which copy is right/);
  });

  test('a guarded rollout stops before a fuller copy, and continues once the copies agree', () => {
    const guard = guarded(5, { rollouts: true }, natsCluster(5));
    listing(guard.world.set('arc', { revision: 'new', rolling: 1 }), [log], { differences: [short] });
    expect(guard.settle()).toBeUndefined();
    expect(guard.condition).toMatch(/arc-4 has messages that arc-0 lacks.*Repair the copy on arc-0 first/);
    listing(guard.world, [log]);
    expect(guard.settle()).toMatchObject({ kind: 'EvictPod', pod: 'arc-4' });
  });
});

test.each<[string, Cluster, string, string | undefined]>([
  ['a fuller copy', having(short), 'arc-4', 'Blocked'],
  ['the short copy, which may lead', having(short), 'arc-0', 'Blocked'],
  ['a copy that differed, and is too busy to compare now', having(busy, log, afterShort()), 'arc-4', 'Blocked'],
  ['a short copy that is dead, and cannot lead', having(busy, log, afterShort().hangs('arc-0')), 'arc-0', undefined],
  ['a copy that is too busy to compare', having(busy), 'arc-4', undefined],
  ['a copy that keeps consumed messages', having(consumed), 'arc-4', 'Waiting'],
  ['a copy beside that one', having(consumed), 'arc-0', undefined],
  ['a copy that may differ', having(unconfirmed), 'arc-0', 'Waiting'],
  ['a stream beside one that differs', having({ ...short, group: 'OTHER' }), 'arc-4', undefined],
  ['a stream whose placement is unknown, which another check refuses', natsCluster(5), 'arc-4', undefined],
])('the move of %s', (_, world, id, verdict) =>
  expect(refuseDiffering(id, [log], world.context())?.verdict).toBe(verdict),
);

test('only a certain difference makes a copy short', () => {
  const isShort = (world: Cluster, id: string) => hasShortCopy(id, world.context());
  expect([isShort(having(short), 'arc-0'), isShort(having(short), 'arc-1')]).toEqual([true, false]);
  expect([isShort(having(consumed), 'arc-0'), isShort(natsCluster(5), 'arc-0')]).toEqual([false, false]);
});

test('the groups that could not be compared are known for each member', () => {
  const groups = (world: Cluster, id: string) => uncomparedGroupsOf(id, world.context());
  expect([groups(having(busy), 'arc-0'), groups(having(consumed), 'arc-1')]).toEqual([['LOG'], ['LOG']]);
  expect([groups(having(busy), 'arc-2'), groups(natsCluster(5), 'arc-0')]).toEqual([[], []]);
});

test('a member without a pod keeps its name', () =>
  expect(podsOf(['other', 'arc-1', 'arc-1'], natsCluster(5).member('other').context())).toEqual(['arc-1', 'other']));
