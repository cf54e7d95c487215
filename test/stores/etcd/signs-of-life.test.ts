import { describe, expect, test } from '@jest/globals';

import { HttpError } from '../../../src/ports/http.ts';
import { createEtcdDriver } from '../../../src/stores/etcd/driver.ts';
import { httpResponse } from '../scripted-http.ts';
import { FakeEtcd, type Handler } from './fake-etcd.ts';
import { nodeOf } from './node.ts';
import { recordingOf } from './recordings.ts';

const driver = createEtcdDriver();
const status = '/v3/maintenance/status';
const list = '/v3/cluster/member/list';
const header = { cluster_id: '4096', raft_term: '7' };
const healthy = { version: '3.7.3', raftTerm: '7', raftIndex: '40' };

const member = (id: string) => ({ ID: id, name: `etcd-${id}` });
const read = async (handler: Handler, withLiveness: boolean) =>
  driver.read(nodeOf(new FakeEtcd(handler)), withLiveness);

describe('a sign of life', () => {
  const metrics = recordingOf('16-metrics-last-contact, afterKillOfOne').body as string[];
  const self = 'feca2f4baecdd4ed';
  const ids = [self, '3b0f24a52be73d06', '8443d1bd8ff5cf19'].map((id) => BigInt(`0x${id}`).toString());
  const own = { ...header, member_id: ids[0] };
  const leader: Handler = (path) => {
    if (path.startsWith('/metrics')) return httpResponse(200, metrics.join('\n'));
    const members = ids.map((id) => member(id));
    return httpResponse(200, path === status ? { ...healthy, header: own, leader: ids[0] } : { header: own, members });
  };

  test('is whether the queried member is connected to the others', async () =>
    expect(await read(leader, true)).toMatchObject({
      view: {
        records: new Map([
          ['3b0f24a52be73d06', { isConnected: true }],
          ['8443d1bd8ff5cf19', { isConnected: false }],
        ]),
      },
    }));

  test('includes the bytes received from each member, also after it has disconnected', async () => {
    const from = (id: string) => `etcd_network_peer_received_bytes_total{From="${id}"} 1.384e+06`;
    const received = async (...senders: readonly string[]) => {
      const text = [...senders.map(from), ...metrics].join('\n');
      const handler: Handler = (path, body, request) =>
        path.startsWith('/metrics') ? httpResponse(200, text) : leader(path, body, request);
      const result = await read(handler, true);
      return result.kind === 'view' ? [...result.view.records.values()] : [];
    };
    expect(await received('3b0f24a52be73d06', '8443d1bd8ff5cf19')).toEqual([
      { isConnected: true, received: '1.384e+06' },
      { isConnected: false, received: '1.384e+06' },
    ]);
    expect(await received('0')).toEqual([
      { isConnected: true, received: '0' },
      { isConnected: false, received: '0' },
    ]);
  });

  test('is read with a filter', async () => {
    const etcd = new FakeEtcd(leader);
    await driver.read(nodeOf(etcd), true);
    expect(etcd.paths).toEqual([
      status,
      list,
      expect.stringMatching(/^\/metrics\?name%5B%5D=etcd_network_active_peers&/),
    ]);
  });

  test.each([
    ['is refused', httpResponse(400, 'etcd_server_has_leader is not allowed')],
    ['drops a metric', httpResponse(200, metrics.filter((line) => line.includes('active_peers')).join('\n'))],
  ])('is read again without the filter if that %s', async (_, response) => {
    const handler: Handler = (path, ...rest) => (path.startsWith('/metrics?') ? response : leader(path, ...rest));
    expect(await read(handler, true)).toEqual(await read(leader, true));
  });

  test('costs no request without withLiveness', async () => {
    const etcd = new FakeEtcd(leader);
    await driver.read(nodeOf(etcd));
    expect(etcd.paths).toEqual([status, list]);
  });

  test('is read only from the leader', async () => {
    const following: Handler = (path, body, request) =>
      path === status ? httpResponse(200, { ...healthy, header: own, leader: ids[1] }) : leader(path, body, request);
    const etcd = new FakeEtcd(following);
    await driver.read(nodeOf(etcd), true);
    expect(etcd.paths).toEqual([status, list]);
  });

  test.each([
    ['another program’s metrics', httpResponse(200, 'up 1\n')],
    ['a 404', httpResponse(404, '404 page not found')],
  ])('is not offered, as shown by %s', async (_, response) => {
    const handler: Handler = (path, body, request) =>
      path.startsWith('/metrics') ? response : leader(path, body, request);
    const result = await read(handler, true);
    expect(result).toMatchObject({ view: { confirmed: true, records: new Map() } });
    expect(result).not.toHaveProperty('view.recordsError');
  });

  test.each([
    ['an error response', httpResponse(403, ''), 'HTTP 403'],
    ['a server error', httpResponse(503, ''), 'HTTP 503'],
    ['an empty response', httpResponse(200, ''), 'the response holds no metrics'],
    ['an error page', httpResponse(200, '<html>Try again later</html>'), 'the response holds no metrics'],
    ['a timeout', new HttpError('timeout', 'late'), 'late'],
  ])('is unknown after %s, and the view is kept', async (_, response, cause) => {
    const handler: Handler = (path, body, request) =>
      path.startsWith('/metrics') ? response : leader(path, body, request);
    const recordsError = `GET /metrics failed: ${cause}`;
    expect(await read(handler, true)).toMatchObject({ view: { confirmed: true, records: new Map(), recordsError } });
  });
});
