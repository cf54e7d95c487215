import type { RemovalResponse } from '../../membership/model/evidence.ts';
import { HttpError } from '../../ports/http.ts';
import type { HttpRequest, HttpResponse } from '../../ports/http.ts';
import { createDriver } from '../common/driver.ts';
import type { AdminNode, RemovalPermission, StoreDriver } from '../common/driver.ts';
import { requestTo } from '../common/request.ts';
import { classifyRead, decodeOutcome, describeResponse, lacksRoute, unpublishedRetention } from './read.ts';

const clusterPath = '/api/v1/cluster';
/** Before 26.06.2 Arc does not know the limit, and writes out all files: tens of megabytes in a large store. */
const oneFilePath = `${clusterPath}/files?limit=1`;
/** A node of 64 members answers with some 40 kB. */
const maxViewBytes = 1_048_576;
/** A refusal has some 100 bytes; a proxy's page a few thousand. */
const maxErrorBytes = 65_536;

/** Arc (Basekick-Labs/arc) from v26.05.1 on, the first release with `DELETE /api/v1/cluster/nodes/:id`. */
export function createArcDriver(): StoreDriver {
  return createDriver('Arc', {
    traits: {
      data: { kind: 'files', retention: unpublishedRetention },
      // Arc's health_check_interval as it ships. `/cluster/health` shows another one, which would cost every read a second
      // request; a cluster that beats more slowly may seem silent, and the quorum never counts whom it removes.
      heartbeatInterval: 5_000,
      // Two bounded waits of 5 s for Raft's queues, then the commit.
      maxRequestLifetime: 15_000,
      // The replicated node table, and each node's registry that it feeds.
      leavesRecords: true,
    },
    read: async (node) =>
      classifyRead(await node.http.send(request(node, 'GET', clusterPath, maxViewBytes)), node.token),
    mayRemove,
    removal: (node, id) =>
      isPathSafe(id) ? request(node, 'DELETE', `${clusterPath}/nodes/${id}`, maxErrorBytes) : undefined,
    classifyRemoval: (response, id, { token }) => classifyRemoval(response, id, token),
  });
}

async function mayRemove(node: AdminNode): Promise<RemovalPermission> {
  try {
    return classifyPermission(await node.http.send(request(node, 'GET', oneFilePath, maxErrorBytes)), node.token);
  } catch (error) {
    // Too large for a refusal: it is the list of files, which only an admin gets.
    if (error instanceof HttpError && error.code === 'tooLarge') return { kind: 'allowed' };
    throw error;
  }
}

function request(node: AdminNode, method: 'GET' | 'DELETE', path: string, maxBytes: number): HttpRequest {
  const headers = node.token === undefined ? {} : { authorization: `Bearer ${node.token}` };
  return requestTo(node, { method, path, headers, maxBytes });
}

/**
 * Arc does not decode path parameters: an id that arrives encoded is another id, answered with success, and even a
 * node's own slips through so. Names of Kubernetes objects are of these characters and of this length.
 */
function isPathSafe(memberId: string): boolean {
  return /^[A-Za-z0-9._~-]{1,253}$/.test(memberId) && memberId !== '.' && memberId !== '..';
}

/**
 * What the answer to a DELETE of `memberId` means (removal rule §4). Only an answer that Arc is known to give without
 * having done anything counts as one; all others, an unexpected success among them, are an unknown outcome.
 *
 * Before 27.01 Arc answers an id that it does not have with the same success as one that it removed, and success too where
 * Raft refused and only the registry was cleaned. So `removed` says no more than that Arc saw no objection; whether the
 * member is gone is read, never answered.
 */
export function classifyRemoval(response: HttpResponse, memberId: string, token?: string): RemovalResponse {
  const { success, enabled, error, node_id } = decodeOutcome(response.body);
  const message = describeResponse(response, token);
  const isError = success !== true && error !== undefined;
  switch (response.status) {
    case 401:
      return { kind: 'unauthorized' };
    case 403:
      return { kind: 'forbidden' };
    case 404:
    case 405:
      if (lacksRoute(response, 'DELETE')) return { kind: 'unsupported' };
      return error === `node ${memberId} is not a member of the cluster`
        ? { kind: 'absent' }
        : { kind: 'unknown', message };
    case 400:
      return isError && isValidationError(error) ? { kind: 'rejected', message } : { kind: 'unknown', message };
    case 500:
      // Equal: "…: failed to apply command: node is not the leader" is a removal that may still be committed.
      return isError && error === 'not the leader' ? { kind: 'notLeader' } : { kind: 'unknown', message };
    default:
      if (response.status < 200 || response.status >= 300) return { kind: 'unknown', message };
      if (response.status === 200 && enabled === false && success !== true) return { kind: 'notClustered' };
      return success === true && enabled === undefined && node_id === memberId
        ? { kind: 'removed' }
        : { kind: 'unknown', message };
  }
}

/** Its checks before anything is done: an id beyond 256 bytes, or its own (that text goes on with a dash beyond ASCII). */
function isValidationError(error: string): boolean {
  return error === 'invalid node ID' || error.startsWith('cannot remove self from cluster');
}

/** What an answer to `GET /api/v1/cluster/files` says: apart from the DELETE, the one route that wants permission `admin`. */
export function classifyPermission(response: HttpResponse, token?: string): RemovalPermission {
  switch (response.status) {
    case 200:
      return { kind: 'allowed' };
    case 401:
      return { kind: 'unauthorized' };
    case 403:
      return { kind: 'forbidden' };
    default:
      return { kind: 'unknown', message: describeResponse(response, token) };
  }
}
