import { expect, test } from '@jest/globals';

import { dataPolicyOf } from '../../../src/membership/data/policies.ts';
import { cluster } from '../cluster.ts';
import { holding, sharded } from '../sharded.ts';

function scaling(replicas: number, version: string, shards?: Readonly<Record<string, number>>) {
  const world = cluster().set('arc', { replicas: 5, statusReplicas: 5 }).voters(5).spec({ replicas });
  sharded(world, ...Array<string>(5).fill(version));
  const { step, status } = (shards ? holding(world, shards) : world).reconcile();
  return { to: step?.to, stalled: status.conditions?.find(({ type }) => type === 'Stalled') };
}

test.each([
  ['the last member holds a shard', '2.0', { 'arc-4': 1 }, 'arc-4 holds 1 shard. Move its replicas'],
  ['placement is unknown', '2.0', undefined, 'placement is unknown'],
  ['it would strand a shard that a removal keeps', '1.0', { 'arc-4': 2 }, 'unavailable. arc-4 holds 2 shards'],
  ['such a version does not report placement', '1.0', undefined, 'placement is unknown'],
  ['the version is unknown', '3.0', {}, 'version 3.0'],
])('no step down starts while %s', (_, version, shards, message) =>
  expect(scaling(3, version, shards)).toMatchObject({
    to: undefined,
    stalled: { reason: 'ScalingBlocked', message: expect.stringContaining(message) },
  }),
);

test('a member without shards is scaled away', () => expect(scaling(3, '2.0', { 'arc-3': 1 }).to).toBe(4));

test('a version that leaves data alone scales an empty member away', () => expect(scaling(3, '1.0', {}).to).toBe(4));

test('every version scales up', () => expect(scaling(6, '2.0').to).toBe(6));

const fivePods = (deletesClaims = false) =>
  sharded(
    cluster().set('arc', { replicas: 5, statusReplicas: 5, deletesClaims }).voters(5),
    ...Array<string>(5).fill('1.0'),
  );
const enforced = { scaleDownGuard: 'Enforce' } as const;
const volumes = { deletionGuard: { volumes: true } };

test.each([
  ['no guard', {}, true, 3],
  ['Enforce', enforced, false, 4],
  ['Warn', { scaleDownGuard: 'Warn' }, false, 4],
  ['the deletion guard and retained PVCs', volumes, false, 3],
  ['the deletion guard and whenScaled: Delete', volumes, true, 4],
] as const)('shards are read and limit minSafeReplicas only for a policy: %s', (_, spec, deletesPvcs, limit) => {
  const world = holding(fivePods(deletesPvcs).spec(spec), { 'arc-3': 1, 'arc-4': 0 });
  expect(dataPolicyOf(world.context()).needsShards(world.context())).toBe(limit === 4);
  expect(world.reconcile().status.statefulSets).toMatchObject([{ minSafeReplicas: limit }]);
});

test('every member counts for the guard while placement is unknown', () =>
  expect(fivePods().spec(enforced).reconcile().status.statefulSets).toMatchObject([
    { minSafeReplicas: 5, minSafeCause: expect.stringMatching(/^Pod arc-4 may hold shards.* is unknown/) },
  ]));

test('a pod keeps its shards after its member has left', () => {
  const world = holding(fivePods().spec(enforced), { 'arc-4': 1 }).notMember('arc-4').pod('arc-4', 'absent');
  expect(world.reconcile().status.statefulSets).toMatchObject([{ minSafeReplicas: 5 }]);
});

test('under the guard, a blocked step names the override, and starts once the lower limit is stored', () => {
  const world = holding(fivePods().spec({ ...enforced, replicas: 4 }), { 'arc-4': 1 });
  expect(JSON.stringify(world.reconcile().status.conditions)).toContain('set spec.scaleDownGuard to Warn, scale');
  expect(holding(world, {}).reconcile().step).toBeUndefined();
  expect(world.after(100).reconcile().step?.to).toBe(4);
});
