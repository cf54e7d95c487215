import { readFileSync } from 'node:fs';

import { expect, test } from '@jest/globals';

import { after, all, evictionIn, failure, rolling, stop, updated } from '../guarded.ts';
import type { Change } from '../guarded.ts';

test('the example of the guide is true', () => {
  const [, example] = /```text\n([^`]+)\n```/.exec(readFileSync('docs/guides/disruption-guard.md', 'utf8')) ?? [];
  const guard = after((world) => world.pod('arc-2', updated(2)).hangs('arc-2'));
  expect(evictionIn(guard)).toBeUndefined();
  expect(guard.condition).toContain(example?.replaceAll('\n', ' '));
  guard.world.set('arc', { revision: 'old' });
  expect(evictionIn(guard)).toBe('arc-2 after 0s');
});

test.each<[string, boolean, Change]>([
  ['is Ready but not live', true, (world) => world.hangs('arc-1')],
  ['is not Ready without a quorum', true, (world) => world.leader(undefined).pod('arc-1', { ready: false })],
  ['is healthy', false, () => {}],
  ['is stopped, but updated', false, (world) => stop(world, 'arc-1', updated(1))],
])('if a lower pod %s, a partition is advised: %s', (_, isAdvised, change) => {
  const guard = after(change, { isUnpartitioned: true });
  guard.settle();
  expect(guard.condition?.includes('set a partition')).toBe(isAdvised);
});

test.each<[string, Change]>([
  ['the updated pod is stopped', (world) => stop(world, 'arc-2', updated(2))],
  ['the updated pod hangs', (world) => world.pod('arc-2', updated(2)).hangs('arc-2')],
  ['no pod is updated', (world) => all.map((pod) => world.responds(pod, failure('tls')))],
  ['no pod has been queried', (world) => (world.pod('arc-2', updated(2)).poll = () => [])],
])('a change of TLS is not suspected if %s', (_, change) => {
  const guard = after(change);
  guard.settle();
  expect(guard.condition).toMatch(/^True RolloutWaiting/);
  expect(guard.condition).not.toContain('tls-and-auth.md');
});

test('with OnDelete, the lack of a spare voter is not repeated after the command', () => {
  const guard = rolling(3, { strategy: 'OnDelete' });
  guard.healthy = () => 2;
  guard.settle();
  expect(guard.condition).toMatch(/--outdated`\.$/);
});

test('with OnDelete, a store that can never spare a voter is led to the bypass', () => {
  const guard = rolling(1, { strategy: 'OnDelete' });
  guard.settle();
  expect(guard.condition).toMatch(/use RollingUpdate \(kubectl -n db patch statefulset arc .*"type":"RollingUpdate"/);
  expect(guard.condition).not.toContain('--outdated');
});

test('with OnDelete, a broken pod of two voters is restarted', () => {
  const guard = rolling(2, { strategy: 'OnDelete' });
  guard.world.pod('arc-1', { ready: false, stopped: 'all' }).hangs('arc-1');
  guard.settle();
  expect(guard.condition).toContain('--outdated');
});

test('with OnDelete, pods whose CA was replaced are led to a rolling update', () => {
  const guard = rolling(3, { strategy: 'OnDelete' });
  guard.settle();
  for (const pod of ['arc-0', 'arc-1', 'arc-2'])
    guard.world.responds(pod, { kind: 'failed', failure: 'tls', message: 'unknown CA' });
  guard.settle();
  expect(guard.condition).toMatch(/If the update replaces the CA, .*"RollingUpdate".*Otherwise, run .*--outdated/);
});
