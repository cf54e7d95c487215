import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { createInterface } from 'node:readline';

import { afterEach } from '@jest/globals';

import { peerIdOf } from '../../../src/stores/nats/peer-id.ts';
import { fakeCluster, metadataOf } from './fake-cluster.ts';
import type { Responder } from './fake-cluster.ts';
import { chartConfig, chartPod } from './nats-chart.ts';
import type { ChartValues } from './nats-chart.ts';

export interface FakeNats {
  /** The members of the meta group, which db-0 leads. Default: 3. */
  readonly members?: number;
  /** How many members have a pod. Default: all. */
  readonly running?: number;
  /** The members that do not run have a pod, which is Pending. */
  readonly arePending?: boolean;
  /** The ordinals of each stream's servers. All streams are in the account `APP`. */
  readonly streams?: Readonly<Record<string, readonly number[]>>;
  /** The consumers of each stream that only the meta leader knows. With `refused`, it lists none. */
  readonly hiddenConsumers?: readonly string[] | 'refused';
  readonly storage?: 'memory';
  /** Merged into the configuration of each stream. */
  readonly settings?: object;
  readonly uniqueTag?: string;
  /** As the servers report it. */
  readonly storeDir?: string;
  /** The size of each stream. A server has 99 bytes of each storage. Default: 1. */
  readonly bytes?: number;
  /** By ordinal, how many of each stream's 100 messages a server has. Default: all. */
  readonly messages?: readonly number[];
  /** The ordinals of the servers that are not current in their streams. */
  readonly lagging?: readonly number[];
  /** What their health checks say. */
  readonly healthError?: string;
  /** The servers that share the system account over a leaf node connection to db-1. */
  readonly leafNodes?: readonly string[];
  /** Merged into `/varz`. */
  readonly varz?: object;
  /** Passwords by username. Without it, clients are anonymous. */
  readonly users?: Readonly<Record<string, string>>;
  readonly values?: ChartValues;
  readonly cluster?: Partial<Parameters<typeof fakeCluster>[0]>;
}

const closers: (() => void)[] = [];

afterEach(() => {
  for (const close of closers.splice(0)) close();
});

/** A session with the chart's StatefulSet, named `db`. `received` has the lines that were sent to the client port. */
export async function fakeNats(nats: FakeNats = {}) {
  const { members = 3, running = members, arePending, values = {}, cluster } = nats;
  const { port, received } = await serveClientPort(nats);
  const configMaps = [{ metadata: metadataOf('nats-config'), data: chartConfig(values) }];
  const fake = await fakeCluster({
    ...chartPod(values),
    pods: Array.from({ length: arePending ? members : running }, (_, ordinal) => monitorPort(nats, ordinal)),
    ...(arePending && {
      podStatuses: Array.from({ length: members }, (_, ordinal) =>
        ordinal < running ? { phase: 'Running', podIP: '127.0.0.1' } : { phase: 'Pending' },
      ),
    }),
    otherPorts: { [values.clientPort ?? 4222]: port },
    ...cluster,
    objects: { configmaps: configMaps, ...cluster?.objects },
  });
  return { ...fake, received };
}

function monitorPort(nats: FakeNats, own: number): Responder {
  const {
    members = 3,
    running = members,
    streams = {},
    storage = 'file',
    lagging = [],
    leafNodes,
    varz,
    values,
  } = nats;
  const nameOf = (ordinal: number) => `${values?.serverNamePrefix ?? ''}db-${ordinal}`;
  const idOf = (ordinal: number) => peerIdOf(nameOf(ordinal));
  const peers = Array.from({ length: members }, (_, ordinal) => ordinal)
    .filter((ordinal) => ordinal !== own)
    .map((ordinal) => [idOf(ordinal), { name: nameOf(ordinal), last_seen: ordinal < running ? '5ms' : '1h0m0s' }]);
  const meta = {
    id: idOf(own),
    state: own === 0 ? 'LEADER' : 'FOLLOWER',
    size: members,
    quorum_needed: Math.floor(members / 2) + 1,
    leader: idOf(0),
    term: 2,
    pterm: 2,
    pindex: 9,
    committed: 9,
    peers: Object.fromEntries(peers) as object,
  };
  const held = Object.entries(streams)
    .filter(([, on]) => on.includes(own))
    .map(([name, on]) => ({
      name,
      stream_raft_group: name,
      cluster: { raft_group: name, replicas: on.map((ordinal) => ({ peer: idOf(ordinal) })) },
      config: { num_replicas: on.length, storage, retention: 'limits', max_bytes: -1, ...nats.settings },
      state: { bytes: nats.bytes ?? 1, messages: nats.messages?.[own] ?? 100, first_seq: 1, last_seq: 100 },
    }));
  const bodies: Readonly<Record<string, object>> = {
    '/varz': {
      server_name: nameOf(own),
      version: '2.15.3',
      cluster: { name: 'db', cluster_port: 6222 },
      ...(own === 1 && leafNodes && { leaf: { port: 7422 }, leafnodes: leafNodes.length, system_account: '$SYS' }),
      ...varz,
    },
    '/jsz': {
      memory: 0,
      storage: 0,
      reserved_memory: 0,
      reserved_storage: 0,
      config: { max_memory: 99, max_storage: 99, unique_tag: nats.uniqueTag, store_dir: nats.storeDir },
      streams: held.length,
      total: 1,
      account_details: [{ id: 'APP', stream_detail: held }],
    },
    ...(own === 1 &&
      leafNodes && { '/leafz': { leafs: leafNodes.map((name) => ({ name })) }, '/routez': { routes: [] } }),
    '/healthz': { error: lagging.includes(own) ? nats.healthError : undefined },
    '/raftz': { $SYS: { _meta_: meta } },
    '/accountz': { system_account: '$SYS', accounts: ['$SYS', 'APP'] },
  };
  return (path) => [path === '/healthz' && lagging.includes(own) ? 503 : 200, bodies[path.replace(/\?.*/, '')] ?? {}];
}

async function serveClientPort({ users, streams = {}, hiddenConsumers = [] }: FakeNats) {
  const received: string[] = [];
  const names = Object.keys(streams).toSorted();
  const consumers =
    hiddenConsumers === 'refused'
      ? { error: {} }
      : { total: hiddenConsumers.length, offset: 0, consumers: hiddenConsumers };
  const responses: Readonly<Record<string, object>> = {
    '$SYS.REQ.USER.INFO': { data: { account: 'APP' } },
    '$JS.API.STREAM.NAMES': { total: names.length, offset: 0, streams: names },
    ...Object.fromEntries(names.map((name) => [`$JS.API.CONSUMER.NAMES.${name}`, consumers])),
  };
  const respond = (socket: Socket, line: string): void => {
    received.push(line);
    const [verb, subject = '', reply] = line.split(' ');
    if (verb === 'CONNECT' && users) {
      const { user = '', pass = '' } = JSON.parse(line.slice(verb.length)) as Record<string, string>;
      if (users[user] !== pass) socket.end("-ERR 'Authorization Violation'\r\n");
    }
    if (verb === 'PING' && socket.writable) socket.write('PONG\r\n');
    const body = JSON.stringify(responses[subject] ?? { success: true });
    if (verb === 'PUB') socket.write(`MSG ${reply} 1 ${body.length}\r\n${body}\r\n`);
  };
  const server = createServer((socket) => {
    closers.push(() => socket.destroy());
    socket.write('INFO {"version":"2.15.3","proto":1,"headers":true,"max_payload":1048576}\r\n');
    createInterface(socket)
      .on('line', (line) => respond(socket, line))
      .on('error', () => {});
  });
  closers.push(() => server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { port: (server.address() as AddressInfo).port, received };
}
