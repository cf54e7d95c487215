import type { HttpResponse } from '../../ports/http.ts';
import type { AdminNode, RemovalPermission } from '../driver.ts';
import { StatusError } from '../refused.ts';
import { capabilitiesSchema } from './answers.ts';
import { query, toRequest } from './ask.ts';
import { classifyRemoval } from './classify-removal.ts';
import { describeResponse, isUnknownToken } from './refusal.ts';

const removalPath = 'sys/storage/raft/remove-peer';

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
  removal: (node: AdminNode, id: string) =>
    toRequest(node, { method: 'POST', path: removalPath, body: { server_id: id } }),
  classifyRemoval: (answer: HttpResponse, _: string, node: AdminNode) => classifyRemoval(answer, node),
};

async function mayRemove(node: AdminNode): Promise<RemovalPermission> {
  try {
    const call = { method: 'POST', path: 'sys/capabilities-self', body: { paths: [removalPath] } } as const;
    const { parsed } = await query(node, call, capabilitiesSchema);
    const isAllowed = parsed.capabilities.some((capability) => capability === 'update' || capability === 'root');
    return { kind: isAllowed ? 'allowed' : 'forbidden' };
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    // A token that may not query its capabilities may still remove members.
    return isUnknownToken(error.response)
      ? { kind: 'unauthorized' }
      : { kind: 'unknown', message: describeResponse(error.response, node) };
  }
}
