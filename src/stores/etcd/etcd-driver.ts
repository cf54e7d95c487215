import type { ReadResult } from '../../membership/model/evidence.ts';
import type { HttpAnswer, HttpRequest } from '../../ports/http.ts';
import { createDriver, invalidId, sendOnce } from '../create-driver.ts';
import type {
  AdminNode,
  AdmissionAnswer,
  Admitted,
  HandOverAnswer,
  RemovalPermission,
  StoreDriver,
} from '../driver.ts';
import { advice } from './advice.ts';
import { ask } from './ask.ts';
import { toRequest, type Call } from './call.ts';
import { classifyAdmission } from './classify-admission.ts';
import { classifyFailure } from './classify-read.ts';
import { classifyPermission } from './classify-permission.ts';
import { classifyRemoval } from './classify-removal.ts';
import { compareData } from './compare-data.ts';
import { readView } from './read-view.ts';
import { describe } from './refusal.ts';
import { Refused } from '../refused.ts';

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
    handOver,
    admit,
  });
}

async function read(node: AdminNode, closely = false): Promise<ReadResult> {
  try {
    return { kind: 'view', view: await readView(node, closely) };
  } catch (error) {
    return classifyFailure(error, node);
  }
}

/** The hash of a revision that is far in the future: only root may ask for it, and it is refused before anything is read. */
const rootQuestion = { path: '/v3/maintenance/hashkv', body: { revision: String(2n ** 63n - 1n) } };

async function mayRemove(node: AdminNode): Promise<RemovalPermission> {
  try {
    await ask(node, rootQuestion);
    return { kind: 'allowed' };
  } catch (error) {
    if (error instanceof Refused) return classifyPermission(error.answer, node);
    throw error;
  }
}

function removal(node: AdminNode, memberId: string): HttpRequest | undefined {
  const ID = decimalOf(memberId);
  // etcd answers "not found" to a field that it does not know, as to a member that is gone.
  return ID === undefined ? ID : change(node, { path: '/v3/cluster/member/remove', body: { ID }, wantsLeader: true });
}

/** It answers once the other leads. */
async function handOver(node: AdminNode, memberId: string, mayStillSend: () => boolean): Promise<HandOverAnswer> {
  const targetID = decimalOf(memberId);
  if (targetID === undefined) return { kind: 'failed', message: invalidId };
  const request = change(node, { path: '/v3/maintenance/transfer-leadership', body: { targetID } });
  const classify = (answer: HttpAnswer): HandOverAnswer =>
    answer.status === 200 ? { kind: 'done', message: '200' } : { kind: 'failed', message: describe(answer, node) };
  const outcome = await sendOnce(node, request, mayStillSend, classify);
  if ('why' in outcome) return { kind: 'notSent', message: outcome.why };
  return outcome.kind === 'unknown' ? { ...outcome, kind: 'failed' } : outcome;
}

/**
 * A learner does not count before it is promoted. etcd promotes one that had the log a moment ago, alive or not [one of a
 * single voter was dead for 7 s, and the quorum was gone]: who asks has to know that it lives.
 */
async function admit(node: AdminNode, what: Admitted, mayStillSend: () => boolean): Promise<AdmissionAnswer> {
  const ID = 'member' in what ? decimalOf(what.member) : undefined;
  if ('member' in what && ID === undefined) return { kind: 'notSent', message: invalidId };
  const asked =
    'peerUrl' in what
      ? { path: '/v3/cluster/member/add', body: { peerURLs: [what.peerUrl], isLearner: true } }
      : { path: '/v3/cluster/member/promote', body: { ID } };
  const request = change(node, { ...asked, wantsLeader: true });
  const outcome = await sendOnce(node, request, mayStillSend, (answer) => classifyAdmission(answer, node));
  return 'why' in outcome ? { kind: 'notSent', message: outcome.why } : outcome;
}

/** An id as the gateway takes it; undefined: it is none. */
function decimalOf(memberId: string): string | undefined {
  return /^[1-9a-f][0-9a-f]{0,15}$/.test(memberId) ? BigInt(`0x${memberId}`).toString() : undefined;
}

/** With the token of the last read: signing in again would use up the fence. */
function change(node: AdminNode, call: Call): HttpRequest {
  return toRequest(node, { ...call, deadline: node.timeout }, node.session ? node.session.token : node.token);
}
