import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { Command } from 'commander';
import * as fc from 'fast-check';

import { Api } from '../../../src/cli/kube/api.ts';
import { addConnectionFlags, parseRequestTimeout } from '../../../src/cli/kube/connection-flags.ts';
import { portForwarder } from '../../../src/cli/kube/port-forward.ts';
import { raftClusters } from '../../../src/controller/cache/resource.ts';
import { pods } from '../../../src/kube/resource.ts';
import { createClock } from '../../../src/ports/clock.ts';
import { pod } from '../../kube/fake-api-server.ts';
import { HttpServer } from '../../ports/http-server.ts';

const key = { namespace: 'arc', name: 'arc-0' };
const port = { namespace: 'arc', pod: 'arc-0', port: 1 };
let server: HttpServer;
let sleeps: number[];
let refreshes: number;

beforeEach(async () => {
  [server, sleeps, refreshes] = [await HttpServer.start(), [], 0];
});
afterEach(async () => server.stop());

/** The server responds with each status in turn, and then repeats the last. */
function connect(statuses: number[], headers = {}, timeout?: number) {
  server.handler = (_, response) => {
    const status = statuses.length > 1 ? statuses.shift() : statuses[0];
    if (status) response.writeHead(status, headers).end(status === 200 ? JSON.stringify(pod('arc-0', 7)) : '');
  };
  const clock = Object.assign(createClock(), { sleep: async (delay: number) => void sleeps.push(delay) });
  const authorize = async (fresh: boolean) => {
    refreshes += Number(fresh);
    return { headers: {} };
  };
  const connection = { server: server.origin, authorize };
  return { api: new Api(connection, clock, timeout), forward: portForwarder(connection, clock, timeout) };
}

test('a read is retried after Retry-After', async () => {
  const { api } = connect([429, 503, 200], { 'retry-after': '3' });
  expect([await api.find(pods, key), sleeps]).toEqual([pod('arc-0', 7), [3000, 3000]]);
});

test('retries end, and the error does not promise another', async () => {
  await expect(connect([429]).api.list(pods, {})).rejects.toThrow(/shutting down \(after 10 retries\)$/);
  expect(server.received).toHaveLength(11);
});

test('a log is requested with its limits, never again, and a denial names the permission', async () => {
  const tail = { container: 'a&b', previous: true, tailLines: 2, limitBytes: 9, timeout: 5000 };
  const { api } = connect([200, 429, 403]);
  expect(Buffer.from(await api.log(key, tail)).toString()).toBe(JSON.stringify(pod('arc-0', 7)));
  await expect(api.log(key, tail)).rejects.toMatchObject({ status: 429 });
  await expect(api.log(key, tail)).rejects.toThrow('Missing permission: get pods/log in namespace arc.');
  expect(server.received[0]?.url).toBe(
    '/api/v1/namespaces/arc/pods/arc-0/log?container=a%26b&previous=true&tailLines=2&limitBytes=9&timestamps=true',
  );
});

test('a write is retried only after 429, and an eviction never', async () => {
  const { api } = connect([429, 503, 429, 200], { 'retry-after': '1' });
  await expect(api.patch(pods, key, {})).rejects.toMatchObject({ status: 503 });
  await expect(api.evict({ ...key, uid: 'uid' })).rejects.toMatchObject({ status: 429 });
  expect(server.received.map(({ method }) => method)).toEqual(['PATCH', 'PATCH', 'POST']);
});

test('a tunnel is retried after 429, and with new credentials after 401', async () => {
  await expect(connect([429, 401, 403]).forward(port)).rejects.toThrow('Missing permission');
  expect([sleeps, refreshes]).toEqual([[1000], 1]);
});

test('the request timeout applies to requests and tunnels', async () => {
  const { api, forward } = connect([], {}, 50);
  await expect(api.version()).rejects.toMatchObject({ code: 'timeout' });
  await expect(forward(port)).rejects.toThrow(/timed out|Timeout/);
});

test('a timeout is whole seconds or the sum of its parts', async () => {
  const property = fc.property(fc.nat(99), fc.nat(99), fc.nat(999), (m, s, ms) => {
    expect([`${s}`, `${m}m${s}s${ms}ms`].map(parseRequestTimeout)).toEqual([s * 1000, m * 60_000 + s * 1000 + ms]);
  });
  await fc.assert(property, { seed: 1 });
});

test.each([
  [['--username=me'], ['me', undefined]],
  [
    ['--username=me', '--password=pw'],
    [undefined, 'me'],
  ],
])('with %j, the users of the store and the API server are %j', (flags, expected) => {
  const program = addConnectionFlags(new Command());
  const status = program.command('status').option('--username <name>');
  status.action(() => {});
  program.parse(['status', ...flags], { from: 'user' });
  expect([status, program].map((each) => each.getOptionValue('username') as unknown)).toEqual(expected);
});

test.each([
  ["ValidatingAdmissionPolicy 'freeze' denied request: change freeze", /denied request: change freeze$/],
  ['admission webhook "a.example.com" denied the request: you cannot do that', /you cannot do that$/],
  ['User "me" cannot patch resource "pods" in API group ""', /^Missing permission: \w+ pods/],
])('a write that is forbidden with "%s" reports the true cause', async (message, expected) => {
  const { api } = connect([]);
  server.handler = (_, response) => void response.writeHead(403).end(JSON.stringify({ kind: 'Status', message }));
  const uid = { ...key, uid: 'uid' };
  for (const write of [() => api.patch(pods, key, {}), () => api.delete(pods, uid), () => api.evict(uid)])
    await expect(write()).rejects.toThrow(expected);
});

test('a denied RaftCluster does not exist if the API server does not serve its group', async () => {
  expect(await connect([403, 404]).api.find(raftClusters, key)).toBeUndefined();
  await expect(connect([403, 404]).api.list(raftClusters, {})).rejects.toMatchObject({ code: 'unknownKind' });
});

test.each([200, 403, 500])('a denied RaftCluster may exist if its group responds with %d', async (status) => {
  await expect(connect([403, status]).api.find(raftClusters, key)).rejects.toThrow('Missing permission: get');
  await expect(connect([403, status]).api.list(raftClusters, {})).rejects.toThrow('Missing permission: list');
});
