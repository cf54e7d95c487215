import { expect, test } from '@jest/globals';

import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

const refused = { kind: 'failed', failure: 'unreachable', message: 'cannot connect', isOwnMessage: true } as const;

function refusing(): Cluster {
  const world = cluster().set('arc').voters(3);
  for (const pod of ['arc-0', 'arc-1', 'arc-2']) world.pod(pod, { ready: true }).responds(pod, refused);
  return world;
}

function readyMessage(world: Cluster): string | undefined {
  return world.reconcile().status.conditions?.find(({ type }) => type === 'Ready')?.message;
}

test('names the port field if every pod is Ready and refuses the connection', () =>
  expect(readyMessage(refusing())).toBe(
    'arc-0 (and 2 more): cannot connect. Every pod is Ready, so check that the store listens on spec.admin.port.',
  ));

test.each<[string, (world: Cluster) => Cluster]>([
  ['a pod is not Ready', (world) => world.pod('arc-2', { ready: false })],
  ['a pod hangs', (world) => world.hangs('arc-2')],
  [
    'a pod closes the connection',
    (world) => world.responds('arc-2', { ...refused, fact: { kind: 'ConnectionClosed' } }),
  ],
  [
    'a server responds that it is unavailable',
    (world) => world.responds('arc-2', { kind: 'failed', failure: 'unreachable', message: 'HTTP 503' }),
  ],
])('does not name it if %s', (_, change) => expect(readyMessage(change(refusing()))).not.toContain('spec.admin.port'));
