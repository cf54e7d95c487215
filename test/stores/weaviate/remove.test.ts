import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { RemovalResponse } from '../../../src/membership/model/evidence.ts';
import { cannotRemoveMessages } from '../../../src/membership/checks/store-checks.ts';
import { HttpError } from '../../../src/ports/http.ts';
import { classifyRemoval, createWeaviateDriver } from '../../../src/stores/weaviate/driver.ts';
import { nodeOf, session } from '../node-with-user.ts';
import { httpResponse } from '../scripted-http.ts';
import { recordingOf, recordings } from './recordings.ts';

const driver = createWeaviateDriver();
const node = nodeOf();
const path = '/v1/cluster/remove';

/** Every recorded removal by name prefix, with the outcome that matches what Weaviate did. */
const recorded: readonly [string, RemovalResponse['kind']][] = [
  ['02b-public-statistics-with-a-dead-member', 'removed'],
  ['03-remove-unknown-id, via', 'removed'],
  ['03-remove-unknown-id, authIgnored', 'removed'],
  ['03-remove-unknown-id', 'rejected'],
  ['04-remove-dead-via-follower', 'removed'],
  ['05-remove-already-removed', 'removed'],
  ['08-remove-dead-via-leader', 'removed'],
  ['09-remove-live-follower-healthy', 'removed'],
  // The removal took effect, and the cluster never had a leader again.
  ['09-remove-live-while-one-of-3-dead, response', 'unknown'],
  ['09-remove-live-while-one-of-3-dead, thenRemoveDead', 'notLeader'],
  ['11-remove-leader-itself', 'removed'],
  ['12-remove-last-member', 'rejected'],
  // The removal took effect when a voter returned.
  ['20-noquorum-A-leader-at-once', 'unknown'],
  ['20-noquorum-B-leader-after3s', 'notLeader'],
  // The request was forwarded to a former leader an unknown number of times.
  ['21-follower-asked-then-old-leader-returns', 'unknown'],
];
const removals = recordings.filter((each) => each.path === path);

describe('Weaviate’s recorded responses', () => {
  test.each(removals.map((each) => [each.name, each] as const))('%s', (name, { response }) => {
    const kind = recorded.find(([start]) => name.startsWith(start))?.[1];
    expect(classifyRemoval(response, node)).toMatchObject({ kind });
  });

  test('each expectation belongs to a recording', () => {
    const used = new Set(removals.map(({ name }) => recorded.findIndex(([start]) => name.startsWith(start))));
    expect(recorded.filter((_, index) => !used.has(index))).toEqual([]);
  });
});

test.each<[string, number, unknown, RemovalResponse['kind']]>([
  ['whose cluster API requires a password', 401, '', 'unauthorized'],
  ['that reports to Sentry', 404, '404 page not found\n', 'unsupported'],
  ['behind a proxy that knows no such page', 404, '<html>', 'unknown'],
  ['behind a proxy that refuses', 400, '', 'unknown'],
  ['behind a proxy that responds in its place', 200, '<html>login</html>', 'unknown'],
  [
    'whose message is part of a longer one',
    500,
    'node failed to leave cluster: rpc error: leader not found\n',
    'unknown',
  ],
])('a Weaviate %s', (_, status, body, kind) =>
  expect(classifyRemoval(httpResponse(status, body), node)).toMatchObject({ kind }),
);

test('any other response is an unknown outcome', async () => {
  const body = fc.oneof(fc.uint8Array({ minLength: 1 }), fc.string({ minLength: 1 }), fc.json());
  await fc.assert(
    fc.property(fc.constantFrom(200, 202, 301, 400, 404, 500, 502, 503), body, (status, each) => {
      expect(classifyRemoval(httpResponse(status, each), node).kind).toBe('unknown');
    }),
    { numRuns: 500, seed: 1 },
  );
});

test('a removal sends the ID in the field that Weaviate reads', async () => {
  const target = nodeOf(() => httpResponse(200, ''), { session });
  expect(await driver.remove(target, 'weaviate-3', () => true)).toEqual({ kind: 'removed' });
  expect(target.http.sent).toMatchObject([{ method: 'POST', path, body: '{"node":"weaviate-3"}' }]);
});

test.each(['', 'weaviate-\ud800'])('sends nothing for the invalid ID %j', async (id) => {
  const target = nodeOf();
  expect(await driver.remove(target, id, () => true)).toMatchObject({ kind: 'rejected' });
  expect(target.http.sent).toEqual([]);
});

test('sends nothing after the fence has closed', async () => {
  const late = nodeOf();
  expect(await driver.remove(late, 'weaviate-3', () => false)).toEqual({ kind: 'notSent', why: 'tooLate' });
  expect(late.http.sent).toEqual([]);
});

test('a missing response is an unknown outcome, and is not retried', async () => {
  const target = nodeOf(() => new HttpError('timeout', 'late'));
  expect(await driver.remove(target, 'weaviate-3', () => true)).toEqual({ kind: 'unknown', message: 'late' });
  expect(target.http.sent).toHaveLength(1);
});

test.each([
  ['allowed', recordingOf('03-remove-unknown-id, GETmethod').response],
  ['unsupported', httpResponse(404, '404 page not found\n')],
  ['unauthorized', httpResponse(401, '')],
  ['unknown', httpResponse(400, 'Bad Request')],
  ['unknown', httpResponse(200, '')],
  ['unknown', new HttpError('timeout', 'late')],
])('mayRemove sends a removal without a body: %s', async (kind, response) => {
  const target = nodeOf(() => response);
  expect(await driver.mayRemove(target)).toMatchObject({ kind });
  expect(target.http.sent).toMatchObject([{ method: 'GET', path }]);
  expect(target.http.sent[0]).not.toHaveProperty('body');
});

test('the remedy is named if removal is unsupported', () => {
  const { lacksRemoval } = driver.traits;
  expect(cannotRemoveMessages.unsupported(driver.traits)).toBe(lacksRemoval);
  expect(lacksRemoval).toMatch(/SENTRY_ENABLED/);
  const { lacksRemoval: _, ...others } = driver.traits;
  expect(cannotRemoveMessages.unsupported(others)).toMatch(/upgrade the store/);
});
