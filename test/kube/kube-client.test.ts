import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { KubeClient } from '../../src/kube/kube-client.ts';
import { leases, pods } from '../../src/kube/resource.ts';
import { StatusWriter } from '../../src/kube/status-writer.ts';
import { createHttpClient } from '../../src/http/client.ts';
import { createClock } from '../../src/ports/clock.ts';
import { FakeApiServer, pod } from './fake-api-server.ts';
import { fastClock } from './fast-clock.ts';

let server: FakeApiServer;
let client: KubeClient;

beforeEach(async () => {
  server = await FakeApiServer.start();
  client = new KubeClient(
    { ...server.connection('/behind/a/proxy/'), userAgent: 'raftcluster-operator/1.2.3 (linux/x64)' },
    createHttpClient,
    createClock(),
  );
});

afterEach(async () => {
  await client.close();
  await server.stop();
});

const key = { namespace: 'arc', name: 'arc-0' };

test('gets an object with credentials, under the server’s path prefix', async () => {
  const read = client.get(pods, key);
  const received = await server.next();
  expect(received).toMatchObject({ method: 'GET', path: '/behind/a/proxy/api/v1/namespaces/arc/pods/arc-0' });
  expect(received.headers).toMatchObject({
    authorization: 'Bearer first',
    accept: 'application/json',
    'user-agent': 'raftcluster-operator/1.2.3 (linux/x64)',
  });
  received.respond(pod('arc-0', 7));
  expect(await read).toEqual(pod('arc-0', 7));
});

test('creates, replaces, patches and deletes', async () => {
  const lease = { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: { ...key, resourceVersion: '1' } };
  const path = '/behind/a/proxy/apis/coordination.k8s.io/v1/namespaces/arc/leases';
  const done = [
    client.create(leases, lease),
    client.update(leases, lease),
    client.updateStatus(leases, lease),
    client.patch(leases, key, { spec: null }),
    client.delete(leases, { ...key, uid: 'u' }),
  ];
  const received = await Promise.all(done.map(async () => (await server.next()).respond(lease)));
  await Promise.all(done);
  const byRequest = Object.fromEntries(
    received.map((each) => [`${each.method} ${each.path.slice(path.length)}`, each]),
  );
  expect(Object.keys(byRequest).toSorted()).toEqual([
    'DELETE /arc-0',
    'PATCH /arc-0',
    'POST ',
    'PUT /arc-0',
    'PUT /arc-0/status',
  ]);
  expect(byRequest['POST ']?.json).toEqual(lease);
  expect(byRequest['PATCH /arc-0']?.json).toEqual({ spec: null });
  expect(byRequest['PATCH /arc-0']?.headers['content-type']).toBe('application/merge-patch+json');
  expect(byRequest['DELETE /arc-0']?.json).toEqual({ preconditions: { uid: 'u' } });
});

test.each([
  [
    { uid: 'u', gracePeriodSeconds: 0 },
    { preconditions: { uid: 'u' }, gracePeriodSeconds: 0 },
  ],
  [{ gracePeriodSeconds: 0 }, { preconditions: {}, gracePeriodSeconds: 0 }],
])('a deletion with %j is forced', async (options, body) => {
  const done = client.delete(pods, { ...key, ...options });
  const received = (await server.next()).respond(pod('arc-0', 7));
  await done;
  expect(received).toMatchObject({ method: 'DELETE', path: '/behind/a/proxy/api/v1/namespaces/arc/pods/arc-0' });
  expect(received.json).toEqual(body);
});

test('reads a list page by page', async () => {
  const first = client.list(pods, { limit: 2, labelSelector: 'a=b' });
  const received = await server.next();
  expect(received).toMatchObject({ path: '/behind/a/proxy/api/v1/pods', query: { limit: '2', labelSelector: 'a=b' } });
  received.list('9', [pod('a', 1)], 'more');
  expect(await first).toEqual({ items: [pod('a', 1)], resourceVersion: '9', continue: 'more' });
  const second = client.list(pods, { limit: 2, from: 'more' });
  (await server.next()).list('9', []);
  expect(await second).toEqual({ items: [], resourceVersion: '9' });
});

test('treats a response without items as an error, never as an empty list', async () => {
  const without = client.list(pods, { limit: 2 });
  (await server.next()).respond({ metadata: { resourceVersion: '9' } });
  await expect(without).rejects.toMatchObject({ code: 'internal', message: expect.stringContaining('is not a list') });
  const empty = client.list(pods, { limit: 2 });
  (await server.next()).respond({ metadata: { resourceVersion: '9' }, items: null });
  expect(await empty).toEqual({ items: [], resourceVersion: '9' });
});

test('loads credentials at most once a second', async () => {
  let [now, loads] = [0, 0];
  const connection = server.connection();
  const authorize = async (fresh: boolean) => {
    loads++;
    return connection.authorize(fresh);
  };
  const clock = { ...fastClock(), now: () => ({ monotonic: now, wall: 0 }) };
  const hasty = new KubeClient({ ...connection, authorize }, createHttpClient, clock);
  for (now of [0, 999, 1000]) {
    const read = hasty.get(pods, key);
    (await server.next()).respond(pod('arc-0', 7));
    await read;
  }
  expect(loads).toBe(2);
  await hasty.close();
});

test('retries a 401 exactly once, with reloaded credentials', async () => {
  const read = client.get(pods, key);
  (await server.next()).refuse(401, 'Unauthorized');
  const again = await server.next();
  expect(again.headers['authorization']).toBe('Bearer second');
  again.refuse(401, 'Unauthorized');
  await expect(read).rejects.toMatchObject({ code: 'unauthorized', status: 401 });
  expect(server.refreshes).toBe(1);
});

test.each([
  [404, 'NotFound', 'notFound'],
  [409, 'Conflict', 'conflict'],
  [409, 'AlreadyExists', 'alreadyExists'],
  [403, 'Forbidden', 'forbidden'],
  [410, 'Expired', 'gone'],
  [429, 'TooManyRequests', 'throttled'],
  [422, 'Invalid', 'invalid'],
  [400, 'BadRequest', 'invalid'],
  [503, 'ServiceUnavailable', 'unavailable'],
  [504, 'Timeout', 'timeout'],
  [500, 'InternalError', 'internal'],
])('converts %i %s to an error with code %s and the server’s message', async (status, reason, code) => {
  const read = client.get(pods, key);
  (await server.next()).refuse(status, reason, { 'retry-after': '3' });
  await expect(read).rejects.toMatchObject({
    code,
    status,
    retryAfter: 3000,
    message: `GET pods arc/arc-0: ${status} the server says ${status}`,
  });
  expect(server.http.received).toHaveLength(1);
});

test('rejects a response that is not an API object, without quoting its body', async () => {
  const read = client.get(pods, key);
  (await server.next()).raw('<html>secret').end();
  await expect(read).rejects.toMatchObject({ code: 'internal', message: expect.not.stringContaining('secret') });
  const refused = client.get(pods, key);
  (await server.next()).respond({ message: 'secret' }, 502);
  await expect(refused).rejects.toMatchObject({ code: 'unavailable', message: expect.not.stringContaining('secret') });
});

test.each([
  [429, 'throttled', 'overloaded or shutting down'],
  [500, 'internal', 'check the API server logs'],
  [502, 'unavailable', 'load balancer cannot reach it'],
  [503, 'unavailable', 'load balancer cannot reach it'],
  [504, 'timeout', 'overloaded'],
  [400, 'invalid', 'https://'],
  [302, 'internal', 'check that the address is an API server'],
])('explains a plain text %i without quoting it', async (http, code, meaning) => {
  const read = client.get(pods, key);
  (await server.next()).plain(http, 'secret', { 'retry-after': '1' });
  const error: unknown = await read.catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ code, status: http, retryAfter: 1000, message: expect.stringContaining(meaning) });
  expect(String(error)).not.toContain('secret');
});

test('attributes a plain text 404 to a missing CustomResourceDefinition', async () => {
  const read = client.get(pods, key);
  (await server.next()).respond({}, 404);
  await expect(read).rejects.toMatchObject({
    code: 'unknownKind',
    message: expect.stringContaining('CustomResourceDefinition'),
  });
});

test('does not report notFound for a 404 that names no object', async () => {
  const read = client.get(pods, key);
  (await server.next()).respond({ kind: 'Status', code: 404, reason: 'NotFound', details: {} }, 404);
  await expect(read).rejects.toMatchObject({ code: 'unknownKind' });
});

test('gives a broken connection, a missed deadline and an abort their own error codes', async () => {
  const broken = client.get(pods, key);
  (await server.next()).reset();
  await expect(broken).rejects.toMatchObject({
    code: 'network',
    message: expect.stringContaining('GET pods arc/arc-0'),
  });
  await expect(client.get(pods, key, { timeout: 20 })).rejects.toMatchObject({ code: 'timeout' });
  await expect(client.get(pods, key, { signal: AbortSignal.abort() })).rejects.toMatchObject({ code: 'aborted' });
});

test('applies the request timeout to loading credentials', async () => {
  const connection = { ...server.connection(), authorize: () => new Promise<never>(() => {}) };
  const stuck = new KubeClient(connection, createHttpClient, createClock());
  await expect(stuck.get(pods, key, { timeout: 20 })).rejects.toMatchObject({ code: 'timeout' });
  await expect(stuck.get(pods, key, { signal: AbortSignal.abort() })).rejects.toMatchObject({ code: 'aborted' });
  await stuck.close();
});

test('reports credentials that cannot be loaded', async () => {
  const connection = { ...server.connection(), authorize: () => Promise.reject(new Error('no such file')) };
  const locked = new KubeClient(connection, createHttpClient, createClock());
  await expect(locked.get(pods, key)).rejects.toMatchObject({ code: 'unauthorized' });
  await locked.close();
});

test('replaces the whole status, with UID and resourceVersion preconditions', async () => {
  const target = { apiVersion: 'v1', kind: 'Pod', ...key, uid: 'u', resourceVersion: '5' };
  const written = new StatusWriter(client, pods).replace(target, { phase: 'Running' });
  const received = await server.next();
  expect(received).toMatchObject({ method: 'PUT', path: '/behind/a/proxy/api/v1/namespaces/arc/pods/arc-0/status' });
  expect(received.json).toEqual({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...key, uid: 'u', resourceVersion: '5' },
    status: { phase: 'Running' },
  });
  received.respond(pod('arc-0', 6, 'u'));
  expect((await written).metadata.resourceVersion).toBe('6');
});

test('requests a token and its own username, and rejects a response without them', async () => {
  const spec = { audiences: ['store'], expirationSeconds: 600 };
  const token = client.requestToken(key, spec);
  const received = await server.next();
  expect(received).toMatchObject({
    method: 'POST',
    path: expect.stringMatching(/\/arc\/serviceaccounts\/arc-0\/token$/),
  });
  received.respond({ status: { token: 'jwt' } });
  expect(await token).toBe('jwt');

  const known = client.whoAmI();
  (await server.next()).respond({ status: { userInfo: { username: 'operator' } } });
  expect(await known).toBe('operator');
  const unknown = client.whoAmI();
  (await server.next()).respond({ status: { userInfo: {} } });
  await expect(unknown).rejects.toThrow('the response has no status.userInfo.username');
});
