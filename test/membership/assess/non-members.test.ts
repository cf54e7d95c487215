import { expect, test } from '@jest/globals';

import type { PodFacts } from '../../../src/membership/model/observation.ts';
import { provisionalStatus } from '../../../src/membership/status/provisional.ts';
import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

const pending = { ip: null };
const { wall } = cluster().now();

/** Three voters, scaled to seven pods. */
function grown(pod: Partial<PodFacts> | 'absent' = pending): Cluster {
  const world = cluster().set('arc', { replicas: 7, statusReplicas: 7 }).voters(3);
  for (const ordinal of [3, 4, 5, 6]) world.pod(`arc-${ordinal}`, pod).hangs(`arc-${ordinal}`);
  return world;
}

const limitOf = (world: Cluster) => world.reconcile().status.statefulSets?.[0]?.minSafeReplicas;

test.each([
  ['were not created', 3, 'absent'],
  ['are Pending', 3, pending],
  ['cannot start their containers', 3, { stopped: 'all' }],
  ['have a sidecar that crash-loops', 3, { failing: { name: 'proxy', role: 'sidecar', state: 'looping' } }],
  ['are crash-looping', 3, { crashLooping: true }],
  ['have not joined within 30 s', 3, { startedAt: wall - 30_000 }],
  ['have just started', 7, { startedAt: wall - 29_000 }],
  ['run since an unknown time', 7, {}],
] as const)('after 3→7 with pods that %s, minSafeReplicas is %d', (_, limit, pod) =>
  expect(limitOf(grown(pod))).toBe(limit),
);

test.each<[string, number, (world: Cluster) => Cluster]>([
  ['a voter is down', 3, (world) => world.hangs('arc-2')],
  ['the StatefulSet is shrinking', 3, (world) => world.scale('arc', 6)],
  ['one of them is a member', 5, (world) => world.member('arc-4', 'Voter')],
  ['a member matches no pod', 7, (world) => world.member('elsewhere', 'Voter')],
  ['a pod reports another ID', 7, (world) => world.responds('arc-2', { name: 'arc-9' })],
  ['no leader is verified', 7, (world) => world.hangs('arc-0', 'arc-1')],
])('with four Pending pods, if %s, minSafeReplicas is %d', (_, limit, change) =>
  expect(limitOf(change(grown()))).toBe(limit),
);

test('a pod that the deletion guard still lists counts as a member', () => {
  const world = grown();
  world.status = { deletionGuard: { persistentVolumeClaims: [], pods: ['arc-5'] } };
  expect(limitOf(world)).toBe(6);
});

test('the limit stays between polls, and rises when a pod starts', () => {
  const world = grown();
  world.reconcile();
  const raised = () => provisionalStatus(world.observe(), world.settings(), new Set(), world.now());
  expect(raised()).toBeUndefined();
  world.pod('arc-4', { startedAt: wall });
  expect(raised()?.statefulSets).toMatchObject([{ minSafeReplicas: 5 }]);
});

test('planned scaling drops Pending pods', () => expect(grown().spec({ replicas: 3 }).reconcile().step?.to).toBe(6));

test('beside a single voter the user decides, with a command that the guard admits', () => {
  const world = cluster().set('arc', { replicas: 2, statusReplicas: 2 }).voters(1).pod('arc-1', pending);
  const { step, status } = world.spec({ replicas: 1, scaleDownGuard: 'Enforce' }).reconcile();
  expect([step, limitOf(world)]).toEqual([undefined, 1]);
  expect(JSON.stringify(status.conditions)).toContain('If it cannot add itself, run `kubectl scale');
});
