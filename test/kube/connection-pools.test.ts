import { afterEach, beforeEach, expect, test } from '@jest/globals';

import { createHttpClient } from '../../src/http/client.ts';
import { KubeClient } from '../../src/kube/kube-client.ts';
import { leases, podDisruptionBudgets, pods } from '../../src/kube/resource.ts';
import { createClock } from '../../src/ports/clock.ts';
import { FakeApiServer } from './fake-api-server.ts';

let server: FakeApiServer;
let client: KubeClient;

beforeEach(async () => {
  server = await FakeApiServer.start();
  client = new KubeClient(server.connection(), createHttpClient, createClock());
});

afterEach(async () => {
  await client.close();
  await server.stop();
});

const options = { timeout: 60_000 };
const key = (name: string) => ({ namespace: 'store', name });
const object = (name: string) => ({ apiVersion: 'v1', kind: 'Any', metadata: key(name) });

const requests = {
  'Lease read': async (name: string) => client.get(leases, key(name), options),
  'Lease renewal': async (name: string) => client.update(leases, object(name), options),
  'budget read': async (name: string) => client.get(podDisruptionBudgets, key(name), options),
  'budget write': async (name: string) => client.update(podDisruptionBudgets, object(name), options),
  eviction: async (name: string) => client.evict({ ...key(name), uid: 'uid' }, options),
  'pod read': async (name: string) => client.get(pods, key(name), options),
  'status write': async (name: string) => client.updateStatus(pods, object(name), options),
};

type Kind = keyof typeof requests;

/** The server never responds, so the request fails when the client is closed. */
function send(kind: Kind, name: string): void {
  requests[kind](name).catch(() => undefined);
}

test.each<[Kind, number, Kind]>([
  ['Lease renewal', 200, 'budget write'],
  ['Lease renewal', 200, 'status write'],
  ['Lease renewal', 200, 'pod read'],
  ['Lease read', 200, 'pod read'],
  ['budget read', 31, 'budget read'],
  ['budget read', 200, 'pod read'],
  ['budget read', 200, 'budget write'],
  ['budget read', 200, 'status write'],
  ['budget write', 127, 'budget write'],
  ['budget write', 200, 'status write'],
  ['budget write', 200, 'eviction'],
  ['status write', 200, 'budget write'],
  ['status write', 63, 'eviction'],
])('a %s is sent while %i of the kind "%s" hang', async (kind, count, hanging) => {
  for (let index = 0; index < count; index++) send(hanging, `hanging-${index}`);
  let received = await server.next();
  send(kind, 'urgent');
  while (!received.path.includes('urgent')) received = await server.next();
  expect(received.abandoned).toBe(false);
});
