import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { RemovalResponse } from '../../../src/membership/model/evidence.ts';
import { HttpError } from '../../../src/ports/http.ts';
import { classifyRemoval } from '../../../src/stores/vault-api/driver.ts';
import { createOpenBaoDriver } from '../../../src/stores/openbao/driver.ts';
import { answered } from '../scripted-http.ts';
import { nodeOf } from './fake-openbao.ts';
import { answerOf, recordings } from './recordings.ts';

const driver = createOpenBaoDriver();
const removal = 'sys/storage/raft/remove-peer';
const node = nodeOf();

/** Every removal that was recorded with anything but a success, by the beginning of its name: what OpenBao did is known of each. */
const recorded: readonly [string, RemovalResponse['kind']][] = [
  ['05-remove-unknown-id-and-bad-input, unknownIdStandbyNoForwarding', 'notLeader'],
  ['05-remove-unknown-id-and-bad-input, DELETE', 'unsupported'],
  ['05-remove-unknown-id-and-bad-input, GET', 'unsupported'],
  ['05-remove-unknown-id-and-bad-input', 'rejected'],
  ['14b-removed-active-still-claims-to-be-active, removeAListedMember', 'unknown'],
  ['16-remove-last-member', 'rejected'],
  ['20-remove-live-while-one-of-3-dead, response', 'unknown'],
  ['20-remove-live-while-one-of-3-dead, removeTheDeadOne', 'notLeader'],
  ['21-no-quorum-active-at-once-other-returns-first, askedAgainAfter8s', 'notLeader'],
  ['21-no-quorum-active-at-once-target-returns-first, askedAgainAfter8s', 'notLeader'],
  ['22-no-quorum-both-return-at-once, askedAgainAfter8s', 'notLeader'],
  ['21-', 'unknown'],
  ['22-', 'unknown'],
  ['23-no-quorum-active-after-3s', 'notLeader'],
  ['24-no-quorum-standby-alone', 'notLeader'],
  ['30-auth, active readerRemoves', 'forbidden'],
  ['30-auth, standby readerRemoves', 'forbidden'],
  ['30-auth', 'unauthorized'],
  ['31-https', 'notLeader'],
  ['41-frozen-active', 'notLeader'],
];
const removals = recordings.filter(({ path }) => path === `/v1/${removal}`);

describe('OpenBao’s recorded responses', () => {
  test.each(removals.map((each) => [each.name, each] as const))('%s', (name, { status, answer }) => {
    const kind = status === 204 ? 'removed' : recorded.find(([start]) => name.startsWith(start))?.[1];
    expect(classifyRemoval(answer, node)).toMatchObject({ kind });
  });

  test('each expectation belongs to a recording', () => {
    const others = removals.filter(({ status }) => status !== 204);
    const used = new Set(others.map(({ name }) => recorded.findIndex(([start]) => name.startsWith(start))));
    expect(recorded.filter((_, index) => !used.has(index))).toEqual([]);
  });
});

test('a 404 from OpenBao means that removal is unsupported', () => {
  expect(classifyRemoval(answered(404, { errors: ['no handler'] }), node)).toEqual({ kind: 'unsupported' });
  expect(classifyRemoval(answered(404, 'not here'), node)).toMatchObject({ kind: 'unknown' });
});

test('an error that is unknown or not from OpenBao is an unknown outcome', () => {
  const body = fc.oneof(fc.uint8Array(), fc.string(), fc.json(), fc.constant({ errors: ['not leader'] }));
  fc.assert(
    fc.property(fc.constantFrom(200, 202, 500, 502, 503), body, (status, each) => {
      expect(classifyRemoval(answered(status, each), node).kind).toBe('unknown');
    }),
    { numRuns: 500, seed: 1 },
  );
});

test('a removal is never forwarded', async () => {
  const asked = nodeOf({ [removal]: answered(204, '') });
  expect(await driver.remove(asked, 'openbao-3', () => true)).toEqual({ kind: 'removed' });
  expect(asked.http.sent).toMatchObject([
    {
      method: 'POST',
      path: `/v1/${removal}`,
      headers: { 'x-vault-token': 'token', 'x-vault-no-request-forwarding': 'true' },
      body: '{"server_id":"openbao-3"}',
    },
  ]);
});

test.each(['', 'openbao-\ud800'])('sends nothing for the invalid ID %j', async (id) => {
  const asked = nodeOf();
  expect(await driver.remove(asked, id, () => true)).toMatchObject({ kind: 'rejected' });
  expect(asked.http.sent).toEqual([]);
});

test('sends nothing after the fence has closed, or with a token that is not a valid header value', async () => {
  const [late, broken] = [nodeOf(), nodeOf({}, { token: 'to\nken' })];
  expect(await driver.remove(late, 'openbao-3', () => false)).toEqual({ kind: 'notSent', why: 'tooLate' });
  expect(await driver.remove(broken, 'openbao-3', () => true)).toEqual({ kind: 'unauthorized' });
  expect(await driver.mayRemove(broken)).toEqual({ kind: 'unauthorized' });
  expect([...late.http.sent, ...broken.http.sent]).toEqual([]);
});

test('a missing response is an unknown outcome, and is not retried', async () => {
  const asked = nodeOf({ [removal]: new HttpError('timeout', 'late') });
  expect(await driver.remove(asked, 'openbao-3', () => true)).toEqual({ kind: 'unknown', message: 'late' });
  expect(asked.http.sent).toHaveLength(1);
});

const question = 'sys/capabilities-self';
test.each([
  ['allowed', answerOf('30-auth, active capabilitiesFull', question)],
  ['allowed', answered(200, { capabilities: ['root'] })],
  ['forbidden', answered(200, { capabilities: ['deny'] })],
  ['unknown', answerOf('30-auth, active capabilitiesReaderWithoutDefault', question)],
  ['unauthorized', answered(403, { errors: ['permission denied'] })],
  ['unknown', new HttpError('timeout', 'late')],
])('whether the token may remove: %s', async (kind, answer) => {
  const { signal } = new AbortController();
  const asked = nodeOf({ [question]: answer }, { signal });
  expect(await driver.mayRemove(asked)).toMatchObject({ kind });
  expect(asked.http.sent).toMatchObject([{ signal, body: `{"paths":["${removal}"]}` }]);
});

test('sends no token header without a token', async () => {
  const { token: _, ...open } = nodeOf({ [question]: answered(200, { capabilities: ['root'] }) });
  expect(await driver.mayRemove(open)).toEqual({ kind: 'allowed' });
  expect(open.http.sent[0]?.headers).not.toHaveProperty('x-vault-token');
});
