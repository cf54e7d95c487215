import { expect, test } from '@jest/globals';

import type { ReadFailure } from '../../../src/membership/model/evidence.ts';
import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

const fails = (failure: ReadFailure) => (world: Cluster) =>
  world.responds('arc-3', { kind: 'failed', failure, message: '' });

/** Why arc-3, one of four desired voters, is not live. */
const causes: readonly (readonly [why: string, given: (world: Cluster) => Cluster])[] = [
  ['does not respond', (world) => world.hangs('arc-3')],
  ['is unreachable', fails('unreachable')],
  ['fails the TLS handshake', fails('tls')],
  ['rejects the credentials', fails('unauthorized')],
  ['denies read access to the credentials', fails('forbidden')],
  ['does not serve the admin API', fails('unsupported')],
  ['returns an invalid response', fails('invalid')],
  ['reports that it is not clustered', (world) => world.responds('arc-3', { kind: 'notClustered', message: '' })],
  ['has no pod', (world) => world.pod('arc-3', 'absent')],
  ['has a pod that has not started', (world) => withoutResponse(world.pod('arc-3', { ip: null }))],
  ['has no leader', (world) => world.responds('arc-3', { role: 'Candidate', leaderId: null })],
  ['does not respond', (world) => withoutResponse(world)],
];

/** Drops arc-3's response from the poll. */
function withoutResponse(world: Cluster): Cluster {
  const readings = world.readings().filter(({ pod }) => pod !== 'arc-3');
  world.poll = () => readings;
  return world;
}

test.each(causes)('a desired member that is not live is named with the cause: it %s', (why, given) => {
  const { status } = given(cluster().set('arc', { replicas: 4 }).voters(4)).reconcile();
  const message = status.conditions?.find(({ type }) => type === 'QuorumHealthy')?.message;
  expect(message).toBe(
    `3 of 4 voters are live (quorum: 3). arc-0 is the leader. Not live: arc-3 ${why} (since 2027-01-31T12:00:00Z).`,
  );
  expect(status.members?.find(({ id }) => id === 'arc-3')).toMatchObject({
    live: false,
    message: expect.stringContaining(`Pod is desired by StatefulSet arc (ordinals 0 to 3). The member ${why}.`),
  });
});

test('a member whose pod responds under another ID is reported with that ID', () => {
  const { status } = cluster()
    .set('arc', { replicas: 4 })
    .voters(4)
    .responds('arc-3', { memberId: 'arc-9' })
    .reconcile();
  const message = status.conditions?.find(({ type }) => type === 'QuorumHealthy')?.message;
  expect(message).toContain('Not live: arc-3 has a pod that reports the ID arc-9 (since ');
});

test('a member that belongs to no pod is named too', () => {
  const { status } = cluster().set('arc').voters(3).member('Other:0').reconcile();
  const message = status.conditions?.find(({ type }) => type === 'QuorumHealthy')?.message;
  expect(message).toContain('Not live: Other:0 has no pod that the operator can query.');
});

test('no member is listed as not live without a leader', () => {
  const { status } = cluster().set('arc').voters(3).leader(undefined).reconcile();
  expect(status.members?.map(({ message }) => message)).toEqual(
    Array(3).fill('Pod is desired by StatefulSet arc (ordinals 0 to 2).'),
  );
});
