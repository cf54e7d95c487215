import { describe, expect, test } from '@jest/globals';

import { stores } from '../../../src/api/stores.ts';
import { AdminAccess, isAddressed } from '../../../src/controller/admin/admin-access.ts';
import { isReadable, projectCluster, projectPod } from '../../../src/controller/cache/projections.ts';
import { HttpError } from '../../../src/ports/http.ts';
import { MessagingError } from '../../../src/ports/messaging.ts';
import { requestTo } from '../../../src/stores/common/request.ts';
import { drivers } from '../../../src/stores/drivers.ts';
import { observeFailure } from '../../../src/stores/nats/client.ts';
import { ManualClock } from '../../kube/manual-clock.ts';
import { advised } from '../../stores/advised.ts';
import { FakeHttp } from '../../stores/fake-http.ts';
import { pod, raftCluster } from '../fakes/objects.ts';
import { respondSlowly } from '../fakes/slow-api.ts';
import { World } from '../fakes/world.ts';

const shortOfCpu =
  'request timed out while the operator was short of CPU. Raise resources.requests.cpu in its Helm values or ' +
  'Deployment, and raise or remove resources.limits.cpu';
const timeout = new HttpError('timeout', 'Check the network');

interface Setup {
  /** The share of the time in which the event loop is busy. */
  readonly busy: number;
  readonly duration?: number;
  readonly error?: HttpError;
  readonly shortOfCpu?: string;
}

/** Every request fails after `duration`. Only an anonymous login to the client port succeeds. */
function failing(type: keyof typeof drivers, { busy, duration = 2000, error = timeout, ...options }: Setup) {
  const clock = new ManualClock();
  clock.busyTime = () => busy * clock.now().monotonic;
  const late = <T>(result: T): T => {
    clock.freeze(duration);
    return result;
  };
  const http = new FakeHttp(() => late(error));
  const silence = async () => Promise.reject(late(new MessagingError('timeout', 'no greeting', 'mayRequireTls')));
  const cluster = projectCluster(raftCluster({ spec: { store: { type }, removal: { mode: 'Observe' } } }));
  const pods = [pod('arc-0', { ip: '127.0.0.7' }), pod('arc-1', { ip: '127.0.0.8' })].map((each) => projectPod(each));
  if (!isReadable(cluster)) throw new Error('invalid fixture');
  const access = new AdminAccess({
    store: stores[type],
    driver: drivers[type],
    admin: cluster.spec.admin,
    credentials: { kind: 'read', token: 'token' },
    clients: { reads: http, removals: http },
    clock,
    connectMessaging: async ({ user }) => (user ? silence() : { request: silence, close: () => {} }),
    ...options,
  });
  const nodes = pods.filter(isAddressed).map((each) => access.readNode(each, new AbortController().signal));
  const [node] = nodes;
  if (!node) throw new Error('invalid fixture');
  return { driver: drivers[type], node, nodes };
}

async function read(type: keyof typeof drivers, setup: Setup) {
  const { driver, node } = failing(type, setup);
  return driver.read(node);
}

describe.each(Object.keys(drivers) as (keyof typeof drivers)[])('a read of %s that times out', (type) => {
  test('names the lack of CPU if the operator was busy, and is still a timeout', async () =>
    expect(await read(type, { busy: 0.8 })).toMatchObject({ kind: 'failed', failure: 'timeout', message: shortOfCpu }));

  test('keeps its message if the operator had time to spare', async () =>
    expect(await read(type, { busy: 0.7 })).toMatchObject({ failure: 'timeout', message: timeout.message }));
});

test('a brief burst of work is not a lack of CPU', async () =>
  expect(await read('Arc', { busy: 1, duration: 200 })).toMatchObject({ message: timeout.message }));

test('other errors keep their message', async () => {
  const error = new HttpError('refused', 'refused');
  expect(await read('Arc', { busy: 1, error })).toMatchObject({ failure: 'unreachable', message: 'refused' });
});

test('the plugin gives its own remedy', async () =>
  expect(await read('Arc', { busy: 1, shortOfCpu: 'the plugin was busy' })).toMatchObject({
    message: 'request timed out while the plugin was busy',
  }));

test('a change that times out names the lack of CPU', async () => {
  const { node } = failing('Arc', { busy: 1 });
  const sending = node.http.sendNow(requestTo(node, { method: 'DELETE', path: '/' }), () => true);
  await expect(sending).rejects.toMatchObject({ code: 'timeout', message: shortOfCpu });
});

test('the lists of streams give the cause once, whichever servers were late', async () => {
  const { driver, nodes } = failing('Nats', { busy: 1 });
  const cause = `no single leader of the meta group reported its streams (${shortOfCpu})`;
  expect(await driver.readReplicas?.(nodes, false)).toEqual({ kind: 'unknown', cause });
});

test.each([
  [1, shortOfCpu],
  [0, 'no greeting. If it has handshake_first, set spec.admin.nats.tls to HandshakeFirst'],
])('with a busy share of %d, a login and a request on the client port report: %s', async (busy, message) => {
  const { node } = failing('Nats', { busy });
  const connection = await node.messaging?.connect(undefined, node);
  const errors = [
    await node.messaging?.connect({ username: 'app', password: 'p' }, node).catch((error: unknown) => error),
    await connection?.request('subject', '').catch((error: unknown) => error),
  ];
  expect(errors).toMatchObject([{ code: 'timeout' }, { code: 'timeout' }]);
  expect(errors.map((error) => advised(observeFailure(error)).message)).toEqual([message, message]);
});

test('slow reads block a removal with one message, however long they take', async () => {
  const messages = new Set<string | undefined>();
  for (const delay of [800, 1100]) {
    const world = await World.scaledDown();
    world.clock.busyTime = () => world.clock.now().monotonic;
    respondSlowly(world, 'Rqlite', delay);
    await world.reconcile();
    expect(world.store.sent).toEqual([]);
    const member = world.status().members?.find(({ id }) => id === 'arc-4');
    expect(member?.reason).toBe('AdminUnreachable');
    messages.add(member?.message);
  }
  expect([...messages]).toEqual([expect.stringContaining('took over 2s while the operator was short of CPU')]);
});
