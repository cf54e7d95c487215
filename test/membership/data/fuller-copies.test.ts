import { describe, expect, test } from '@jest/globals';

import { hasShortCopy, podsOf, refuseDiffering } from '../../../src/membership/data/fuller-copies.ts';
import { groupStopRisks } from '../../../src/membership/data/group-stop-risks.ts';
import type { CopyDifference } from '../../../src/membership/model/copies.ts';
import type { ReplicaGroup } from '../../../src/membership/model/evidence.ts';
import type { PodFacts } from '../../../src/membership/model/observation.ts';
import type { Cluster } from '../cluster.ts';
import { guarded } from '../plan/disruption/guarded.ts';
import { difference, listing, natsCluster, reports, stream } from '../replicated.ts';

const log = stream('LOG', [0, 1, 4], { copies: ['arc-0', 'arc-1', 'arc-4'] });
const short = difference('LOG', [0], [1, 4]);
const consumed = difference('LOG', [0, 1], [4], 'consumed');
const unconfirmed = difference('LOG', [0], [4], 'unconfirmed');
const having = (found: CopyDifference, group: ReplicaGroup = log) =>
  listing(natsCluster(5), [group, stream('OTHER', [2])], { differences: [found] });

function risks(world: Cluster, name: string, isVolatile = false): string {
  const all = groupStopRisks({ name } as PodFacts, isVolatile, world.context());
  return all.map(({ isLasting, message }) => `${isLasting ? 'lasting' : 'wait'}: ${message}`).join(' ');
}

describe('stopping a pod', () => {
  const lasting = /^lasting: Pod arc-4 has messages that arc-0.* lacks.*: LOG\.$/;

  test.each<[string, Cluster, string, boolean, RegExp]>([
    ['with a fuller copy on a PVC', having(short), 'arc-4', false, lasting],
    ['with a fuller copy and no PVC', having(short), 'arc-4', true, lasting],
    ['with the short copy', having(short), 'arc-0', true, /^$/],
    ['without a copy', having(short), 'arc-2', false, /^$/],
    ['that keeps consumed messages on a PVC', having(consumed), 'arc-4', false, /^$/],
    ['that keeps them without one', having(consumed), 'arc-4', true, lasting],
    ['that keeps them in memory', having(consumed, { ...log, isInMemory: true }), 'arc-4', false, lasting],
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

test('a member without a pod keeps its name', () =>
  expect(podsOf(['other', 'arc-1', 'arc-1'], natsCluster(5).member('other').context())).toEqual(['arc-1', 'other']));
