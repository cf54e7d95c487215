import { z } from 'zod';

import type { Member, RaftRole, ReadResult, View } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import {
  atMost,
  validateMembers,
  decodeResponse,
  parseLastContact,
  printableText,
  raftStateSchema,
  uint64,
} from '../common/decode.ts';
import type { AdminNode } from '../common/driver.ts';
import { failed, InvalidResponse } from '../common/errors.ts';
import { basicAuthRequest, describeBasicAuthError } from '../common/request.ts';

const statisticsPath = '/nodes/statistics';
const statusPath = '/nodes/status';

export async function read(node: AdminNode): Promise<ReadResult> {
  const response = await node.http.send(basicAuthRequest(node, 'GET', statisticsPath));
  if (response.status !== 200) return classifyReadFailure(response, node);
  const statistics = decodeStatistics(response.body);
  if (statistics === undefined) return failed('unreachable', 'Weaviate is starting and Raft is not running yet');
  return { kind: 'view', view: { ...toView(statistics), ...(await readVersion(node)) } };
}

/** A failure leaves the version unknown, which blocks removals; the Raft state is still worth reporting. */
async function readVersion(node: AdminNode): Promise<{ version?: string }> {
  try {
    const response = await node.http.send(basicAuthRequest(node, 'GET', statusPath));
    return response.status === 200 ? { version: decodeVersion(response.body) } : {};
  } catch {
    return {};
  }
}

/** Classifies a response to `GET /nodes/statistics` whose status is not 200. */
function classifyReadFailure(response: HttpResponse, node: AdminNode): ReadResult {
  const message = describeBasicAuthError(response, node);
  switch (response.status) {
    case 401:
      return unauthorized(message, node);
    case 500:
    case 502:
    case 503:
    case 504:
      return failed('unreachable', message);
    default:
      return failed('invalid', message, { kind: 'PortWrong', setting: 'Weaviate’s CLUSTER_DATA_BIND_PORT' });
  }
}

function unauthorized(message: string, { session }: AdminNode): ReadResult {
  const settings = ['CLUSTER_BASIC_AUTH_USERNAME', 'CLUSTER_BASIC_AUTH_PASSWORD'];
  return session
    ? failed('unauthorized', message, { kind: 'CredentialsDiffer', settings })
    : failed('unauthorized', message, { kind: 'LoginRequired' });
}

/** Throws `InvalidResponse` if the response contradicts itself. */
function toView({ name, leaderId, raft }: StartedStatistics): View {
  const configuration = raft.latestConfiguration.map(toMember);
  // A node that has not joined yet lists no members.
  if (configuration.length > 0) validateMembers(configuration, 'raft.latestConfiguration');
  return {
    memberId: name,
    name,
    // Weaviate reports no cluster identity.
    clusterName: '',
    role: roleOf(raft),
    leaderId: leaderId === '' ? null : leaderId,
    term: raft.term,
    lastLogTerm: raft.lastLogTerm,
    lastLogIndex: raft.lastLogIndex,
    commitIndex: raft.commitIndex,
    configuration,
    leaderContact: parseLastContact(raft.lastContact, 'raft.lastContact'),
    confirmed: false,
    forwarded: false,
    // Weaviate does not report peer contact. Its public API queries every member each time, and fails if one is dead.
    records: new Map(),
  };
}

const suffrages = ['Voter', 'Nonvoter', 'Staging'] as const;

function toMember({ id, address, suffrage }: StartedStatistics['raft']['latestConfiguration'][number]): Member {
  return { id, name: id, suffrage: suffrages[suffrage], address };
}

/** Raft's state is read first and the last contact last. If they disagree, leadership changed in between. */
function roleOf({ state, lastContact }: StartedStatistics['raft']): RaftRole {
  if ((state === 'Leader') !== (lastContact === '0'))
    throw new InvalidResponse('raft: state and lastContact disagree on the role');
  return state;
}

const memberSchema = z.object({
  id: printableText.min(1),
  address: printableText.min(1),
  /** hashicorp/raft's own numbers: voter, nonvoter, staging. */
  suffrage: z.literal([0, 1, 2]),
});

const raftSchema = z.object({
  state: raftStateSchema,
  term: uint64,
  lastLogTerm: uint64,
  lastLogIndex: uint64,
  commitIndex: uint64,
  lastContact: z.string().max(64),
  /** Null if Weaviate could not read it. */
  latestConfiguration: atMost(64, z.array(memberSchema))
    .nullable()
    .transform((members) => members ?? []),
});

const statisticsSchema = z.object({
  name: printableText.min(1),
  leaderId: printableText,
  /** Absent until its Raft has started. */
  raft: raftSchema.optional(),
});

type Statistics = z.output<typeof statisticsSchema>;
type StartedStatistics = Statistics & { readonly raft: z.output<typeof raftSchema> };

/** Decodes a 200 response to `GET /nodes/statistics`. Undefined if the node is starting. Throws `InvalidResponse`. */
function decodeStatistics(body: Uint8Array): StartedStatistics | undefined {
  const statistics = decodeResponse(statisticsSchema, body);
  return statistics.raft && { ...statistics, raft: statistics.raft };
}

const nodeStatusSchema = z.object({ version: printableText.min(1).max(64) });

/** The version in a 200 response to `GET /nodes/status`. Throws `InvalidResponse`. */
function decodeVersion(body: Uint8Array): string {
  return decodeResponse(nodeStatusSchema, body).version;
}
