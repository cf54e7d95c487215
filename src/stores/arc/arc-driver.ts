import { HttpError } from '../../ports/http-error.ts';
import type { HttpRequest } from '../../ports/http.ts';
import { createDriver } from '../create-driver.ts';
import type { AdminNode, RemovalPermission, StoreDriver } from '../driver.ts';
import { requestTo } from '../request.ts';
import { classifyPermission } from './classify-permission.ts';
import { classifyRead } from './classify-read.ts';
import { classifyRemoval } from './classify-removal.ts';
import { unpublishedRetention } from './unpublished.ts';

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
