import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { RemovalResponse } from '../../../src/membership/model/evidence.ts';
import { classifyRemoval } from '../../../src/stores/rqlite/driver.ts';
import { nodeOf } from '../node-with-user.ts';
import { httpResponse } from '../scripted-http.ts';
import { own } from './own.ts';
import { recordings } from './recordings.ts';

const node = nodeOf();

/** Every recorded removal by name prefix, with the outcome that matches what rqlite did. */
const recorded: readonly [string, RemovalResponse['kind']][] = [
  ['04-remove-unknown-id-and-bad-input, unknownIdViaFollowerRedirect', 'notLeader'],
  ['04-remove-unknown-id-and-bad-input, unknownId', 'removed'],
  ['04-remove-unknown-id-and-bad-input, idWith', 'removed'],
  ['04-remove-unknown-id-and-bad-input, raftAddressAsId', 'removed'],
  ['04-remove-unknown-id-and-bad-input, emptyId', 'removed'],
  ['04-remove-unknown-id-and-bad-input, otherPathWithThatPrefix', 'removed'],
  ['04-remove-unknown-id-and-bad-input', 'rejected'],
  ['06-remove-dead-via-follower', 'removed'],
  ['07-remove-already-removed', 'removed'],
  ['08-removed-restarts-old-data-no-discovery', 'removed'],
  ['08b-removed-restarts-much-later, removal', 'removed'],
  ['08b-removed-restarts-much-later, removeViaRemoved', 'notLeader'],
  ['10-remove-dead-via-leader', 'removed'],
  ['12-remove-live-follower-healthy', 'removed'],
  ['12b-remove-live-follower-remove-shutdown', 'removed'],
  ['13-remove-leader-via-itself', 'removed'],
  ['14-remove-leader-via-follower', 'removed'],
  ['15-remove-live-follower-of-2', 'removed'],
  ['16-remove-last-member', 'rejected'],
  ['17-forwarding-after-idle, first', 'removed'],
  ['17-forwarding-after-idle, after36sIdle 0', 'unknown'],
  ['17-forwarding-after-idle, after33sIdleAgain 0', 'unknown'],
  ['17-forwarding-after-idle', 'removed'],
  ['18-identity-and-address', 'removed'],
  ['20-remove-live-while-one-of-3-dead, response', 'unknown'],
  ['20-remove-live-while-one-of-3-dead, thenRemoveDead', 'notLeader'],
  ['21-no-quorum-follower-after-3s', 'notLeader'],
  ['21-no-quorum-follower-at-once', 'unknown'],
  ['21-no-quorum-leader-after-3s', 'notLeader'],
  ['21-no-quorum-leader-at-once', 'unknown'],
  ['22b-no-quorum-asked-leader-stays-away', 'unknown'],
  ['30-auth, operator DELETE /remove {}', 'rejected'],
  ['30-auth, admin DELETE /remove {}', 'rejected'],
  ['30-auth, operator', 'removed'],
  ['30-auth, admin', 'removed'],
  ['30-auth, removeDeadAsOperator', 'removed'],
  ['30-auth', 'unauthorized'],
  ['31-https, trusted DELETE unknown via follower, redirect', 'notLeader'],
  ['31-https', 'removed'],
  ['32-mutual-tls', 'removed'],
  ['40-frozen-follower', 'removed'],
  ['41-frozen-leader, answerOfFollower', 'unknown'],
  ['41-frozen-leader, answerOfFrozenLeaderAskedDirectly', 'notLeader'],
  ['44-scale-down-without-leave', 'removed'],
  ['45-read-only-nodes', 'removed'],
  ['48-answers-while-starting, answers 11', 'removed'],
  ['48-answers-while-starting', 'notLeader'],
  ['49-follower-after-its-leader-died', 'notLeader'],
];
const removals = recordings.filter(({ method, path }) => method === 'DELETE' && path.startsWith('/remove'));

describe('rqlite’s recorded responses', () => {
  test.each(removals.map((each) => [each.name, each] as const))('%s', (name, { response }) => {
    const kind = recorded.find(([start]) => name.startsWith(start))?.[1];
    expect(classifyRemoval(response, node)).toMatchObject({ kind });
  });

  test('each expectation belongs to a recording', () => {
    const used = new Set(removals.map(({ name }) => recorded.findIndex(([start]) => name.startsWith(start))));
    expect(recorded.filter((_, index) => !used.has(index))).toEqual([]);
  });
});

describe('similar responses are an unknown outcome', () => {
  test.each([
    ['an empty success from another server', httpResponse(200, '')],
    ['a success with a page', own(200, '<html>login</html>')],
    ['a redirect of a proxy', httpResponse(301, '')],
    ['a 400 of a proxy', httpResponse(400, '')],
    ['a 401 of a proxy', httpResponse(401, '')],
    ['a 404 of a proxy', httpResponse(404, '')],
    ['the same message from a proxy', httpResponse(503, 'leader not found\n')],
    ['the message inside longer text', own(500, 'leader address: leader not found\n')],
    ['a removal that could not be forwarded', own(500, 'not leader\n')],
    ['a transfer of leadership', own(500, 'leadership transfer in progress\n')],
    ['an empty 204', own(204)],
    ['another redirect', own(307)],
  ])('%s', (_, response) => expect(classifyRemoval(response, node)).toMatchObject({ kind: 'unknown' }));
});

test.each([404, 405])('%d means that removal is unsupported', (status) =>
  expect(classifyRemoval(own(status), node)).toEqual({ kind: 'unsupported' }),
);

test('a response without rqlite’s header never counts as a removal', async () => {
  const body = fc.oneof(fc.uint8Array(), fc.string(), fc.json(), fc.jsonValue());
  await fc.assert(
    fc.property(fc.integer({ min: 100, max: 599 }), body, (status, each) => {
      expect(classifyRemoval(httpResponse(status, each), node).kind).toBe('unknown');
    }),
    { numRuns: 1_000, seed: 1 },
  );
});

test('an arbitrary body makes both a 200 and a server error an unknown outcome', async () => {
  const body = fc.oneof(fc.uint8Array({ minLength: 1 }), fc.string({ minLength: 1 }), fc.json());
  await fc.assert(
    fc.property(fc.constantFrom(200, 500, 503), body, (status, each) => {
      expect(classifyRemoval(own(status, each), node).kind).toBe('unknown');
    }),
    { numRuns: 1_000, seed: 1 },
  );
});
