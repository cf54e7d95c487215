import { describe, expect, test } from '@jest/globals';

import { dataSafe } from '../../../src/membership/checks/data-checks.ts';
import { dataPolicyOf } from '../../../src/membership/data/policies.ts';
import { newMemory } from '../../../src/membership/state/memory.ts';
import { memberTargets } from '../../../src/membership/state/target.ts';
import { cluster, scaledDown } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { explained } from '../explained.ts';
import { accepted, departureOf, holding, placed, sharded } from '../sharded.ts';
import { removed, settled } from './row.ts';

const blocked = 'Blocked DataAtRisk';
const reassigning = (world: Cluster) => sharded(world, '2.0', '2.0', '2.0');
const withShards = (world = settled(4)) =>
  holding(sharded(world, '2.0', '2.0', '2.0', '2.0'), { 'arc-4': 2, 'old-0': 1, Old_Node: 1 });
const messageOf = (world: Cluster, id = 'arc-4') =>
  world.reconcile().status.members?.find((row) => row.id === id)?.message;

function restartOperator(world: Cluster, uid = 'cluster-uid'): Cluster {
  world.after(1000).memory = newMemory(uid, 0, 0);
  return world;
}

describe('accepted data loss', () => {
  test('survives an operator restart', () =>
    expect(restartOperator(accepted(withShards())).settled().verdictOn('arc-4')).toBe(removed));

  test('tolerates spaces around the pasted ID', () => {
    const world = withShards();
    expect(world.spec({ removal: { acceptDataLoss: [` ${departureOf(world)}\n`] } }).verdictOn('arc-4')).toBe(removed);
  });

  test('is void after the pod returned and left again', () => {
    const world = accepted(withShards()).scale('arc', 5);
    expect(departureOf(world)).toBeUndefined();
    expect(world.after(1000).scale('arc', 4).settled().verdictOn('arc-4')).toBe(blocked);
  });

  test('is void if that happened while no operator ran', () => {
    const world = restartOperator(accepted(withShards()).scale('arc', 5).scale('arc', 4));
    expect(world.settled().verdictOn('arc-4')).toBe(blocked);
    expect(messageOf(world)).toContain('The entry for arc-4 in spec.removal.acceptDataLoss does not match');
    expect(accepted(world).verdictOn('arc-4')).toBe(removed);
  });

  test('is void after a pod of that name was created by hand', () => {
    const world = accepted(withShards()).pod('arc-4');
    world.reconcile();
    expect(world.after(1000).pod('arc-4', 'absent').settled().verdictOn('arc-4')).toBe(blocked);
  });

  test('is void after the RaftCluster was recreated, even with its old status restored', () => {
    const world = accepted(withShards());
    world.uid = 'recreated';
    expect(restartOperator(world, 'recreated').settled().verdictOn('arc-4')).toBe(blocked);
  });

  test.each(['old-0', 'Old_Node'])('of %s, which has no StatefulSet, ends with the operator process', (id) => {
    const gone = () => {
      const world = cluster().set('arc').voters(3).member(id);
      return accepted(withShards(world.spec({ decommission: [id] })).settled(), id);
    };
    expect(gone().verdictOn(id)).toBe(removed);
    const world = restartOperator(gone()).settled();
    expect(world.verdictOn(id)).toBe(blocked);
    expect(messageOf(world, id)).not.toContain('kubectl scale');
  });

  test('is not offered for a member whose pod exists', () => {
    const world = withShards(settled(5));
    const context = world.context();
    const messages = memberTargets(context).map((target) => explained(dataSafe(target, context)?.message, world));
    expect(messages.at(-1)).toMatch(/^Removing arc-4 could destroy data/);
    expect(messages.at(-1)).not.toContain('acceptDataLoss');
  });

  test('has no ID in stores that keep all data in the Raft log', () => expect(departureOf(settled())).toBeUndefined());
});

describe('a member whose data is at risk', () => {
  test('has a message with the risk, then the safe way, then the way to accept the loss', () => {
    const world = withShards();
    expect(messageOf(world)).toBe(
      'Removing arc-4 could destroy data: version 2.0 reassigns a removed member’s shards without copying them. ' +
        'arc-4 holds 2 shards. To keep the data, bring the pod back with its PVC and move its replicas before scaling ' +
        'down again (kubectl scale statefulset/arc -n db --replicas=5). To accept the loss instead: kubectl patch raft ' +
        `arc -n db --field-manager=raft-manual --type=merge -p '{"spec":{"removal":{"acceptDataLoss":["${departureOf(world)}"]}}}'`,
    );
    expect(departureOf(world)).toMatch(/^arc-4:[0-9a-f]{16}$/);
  });

  test('says why placement is unknown', () =>
    expect(messageOf(placed(withShards(), { kind: 'unknown', cause: 'no key' }))).toContain('is unknown: no key.'));

  test('below the first ordinal gets no advice to raise the replicas', () => {
    const world = cluster().set('arc', { start: 1, replicas: 3, protectedOrdinals: [] }).voters(4).leader('arc-1');
    sharded(world, undefined, '2.0', '2.0', '2.0').settled();
    expect(messageOf(world, 'arc-0')).toMatch(/before scaling down again\. To accept/);
  });

  test('stalls the RaftCluster, also in Observe mode', () => {
    const { conditions = [] } = withShards()
      .spec({ removal: { mode: 'Observe' } })
      .reconcile().status;
    const states = conditions.map(({ type, status, reason }) => `${type} ${status} ${reason}`);
    expect(states).toEqual(expect.arrayContaining(['Stalled True DataAtRisk', 'RemovalBlocked True DataAtRisk']));
    expect(states.join()).toMatch(/Ready False/);
    expect(states.join()).not.toMatch(/Reconciling/);
  });
});

const atRest = () => cluster().set('arc').voters(3);

test.each([
  ['a pod is gone', true, () => reassigning(scaledDown())],
  ['a member is decommissioned', true, () => reassigning(atRest().spec({ decommission: ['Old_Node'] }))],
  ['spec.replicas is lower', true, () => reassigning(atRest().spec({ replicas: 2 }))],
  ['spec.replicas is reached', false, () => reassigning(atRest().spec({ replicas: 3 }))],
  ['nothing changes', false, () => reassigning(atRest())],
  ['the version leaves shards alone', false, () => sharded(scaledDown(), '1.0', '1.0', '1.0')],
])('when %s, placement is read: %s', (_, expected, given) => {
  const context = given().context();
  expect(dataPolicyOf(context).needsShards(context)).toBe(expected);
});

describe('unpublished files', () => {
  function withFiles(mayHoldUnpublished?: ReadonlySet<string>, world = settled(4)) {
    world.responds('arc-0', mayHoldUnpublished ? { mayHoldUnpublished } : {});
    const data = { kind: 'files' } as const;
    world.environment = { ...world.environment, traits: { ...world.environment.traits, data } };
    return world;
  }

  function removal(mayHoldUnpublished?: ReadonlySet<string>) {
    const world = withFiles(mayHoldUnpublished);
    world.send();
    return world.after(100).notMember('arc-4').reconcile().status.removals?.[0];
  }

  test('do not block the removal, whose record grants them no time', () =>
    expect(removal(new Set(['arc-4']))).toMatchObject({ result: 'Removed', dataExpiresAt: '2027-01-31T12:01:00Z' }));

  test.each([
    ['during the removal delay', () => cluster().set('arc', { replicas: 4 }).voters(5)],
    [
      'in Observe mode',
      () =>
        settled(4)
          .spec({ removal: { mode: 'Observe' } })
          .settled(),
    ],
  ])('are named before the removal, %s', (_, given) => {
    const world = withFiles(new Set(['arc-1', 'arc-4']), given());
    expect(messageOf(world)).toMatch(/arc-4 may hold unpublished files, which the store may delete as soon as/);
    expect(messageOf(world, 'arc-1') ?? '').not.toContain('unpublished');
    expect(messageOf(withFiles(undefined, given()))).not.toContain('unpublished');
  });

  test.each([[undefined], [new Set(['arc-1'])]])('of other members give it none: %p', (members) => {
    expect(removal(members)).toMatchObject({ result: 'Removed' });
    expect(removal(members)).not.toHaveProperty('dataExpiresAt');
  });
});
