import { z } from 'zod';

import type { Member, ReadResult, View } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import { atMost, firstLabel, printableText } from '../common/decode.ts';
import type { AdminNode, RecheckRequest } from '../common/driver.ts';
import { failed, InvalidResponse, StatusError } from '../common/errors.ts';
import { digestOf, readView } from '../common/recheck.ts';
import {
  apiErrorOf,
  configurationSchema,
  healthSchema,
  indexesSchema,
  noActiveNode,
  query,
} from '../vault-api/client.ts';
import type { VaultHealth, RaftServer } from '../vault-api/client.ts';
import {
  classifyReadFailure,
  endpointOf,
  hasGrown,
  identityOf,
  probeWrite,
  readIndexes,
  readIndexesAfterWrite,
  readRecords,
  toMembers,
  withClusterName,
} from '../vault-api/read.ts';

const healthCall = { path: 'sys/health', isPublic: true };

export async function read(node: AdminNode, withLiveness = false): Promise<ReadResult> {
  let clusterName: string | undefined;
  try {
    const { parsed, nodeId, status } = await query(node, healthCall, healthSchema, [200, 429]);
    clusterName = parsed.cluster_id;
    const common = {
      clusterName,
      ...(parsed.version !== undefined && { version: parsed.version }),
      // Vault reports no term.
      term: 0n,
      lastLogTerm: null,
      forwarded: false,
    };
    if (status === 200) return { kind: 'view', view: { ...common, ...(await readActive(node, withLiveness)) } };
    const standby = await readStandby(node, nodeId);
    if ('failure' in standby) return standby;
    return { kind: 'view', view: { ...common, ...standby, digest: standbyDigest(parsed, nodeId, standby.leaderId) } };
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    return withClusterName(classifyFailure(error.response, node), clusterName);
  }
}

/** A standby learns of a commit with the leader's next message, within 100 ms. Milliseconds. */
const applyPause = 60;

/**
 * Writes once, through the active node. Every standby must then apply that entry and still forward requests. Its
 * identity is not read again, because it cannot change while the pod runs.
 */
export async function readDigests({ leader, followers, sleep }: RecheckRequest): Promise<readonly string[]> {
  const active = await readView(read, leader);
  if (active?.confirmed !== true) return [];
  const recheckStandby = async (node: AdminNode): Promise<string> => {
    const { parsed, nodeId } = await query(node, healthCall, healthSchema, [429]);
    const { responder } = await readForwardedListing(node);
    while ((await readIndexes(node)).raft_applied_index < active.commitIndex) await sleep(applyPause);
    return standbyDigest(parsed, nodeId, responder.id);
  };
  return [digestOf(active), ...(await Promise.all(followers.map(recheckStandby)))];
}

function standbyDigest(
  { cluster_id, version }: VaultHealth,
  nodeId: string | undefined,
  leaderId: string | null,
): string {
  return JSON.stringify([cluster_id, version, nodeId, leaderId]);
}

function classifyFailure(response: HttpResponse, node: AdminNode): ReadResult {
  // With 474, a standby keeps naming its last leader even if that is dead. It returns 307 when forwarding fails.
  if (response.status === 474 || response.status === 307 || apiErrorOf(response) === noActiveNode)
    return failed('leaderless', 'The standby has no connection to an active node');
  switch (response.status) {
    case 472:
    case 473:
      return failed('unsupported', 'Performance standbys and DR secondaries of Vault Enterprise are not supported');
    case 530:
      return failed('removed', 'Vault reports that this node was removed. It cannot be unsealed on its current data');
    default:
      return classifyReadFailure(response, node, 'Vault');
  }
}

/** The parts of a view that differ between the active node and a standby. */
type NodeView = Omit<View, 'clusterName' | 'version' | 'term' | 'lastLogTerm' | 'forwarded'>;

/** `GET /v1/sys/leader`. `active_time` is when this node last became active. */
const leadershipSchema = indexesSchema.extend({ is_self: z.boolean(), active_time: printableText });

/**
 * Reads a node that claims to be active. A cut-off leader serves reads for seconds, and shows uncommitted changes. Its
 * configuration is therefore confirmed only by a later write within the same period as the active node.
 */
async function readActive(node: AdminNode, withLiveness: boolean): Promise<NodeView> {
  const before = await readLeadership(node);
  const { parsed } = await query(node, { path: 'sys/storage/raft/configuration' }, configurationSchema);
  const { members, responder } = toListing(parsed.data.config.servers);
  const { id } = responder;
  const ids = members.map((member) => member.id);
  const hasWritten = await probeWrite(node, false);
  const after = hasWritten ? await readLeadership(node) : before;
  const confirmed = hasGrown(before, after) && after.is_self && after.active_time === before.active_time;
  return {
    ...identityOf(responder),
    role: 'Leader',
    leaderId: id,
    // Only a write shows what is committed, so repeated reads must not add up to a commit proof.
    lastLogIndex: null,
    commitIndex: after.raft_applied_index,
    configuration: members,
    leaderContact: confirmed ? 0 : null,
    confirmed,
    // A missing permission fails the read, because removing a running standby seals it permanently.
    records: withLiveness ? await readRecords(node, id, ids) : new Map(),
  };
}

async function readLeadership(node: AdminNode): Promise<z.output<typeof leadershipSchema>> {
  return (await query(node, { path: 'sys/leader', isPublic: true }, leadershipSchema)).parsed;
}

/**
 * Reads a standby. Its health and forwarded responses stay good when only its Raft connection is cut, so its own
 * indexes are the only evidence: its log must grow after a write sent through it. Forwarded responses only identify the
 * standby and the node it forwards to. `nodeId` is the ID in its response header, if Vault is configured to send it.
 */
async function readStandby(node: AdminNode, nodeId: string | undefined): Promise<NodeView | ReturnType<typeof failed>> {
  const { members, responder } = await readForwardedListing(node);
  const self = nodeId === undefined ? await findStandby(node, members) : members.find(({ id }) => id === nodeId);
  if (!self)
    return members.every(({ address }) => firstLabel(address) === '')
      ? failed('unreachable', movedStandby)
      : failed('unreachable', unlistedStandby, { kind: 'NodeIdNotSent' });
  const before = await readIndexes(node);
  const after = (await probeWrite(node, true)) ? await readIndexesAfterWrite(node, before) : before;
  return {
    ...identityOf(self),
    role: 'Follower',
    leaderId: responder.id,
    leaderName: responder.name,
    // Despite its name, this is the end of the log.
    lastLogIndex: after.raft_committed_index,
    commitIndex: after.raft_applied_index,
    configuration: [],
    configurationInferred: true,
    leaderContact: hasGrown(before, after) ? 0 : null,
    confirmed: false,
    records: new Map(),
  };
}

async function readForwardedListing(node: AdminNode): Promise<Listing> {
  const call = { path: 'sys/storage/raft/configuration', mayBeForwarded: true };
  return toListing((await query(node, call, configurationSchema)).parsed.data.config.servers);
}

const unlistedStandby = 'The active node does not list this standby';

/** Vault reports such a standby as healthy, but sends its log to the old address. */
const movedStandby =
  'The active node does not list this standby. If its IP address has changed, it no longer receives the Raft log ' +
  '(docs/runbooks/recover-identity.md#vault)';

/** `GET /v1/sys/ha-status`: what each node reported about itself to the active node. */
const haStatusSchema = z.object({
  nodes: atMost(
    128,
    z.array(z.object({ hostname: printableText, api_address: printableText, cluster_address: printableText })),
  ),
});

/**
 * Identifies a standby that does not send its ID, as the member that advertises the pod's address. If pods share an
 * `api_addr` or advertise DNS names, the hostname decides. Undefined if none matches. Throws `InvalidResponse` if
 * several do.
 */
async function findStandby(node: AdminNode, members: readonly Member[]): Promise<Member | undefined> {
  const { parsed } = await query(node, { path: 'sys/ha-status', mayBeForwarded: true }, haStatusSchema);
  const { hostname: ip } = new URL(node.origin);
  const atAddress = parsed.nodes.filter(({ api_address }) => endpointOf(api_address)?.hostname === ip);
  const [entry, another] =
    atAddress.length === 1 ? atAddress : parsed.nodes.filter(({ hostname }) => hostname === node.pod);
  if (another) throw new InvalidResponse('several nodes match this pod', { kind: 'NodeIdNotSent' });
  const own = entry && endpointOf(entry.cluster_address);
  return own ? members.find(({ address }) => endpointOf(address)?.host === own.host) : undefined;
}

interface Listing {
  readonly members: readonly Member[];
  /** The node that served the request. Vault marks it as `leader` without checking that it leads. */
  readonly responder: Member;
}

/** Throws `InvalidResponse`. */
function toListing(servers: readonly RaftServer[]): Listing {
  const members = toMembers(servers);
  const [responder, another] = members.filter(({ id }) =>
    servers.some(({ node_id, leader }) => leader && node_id === id),
  );
  if (!responder || another) throw new InvalidResponse('servers does not mark exactly one active node');
  return { members, responder };
}
