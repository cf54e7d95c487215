import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { RemovalResponse } from '../../../src/membership/model/evidence.ts';
import { cannotRemoveMessages } from '../../../src/membership/checks/store-checks.ts';
import { HttpError } from '../../../src/ports/http.ts';
import { classifyRemoval, createWeaviateDriver } from '../../../src/stores/weaviate/driver.ts';
import { nodeOf, session } from '../node-with-user.ts';
import { answered } from '../scripted-http.ts';
import { recordingOf, recordings } from './recordings.ts';

const driver = createWeaviateDriver();
const node = nodeOf();
const path = '/v1/cluster/remove';

/** Every removal that was recorded, by the beginning of its name: what Weaviate did is known of each. */
const recorded: readonly [string, RemovalResponse['kind']][] = [
  ['02b-public-statistics-with-a-dead-member', 'removed'],
  ['03-remove-unknown-id, via', 'removed'],
  ['03-remove-unknown-id, authIgnored', 'removed'],
  ['03-remove-unknown-id', 'rejected'],
  ['04-remove-dead-via-follower', 'removed'],
  ['05-remove-already-removed', 'removed'],
  ['08-remove-dead-via-leader', 'removed'],
  ['09-remove-live-follower-healthy', 'removed'],
  // It took effect: no leader was left for good.
  ['09-remove-live-while-one-of-3-dead, response', 'unknown'],
  ['09-remove-live-while-one-of-3-dead, thenRemoveDead', 'notLeader'],
  ['11-remove-leader-itself', 'removed'],
  ['12-remove-last-member', 'rejected'],
  // It took effect when a voter came back.
  ['20-noquorum-A-leader-at-once', 'unknown'],
  ['20-noquorum-B-leader-after3s', 'notLeader'],
  // It was passed on to a node that had led; how often, nobody knows.
  ['21-follower-asked-then-old-leader-returns', 'unknown'],
];
const removals = recordings.filter((each) => each.path === path);

describe('Weaviate’s recorded responses', () => {
  test.each(removals.map((each) => [each.name, each] as const))('%s', (name, { answer }) => {
    const kind = recorded.find(([start]) => name.startsWith(start))?.[1];
    expect(classifyRemoval(answer, node)).toMatchObject({ kind });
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
  expect(classifyRemoval(answered(status, body), node)).toMatchObject({ kind }),
);

test('any other response is an unknown outcome', () => {
  const body = fc.oneof(fc.uint8Array({ minLength: 1 }), fc.string({ minLength: 1 }), fc.json());
  fc.assert(
    fc.property(fc.constantFrom(200, 202, 301, 400, 404, 500, 502, 503), body, (status, each) => {
      expect(classifyRemoval(answered(status, each), node).kind).toBe('unknown');
    }),
    { numRuns: 500, seed: 1 },
  );
});

test('a removal sends the ID in the field that Weaviate reads', async () => {
  const asked = nodeOf(() => answered(200, ''), { session });
  expect(await driver.remove(asked, 'weaviate-3', () => true)).toEqual({ kind: 'removed' });
  expect(asked.http.sent).toMatchObject([{ method: 'POST', path, body: '{"node":"weaviate-3"}' }]);
});

test.each(['', 'weaviate-\ud800'])('sends nothing for the invalid ID %j', async (id) => {
  const asked = nodeOf();
  expect(await driver.remove(asked, id, () => true)).toMatchObject({ kind: 'rejected' });
  expect(asked.http.sent).toEqual([]);
});

test('sends nothing after the fence has closed', async () => {
  const late = nodeOf();
  expect(await driver.remove(late, 'weaviate-3', () => false)).toEqual({ kind: 'notSent', why: 'tooLate' });
  expect(late.http.sent).toEqual([]);
});

test('a missing response is an unknown outcome, and is not retried', async () => {
  const asked = nodeOf(() => new HttpError('timeout', 'late'));
  expect(await driver.remove(asked, 'weaviate-3', () => true)).toEqual({ kind: 'unknown', message: 'late' });
  expect(asked.http.sent).toHaveLength(1);
});

test.each([
  ['allowed', recordingOf('03-remove-unknown-id, GETmethod').answer],
  ['unsupported', answered(404, '404 page not found\n')],
  ['unauthorized', answered(401, '')],
  ['unknown', answered(400, 'Bad Request')],
  ['unknown', answered(200, '')],
  ['unknown', new HttpError('timeout', 'late')],
])('mayRemove sends a removal without a body: %s', async (kind, answer) => {
  const asked = nodeOf(() => answer);
  expect(await driver.mayRemove(asked)).toMatchObject({ kind });
  expect(asked.http.sent).toMatchObject([{ method: 'GET', path }]);
  expect(asked.http.sent[0]).not.toHaveProperty('body');
});

test('the remedy is named if removal is unsupported', () => {
  const { lacksRemoval } = driver.traits;
  expect(cannotRemoveMessages.unsupported(driver.traits)).toBe(lacksRemoval);
  expect(lacksRemoval).toMatch(/Unset SENTRY_ENABLED/);
  const { lacksRemoval: _, ...others } = driver.traits;
  expect(cannotRemoveMessages.unsupported(others)).toMatch(/upgrade the store/);
});
