import { expect, test } from '@jest/globals';

import type { PodFacts } from '../../../src/membership/model/observation.ts';
import { cluster, scaledDown } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { verifiedBy } from '../proof.ts';

const pods = ['arc-0', 'arc-1', 'arc-2'];
const three = () => cluster().set('arc', { replicas: 3 }).voters(3);
const ready = (world: Cluster) => world.reconcile().status.conditions?.find(({ type }) => type === 'Ready');

function unready(world: Cluster, names = pods, facts: Partial<PodFacts> = {}): Cluster {
  for (const name of names) world.pod(name, { ready: false, readyDueAt: world.now().wall, ...facts });
  return world;
}

test('a store with quorum and no Ready pod is not Ready after 30 s, and says what to look at', () => {
  const world = unready(three().spec({ admin: { pollInterval: '5m' } }));
  expect(world.reconcile().requeueAt - world.now().monotonic).toBe(30_000);
  expect(ready(world.after(29_000))?.reason).toBe('Healthy');
  expect(ready(world.after(2000))).toMatchObject({ status: 'False', reason: 'NoPodReady' });
  expect(world.status.findings).toMatchObject([
    {
      source: 'Serving',
      cause: 'NoPodReady',
      steps: [
        { kind: 'DescribePod', pods: ['arc-0'] },
        { kind: 'EditPodTemplate', statefulSet: 'arc' },
      ],
    },
  ]);
  expect(world.status.conditions?.map(({ type }) => type)).not.toContain('Stalled');
  expect(ready(world.pod('arc-2', { ready: true }))?.reason).toBe('Healthy');
});

test.each<[string, (world: Cluster) => Cluster, string]>([
  ['only the leader is Ready', (world) => world.pod('arc-0', { ready: true }), 'Healthy'],
  ['only a follower is Ready', (world) => world.pod('arc-1', { ready: true }), 'Healthy'],
  ['a probe has yet to run', (world) => unready(world, ['arc-1'], { readyDueAt: Infinity }), 'Healthy'],
  [
    'the Ready pod was just replaced',
    (world) => world.pod('arc-1', { ready: false, createdAt: world.now().wall }),
    'Healthy',
  ],
  ['a pod has no times', (world) => world.pod('arc-1', { ready: false }), 'NoPodReady'],
  ['a pod is missing', (world) => world.pod('arc-1', 'absent'), 'NoPodReady'],
  ['a voter is outside Kubernetes', (world) => world.member('elsewhere'), 'NoPodReady'],
  [
    'only a StatefulSet without voters has a Ready pod',
    (world) => world.set('reader', { replicas: 1 }).member('reader-0', 'Nonvoter').pod('reader-0', { ready: true }),
    'NoPodReady',
  ],
])('Ready has the right reason if %s', (_, change, reason) => {
  expect(ready(change(unready(three()).after(60_000)))?.reason).toBe(reason);
});

test('probes get 30 s to notice that quorum is back', () => {
  const world = unready(three()).pod('arc-1', 'absent').pod('arc-2', 'absent');
  world.reconcile();
  unready(world.after(600_000), ['arc-1', 'arc-2'], { readyDueAt: 0 });
  expect(ready(world)?.reason).toBe('Healthy');
  expect(ready(world.after(31_000))?.reason).toBe('NoPodReady');
});

test('the restart of a pod does not end the report', () => {
  const world = unready(three()).after(60_000);
  world.reconcile();
  expect(ready(unready(world, ['arc-1']))?.reason).toBe('NoPodReady');
});

test('a dead voter is still removed', () => {
  const world = unready(scaledDown()).settled();
  expect(world.verdictOn('arc-4')).toMatch(/to be removed$/);
  expect(ready(world)?.reason).toBe('NoPodReady');
});

test('an alarm is the only cause of the probes that it fails', () => {
  const world = unready(verifiedBy('quorumRead', three)).after(60_000);
  expect(ready(world)?.message).toContain('password');
  world.responds('arc-0', { alarms: [{ name: 'NOSPACE', members: [] }] });
  expect(world.reconcile().status.findings?.map(({ cause }) => cause)).toEqual(['StoreAlarm']);
});
