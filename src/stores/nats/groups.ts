import type { ReplicaGroup, UnknownPlacement } from '../../membership/model/evidence.ts';
import { excerpt } from '../common/errors.ts';
import { dropsOnRestart, isFullyReplicated, volatileConsumersOf } from './consumers.ts';
import { immovableBecause } from './movable.ts';
import { groupName } from './names.ts';
import { peerIdOf } from './peer-id.ts';
import type { ServerReport, Stream } from './report.ts';
import { footprintOf, mayBeChosen } from './room.ts';
import { evacuateCommand, moveCommand } from './stream-commands.ts';
import type { StreamAddress } from './stream-commands.ts';
import { canEvacuate } from './support.ts';

/** One server's replica of a stream. */
interface Replica {
  readonly name: string;
  readonly address: StreamAddress;
  readonly report: ServerReport;
  readonly stream: Stream;
  /** The IDs of the servers that it shows in the stream's group. */
  readonly members: readonly string[];
}

/**
 * Merges the reports into one group for each stream. Consumers need none: NATS runs them only on the servers of their
 * stream, and keeps a server in the stream's group until its consumers have moved.
 */
export function groupsOf(reports: readonly ServerReport[]): readonly ReplicaGroup[] | UnknownPlacement {
  const leaderIds = new Map<string, string>();
  const all = reports.flatMap((report) =>
    report.holdings.account_details.flatMap(({ id, stream_detail }) =>
      stream_detail.map((stream) => ({
        name: groupName(id, stream.name),
        address: { account: id, stream: stream.name },
        report,
        stream,
        members: membersOf(report, stream, leaderIds),
      })),
    ),
  );
  const byName = [...Map.groupBy(all, ({ name }) => name)].toSorted(([a], [b]) => Number(a > b) - Number(a < b));
  const [unreadable] = byName.find(([, replicas]) => !replicas.some(showsGroup)) ?? [];
  if (unreadable !== undefined)
    return {
      kind: 'unknown',
      cause: `no server reports the whole Raft group of stream ${unreadable}`,
    };
  // Every replica has the name and the address of its stream.
  return byName.flatMap(([, replicas]) => replicas.slice(0, 1).map((first) => toGroup(first, replicas, reports)));
}

/** Whether the server knows every member of the stream's group. Just after a restart it may only know itself. */
function showsGroup(replica: Replica): boolean {
  const { stream_raft_group, cluster, config } = replica.stream;
  if (stream_raft_group === undefined) return false;
  if (cluster.raft_group === undefined) return config.num_replicas === 1;
  // Before 2.15, an assigned server is omitted until it has joined the Raft group.
  return canEvacuate(replica.report.server) || new Set(replica.members).size >= config.num_replicas;
}

function toGroup(
  { name, address }: Replica,
  replicas: readonly Replica[],
  reports: readonly ServerReport[],
): ReplicaGroup {
  const streams = replicas.map(({ stream }) => stream);
  const immovable = immovableBecause(address, streams, reports);
  const isInMemory = streams.some(({ config }) => config.storage === 'memory');
  const volatileConsumers = replicas.flatMap(({ stream, report }) => volatileConsumersOf(stream, report.meta.id));
  const dropping = replicas.filter(({ stream }) => dropsOnRestart(stream)).map(({ report }) => report.meta.id);
  // Only the leader of the group has a status.
  const status = streams.map(({ cluster }) => cluster.desired?.status).find((each) => each !== undefined);
  const receivers = reports.filter((report) => streams.every((stream) => mayBeChosen(report, stream)));
  const isRecent = reports.every(({ server }) => canEvacuate(server));
  // A server that returns empty is a new replica, so only what is verified for a move applies to it.
  const isRestorable = isRecent && !immovable && streams.every(isFullyReplicated);
  return {
    name,
    replicas: Math.max(...streams.map(({ config }) => config.num_replicas)),
    members: union(replicas.flatMap(({ members }) => members)),
    assigned: union(replicas.flatMap(assignedOf)),
    receivers: union(receivers.map(({ meta }) => meta.id)),
    footprint: footprintOf(streams),
    ...(streams.some(({ config }) => config.placement.tags.length > 0) && { pinnedBy: 'its placement tags' }),
    ...(immovable && { immovable }),
    ...(isRestorable && { copies: replicas.map(({ report }) => report.meta.id) }),
    moveCommand: isRecent ? evacuateCommand(address) : moveCommand(address, serverNamesOf(replicas)),
    ...(status && { progress: excerpt(status.description) }),
    ...(isInMemory && { isInMemory }),
    ...(isInMemory && streams.some(({ cluster }) => cluster.desired) && { isChangingInMemory: true }),
    ...(volatileConsumers.length > 0 && { volatileConsumers }),
    ...(dropping.length > 0 && { dropsOnRestart: dropping }),
    ...(streams.some(expiresOnRestart) && { expiresOnRestart: true }),
  };
}

function serverNamesOf(replicas: readonly Replica[]): ReadonlyMap<string, string> {
  return new Map(replicas.map(({ report: { meta, server } }) => [meta.id, server.server_name]));
}

/**
 * A server that loads a stream from disk deletes everything older than `max_age`, and ignores `Nats-TTL: never`. It skips
 * that for a stream with delete markers.
 */
function expiresOnRestart({ config }: Stream): boolean {
  const { storage, allow_msg_ttl, max_age, subject_delete_marker_ttl } = config;
  return storage === 'file' && allow_msg_ttl === true && Boolean(max_age) && !subject_delete_marker_ttl;
}

/**
 * Peers are identified by ID, because a restarted server does not know the names of dead ones. `leaderIds` caches the
 * hashes of the few names that thousands of streams repeat.
 */
function membersOf(report: ServerReport, { cluster }: Stream, leaderIds: Map<string, string>): readonly string[] {
  const peers = [...cluster.replicas, ...(cluster.desired?.replicas ?? [])].map(({ peer }) => peer);
  if (cluster.leader === undefined) return [report.meta.id, ...peers];
  const leader = leaderIds.get(cluster.leader) ?? peerIdOf(cluster.leader);
  leaderIds.set(cluster.leader, leader);
  return [report.meta.id, ...peers, leader];
}

/** While a stream is scaled down, the servers that stay have not been chosen yet. */
function assignedOf(replica: Replica): readonly string[] {
  const desired = replica.stream.cluster.desired?.replicas ?? [];
  return desired.length > 0 ? desired.map(({ peer }) => peer) : replica.members;
}

function union(ids: readonly string[]): readonly string[] {
  return [...new Set(ids)].toSorted();
}
