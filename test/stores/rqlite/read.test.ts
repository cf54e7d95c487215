import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { ReadResult } from '../../../src/membership/model/evidence.ts';
import { HttpError } from '../../../src/ports/http.ts';
import type { HttpResponse } from '../../../src/ports/http.ts';
import { createRqliteDriver } from '../../../src/stores/rqlite/driver.ts';
import { advised } from '../advised.ts';
import { nodeOf, session } from '../node-with-user.ts';
import { httpResponse } from '../scripted-http.ts';
import { own } from './own.ts';
import { recordingOf, recordings } from './recordings.ts';

const driver = createRqliteDriver();
const statusPath = '/status?key=store';

const nodes = [0, 1, 2].map((n) => ({
  id: `rqlite-${n}`,
  addr: `rqlite-${n}.rqlite-headless.default.svc.cluster.local:4002`,
  suffrage: n === 2 ? 'nonvoter' : 'voter',
}));
const raft = {
  state: 'Follower',
  term: 7,
  last_log_term: 6,
  last_log_index: 41,
  commit_index: 40,
  last_contact: '23.5ms',
};
const store = { open: {}, node_id: 'rqlite-0', leader: { node_id: 'rqlite-1' }, nodes, raft };
const leading = { leader: { node_id: 'rqlite-0' }, raft: { ...raft, state: 'Leader', last_contact: 0 } };

const read = async (response: HttpResponse | Error, more = {}): Promise<ReadResult> =>
  driver.read(nodeOf(() => response, more));

describe('a view', () => {
  test('has the data directory, unless that is relative', async () => {
    expect(await read(own(200, { ...store, dir: '/data/db' }))).toHaveProperty('view.dataDirectory', '/data/db');
    expect(await read(own(200, { ...store, dir: 'db' }))).not.toHaveProperty('view.dataDirectory');
  });

  test('of a version before 10.0, which capitalizes the suffrage, counts the same voters', async () => {
    const older = nodes.map((node, n) => ({ ...node, suffrage: ['Voter', 'Staging', 'Nonvoter'][n] }));
    expect(await read(own(200, { ...store, nodes: older }))).toMatchObject({
      view: { configuration: [{ suffrage: 'Voter' }, { suffrage: 'Staging' }, { suffrage: 'Nonvoter' }] },
    });
  });

  test.each([
    {},
    { 'x-rqlite-version': '' },
    { 'x-rqlite-version': 'v1\u001b[0m' },
    { 'x-rqlite-version': '1'.repeat(65) },
  ])('has no version with the headers %j', async (headers) => {
    const result = await read(httpResponse(200, store, headers));
    expect(result).toMatchObject({ kind: 'view' });
    expect(result).not.toHaveProperty('view.version');
  });

  test('of a follower', async () =>
    expect(await read(own(200, store))).toEqual({
      kind: 'view',
      view: {
        memberId: 'rqlite-0',
        name: 'rqlite-0',
        clusterName: '',
        version: '10.2.7',
        role: 'Follower',
        leaderId: 'rqlite-1',
        term: 7n,
        lastLogTerm: 6n,
        lastLogIndex: 41n,
        commitIndex: 40n,
        configuration: nodes.map(({ id, addr }, n) => ({
          id,
          name: id,
          suffrage: n === 2 ? 'Nonvoter' : 'Voter',
          address: addr,
        })),
        leaderContact: 23.5,
        confirmed: false,
        forwarded: false,
        records: new Map(),
      },
    }));

  const seen: readonly [string, object][] = [
    ['02-status, followerPart store', { role: 'Follower', leaderId: 'rqlite-2', configuration: { length: 5 } }],
    ['05-nodes-one-dead, statusOfLeader', { role: 'Leader', leaderId: 'rqlite-2', leaderContact: 0 }],
    ['08-removed-restarts-old-data-no-discovery, statusOfRemoved', { leaderId: null, configuration: { length: 3 } }],
    ['08b-removed-restarts-much-later, statusOfRemoved', { role: 'Candidate', leaderId: null, commitIndex: 0n }],
    ['12-remove-live-follower-healthy, statusOfRemoved', { leaderId: null, configuration: { length: 4 } }],
    ['12b-remove-live-follower-remove-shutdown, statusOfRemoved', { leaderId: 'rqlite-0' }],
    ['21-no-quorum-follower-after-3s, statusWithoutQuorum', { leaderId: null }],
    ['21-no-quorum-follower-at-once, statusWithoutQuorum', { leaderId: null }],
    ['21-no-quorum-leader-after-3s, statusWithoutQuorum', { leaderId: null }],
    ['21-no-quorum-leader-at-once-other-returns-first, statusWithoutQuorum', { leaderId: null }],
    ['21-no-quorum-leader-at-once, statusWithoutQuorum', { leaderId: null }],
    ['40-frozen-follower, statusOfThawed', { leaderId: null }],
    ['45-read-only-nodes, statusOfReadOnly', { leaderId: 'rqlite-1', configuration: { length: 5 } }],
    ['48-answers-while-starting, answers 6', { leaderId: null, leaderContact: null }],
    ['48-answers-while-starting, answers 12', { leaderId: 'rqlite-0' }],
  ];
  test.each(seen)('as recorded: %s', async (name, view) =>
    expect(await read(recordingOf(name).response)).toMatchObject({ kind: 'view', view }),
  );

  test('those cover every recorded status except that of a closed store', () => {
    const open = recordings.filter(({ path, status, body }) => path === statusPath && status === 200 && isOpen(body));
    expect(open.map(({ name }) => name).toSorted()).toEqual(seen.map(([name]) => name).toSorted());
  });

  test('of a node that has not joined yet lists no members', async () =>
    expect(await read(own(200, { ...store, nodes: [] }))).toMatchObject({ view: { configuration: [] } }));
});

function isOpen(body: unknown): boolean {
  return (body as { readonly open: unknown }).open !== false;
}

describe('a sign of life', () => {
  const reachable = recordingOf('05-nodes-one-dead, nodesViaLeaderAtOnce');
  const leader = { ...store, ...leading };
  const withLiveness = async (status: object, response: HttpResponse | Error) => {
    const node = nodeOf(({ path }) => (path === statusPath ? own(200, status) : response));
    return { result: await driver.read(node, true), paths: node.http.paths };
  };

  test('is that the leader reaches a member, while an unreachable one proves nothing', async () => {
    const { result, paths } = await withLiveness(leader, reachable.response);
    expect(reachable.body).toMatchObject({ nodes: { length: 5, 4: { id: 'rqlite-4', reachable: false } } });
    const reached = ['rqlite-1', 'rqlite-2', 'rqlite-3'].map((id) => [id, { isConnected: true }] as const);
    expect(result).toMatchObject({ view: { records: new Map(reached) } });
    expect(paths).toEqual([statusPath, '/nodes?nonvoters&ver=2&timeout=200ms']);
  });

  test('is read on the second connection, if there is one', async () => {
    const second = nodeOf(() => reachable.response).http;
    const node = nodeOf(() => own(200, leader), { secondHttp: second });
    const result = await driver.read(node, true);
    expect([node.http.paths, second.paths]).toEqual([[statusPath], ['/nodes?nonvoters&ver=2&timeout=200ms']]);
    expect(result.kind === 'view' && result.view.records.size).toBe(3);
  });

  test('does not fail the read of a follower when the second connection fails', async () => {
    const node = nodeOf(() => own(200, store), { secondHttp: nodeOf(() => new HttpError('reset', 'reset')).http });
    expect(await driver.read(node, true)).toMatchObject({ view: { role: 'Follower' } });
  });

  test('is read only from the leader', async () =>
    expect((await withLiveness(store, reachable.response)).paths).toEqual([statusPath]));

  test('costs no request without withLiveness', async () => {
    const node = nodeOf(() => own(200, leader));
    await driver.read(node);
    expect(node.http.paths).toEqual([statusPath]);
  });

  test('is also read from a list by ID, as before 8.0.4', async () => {
    const { result } = await withLiveness(leader, recordingOf('01-nodes-and-leader, viaLeader /nodes').response);
    expect(result.kind === 'view' && result.view.records.get('rqlite-1')).toEqual({ isConnected: true });
  });

  test('is not offered where the path does not exist', async () =>
    expect((await withLiveness(leader, httpResponse(404, ''))).result).not.toHaveProperty('view.recordsError'));

  test.each([
    ['an error response', own(503, 'store nodes: store not open')],
    ['an unreadable response', own(200, '<html>')],
    ['silence', new HttpError('timeout', 'late')],
  ])('is unknown after %s, and the view is kept', async (_, response) =>
    expect((await withLiveness(leader, response)).result).toMatchObject({
      view: { role: 'Leader', records: new Map(), recordsError: expect.stringMatching(/^GET \/nodes failed: /) },
    }),
  );
});

describe('no view', () => {
  const closed = recordingOf('48-answers-while-starting, answers 2').response;
  const unauthorized = recordingOf('30-auth, none GET /remove').response;
  const plain = recordingOf('31-https, plainHttpToHttpsPort').response;
  test.each<[string, HttpResponse | Error, string, RegExp]>([
    ['it is starting', closed, 'unreachable', /^rqlite is still starting/],
    ['authentication is required', unauthorized, 'unauthorized', /^HTTP 401\. .*spec\.admin\.passwordSecretRef, and /],
    ['it requires TLS', plain, 'invalid', /server\. Set spec\.admin\.scheme to HTTPS$/],
    ['it refuses for another reason', own(400, 'no'), 'invalid', /^HTTP 400: no$/],
    ['it is shutting down', own(500, 'store stats: raft is already shutdown\n'), 'unreachable', /raft is already/],
    ['another program fails', httpResponse(500, 'oops'), 'invalid', /^HTTP 500: oops$/],
    [
      'a proxy has no upstream',
      httpResponse(503, '<html>no healthy upstream'),
      'unreachable',
      /a proxy in front of rqlite$/,
    ],
    ['a proxy gets an invalid response', httpResponse(502, ''), 'unreachable', /^HTTP 502\. /],
    ['a proxy times out', httpResponse(504, ''), 'unreachable', /^HTTP 504\. /],
    ['the port belongs to another program', httpResponse(404, 'not here'), 'invalid', /Check spec\.admin\.port$/],
    ['it hangs', new HttpError('timeout', 'no response in time'), 'timeout', /^no response in time$/],
    ['it requires a client certificate', new HttpError('tls', 'certificate required'), 'tls', /^certificate required$/],
    ['it is another program', httpResponse(200, '<html>'), 'invalid', /not valid UTF-8 JSON/],
  ])('when %s', async (_, response, failure, message) =>
    expect(advised(await read(response))).toEqual({ kind: 'failed', failure, message: expect.stringMatching(message) }),
  );

  test('when the password is wrong, without the username, which may come from any key of a Secret', async () =>
    expect(advised(await read(unauthorized, { session }))).toMatchObject({
      failure: 'unauthorized',
      message: expect.stringMatching(/^HTTP 401\. Check that the user has .* the status permission$/),
    }));

  test('and secrets that the response echoes are redacted', async () => {
    const pair = Buffer.from('operator:pass word').toString('base64');
    const result = await read(own(400, `Basic ${pair}, pass word`), { session });
    expect(result).toMatchObject({ message: 'HTTP 400: Basic ***, ***' });
  });

  test.each([
    ['an id twice', { nodes: [nodes[0], nodes[0]] }, /nodes lists an ID twice/],
    ['an address twice', { nodes: [nodes[0], { ...nodes[1], addr: nodes[0]?.addr }] }, /an address twice/],
    ['no voter', { nodes: [nodes[2]] }, /nodes has no voter/],
    ['an unknown suffrage', { nodes: [{ ...nodes[0], suffrage: 'witness' }] }, /suffrage/],
    ['no node ID', { node_id: '' }, /node_id/],
    ['a leader with a follower’s last contact', { raft: { ...raft, state: 'Leader' } }, /disagree on the role/],
    ['a follower with a leader’s last contact', { raft: { ...raft, last_contact: 0 } }, /disagree on the role/],
    ['a contact that is not a duration', { raft: { ...raft, last_contact: 'soon' } }, /not a Go duration/],
    ['a term as text', { raft: { ...raft, term: '7' } }, /raft\.term/],
    ['an index above 2^53', { raft: { ...raft, commit_index: 2 ** 53 } }, /raft\.commit_index/],
    ['a closed store with other fields', { open: false, node_id: 1 }, /node_id/],
  ])('of %s', async (_, given, message) =>
    expect(await read(own(200, { ...store, ...given }))).toEqual({
      kind: 'failed',
      failure: 'invalid',
      message: expect.stringMatching(message),
    }),
  );
});

describe('properties', () => {
  test('arbitrary bytes and JSON yield a failed read', async () => {
    const anything = fc.oneof(fc.uint8Array(), fc.string(), fc.json(), fc.jsonValue());
    await fc.assert(
      fc.property(fc.integer({ min: 100, max: 599 }), anything, async (code, body) => {
        expect(await read(own(code, body))).toMatchObject({ kind: 'failed' });
      }),
      { numRuns: 500, seed: 1 },
    );
  });

  test('a response with an arbitrary value in one field never throws', async () =>
    fc.assert(
      fc.property(fc.nat(40), fc.jsonValue(), async (at, value) => {
        let place = 0;
        const spoil = (_: string, each: unknown): unknown => (place++ === at ? value : each);
        expect((await read(own(200, JSON.stringify(store, spoil) ?? ''))).kind).toMatch(/^view$|^failed$/);
      }),
      { numRuns: 500, seed: 1 },
    ));

  test('only members that the leader reports as reachable have a record', async () => {
    const entry = fc.record({ id: fc.constantFrom('rqlite-0', 'rqlite-1', 'rqlite-2'), reachable: fc.jsonValue() });
    await fc.assert(
      fc.property(fc.array(entry), async (entries) => {
        const handler = ({ path }: { readonly path: string }): HttpResponse =>
          own(200, path === statusPath ? { ...store, ...leading } : { nodes: entries });
        const result = await driver.read(nodeOf(handler), true);
        const reached = entries.filter(({ id, reachable }) => id !== 'rqlite-0' && reachable === true);
        const ids = new Set<string>(reached.map(({ id }) => id));
        const records = result.kind === 'view' ? result.view.records : undefined;
        expect([...(records?.keys() ?? ['none'])].filter((id) => !ids.has(id))).toEqual([]);
      }),
      { numRuns: 300, seed: 1 },
    );
  });
});
