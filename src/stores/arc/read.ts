import { z } from 'zod';

import type { Member, MemberRecord, RaftRole, ReadResult, Suffrage, View } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import {
  checkMembers,
  decodeResponse,
  parseLastContact,
  printableText as name,
  uint64,
  versionSchema,
} from '../common/decode.ts';
import { describeError, describeStatus, excerpt, failed, InvalidResponse } from '../common/errors.ts';

/** Classifies the response to `GET /api/v1/cluster`. */
export function classifyRead(response: HttpResponse, token?: string): ReadResult {
  if (response.status === 200) return readCluster(response.body, token);
  const message = describeResponse(response, token);
  switch (response.status) {
    case 401:
      return failed('unauthorized', `${message}. Check that the Secret holds a token of this cluster`);
    case 403:
      return failed('forbidden', message);
    case 404:
    case 405:
      return lacksRoute(response, 'GET')
        ? failed('unsupported', `${message}. This Arc server has no cluster API`)
        : failed('invalid', `${message}. This is not an Arc response: check spec.admin.port`);
    case 502:
    case 503:
    case 504:
      return failed('unreachable', `${message}. The response probably came from a proxy in front of Arc`);
    default:
      return failed('invalid', message);
  }
}

function readCluster(body: Uint8Array, token?: string): ReadResult {
  try {
    const response = decodeCluster(body);
    if (!response.enabled) return { kind: 'notClustered', message: excerpt(response.reason, token) || 'not clustered' };
    // Without a Raft data folder, a coordinator has a registry but no configuration, and every DELETE succeeds.
    if (!response.raft.enabled) return { kind: 'notClustered', message: 'clustering is enabled, but Raft is not' };
    return { kind: 'view', view: toView(response, response.raft) };
  } catch (error) {
    return failed('invalid', describeError(error));
  }
}

/** Throws `InvalidResponse` if the response contradicts itself. */
function toView(response: ClusteredResponse, raft: RaftStatus): View {
  const { stats } = raft;
  const configuration = parseConfiguration(stats.latest_configuration);
  checkPeers(configuration, response.local_node_id, stats.num_peers);
  checkMembership(configuration, raft);
  const version = response.nodes.find(({ id }) => id === response.local_node_id)?.version;
  return {
    memberId: response.local_node_id,
    name: response.local_node_id,
    clusterName: response.cluster_name,
    ...(version !== undefined && { version }),
    role: roleOf(raft),
    leaderId: raft.leader_id === '' ? null : raft.leader_id,
    term: stats.term,
    lastLogTerm: stats.last_log_term,
    lastLogIndex: stats.last_log_index,
    commitIndex: stats.commit_index,
    configuration,
    leaderContact: parseLastContact(stats.last_contact, 'raft.stats.last_contact'),
    confirmed: false,
    forwarded: false,
    records: recordsOf(response),
    ...(raft.is_leader && mayHoldUnpublished(configuration, response.nodes, response.local_node_id)),
  };
}

/**
 * Arc reads these fields from Raft one at a time, and the term in between. If they disagree, leadership changed
 * meanwhile, and the node could appear to lead in the wrong term.
 */
function roleOf({ state, is_leader, stats }: RaftStatus): RaftRole {
  const leads = state === 'Leader';
  if (state !== stats.state || is_leader !== leads || (stats.last_contact === '0') !== leads)
    throw new InvalidResponse('raft: state, is_leader, stats.state and stats.last_contact disagree on the role');
  return state;
}

/**
 * `num_peers` counts the other voters in the printed configuration, or is 0 on a non-voter (hashicorp/raft v1.6.0,
 * Stats). This detects an ID that is crafted to parse as two voters.
 */
function checkPeers(configuration: readonly Member[], self: string, peers: bigint): void {
  const voters = configuration.filter(({ suffrage }) => suffrage === 'Voter');
  const expected = voters.some(({ id }) => id === self) ? voters.length - 1 : 0;
  if (peers !== BigInt(expected)) throw new InvalidResponse('raft.stats: num_peers contradicts latest_configuration');
}

/** Generation B (known from Arc's source only) shows the members a second time, without addresses. */
function checkMembership(configuration: readonly Member[], { membership }: RaftStatus): void {
  const servers = membership?.servers;
  if (servers === undefined || servers === null) return;
  const suffrages = new Map(servers.map(({ id, suffrage }) => [id, suffrage]));
  const equal =
    servers.length === configuration.length &&
    configuration.every(({ id, suffrage }) => suffrages.get(id) === suffrage.toLowerCase());
  if (!equal) throw new InvalidResponse('raft: membership.servers contradicts stats.latest_configuration');
}

/** Reads the node's local registry. It is not replicated state, but it is the only sign of life. */
function recordsOf({ nodes }: ClusteredResponse): ReadonlyMap<string, MemberRecord> {
  const records = new Map<string, MemberRecord>();
  for (const { id, last_heartbeat } of nodes) records.set(id, { lastHeard: last_heartbeat });
  if (records.size < nodes.length) throw new InvalidResponse('nodes: lists an ID twice');
  return records;
}

const maxMembers = 64;
const configurationField = 'raft.stats.latest_configuration';

/**
 * One server as Go's `%+v` prints it. Nothing is quoted, so a name with a space or a brace could parse as another
 * server. Those are rejected, as are control characters and U+FFFD, which Go's JSON substitutes for invalid UTF-8. The
 * rest parses unambiguously and in linear time.
 */
const serverPattern = /\{Suffrage:(\w{1,16}) ID:([^\s{}\p{C}\uFFFD]{1,256}) Address:([^\s{}\p{C}\uFFFD]{1,512})\}/uy;

/**
 * Parses `raft.stats.latest_configuration`, the only member list in generation A of Arc. For example `[{Suffrage:Voter
 * ID:arc-writer-0 Address:10.0.0.7:9200} {…}]`, or `[]` without a configuration. Throws `InvalidResponse` unless all of
 * the text parses, because a partial configuration has a different quorum.
 */
export function parseConfiguration(text: string): readonly Member[] {
  const cached = configurationCache.get(text);
  if (cached !== undefined) return cached;
  const members = readConfiguration(text);
  if (configurationCache.size === maxCachedConfigurations) configurationCache.clear();
  configurationCache.set(text, members);
  return members;
}

/** All nodes of a cluster report the same text, usually for months. */
const configurationCache = new Map<string, readonly Member[]>();
const maxCachedConfigurations = 200;

function readConfiguration(text: string): readonly Member[] {
  if (text === '[]') return [];
  const members: Member[] = [];
  let at = 0;
  do {
    if (members.length === maxMembers) throw invalidConfiguration(`has more than ${maxMembers} members`);
    serverPattern.lastIndex = at + 1;
    const match = text[at] === (at === 0 ? '[' : ' ') ? serverPattern.exec(text) : null;
    if (match === null) throw invalidConfiguration(`cannot be parsed at member ${members.length + 1}`);
    members.push(toMember(match));
    at = serverPattern.lastIndex;
  } while (text[at] !== ']' || at < text.length - 1);
  checkMembers(members, configurationField);
  return members;
}

const suffrages: readonly Suffrage[] = ['Voter', 'Nonvoter', 'Staging'];

function toMember([, printed, id, address]: RegExpExecArray): Member {
  const suffrage = suffrages.find((each) => each === printed);
  if (suffrage === undefined || id === undefined || address === undefined)
    throw invalidConfiguration('has an unknown suffrage');
  return { id, name: id, suffrage, address };
}

function invalidConfiguration(problem: string): InvalidResponse {
  return new InvalidResponse(`${configurationField} ${problem}`);
}

interface RegistryEntry {
  readonly id: string;
  readonly role?: string | undefined;
  readonly version?: string | undefined;
}

/** Milliseconds from a writer's removal until Arc may delete its unpublished files. */
export const unpublishedRetention = 86_400_000;

/**
 * From 27.01.1, a writer that stops with unpublished files stays a member, and the cluster state does not say why. So any
 * member counts unless it is known to be a reader, a compactor or an older release.
 */
export function mayHoldUnpublished(
  members: readonly Pick<Member, 'id'>[],
  registry: readonly RegistryEntry[],
  self: string,
): Pick<View, 'mayHoldUnpublished'> {
  const entryOf = (member: string) => registry.find(({ id }) => id === member);
  const writers = members.filter(({ id }) => {
    const { role, version = entryOf(self)?.version ?? '' } = entryOf(id) ?? {};
    return role !== 'reader' && role !== 'compactor' && !before2027.test(version);
  });
  return writers.length === 0 ? {} : { mayHoldUnpublished: new Set(writers.map(({ id }) => id)) };
}

const before2027 = /^v?(20)?2[0-6]\./;

/** Describes an error response, with `token` redacted. */
export function describeResponse(response: HttpResponse, token?: string): string {
  return describeStatus(response.status, reasonOf(response), token);
}

/**
 * Whether a 404 or 405 comes from Fiber, so that Arc really lacks the route: `Cannot GET /path` or `Method Not
 * Allowed`, as JSON or plain text. A proxy's page with the same status says nothing about the store.
 */
export function lacksRoute(response: HttpResponse, method: string): boolean {
  const reason = reasonOf(response);
  return response.status === 404 ? reason.startsWith(`Cannot ${method} /`) : reason === 'Method Not Allowed';
}

function reasonOf({ body }: HttpResponse): string {
  return decodeOutcome(body).error ?? new TextDecoder().decode(body);
}

/** Go's `time.Time`. The zero time means no heartbeat. Kept as text, because the store has its own clock. */
const heartbeatSchema = z
  .string()
  .max(40)
  .regex(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$/, 'is not a time')
  .transform((time) => (time === '0001-01-01T00:00:00Z' ? null : time));

/** Only decides whether to warn, so a value that cannot be read counts as absent. */
const hintSchema = z.string().optional().catch(undefined);

const raftStateSchema = z.enum(['Leader', 'Follower', 'Candidate', 'Shutdown']);

/** hashicorp/raft's `Stats()`: every value is text. */
const raftStatsSchema = z.object({
  state: raftStateSchema,
  term: uint64,
  last_log_index: uint64,
  last_log_term: uint64,
  commit_index: uint64,
  num_peers: uint64,
  last_contact: z.string().max(64),
  /** 64 members of 850 characters. */
  latest_configuration: z.string().max(65_536),
});

/** Generation B, known only from Arc's source. `servers` is missing if the block holds an `error`. */
const membershipSchema = z.object({
  servers: z
    .array(z.object({ id: z.string(), suffrage: z.string() }))
    .max(64)
    .nullish(),
});

const raftSchema = z.object({
  enabled: z.literal(true),
  is_leader: z.boolean(),
  leader_id: name,
  state: raftStateSchema,
  stats: raftStatsSchema,
  membership: membershipSchema.nullish(),
});

const clusteredSchema = z.object({
  enabled: z.literal(true),
  cluster_name: name,
  local_node_id: name.min(1),
  nodes: z
    .array(z.object({ id: name.min(1), role: hintSchema, version: versionSchema, last_heartbeat: heartbeatSchema }))
    .max(1_024),
  raft: z.discriminatedUnion('enabled', [z.object({ enabled: z.literal(false) }), raftSchema]),
});

/** Sent with HTTP 200 if clustering is disabled or unlicensed, or the coordinator did not start. */
const standaloneSchema = z.object({ enabled: z.literal(false), reason: z.string().catch('') });

const clusterSchema = z.compile(z.discriminatedUnion('enabled', [clusteredSchema, standaloneSchema]));
type ClusterResponse = z.output<typeof clusterSchema>;
type ClusteredResponse = z.output<typeof clusteredSchema>;
type RaftStatus = z.output<typeof raftSchema>;

const outcomeSchema = z.object({
  success: z.boolean().optional(),
  enabled: z.boolean().optional(),
  error: z.string().optional(),
  node_id: z.string().optional(),
});
type Outcome = z.output<typeof outcomeSchema>;

/** `GET /api/v1/cluster` with status 200. Throws `InvalidAnswer`. */
function decodeCluster(body: Uint8Array): ClusterResponse {
  return decodeResponse(clusterSchema, body);
}

/** Decodes a response to the DELETE, or any error response. Empty if the body is neither. */
export function decodeOutcome(body: Uint8Array): Outcome {
  try {
    return decodeResponse(outcomeSchema, body);
  } catch {
    return {};
  }
}
