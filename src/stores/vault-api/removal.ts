import type { HttpAnswer } from '../../ports/http.ts';
import type { AdminNode, RemovalPermission } from '../driver.ts';
import { Refused } from '../refused.ts';
import { capabilities } from './answers.ts';
import { ask, toRequest } from './ask.ts';
import { classifyRemoval } from './classify-removal.ts';
import { describe, isUnknownToken } from './refusal.ts';

const path = 'sys/storage/raft/remove-peer';

/** Everything but `read` for `createDriver`: Vault and OpenBao remove members in the same way. */
export const removalApi = {
  traits: {
    // The sign of life is an age, not a stamp.
    heartbeatInterval: null,
    // A leader commits or gives up within its lease of 2.5 s. One that is frozen meanwhile may commit later.
    maxRequestLifetime: 15_000,
    // A read of the active node is five requests, and each repeated read of a standby writes to the Raft and audit logs.
    headStart: 600,
    leavesRecords: false,
  },
  mayRemove,
  removal: (node: AdminNode, id: string) => toRequest(node, { method: 'POST', path, body: { server_id: id } }),
  classifyRemoval: (answer: HttpAnswer, _: string, node: AdminNode) => classifyRemoval(answer, node),
};

async function mayRemove(node: AdminNode): Promise<RemovalPermission> {
  try {
    const question = { method: 'POST', path: 'sys/capabilities-self', body: { paths: [path] } } as const;
    const { answer } = await ask(node, question, capabilities);
    const isAllowed = answer.capabilities.some((capability) => capability === 'update' || capability === 'root');
    return { kind: isAllowed ? 'allowed' : 'forbidden' };
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    // A token that may not query its capabilities may still remove members.
    return isUnknownToken(error.answer)
      ? { kind: 'unauthorized' }
      : { kind: 'unknown', message: describe(error.answer, node) };
  }
}
