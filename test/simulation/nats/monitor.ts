import type { Exchange } from '../engine/exchange.ts';
import { epoch } from '../engine/process.ts';
import { type HandlerResponse, json } from '../store/response.ts';
import { quorumOf } from '../store/raft/configuration.ts';
import { accounts } from './accounts.ts';
import type { NatsNode } from './nats-node.ts';
import type { Assignment } from './stream.ts';

const maxStorage = 10 * 2 ** 30;

/** Whether a request lists the streams of a server. */
export function isListing({ path }: Pick<Exchange, 'path'>): boolean {
  return path.startsWith('/jsz?') && path.includes('streams=');
}

/** A GET on the monitor port. */
export function monitor(node: NatsNode, path: string): HandlerResponse {
  const { pathname, searchParams } = new URL(path, 'http://monitor');
  switch (pathname) {
    case '/varz':
      return varz(node);
    case '/jsz':
      return jsz(node, isListing({ path }), searchParams.has('consumers'));
    case '/healthz':
      return healthz(node, searchParams);
    case '/accountz':
      return json(200, { system_account: '$SYS', accounts: ['$SYS', ...accounts] });
    case '/raftz':
      return raftz(node);
    default:
      return json(404, '404 page not found');
  }
}

function varz(node: NatsNode): HandlerResponse {
  const { id, cluster, faults } = node;
  return json(200, {
    server_name: id,
    version: cluster.settings.version,
    cluster: faults.settings.clustered ? { name: 'arc', cluster_port: 6222 } : {},
    now: wallTime(node, node.now),
    system_account: '$SYS',
    tags: [id],
  });
}

/** A server shows only the streams of which it is a peer. */
function jsz(node: NatsNode, isDetailed: boolean, withConsumers: boolean): HandlerResponse {
  const { id, cluster, held, isDisabled } = node;
  const used = cluster.streams.full.has(id) ? maxStorage : 0;
  const usage = { memory: 0, storage: used, reserved_memory: 0, reserved_storage: used };
  const config = { max_memory: 0, max_storage: maxStorage };
  if (isDisabled) return json(200, { ...usage, config, disabled: true, streams: 0, accounts: 0, total: 0 });
  const details = accounts.map((name) => {
    const own = held
      .filter(({ account }) => account === name)
      .map((each) => ({ ...streamDetail(node, each), ...(withConsumers && consumerDetail(node, each)) }));
    return { name, id: name, ...(own.length > 0 && { stream_detail: own }) };
  });
  return json(200, {
    ...usage,
    config,
    streams: held.length,
    accounts: accounts.length,
    total: accounts.length,
    ...(isDetailed && { account_details: details }),
  });
}

function streamDetail({ id, cluster }: NatsNode, assignment: Assignment): object {
  const { account, name, replicas, pinnedTo, retention = 'limits', maxBytes = -1, peers, desired } = assignment;
  const stream = cluster.streams.find(account, name);
  const leader = stream?.leader((server) => cluster.isUp(server));
  const peerOf = (server: string) => ({ name: server, peer: cluster.shownId(server) });
  const status = leader === id && stream?.status ? { status: { description: stream.status } } : {};
  const messages = stream?.copies.get(id) ?? 0;
  const isReplicated = replicas > 1 || peers.length > 1 || desired !== undefined;
  return {
    name,
    stream_raft_group: `S-${name}`,
    config: {
      name,
      num_replicas: replicas,
      max_bytes: maxBytes,
      storage: 'file',
      retention,
      ...(pinnedTo && { placement: { tags: exclusionsFor(pinnedTo) } }),
    },
    state: { messages, first_seq: Math.min(messages, 1), last_seq: messages, bytes: 100 * messages },
    cluster: {
      ...(isReplicated && { raft_group: `S-${name}` }),
      ...(leader !== undefined && peers.includes(leader) && { leader }),
      ...(peers.length > 1 && { replicas: peers.filter((peer) => peer !== id).map(peerOf) }),
      ...(desired && { desired: { replicas: desired.map(peerOf), ...status } }),
    },
  };
}

/** A server shows only the consumers that it runs. */
function consumerDetail({ id, cluster }: NatsNode, { account, name: stream }: Assignment): object {
  const details = [...(cluster.streams.find(account, stream)?.consumers ?? [])]
    .filter(([, host]) => host === id)
    .map(([name]) => ({ name, config: { durable_name: name, num_replicas: 1 }, cluster: { leader: id } }));
  return details.length > 0 ? { consumer_detail: details } : {};
}

/** Each server has its name as a tag, so a stream selects several by excluding the others. */
function exclusionsFor(servers: readonly string[]): readonly string[] {
  const all = Array.from({ length: 16 }, (_, ordinal) => `arc-${ordinal}`);
  return all.filter((server) => !servers.includes(server)).map((server) => `!${server}`);
}

function healthz(node: NatsNode, query: URLSearchParams): HandlerResponse {
  const unavailable = (status: number, error: string): HandlerResponse =>
    json(status, { status: 'unavailable', error });
  if (node.isDisabled) return unavailable(503, 'JetStream not enabled');
  if (!node.isCurrentInMeta) return unavailable(503, 'JetStream is not current with the meta leader');
  const account = query.get('account');
  if (account !== null && !node.assignments.some((each) => each.account === account))
    return unavailable(404, `JetStream account "${account}" not found`);
  const checked = query.has('js-meta-only')
    ? []
    : node.held.filter((each) => (account ?? each.account) === each.account);
  const behind = checked.find((each) => isCatchingUp(node, each));
  if (behind) return unavailable(503, `JetStream stream '${behind.account} > ${behind.name}' is not current`);
  return json(200, { status: 'ok' });
}

/** An R1 stream is never checked, and without a leader a replica cannot know that it lags. */
function isCatchingUp({ id, cluster }: NatsNode, { account, name, replicas }: Assignment): boolean {
  const stream = cluster.streams.find(account, name);
  return replicas > 1 && stream?.leader((server) => cluster.isUp(server)) !== undefined && !stream.isCaughtUp(id);
}

/** `peers` leaves out the server itself. A follower has a recent `last_seen` only for the leader. */
function raftz(node: NatsNode): HandlerResponse {
  const { id, cluster, now, followed, isDisabled, faults } = node;
  if (isDisabled || !faults.settings.clustered) return json(200, {});
  const { configurations, disk, commitIndex, appliedIndex, leaderId } = (followed ?? node).raft;
  const seenAt = (peer: string): number | undefined => {
    if (node.raft.isLeader) return cluster.lastHeard(node.name, peer);
    if (peer !== leaderId) return undefined;
    return followed ? now - (now % cluster.library.heartbeatPeriod) : node.raft.lastContact;
  };
  const peers = configurations.latest.flatMap(({ id: name }) => {
    const at = seenAt(name);
    const seen = at === undefined ? {} : { last_seen: `${(now - at).toFixed(3)}ms` };
    return name === id ? [] : [[cluster.shownId(name), { name, known: true, ...seen }] as const];
  });
  const group = {
    id: cluster.shownId(id),
    state: followed ? 'FOLLOWER' : node.raft.state.toUpperCase(),
    size: configurations.latest.length,
    quorum_needed: quorumOf(configurations.latest),
    committed: commitIndex,
    applied: appliedIndex,
    ...(leaderId !== '' && { leader: cluster.shownId(leaderId) }),
    ...(node.raft.isLeader && { leader_since: wallTime(node, node.leaderSince) }),
    term: disk.term,
    pterm: disk.lastTerm,
    pindex: disk.lastIndex,
    peers: Object.fromEntries(peers),
  };
  return json(200, { $SYS: { _meta_: group } });
}

function wallTime({ faults }: NatsNode, at: number): string {
  return new Date(epoch + at + faults.settings.clockSkewMs).toISOString();
}
