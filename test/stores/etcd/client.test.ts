import { expect, test } from '@jest/globals';
import { HttpError } from '../../../src/ports/http.ts';
import { classifyRemoval, createEtcdDriver } from '../../../src/stores/etcd/driver.ts';
import { errorKindOf } from '../../../src/stores/etcd/client.ts';
import { httpResponse } from '../scripted-http.ts';
import { nodeOf } from './node.ts';
import { FakeEtcd } from './fake-etcd.ts';

const driver = createEtcdDriver();

test.each([
  [3, 'bad value', 'invalidArgument'],
  [4, 'context deadline exceeded', 'timeout'],
  [7, 'not yours', 'forbidden'],
  [14, 'etcdserver: server stopped', 'unavailable'],
  [14, 'connection error: desc = "write: broken pipe"', 'brokenGateway'],
  [16, 'who are you', 'unauthorized'],
  [13, 'it broke', 'other'],
])('gRPC’s code %d with "%s" is %s', (code, message, meaning) => {
  expect(errorKindOf(httpResponse(500, { code, message }))).toBe(meaning);
});

test('a gateway that cannot reach etcd leaves the outcome of a removal unknown', () => {
  const response = httpResponse(503, { code: 14, message: 'connection error: desc = "write: broken pipe"' });
  expect(classifyRemoval(response, '1f', nodeOf())).toMatchObject({ kind: 'unknown' });
});

test.each([
  [400, 'CommonName of client sending a request against gateway will be ignored', 'unauthorized'],
  [404, '404 page not found', 'unsupported'],
  [418, 'a teapot', 'unknown'],
  [502, '<html>Bad Gateway</html>', 'unknown'],
  [504, 'upstream request timeout', 'unknown'],
])('%d with "%s", which is not from etcd’s API, makes a removal %s', (status, page, kind) => {
  expect(classifyRemoval(httpResponse(status, page), '1f', nodeOf())).toMatchObject({ kind });
});

test('a port without HTTP/1.1 may serve only gRPC', async () => {
  const etcd = new FakeEtcd(() => new HttpError('protocol', 'it does not speak HTTP'));
  expect(await driver.read(nodeOf(etcd))).toEqual({
    kind: 'failed',
    failure: 'invalid',
    message: 'it does not speak HTTP',
    fact: { kind: 'PortMayBeGrpcOnly' },
  });
});

test('the removal permission is unknown while etcd does not respond', async () => {
  const etcd = new FakeEtcd(() => new HttpError('timeout', 'late'));
  expect(await driver.mayRemove(nodeOf(etcd))).toEqual({ kind: 'unknown', message: 'late' });
});

test('without credentials, removals are forbidden if etcd has users but allows anonymous reads', async () => {
  const etcd = new FakeEtcd(() => httpResponse(500, { code: 2, message: 'auth: user name is empty' }));
  expect(await driver.mayRemove(nodeOf(etcd))).toEqual({ kind: 'forbidden' });
});

test('a learner is listed as a non-voter, and requests are cancelled with the poll', async () => {
  const header = { cluster_id: '4096', member_id: '1', raft_term: '7' };
  const members = [
    { ID: '1', name: 'etcd-0', peerURLs: [], clientURLs: [] },
    { ID: '2', name: 'etcd-1', peerURLs: [], clientURLs: [], isLearner: true },
  ];
  const status = { header, version: '3.7.3', leader: '1', raftTerm: '7', raftIndex: '40', members };
  const etcd = new FakeEtcd(() => httpResponse(200, status));
  const { signal } = new AbortController();
  expect(await driver.read(nodeOf(etcd, { signal }), true)).toMatchObject({
    view: { configuration: [{ suffrage: 'Voter' }, { suffrage: 'Nonvoter' }] },
  });
  expect(etcd.sent.map((request) => request.signal)).toEqual(etcd.sent.map(() => signal));
});
