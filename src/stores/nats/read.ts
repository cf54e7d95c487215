import { z } from 'zod';

import type { HeldReplicas, MemberRecord, RaftRole, ReadResult, View } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import { parseTime } from '../../ports/wall-time.ts';
import { directorySchema, parseLastContact } from '../common/decode.ts';
import type { AdminNode } from '../common/driver.ts';
import { describeStatus, failed, StatusError } from '../common/errors.ts';
import { bodyText } from '../common/request.ts';
import { certificatesOf } from './certificates.ts';
import { readHealth } from './health.ts';
import type { NatsHealth } from './health.ts';
import { decodeMetaGroup, get, getJson, memberIdsOf, metaGroupPath, readServer } from './monitor.ts';
import type { MetaGroup, Server } from './monitor.ts';
import type { OfflineStreams } from './offline.ts';
import { recoverNames } from './peer-id.ts';
import { canEvacuate, cannotRemoveBecause, productName, supportedVersions, unsupportedBecause } from './support.ts';
import { readLeafNames, unsupportedTopology } from './topology.ts';

/** The status of `/healthz` while the client port is closed: during startup, lame-duck mode and shutdown. */
const notListening = 500;

/** Before 2.10, a count of zero is omitted. */
const usageSchema = z.object({
  disabled: z.boolean().default(false),
  streams: z.int().min(0).default(0),
  memory: z.number().default(0),
  storage: z.number().default(0),
  config: z
    .object({ max_memory: z.number().default(0), max_storage: z.number().default(0), store_dir: directorySchema })
    .prefault({}),
});

interface Responses extends NatsHealth {
  readonly server: Server;
  readonly usage: z.output<typeof usageSchema>;
}

/** Reads the meta group last, so that its leader contact and log position are as recent as possible. */
export async function read(node: AdminNode, offline: OfflineStreams): Promise<ReadResult> {
  try {
    const server = await readServer(node);
    node.onCertificates?.(certificatesOf(server));
    const usage = await getJson(node, '/jsz', usageSchema);
    const { health, hasWriteError } = await readHealth(node, server);
    const responses = { server, usage, health, hasWriteError };
    const hasOffline = await offline.existOn(node, server, health === 200 && !usage.disabled);
    const leafNames = await readLeafNames(node, server);
    const raft = await get(node, metaGroupPath);
    const meta = decodeMetaGroup(raft);
    if (!meta) return withoutMetaGroup(responses, raft);
    const topology = unsupportedTopology({ server, leafNames, isListening: health !== notListening }, meta);
    if (topology !== undefined) return { ...failed('unsupported', topology), hasForeignVoters: true };
    return withMetaGroup(responses, meta, hasOffline);
  } catch (error) {
    if (error instanceof StatusError) return classifyStatus(error.response);
    throw error;
  }
}

function classifyStatus(response: HttpResponse): ReadResult {
  const text = bodyText(response);
  const message = describeStatus(response.status, text);
  if (text.startsWith('Client sent an HTTP request to an HTTPS server'))
    return failed('invalid', message, { kind: 'ServerUsesTls' });
  return [502, 503, 504].includes(response.status)
    ? failed('unreachable', `${message}. The response probably came from a proxy in front of NATS`)
    : failed('invalid', `${message}. This is not a response of the NATS monitor port`, { kind: 'PortWrong' });
}

function withoutMetaGroup({ server, usage, health }: Responses, raft: HttpResponse): ReadResult {
  // The health check ignores JetStream only if the configuration does not enable it.
  if (usage.disabled && health === 200) return notClustered('JetStream is not enabled');
  if (!usage.disabled && server.cluster.cluster_port === undefined)
    return { ...notClustered('JetStream is not clustered'), fact: { kind: 'StreamsUnclustered' } };
  if (bodyText(raft) === '404 page not found')
    return failed('unsupported', `${productName(server)} does not report its Raft state. ${supportedVersions}`);
  if (!usage.disabled || health !== 503) return failed('unreachable', 'NATS is starting or shutting down');
  // Both causes end in the same state. Only the leader's configuration shows whether the server is still a member.
  return failed(
    'removed',
    'JetStream was shut down because the server was removed from the cluster, or because its storage is full or ' +
      'has failed. The log of the server has the cause',
  );
}

function notClustered(state: string) {
  return { kind: 'notClustered', usesRaft: false, message: `${state}, so NATS has no Raft group` } as const;
}

function withMetaGroup(responses: Responses, meta: MetaGroup, hasOffline: boolean): ReadResult {
  const { server, usage } = responses;
  const ids = memberIdsOf(meta);
  if (ids === undefined)
    return {
      ...failed('leaderless', `the meta group is still forming, and expects ${meta.size} servers`),
      expectedVoters: meta.size,
    };
  if (meta.quorum_needed !== Math.floor(meta.size / 2) + 1) {
    const quorum = `The quorum of the meta group is ${meta.quorum_needed} of ${meta.size}`;
    return failed('unsupported', `${quorum}, as it is during a rescue`);
  }
  const unsupported = unsupportedBecause(server);
  const cannotRemove = cannotRemoveBecause(server);
  const isLeader = meta.state === 'LEADER';
  // The server appends this to the directory that it was given.
  const dataDirectory = usage.config.store_dir?.replace(/(?<=.)\/jetstream$/, '');
  const view: View = {
    memberId: meta.id,
    name: server.server_name,
    clusterName: server.cluster.name,
    ...(server.version !== undefined && { version: server.version }),
    ...(dataDirectory !== undefined && { dataDirectory }),
    role: roles[meta.state],
    leaderId: meta.leader ?? null,
    term: meta.term,
    lastLogTerm: meta.pterm,
    lastLogIndex: meta.pindex,
    commitIndex: meta.committed,
    configuration: configurationOf(ids, server, meta),
    leaderContact: isLeader ? 0 : lastSeen(meta.peers[meta.leader ?? '']),
    confirmed: false,
    forwarded: false,
    records: isLeader ? recordsOf(server, meta) : new Map(),
    replicas: heldReplicas(responses, hasOffline),
    ...(unsupported !== undefined && { unsupported }),
    ...(cannotRemove !== undefined && { cannotRemove }),
  };
  return { kind: 'view', view };
}

/** A server over its limit refuses writes, although its health check may pass. */
function heldReplicas({ server, usage, health, hasWriteError }: Responses, hasOffline: boolean): HeldReplicas {
  const isFull = usage.storage > usage.config.max_storage || usage.memory > usage.config.max_memory;
  const isCurrent = health === 200 && !usage.disabled;
  const isBehind = !isCurrent && health !== undefined;
  const problem = isFull ? 'StorageFull' : hasOffline ? 'StreamOffline' : isBehind ? 'NotCurrent' : undefined;
  const { start: startedAt } = server;
  return {
    count: usage.streams,
    isCurrent,
    startedAt,
    canEvacuate: canEvacuate(server),
    ...(problem && { problem }),
    ...(hasWriteError && { hasWriteError }),
  };
}

const roles: Readonly<Record<MetaGroup['state'], RaftRole>> = {
  LEADER: 'Leader',
  FOLLOWER: 'Follower',
  CANDIDATE: 'Candidate',
  CLOSED: 'Shutdown',
};

function configurationOf(ids: readonly string[], { server_name }: Server, { peers }: MetaGroup): View['configuration'] {
  const named = ids.map((id) => ({ id, name: peers[id]?.name ?? server_name }));
  const nameless = named.filter(({ name }) => name === '').map(({ id }) => id);
  const recovered = recoverNames(nameless, [server_name, ...named.map(({ name }) => name)]);
  return named
    .map(({ id, name }) => ({ id, name: recovered.get(id) ?? name, suffrage: 'Voter', address: '' }) as const)
    .toSorted((a, b) => (a.id < b.id ? -1 : 1));
}

function lastSeen(peer: MetaGroup['peers'][string] | undefined): number | null {
  return peer?.last_seen === undefined ? null : parseLastContact(peer.last_seen, 'peers.last_seen');
}

/**
 * A peer that this leader has never heard from has been silent for its whole leadership. The oldest versions do not report
 * when that began. Their uptime overstates it, which is harmless where no member is removed.
 */
function recordsOf(server: Server, { peers, leader_since }: MetaGroup): ReadonlyMap<string, MemberRecord> {
  const since = leader_since ?? (cannotRemoveBecause(server) === undefined ? undefined : server.start);
  const [start, end] = [parseTime(since ?? ''), parseTime(server.now ?? '')];
  const leadership = start === undefined || end === undefined ? 0 : Math.max(end - start, 0);
  return new Map(
    Object.entries(peers).map(([id, peer]) => {
      const silentFor = lastSeen(peer);
      return [id, { silentFor: silentFor ?? leadership, isPresumed: silentFor === null }];
    }),
  );
}
