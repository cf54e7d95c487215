import { z } from 'zod';

import type { RemovalResponse } from '../../membership/model/evidence.ts';
import type { StoreTraits } from '../../membership/model/store-traits.ts';
import { HttpError, ShortOfCpu } from '../../ports/http.ts';
import type { HttpRequest, HttpResponse } from '../../ports/http.ts';
import { decodeResponse, uint64 } from '../common/decode.ts';
import { createDriver, invalidId, sendOnce } from '../common/driver.ts';
import type {
  AdminNode,
  DataMatch,
  LearnerChange,
  LearnerChangeResult,
  RemovalPermission,
  StoreDriver,
  TransferResult,
} from '../common/driver.ts';
import { describeError, StatusError } from '../common/errors.ts';
import { recheckWith } from '../common/recheck.ts';
import {
  decodeError,
  decodeMembers,
  describeResponse,
  errorKindOf,
  factOf,
  query,
  reasonOf,
  toRequest,
} from './client.ts';
import type { Call } from './client.ts';
import { linearizableList, read, readDigests } from './read.ts';

/** Supports etcd from 3.5, through the JSON gateway on its client port. */
export function createEtcdDriver(): StoreDriver {
  return createDriver('Etcd', {
    traits: {
      // The sign of life is a connection, not a timestamp.
      heartbeatInterval: null,
      // A leader either commits a proposal promptly or loses its quorum, and then no read is confirmed.
      maxRequestLifetime: 15_000,
      leavesRecords: false,
      ...advice,
    },
    read,
    recheck: recheckWith(readDigests),
    compareData,
    mayRemove,
    removal,
    classifyRemoval,
    transferLeadership,
    changeLearner,
    disarmCorruption,
  });
}

/** Only root may request a hash. etcd rejects a future revision before it reads any data. */
const rootOnlyCall = { path: '/v3/maintenance/hashkv', body: { revision: String(2n ** 63n - 1n) } };

async function mayRemove(node: AdminNode): Promise<RemovalPermission> {
  try {
    await query(node, rootOnlyCall);
    return { kind: 'allowed' };
  } catch (error) {
    if (error instanceof StatusError) return classifyPermission(error.response, node);
    throw error;
  }
}

function removal(node: AdminNode, memberId: string): HttpRequest | undefined {
  const ID = decimalOf(memberId);
  // Take care with the field name: etcd ignores an unknown field and responds "member not found".
  return ID === undefined
    ? ID
    : changeRequest(node, { path: '/v3/cluster/member/remove', body: { ID }, requireLeader: true });
}

/** etcd responds once the target has become the leader. */
async function transferLeadership(
  node: AdminNode,
  memberId: string,
  mayStillSend: () => boolean,
): Promise<TransferResult> {
  const targetID = decimalOf(memberId);
  if (targetID === undefined) return { kind: 'failed', message: invalidId };
  return sendCall(node, { path: '/v3/maintenance/transfer-leadership', body: { targetID } }, mayStillSend);
}

/** An alarm outlasts its member, and blocks the whole cluster until it is cleared. */
async function disarmCorruption(
  node: AdminNode,
  memberId: string,
  mayStillSend: () => boolean,
): Promise<TransferResult> {
  const memberID = decimalOf(memberId);
  if (memberID === undefined) return { kind: 'failed', message: invalidId };
  const body = { action: 'DEACTIVATE', alarm: 'CORRUPT', memberID };
  return sendCall(node, { path: '/v3/maintenance/alarm', body }, mayStillSend);
}

async function sendCall(node: AdminNode, call: Call, mayStillSend: () => boolean): Promise<TransferResult> {
  const request = changeRequest(node, call);
  const classify = (response: HttpResponse): TransferResult =>
    response.status === 200
      ? { kind: 'done', message: '200' }
      : { kind: 'failed', message: describeResponse(response, node) };
  const outcome = await sendOnce(node, request, mayStillSend, classify);
  if ('why' in outcome) return { kind: 'notSent', message: outcome.why };
  return outcome.kind === 'unknown' ? { ...outcome, kind: 'failed' } : outcome;
}

/**
 * A learner does not count towards quorum until it is promoted. etcd promotes a recently caught-up learner even if it
 * is dead, so the caller must verify that it is live. Promoting one that had been dead for 7 s cost a single-voter
 * cluster its quorum.
 */
async function changeLearner(
  node: AdminNode,
  change: LearnerChange,
  mayStillSend: () => boolean,
): Promise<LearnerChangeResult> {
  const ID = 'member' in change ? decimalOf(change.member) : undefined;
  if ('member' in change && ID === undefined) return { kind: 'notSent', message: invalidId };
  const call =
    'peerUrl' in change
      ? { path: '/v3/cluster/member/add', body: { peerURLs: [change.peerUrl], isLearner: true } }
      : { path: '/v3/cluster/member/promote', body: { ID } };
  const request = changeRequest(node, { ...call, requireLeader: true });
  const outcome = await sendOnce(node, request, mayStillSend, (response) => classifyLearnerChange(response, node));
  return 'why' in outcome ? { kind: 'notSent', message: outcome.why } : outcome;
}

/** Converts a hexadecimal member ID to the gateway's decimal form. Undefined if the ID is invalid. */
function decimalOf(memberId: string): string | undefined {
  return /^[1-9a-f][0-9a-f]{0,15}$/.test(memberId) ? BigInt(`0x${memberId}`).toString() : undefined;
}

/** Reuses the token of the last read, because authenticating again would use up the fence. */
function changeRequest(node: AdminNode, call: Call): HttpRequest {
  return toRequest(node, { ...call, deadline: node.timeout }, node.session ? node.session.token : node.token);
}

/** The client and the settings that status messages name. */
export const advice = {
  client: 'etcdctl',
  joining: {
    joinSetting: '--initial-cluster-state=existing',
    peersSetting: '--initial-cluster',
  },
} satisfies Partial<StoreTraits>;

/**
 * Classifies the response to a removal of `memberId`. An error counts as a refusal only if etcd is known to return it
 * before proposing anything. Any other is an unknown outcome: `server stopped` can follow a completed removal, and a
 * proposal made without quorum takes effect when the members return.
 */
export function classifyRemoval(response: HttpResponse, memberId: string, node: AdminNode): RemovalResponse {
  if (response.status === 200) return classifySuccess(response, memberId);
  const message = describeResponse(response, node);
  const error = decodeError(response.body);
  const known = error && removalErrors[error.message];
  if (known !== undefined) return known === 'rejected' ? { kind: known, message } : { kind: known };
  const kind = errorKindOf(response);
  switch (kind) {
    case 'unauthorized':
    case 'forbidden':
      return { kind };
    case 'noGateway':
      return { kind: 'unsupported' };
    // etcd could not parse the ID, which is a bug in the operator.
    case 'invalidArgument':
      return { kind: 'rejected', message };
    case 'brokenGateway':
    case 'unavailable':
    case 'timeout':
    case 'other':
      return { kind: 'unknown', message };
  }
}

const removalErrors: Readonly<Record<string, 'absent' | 'notLeader' | 'rejected'>> = {
  // A misspelt request field gets this error too. Every successful removal shows that ours is spelt correctly.
  'etcdserver: member not found': 'absent',
  'etcdserver: no leader': 'notLeader',
  'etcdserver: rpc not supported for learner': 'notLeader',
  // etcd's checks before proposing: the member is connected, and too few connected members would remain without it.
  'etcdserver: unhealthy cluster': 'rejected',
  'etcdserver: re-configuration failed due to not enough started members': 'rejected',
};

/** A successful response lists the remaining members. */
function classifySuccess({ body }: HttpResponse, memberId: string): RemovalResponse {
  try {
    const { members } = decodeMembers(body);
    if (members.every(({ ID }) => ID !== memberId)) return { kind: 'removed' };
    return { kind: 'unknown', message: 'HTTP 200, but the response still lists the member' };
  } catch (error) {
    return { kind: 'unknown', message: `HTTP 200: ${describeError(error)}` };
  }
}

/** The outcome of a failed add or promote is known only if etcd rejected it before proposing anything. */
function classifyLearnerChange(response: HttpResponse, node: AdminNode): LearnerChangeResult {
  if (response.status === 200) return { kind: 'done', message: '200' };
  const message = describeResponse(response, node);
  const isRefused = learnerRejections.has(reasonOf(response)) || rejectingKinds.has(errorKindOf(response));
  return { kind: isRefused ? 'refused' : 'unknown', message };
}

const learnerRejections: ReadonlySet<string> = new Set([
  'etcdserver: too many learner members in cluster',
  'etcdserver: Peer URLs already exists',
  'etcdserver: can only promote a learner member which is in sync with leader',
  'etcdserver: can only promote a learner member',
  'etcdserver: member not found',
  'etcdserver: unhealthy cluster',
  'etcdserver: re-configuration failed due to not enough started members',
  'etcdserver: no leader',
]);

const rejectingKinds: ReadonlySet<string> = new Set(['unauthorized', 'forbidden', 'noGateway', 'invalidArgument']);

/** Classifies the error response to `rootOnlyCall`. */
function classifyPermission(response: HttpResponse, node: AdminNode): RemovalPermission {
  if (reasonOf(response) === 'etcdserver: mvcc: required revision is a future revision') return { kind: 'allowed' };
  // Before 3.5.29 and 3.6.10, etcd allows anonymous reads, so this is the only sign of missing credentials.
  if (reasonOf(response) === 'etcdserver: user name is empty' && node.session === undefined)
    return { kind: 'forbidden' };
  const kind = errorKindOf(response);
  return kind === 'unauthorized' || kind === 'forbidden'
    ? { kind }
    : { kind: 'unknown', message: describeResponse(response, node) };
}

const hashSchema = z.object({
  header: z.object({ revision: uint64 }),
  hash: z.int().default(0),
  /** -1 before the first compaction. */
  compact_revision: z.union([z.literal('-1').transform(() => 0n), uint64]).default(0n),
});
type Hash = z.output<typeof hashSchema>;

const outOfRange: ReadonlySet<string> = new Set([
  'etcdserver: mvcc: required revision is a future revision',
  'etcdserver: mvcc: required revision has been compacted',
]);

/** Compares the keys of each of `others` with those of `reference`, by their hash at one revision. Never throws. */
export async function compareData(reference: AdminNode, others: readonly AdminNode[]): Promise<readonly DataMatch[]> {
  try {
    const expected = await readHash(reference, 0n);
    return await Promise.all(
      others.map(async (node) =>
        compareMember(node, reference, expected).catch((error: unknown) => comparisonFailure(error, node)),
      ),
    );
  } catch (error) {
    return others.map(() => comparisonFailure(error, reference));
  }
}

/** A hash covers the revisions since the last compaction, so two are comparable only over the same range. */
async function compareMember(node: AdminNode, reference: AdminNode, expected: Hash): Promise<DataMatch> {
  const { revision } = expected.header;
  // For the revision of a compaction, etcd may return the hash that it cached before compacting. 0 means the newest.
  const isCompacted = expected.compact_revision === revision;
  const isSameRange = (hash: Hash) =>
    hash.compact_revision === expected.compact_revision && (!isCompacted || hash.header.revision === revision);
  const found = await readHash(node, isCompacted ? 0n : revision).catch((error: unknown) => {
    if (error instanceof StatusError && outOfRange.has(reasonOf(error.response))) return undefined;
    throw error;
  });
  const isMatch = found !== undefined && isSameRange(found) && found.hash === expected.hash;
  if (isMatch) return { kind: 'same' };
  // The node had caught up, so only a change since the first read can explain the mismatch.
  return isSameRange(await readHash(reference, 0n))
    ? { kind: 'different' }
    : { kind: 'failed', cause: 'etcd was compacted during the comparison', isForbidden: false };
}

/** The linearizable read makes the member apply everything that is committed first. */
async function readHash(node: AdminNode, revision: bigint): Promise<Hash> {
  await query(node, linearizableList(node));
  const body = await query(node, { path: '/v3/maintenance/hashkv', body: { revision: String(revision) } });
  return decodeResponse(hashSchema, body);
}

function comparisonFailure(error: unknown, node: AdminNode): DataMatch {
  if (!(error instanceof StatusError)) {
    const isSlow = error instanceof HttpError && error.code === 'timeout' && !(error instanceof ShortOfCpu);
    const failure = { kind: 'failed', cause: describeError(error), isForbidden: false } as const;
    return isSlow ? { ...failure, fact: { kind: 'ComparisonTimedOut' } } : failure;
  }
  const isForbidden = ['forbidden', 'unauthorized'].includes(errorKindOf(error.response));
  const fact = factOf(error.response);
  return { kind: 'failed', cause: describeResponse(error.response, node), isForbidden, ...(fact && { fact }) };
}
