import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { ReadResult } from '../../../src/membership/model/evidence.ts';
import { HttpError } from '../../../src/ports/http.ts';
import type { HttpResponse } from '../../../src/ports/http.ts';
import { createEtcdDriver } from '../../../src/stores/etcd/driver.ts';
import { advised } from '../advised.ts';
import { httpResponse } from '../scripted-http.ts';
import { nodeOf } from './node.ts';
import { FakeEtcd, type Handler } from './fake-etcd.ts';
import { recordingOf } from './recordings.ts';

const driver = createEtcdDriver();
const status = '/v3/maintenance/status';
const list = '/v3/cluster/member/list';

const member = (id: string, more = {}) => ({
  ID: id,
  name: `etcd-${id}`,
  peerURLs: [`https://etcd-${id}.etcd.default.svc:2380`],
  clientURLs: [`https://etcd-${id}.etcd.default.svc:2379`],
  ...more,
});
const header = { cluster_id: '4096', member_id: '1', raft_term: '7' };
const three = [member('1'), member('2'), member('3')];
const healthy = { header, version: '3.7.3', leader: '2', raftTerm: '7', raftIndex: '40' };
const noLeader = httpResponse(503, { code: 14, message: 'etcdserver: no leader' });

/** A healthy follower in a cluster of three, except for the given responses. */
function follower(given: { status?: object; members?: unknown; linearizable?: HttpResponse | Error } = {}): Handler {
  return (path, body) => {
    if (path === status) return httpResponse(200, { ...healthy, ...given.status });
    if (body['linearizable'] === true && given.linearizable) return given.linearizable;
    return httpResponse(200, { header, members: given.members ?? three });
  };
}

const read = async (handler: Handler, withLiveness?: boolean): Promise<ReadResult> =>
  driver.read(nodeOf(new FakeEtcd(handler)), withLiveness);

describe('a view', () => {
  test('of a follower that a quorum confirms', async () => {
    expect(await read(follower())).toEqual({
      kind: 'view',
      view: {
        memberId: '1',
        name: 'etcd-1',
        clusterName: '1000',
        version: '3.7.3',
        role: 'Follower',
        digest: expect.any(String),
        leaderId: '2',
        term: 7n,
        lastLogTerm: null,
        lastLogIndex: null,
        commitIndex: 40n,
        configuration: ['1', '2', '3'].map((id) => ({
          id,
          name: `etcd-${id}`,
          suffrage: 'Voter',
          address: `etcd-${id}.etcd.default.svc:2380`,
          peerUrl: `https://etcd-${id}.etcd.default.svc:2380`,
        })),
        leaderContact: 0,
        confirmed: true,
        forwarded: false,
        records: new Map(),
      },
    });
  });

  test('has the alarms of the status', async () =>
    expect(await read(follower({ status: { errors: ['memberID:1 alarm:NOSPACE '] } }))).toMatchObject({
      view: { alarms: [{ name: 'NOSPACE', members: ['1'] }] },
    }));

  test('of a leader names itself', async () =>
    expect(await read(follower({ status: { leader: '1' } }))).toMatchObject({
      view: { role: 'Leader', leaderId: '1', confirmed: true },
    }));

  test('shows IDs like etcdctl, even above 2^53', async () => {
    const id = '18359538833031025901';
    const handler = follower({ members: [...three, member(id)] });
    expect(await read(handler)).toMatchObject({ view: { configuration: { 3: { id: 'feca2f4baecdd4ed' } } } });
  });

  test('without a leader is not confirmed, and no linearizable read is sent', async () => {
    const etcd = new FakeEtcd(follower({ status: { leader: undefined, errors: ['etcdserver: no leader'] } }));
    expect(await driver.read(nodeOf(etcd))).toMatchObject({
      view: { role: 'Follower', leaderId: null, confirmed: false, leaderContact: null, configuration: { length: 3 } },
    });
    expect(etcd.sent.map(({ body }) => body)).toEqual(['{}', '{}']);
  });

  test.each([
    ['no leader any more', noLeader],
    ['no quorum', httpResponse(504, { code: 4, message: 'context deadline exceeded' })],
    ['no quorum, of itself', httpResponse(503, { code: 14, message: 'etcdserver: request timed out' })],
  ])('of a member with %s is local and not confirmed', async (_, linearizable) =>
    expect(await read(follower({ linearizable }))).toMatchObject({
      view: { leaderId: '2', confirmed: false, configuration: { length: 3 } },
    }),
  );

  test('is read again when the term changes in between', async () => {
    const terms = ['6', '7'];
    const etcd = new FakeEtcd((path, body, request) => {
      const raftTerm = path === status ? terms.shift() : undefined;
      return follower(raftTerm === '6' ? { status: { raftTerm, leader: '3', header } } : {})(path, body, request);
    });
    expect(await driver.read(nodeOf(etcd))).toMatchObject({ view: { leaderId: '2', term: 7n, confirmed: true } });
    expect(etcd.paths).toEqual([status, list, status, list]);
  });

  test('is not confirmed when the term never agrees', async () =>
    expect(await read(follower({ status: { raftTerm: '6' } }))).toMatchObject({ view: { confirmed: false } }));

  test('of a learner has no member list, because learners refuse to serve it', async () => {
    const etcd = new FakeEtcd(follower({ status: { isLearner: true } }));
    expect(await driver.read(nodeOf(etcd))).toMatchObject({ view: { name: '', configuration: [], confirmed: false } });
    expect(etcd.paths).toEqual([status]);
  });

  test.each(['3.5.35', '3.6.16', '3.7.3'])('of a recorded %s', async (version) => {
    const responses = { [status]: 'statusFollower', [list]: 'viaFollower' } as Readonly<Record<string, string>>;
    const handler: Handler = (path) => recordingOf(`01-member-list, ${responses[path]}`, version).response;
    expect(await read(handler)).toMatchObject({
      view: { confirmed: true, role: 'Follower', configuration: { length: 5, 0: { name: /^etcd-\d$/ } } },
    });
  });
});

describe('the name of a member', () => {
  const nameOf = async (given: object): Promise<unknown> => {
    const result = await read(follower({ members: [member('1', given)] }));
    return result.kind === 'view' ? result.view.configuration[0]?.name : result;
  };
  test.each([
    ['its own', { name: 'data-etcd-0' }, 'data-etcd-0'],
    ['the first label of its peer URL if it never started', { name: undefined, clientURLs: undefined }, 'etcd-1'],
    ['not an address', { name: '', peerURLs: ['http://10.0.0.7:2380'], clientURLs: ['http://[fd00::7]:2379'] }, ''],
    ['from its client URL if its peer URL is an address', { name: '', peerURLs: ['http://10.0.0.7'] }, 'etcd-1'],
    ['empty if longer than a DNS label', { name: '', peerURLs: [`http://${'a'.repeat(64)}.x`], clientURLs: [] }, ''],
    ['empty without URLs', { name: '', peerURLs: [], clientURLs: [] }, ''],
    ['empty for an invalid URL', { name: '', peerURLs: ['etcd 0'], clientURLs: [] }, ''],
  ])('is %s', async (_, given, name) => expect(await nameOf(given)).toBe(name));
});

test('a refused linearizable list fails the read, with no fallback to the local list', async () => {
  const linearizable = httpResponse(403, { code: 7, message: 'etcdserver: permission denied' });
  expect(await read(follower({ linearizable }))).toMatchObject({ failure: 'forbidden' });
});

describe('no view', () => {
  const empty = httpResponse(400, { code: 3, message: 'etcdserver: user name is empty' });
  const broken = { code: 14, message: 'connection error: desc = "transport: write tcp: broken pipe"' };
  test.each<[string, HttpResponse | Error, string, RegExp]>([
    ['authentication is required', empty, 'unauthorized', /Set spec\.admin\.passwordSecretRef/],
    [
      'the gateway is disabled',
      httpResponse(404, '404 page not found\n'),
      'unsupported',
      /gateway of etcd is off.*--enable-grpc-gateway=true.*enableGRPCGateway/,
    ],
    [
      'the client certificate has a common name',
      httpResponse(
        400,
        'CommonName of client sending a request against gateway will be ignored and not used as expected',
      ),
      'unauthorized',
      /without a common name in spec\.admin\.clientCertificateSecretRef, and a password in spec\.admin\.passwordSecretRef/,
    ],
    [
      'the server certificate lacks clientAuth',
      httpResponse(503, broken),
      'tls',
      /the clientAuth usage.*--trusted-ca-file/,
    ],
    [
      'the host is not allowed',
      httpResponse(421, '\netcd received your request, but the Host header was unrecognized.\n'),
      'invalid',
      /--host-whitelist$/,
    ],
    ['a proxy has no upstream', httpResponse(503, '<html>no healthy upstream'), 'unreachable', /^HTTP 503: <html>/],
    ['it hangs', new HttpError('timeout', 'no response in time'), 'timeout', /^no response in time$/],
    ['it is another program', httpResponse(200, '<html>'), 'invalid', /not valid UTF-8 JSON/],
    [
      'it is etcd 3.4',
      httpResponse(200, { ...healthy, version: '3.4.37' }),
      'unsupported',
      /^etcd 3\.4\.37 is not supported\. .*upgrade to 3\.5/,
    ],
    ['it names no version', httpResponse(200, { ...healthy, version: 'x' }), 'unsupported', /not supported$/],
  ])('when %s', async (_, response, failure, message) =>
    expect(advised(await read(() => response))).toEqual({
      kind: 'failed',
      failure,
      message: expect.stringMatching(message),
    }),
  );

  test.each([
    ['an id twice', { members: [member('1'), member('1')] }, /lists an ID twice/],
    ['an id that is a number', { members: [{ ...member('1'), ID: 1 }] }, /members\.0\.ID/],
    ['an id beyond 64 bits', { members: [member('18446744073709551616')] }, /exceeds 64 bits/],
    ['no members', { members: [] }, /members/],
    ['responses from two members', { status: { header: { ...header, member_id: '2' } } }, /several members respond/],
    ['responses from two clusters', { status: { header: { ...header, cluster_id: '2' } } }, /load-balancing proxy/],
  ])('of %s', async (_, given, message) =>
    expect(advised(await read(follower(given)))).toEqual({
      kind: 'failed',
      failure: 'invalid',
      message: expect.stringMatching(message),
    }),
  );
});

describe('properties', () => {
  const anything = fc.oneof(fc.uint8Array(), fc.string(), fc.json(), fc.jsonValue());

  test('arbitrary bytes and JSON yield a failed read', async () =>
    fc.assert(
      fc.property(fc.integer({ min: 100, max: 599 }), anything, async (code, body) => {
        expect(await read(() => httpResponse(code, body))).toMatchObject({ kind: 'failed' });
      }),
      { numRuns: 500, seed: 1 },
    ));

  test('arbitrary metrics do not change the view', async () => {
    const line = fc.constantFrom('etcd_server_has_leader 1', 'etcd_network_active_peers{Local="1",Remote="2"} 1');
    const text = fc.array(fc.oneof(line, fc.string())).map((lines) => lines.join('\n'));
    await fc.assert(
      fc.property(text, async (metrics) => {
        const leader = follower({ status: { leader: '1' } });
        const handler: Handler = (path, body, request) =>
          path.startsWith('/metrics') ? httpResponse(200, metrics) : leader(path, body, request);
        const result = await read(handler, true);
        const records = result.kind === 'view' ? [...result.view.records.keys()] : undefined;
        expect([[], ['2', '3']]).toContainEqual(records);
      }),
      { numRuns: 300, seed: 1 },
    );
  });

  test('a response with an arbitrary value in one field never throws', async () =>
    fc.assert(
      fc.property(fc.nat(40), fc.jsonValue(), async (at, value) => {
        let place = 0;
        const spoil = (_: string, each: unknown): unknown => (place++ === at ? value : each);
        const handler: Handler = (path) =>
          httpResponse(200, JSON.stringify(path === status ? healthy : { header, members: three }, spoil) ?? '');
        expect((await read(handler)).kind).toMatch(/^view$|^failed$/);
      }),
      { numRuns: 500, seed: 1 },
    ));
});
