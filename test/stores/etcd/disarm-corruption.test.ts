import { expect, test } from '@jest/globals';

import { HttpError } from '../../../src/ports/http.ts';
import { createEtcdDriver } from '../../../src/stores/etcd/driver.ts';
import { FakeEtcd } from './fake-etcd.ts';
import { nodeOf } from './node.ts';

const { disarmCorruption } = createEtcdDriver();
const always = () => true;
const response = (status: number, body: object) => ({
  status,
  headers: {},
  body: new TextEncoder().encode(JSON.stringify(body)),
});

test('clears only the CORRUPT alarm of that member, by its decimal ID', async () => {
  const etcd = new FakeEtcd(() => response(200, { header: {} }));
  expect(await disarmCorruption?.(nodeOf(etcd), 'ffffffffffffffff', always)).toMatchObject({ kind: 'done' });
  expect(etcd.sent).toMatchObject([
    {
      path: '/v3/maintenance/alarm',
      body: '{"action":"DEACTIVATE","alarm":"CORRUPT","memberID":"18446744073709551615"}',
    },
  ]);
});

test.each([
  ['a refusal', response(403, { code: 7, message: 'etcdserver: permission denied' }), 'permission denied'],
  ['a timeout', new HttpError('timeout', 'late'), 'late'],
])('fails after %s, and sends no second request', async (_, result, cause) => {
  const etcd = new FakeEtcd(() => result);
  expect(await disarmCorruption?.(nodeOf(etcd), '1f', always)).toEqual({
    kind: 'failed',
    message: expect.stringContaining(cause),
  });
  expect(etcd.sent).toHaveLength(1);
});

test('sends nothing after the fence has closed, or for an invalid ID', async () => {
  const etcd = new FakeEtcd(() => new Error('unexpected request'));
  expect(await disarmCorruption?.(nodeOf(etcd), '1f', () => false)).toMatchObject({ kind: 'notSent' });
  expect(await disarmCorruption?.(nodeOf(etcd), '0', always)).toMatchObject({ kind: 'failed' });
  expect(etcd.sent).toEqual([]);
});
