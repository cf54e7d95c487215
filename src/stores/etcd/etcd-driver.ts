import type { ReadResult } from '../../membership/model/evidence.ts';
import type { HttpRequest, HttpResponse } from '../../ports/http.ts';
import { createDriver, invalidId, sendOnce } from '../create-driver.ts';
import type {
  AdminNode,
  LearnerChange,
  LearnerChangeResult,
  RemovalPermission,
  StoreDriver,
  TransferResult,
} from '../driver.ts';
import { advice } from './advice.ts';
import { query } from './ask.ts';
import { toRequest, type Call } from './call.ts';
import { classifyLearnerChange } from './classify-admission.ts';
import { classifyFailure } from './classify-read.ts';
import { classifyPermission } from './classify-permission.ts';
import { classifyRemoval } from './classify-removal.ts';
import { compareData } from './compare-data.ts';
import { readView } from './read-view.ts';
import { describeResponse } from './refusal.ts';
import { StatusError } from '../refused.ts';

/** etcd from 3.5 on, by the JSON gateway on its client port. */
export function createEtcdDriver(): StoreDriver {
  return createDriver('Etcd', {
    traits: {
      // Its sign of life is a connection, not a stamp.
      heartbeatInterval: null,
      // What a leader has proposed it commits within moments, or it loses its quorum, and then no read is confirmed.
      maxRequestLifetime: 15_000,
      leavesRecords: false,
      ...advice,
    },
    read,
    compareData,
    mayRemove,
    removal,
    classifyRemoval,
    transferLeadership,
    changeLearner,
  });
}

async function read(node: AdminNode, withLiveness = false): Promise<ReadResult> {
  try {
    return { kind: 'view', view: await readView(node, withLiveness) };
  } catch (error) {
    return classifyFailure(error, node);
  }
}

/** The hash of a revision that is far in the future: only root may ask for it, and it is refused before anything is read. */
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
  // etcd answers "not found" to a field that it does not know, as to a member that is gone.
  return ID === undefined
    ? ID
    : changeRequest(node, { path: '/v3/cluster/member/remove', body: { ID }, requireLeader: true });
}

/** It answers once the other leads. */
async function transferLeadership(
  node: AdminNode,
  memberId: string,
  mayStillSend: () => boolean,
): Promise<TransferResult> {
  const targetID = decimalOf(memberId);
  if (targetID === undefined) return { kind: 'failed', message: invalidId };
  const request = changeRequest(node, { path: '/v3/maintenance/transfer-leadership', body: { targetID } });
  const classify = (response: HttpResponse): TransferResult =>
    response.status === 200
      ? { kind: 'done', message: '200' }
      : { kind: 'failed', message: describeResponse(response, node) };
  const outcome = await sendOnce(node, request, mayStillSend, classify);
  if ('why' in outcome) return { kind: 'notSent', message: outcome.why };
  return outcome.kind === 'unknown' ? { ...outcome, kind: 'failed' } : outcome;
}

/**
 * A learner does not count before it is promoted. etcd promotes one that had the log a moment ago, alive or not [one of a
 * single voter was dead for 7 s, and the quorum was gone]: who asks has to know that it lives.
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

/** An id as the gateway takes it; undefined: it is none. */
function decimalOf(memberId: string): string | undefined {
  return /^[1-9a-f][0-9a-f]{0,15}$/.test(memberId) ? BigInt(`0x${memberId}`).toString() : undefined;
}

/** With the token of the last read: signing in again would use up the fence. */
function changeRequest(node: AdminNode, call: Call): HttpRequest {
  return toRequest(node, { ...call, deadline: node.timeout }, node.session ? node.session.token : node.token);
}
