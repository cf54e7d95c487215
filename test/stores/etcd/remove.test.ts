import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import type { RemovalResponse } from '../../../src/membership/model/evidence.ts';
import { HttpError } from '../../../src/ports/http.ts';
import { classifyRemoval, createEtcdDriver } from '../../../src/stores/etcd/driver.ts';
import { httpResponse } from '../scripted-http.ts';
import { nodeOf } from './node.ts';
import { FakeEtcd } from './fake-etcd.ts';
import { recordingOf, recordings } from './recordings.ts';

const driver = createEtcdDriver();
const removed = new FakeEtcd(() => recordingOf('08-remove-dead-via-leader').response);

test('a removal sends the decimal ID in the field that etcd reads, and requires a leader', async () => {
  expect(await driver.remove(nodeOf(removed, { token: 'some' }), '47311010a5f2ef1d', () => true)).toEqual({
    kind: 'removed',
  });
  expect(removed.sent).toEqual([
    {
      method: 'POST',
      origin: 'http://10.0.0.7:2379',
      path: '/v3/cluster/member/remove',
      headers: {
        accept: 'application/json',
        'content-type': 'application/json',
        authorization: 'some',
        'grpc-timeout': '2000m',
        'grpc-metadata-hasleader': 'true',
      },
      body: '{"ID":"5129899114241388317"}',
      timeout: 2_000,
      maxBytes: 1_048_576,
    },
  ]);
});

test.each(['', '0', '01', 'etcd-3', '0x1f', '1F', '11111111111111111', '1f '])(
  'sends nothing for the invalid ID "%s"',
  async (id) => {
    const etcd = new FakeEtcd(() => new Error('unexpected request'));
    expect(await driver.remove(nodeOf(etcd), id, () => true)).toMatchObject({ kind: 'rejected' });
    expect(etcd.sent).toEqual([]);
  },
);

test('sends nothing after the fence has closed', async () => {
  const etcd = new FakeEtcd(() => new Error('unexpected request'));
  expect(await driver.remove(nodeOf(etcd), '1f', () => false)).toEqual({ kind: 'notSent', why: 'tooLate' });
  expect(etcd.sent).toEqual([]);
});

test('a missing response is an unknown outcome, and is not retried', async () => {
  const etcd = new FakeEtcd(() => new HttpError('timeout', 'late'));
  expect(await driver.remove(nodeOf(etcd), '1f', () => true)).toEqual({ kind: 'unknown', message: 'late' });
  expect(etcd.sent).toHaveLength(1);
});

const node = nodeOf();

/** Every recorded removal by name prefix, with the outcome that matches what etcd did. */
const recorded: readonly [string, RemovalResponse['kind']][] = [
  ['03-remove-unknown-id, viaLeader', 'absent'],
  ['03-remove-unknown-id, viaFollower', 'absent'],
  ['03-remove-unknown-id, emptyBody', 'absent'],
  ['03-remove-unknown-id, hex', 'rejected'],
  ['03-remove-unknown-id, text', 'rejected'],
  ['03-remove-unknown-id, name', 'rejected'],
  ['03b-wrong-field-names', 'absent'],
  ['04', 'removed'],
  ['05-remove-already-removed', 'absent'],
  ['07-remove-live-while-one-of-4-dead', 'removed'],
  ['08-remove-dead-via-leader', 'removed'],
  ['09-remove-live-while-one-of-3-dead', 'rejected'],
  ['09b-remove-live-follower-of-2-healthy', 'removed'],
  ['10-remove-dead-of-3', 'removed'],
  ['11b-remove-leader-via-follower', 'removed'],
  ['12-remove-last-member', 'rejected'],
  ['13-learner, removeViaLearner', 'notLeader'],
  ['13-learner, removeViaVoter', 'removed'],
  ['15-auth, remove_noToken', 'unauthorized'],
  ['15-auth, remove_badToken', 'unauthorized'],
  ['15-auth, remove_nonRoot', 'forbidden'],
  ['15-auth, remove_root', 'absent'],
  ['20-noquorum-A', 'unknown'],
  ['20-noquorum-B', 'unknown'],
  ['20-noquorum-C', 'notLeader'],
  ['20-noquorum-E', 'unknown'],
  ['20-noquorum-G', 'unknown'],
];
const removals = recordings.filter(({ path }) => path === '/v3/cluster/member/remove');

describe('etcd’s recorded responses', () => {
  test.each(removals.map((each) => [each.version, each.name, each] as const))('%s: %s', (version, name, recording) => {
    const { ID } = recording.requestBody;
    const id = typeof ID === 'string' && /^\d+$/.test(ID) ? BigInt(ID).toString(16) : '1';
    // 3.6 responds before it exits. The others report "server stopped", although the removal succeeded.
    const itself = version === '3.6.16' ? 'removed' : 'unknown';
    const kind = name === '11-remove-leader-itself' ? itself : recorded.find(([start]) => name.startsWith(start))?.[1];
    expect(classifyRemoval(recording.response, id, node)).toMatchObject({ kind });
  });

  test('each expectation belongs to a recording', () =>
    expect(recorded.filter(([start]) => !removals.some(({ name }) => name.startsWith(start)))).toEqual([]));
});

describe('similar responses are an unknown outcome', () => {
  const members = [{ ID: '31', name: 'etcd-0' }];
  const header = { cluster_id: '1', member_id: '31' };
  test.each<[string, number, unknown]>([
    ['success that still lists the member', 200, { header, members: [...members, { ID: '255' }] }],
    ['success without a list', 200, { header }],
    ['success with an empty list', 200, { header, members: [] }],
    ['success with a number for an id', 200, { header, members: [{ ID: 31 }] }],
    ['an empty 200', 200, ''],
    ['a page for 200', 200, '<html>login</html>'],
    ['a 404 of a proxy', 404, '<html>404 Not Found</html>'],
    ['a 404 for something else', 404, { code: 5, message: 'etcdserver: requested lease not found' }],
    ['the message inside longer text', 404, { code: 5, message: 'proxy: etcdserver: member not found' }],
    ['server stopped', 503, { code: 14, message: 'etcdserver: server stopped' }],
    ['a timeout', 503, { code: 14, message: 'etcdserver: request timed out' }],
    ['a change of leader', 503, { code: 14, message: 'etcdserver: leader changed' }],
    ['a gateway that lost etcd', 503, { code: 14, message: 'error reading from server: EOF' }],
    ['an empty 204', 204, ''],
    ['a redirect', 307, ''],
  ])('%s', (_, status, body) =>
    expect(classifyRemoval(httpResponse(status, body), 'ff', node)).toMatchObject({ kind: 'unknown' }),
  );
});

test('a missing gateway is reported as unsupported', () =>
  expect(classifyRemoval(httpResponse(404, '404 page not found\n'), 'ff', node)).toEqual({ kind: 'unsupported' }));

test('arbitrary bytes and JSON never count as a removal', async () => {
  const body = fc.oneof(fc.uint8Array(), fc.string(), fc.json(), fc.jsonValue());
  await fc.assert(
    fc.property(fc.integer({ min: 100, max: 599 }), body, (status, each) => {
      expect(classifyRemoval(httpResponse(status, each), 'ff', node).kind).toBe('unknown');
    }),
    { numRuns: 1_000, seed: 1 },
  );
});
