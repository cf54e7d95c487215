import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { RemovalResponse } from '../../../src/membership/model/evidence.ts';
import { HttpError } from '../../../src/ports/http.ts';
import { classifyRemoval } from '../../../src/stores/vault-api/driver.ts';
import { createOpenBaoDriver } from '../../../src/stores/openbao/driver.ts';
import { httpResponse } from '../scripted-http.ts';
import { nodeOf } from './fake-openbao.ts';
import { responseOf, recordings } from './recordings.ts';

const driver = createOpenBaoDriver();
const removal = 'sys/storage/raft/remove-peer';
const node = nodeOf();

/** Every recorded removal that did not succeed, by name prefix, with the outcome that matches what OpenBao did. */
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
  test.each(removals.map((each) => [each.name, each] as const))('%s', (name, { status, response }) => {
    const kind = status === 204 ? 'removed' : recorded.find(([start]) => name.startsWith(start))?.[1];
    expect(classifyRemoval(response, node)).toMatchObject({ kind });
  });

  test('each expectation belongs to a recording', () => {
    const others = removals.filter(({ status }) => status !== 204);
    const used = new Set(others.map(({ name }) => recorded.findIndex(([start]) => name.startsWith(start))));
    expect(recorded.filter((_, index) => !used.has(index))).toEqual([]);
  });
});

test('a 404 from OpenBao means that removal is unsupported', () => {
  expect(classifyRemoval(httpResponse(404, { errors: ['no handler'] }), node)).toEqual({ kind: 'unsupported' });
  expect(classifyRemoval(httpResponse(404, 'not here'), node)).toMatchObject({ kind: 'unknown' });
});

test('an error that is unknown or not from OpenBao is an unknown outcome', async () => {
  const body = fc.oneof(fc.uint8Array(), fc.string(), fc.json(), fc.constant({ errors: ['not leader'] }));
  await fc.assert(
    fc.property(fc.constantFrom(200, 202, 500, 502, 503), body, (status, each) => {
      expect(classifyRemoval(httpResponse(status, each), node).kind).toBe('unknown');
    }),
    { numRuns: 500, seed: 1 },
  );
});

test('a removal is never forwarded', async () => {
  const target = nodeOf({ [removal]: httpResponse(204, '') });
  expect(await driver.remove(target, 'openbao-3', () => true)).toEqual({ kind: 'removed' });
  expect(target.http.sent).toMatchObject([
    {
      method: 'POST',
      path: `/v1/${removal}`,
      headers: { 'x-vault-token': 'token', 'x-vault-no-request-forwarding': 'true' },
      body: '{"server_id":"openbao-3"}',
    },
  ]);
});

test.each(['', 'openbao-\ud800'])('sends nothing for the invalid ID %j', async (id) => {
  const target = nodeOf();
  expect(await driver.remove(target, id, () => true)).toMatchObject({ kind: 'rejected' });
  expect(target.http.sent).toEqual([]);
});

test('sends nothing after the fence has closed, or with a token that is not a valid header value', async () => {
  const [late, broken] = [nodeOf(), nodeOf({}, { token: 'to\nken' })];
  expect(await driver.remove(late, 'openbao-3', () => false)).toEqual({ kind: 'notSent', why: 'tooLate' });
  expect(await driver.remove(broken, 'openbao-3', () => true)).toEqual({ kind: 'unauthorized' });
  expect(await driver.mayRemove(broken)).toEqual({ kind: 'unauthorized' });
  expect([...late.http.sent, ...broken.http.sent]).toEqual([]);
});

test('a missing response is an unknown outcome, and is not retried', async () => {
  const target = nodeOf({ [removal]: new HttpError('timeout', 'late') });
  expect(await driver.remove(target, 'openbao-3', () => true)).toEqual({ kind: 'unknown', message: 'late' });
  expect(target.http.sent).toHaveLength(1);
});

const capabilitiesPath = 'sys/capabilities-self';
test.each([
  ['allowed', responseOf('30-auth, active capabilitiesFull', capabilitiesPath)],
  ['allowed', httpResponse(200, { capabilities: ['root'] })],
  ['forbidden', httpResponse(200, { capabilities: ['deny'] })],
  ['unknown', responseOf('30-auth, active capabilitiesReaderWithoutDefault', capabilitiesPath)],
  ['unauthorized', httpResponse(403, { errors: ['permission denied'] })],
  ['unknown', new HttpError('timeout', 'late')],
])('whether the token may remove: %s', async (kind, response) => {
  const { signal } = new AbortController();
  const target = nodeOf({ [capabilitiesPath]: response }, { signal });
  expect(await driver.mayRemove(target)).toMatchObject({ kind });
  expect(target.http.sent).toMatchObject([{ signal, body: `{"paths":["${removal}"]}` }]);
});

test('sends no token header without a token', async () => {
  const { token: _, ...open } = nodeOf({ [capabilitiesPath]: httpResponse(200, { capabilities: ['root'] }) });
  expect(await driver.mayRemove(open)).toEqual({ kind: 'allowed' });
  expect(open.http.sent[0]?.headers).not.toHaveProperty('x-vault-token');
});
