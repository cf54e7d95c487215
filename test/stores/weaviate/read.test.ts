import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { ReadResult } from '../../../src/membership/model/evidence.ts';
import { HttpError } from '../../../src/ports/http.ts';
import type { HttpResponse } from '../../../src/ports/http.ts';
import { createWeaviateDriver } from '../../../src/stores/weaviate/driver.ts';
import { advised } from '../advised.ts';
import { nodeOf, session } from '../node-with-user.ts';
import { httpResponse } from '../scripted-http.ts';
import { recordingOf, recordings } from './recordings.ts';

const driver = createWeaviateDriver();
const path = '/nodes/statistics';

const members = [0, 1, 2].map((suffrage) => ({
  id: `weaviate-${suffrage}`,
  address: `10.0.0.${suffrage}:8300`,
  suffrage,
}));
const raft = {
  state: 'Follower',
  term: '7',
  lastLogTerm: '6',
  lastLogIndex: '41',
  commitIndex: '40',
  lastContact: '23.5ms',
  latestConfiguration: members,
  latestConfigurationIndex: '0',
};
const statistics = { name: 'weaviate-0', leaderId: 'weaviate-1', ready: true, raft };

const read = async (response: HttpResponse | Error, more = {}): Promise<ReadResult> =>
  driver.read(nodeOf(() => response, more));

describe('a view', () => {
  test('of a follower', async () =>
    expect(await read(httpResponse(200, statistics))).toEqual({
      kind: 'view',
      view: {
        memberId: 'weaviate-0',
        name: 'weaviate-0',
        clusterName: '',
        role: 'Follower',
        leaderId: 'weaviate-1',
        term: 7n,
        lastLogTerm: 6n,
        lastLogIndex: 41n,
        commitIndex: 40n,
        configuration: ['Voter', 'Nonvoter', 'Staging'].map((suffrage, n) => ({
          id: `weaviate-${n}`,
          name: `weaviate-${n}`,
          suffrage,
          address: `10.0.0.${n}:8300`,
        })),
        leaderContact: 23.5,
        confirmed: false,
        forwarded: false,
        records: new Map(),
      },
    }));

  const seen: readonly [string, object][] = [
    ['01-list, viaLeader', { role: 'Leader', leaderId: 'weaviate-3', leaderContact: 0, configuration: { length: 5 } }],
    ['01-list, viaFollower', { role: 'Follower', leaderId: 'weaviate-3', leaderContact: 36.23119 }],
    ['04-remove-dead-via-follower, listAfter', { role: 'Leader', commitIndex: 6n, configuration: { length: 4 } }],
    ['06-removed-member-restarted, listOfX', { memberId: 'weaviate-4', configuration: { length: 5 } }],
    ['20-noquorum-A-leader-at-once, listAfterAnswer', { role: 'Follower', leaderId: null }],
    ['20-noquorum-B-leader-after3s, listAfterAnswer', { role: 'Follower', leaderId: null }],
    ['20-noquorum-E-follower-at-once, listAfterAnswer', { role: 'Candidate', leaderId: null }],
    ['20-noquorum-F-follower-after3s, listAfterAnswer', { role: 'Candidate', leaderId: null }],
  ];
  test.each(seen)('as recorded: %s', async (name, view) =>
    expect(await read(recordingOf(name).response)).toMatchObject({ kind: 'view', view }),
  );

  test('those cover every recording', () => {
    const views = recordings.filter((each) => each.path === path && each.status === 200);
    expect(views.map(({ name }) => name).toSorted()).toEqual(seen.map(([name]) => name).toSorted());
  });

  test.each([[[]], [null]])('of a node that has not joined yet lists no members: %j', async (latestConfiguration) => {
    const alone = { ...statistics, raft: { ...raft, latestConfiguration } };
    expect(await read(httpResponse(200, alone))).toMatchObject({ view: { configuration: [] } });
  });

  test('is read from each node directly, with the password', async () => {
    const node = nodeOf(() => httpResponse(200, statistics), { session });
    await driver.read(node, true);
    expect(node.http.sent).toMatchObject([
      { method: 'GET', path, headers: { authorization: 'Basic b3BlcmF0b3I6cGFzcyB3b3Jk' } },
      { method: 'GET', path: '/nodes/status', headers: { authorization: 'Basic b3BlcmF0b3I6cGFzcyB3b3Jk' } },
    ]);
  });

  test.each<[string, HttpResponse | Error, string | undefined]>([
    ['reported', httpResponse(200, { version: '1.38.2' }), '1.38.2'],
    ['missing', httpResponse(200, {}), undefined],
    ['refused', httpResponse(500, { version: '1.35.2' }), undefined],
    ['late', new HttpError('timeout', 'no response in time'), undefined],
  ])('when the version is %s', async (_what, status, version) => {
    const node = nodeOf((request) => (request.path === path ? httpResponse(200, statistics) : status));
    const result = await driver.read(node);
    expect(result.kind === 'view' && result.view.version).toBe(version);
  });
});

describe('no view', () => {
  const unauthorized = recordingOf('03-remove-unknown-id, listNoAuth').response;
  const { raft: _, ...starting } = statistics;
  test.each<[string, HttpResponse | Error, string, RegExp]>([
    ['it is starting', httpResponse(200, starting), 'unreachable', /^Weaviate is starting/],
    ['authentication is required', unauthorized, 'unauthorized', /^HTTP 401\. .*spec\.admin\.passwordSecretRef/],
    ['it fails', httpResponse(500, 'oops'), 'unreachable', /^HTTP 500: oops$/],
    ['a proxy has no upstream', httpResponse(503, 'no healthy upstream'), 'unreachable', /^HTTP 503: no healthy/],
    ['a proxy gets an invalid response', httpResponse(502, ''), 'unreachable', /^HTTP 502$/],
    ['a proxy times out', httpResponse(504, ''), 'unreachable', /^HTTP 504$/],
    ['it is the client port', httpResponse(404, { code: 404 }), 'invalid', /CLUSTER_DATA_BIND_PORT$/],
    ['it hangs', new HttpError('timeout', 'no response in time'), 'timeout', /^no response in time$/],
    ['it is another program', httpResponse(200, '<html>'), 'invalid', /not valid UTF-8 JSON/],
  ])('when %s', async (_what, response, failure, message) =>
    expect(advised(await read(response))).toEqual({ kind: 'failed', failure, message: expect.stringMatching(message) }),
  );

  test('when the password is wrong, and nothing of the Secret is shown', async () => {
    expect(advised(await read(unauthorized, { session }))).toMatchObject({
      failure: 'unauthorized',
      message: expect.stringMatching(/^HTTP 401\. Check that the credentials match CLUSTER_BASIC_AUTH_USERNAME/),
    });
    const pair = Buffer.from('operator:pass word').toString('base64');
    const repeated = await read(httpResponse(400, `Basic ${pair}, operator, pass word`), { session });
    expect(repeated).toMatchObject({ message: expect.stringMatching(/^HTTP 400: Basic \*\*\*, \*\*\*, \*\*\*$/) });
  });

  test.each([
    ['an id twice', { latestConfiguration: [members[0], members[0]] }, /lists an ID twice/],
    ['an address twice', { latestConfiguration: [members[0], { ...members[0], id: 'x' }] }, /an address twice/],
    ['no voter', { latestConfiguration: [members[1]] }, /has no voter/],
    ['an unknown suffrage', { latestConfiguration: [{ ...members[0], suffrage: 3 }] }, /suffrage/],
    ['a suffrage in words', { latestConfiguration: [{ ...members[0], suffrage: 'Voter' }] }, /suffrage/],
    ['a leader with a follower’s last contact', { state: 'Leader' }, /disagree on the role/],
    ['a follower with a leader’s last contact', { lastContact: '0' }, /disagree on the role/],
    ['a contact that is not a duration', { lastContact: 'soon' }, /raft\.lastContact is not a Go duration/],
    ['a term as a number', { term: 7 }, /raft\.term/],
    ['an index beyond 64 bits', { commitIndex: String(2n ** 64n) }, /raft\.commitIndex/],
  ])('of %s', async (_what, given, message) =>
    expect(await read(httpResponse(200, { ...statistics, raft: { ...raft, ...given } }))).toEqual({
      kind: 'failed',
      failure: 'invalid',
      message: expect.stringMatching(message),
    }),
  );

  test('of arbitrary bytes and JSON', async () => {
    const anything = fc.oneof(fc.uint8Array(), fc.string(), fc.json(), fc.jsonValue());
    await fc.assert(
      fc.property(fc.integer({ min: 100, max: 599 }), anything, async (code, body) => {
        expect(await read(httpResponse(code, body))).toMatchObject({ kind: 'failed' });
      }),
      { numRuns: 500, seed: 1 },
    );
  });
});
