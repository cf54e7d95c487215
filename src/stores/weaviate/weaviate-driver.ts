import type { ReadResult } from '../../membership/model/evidence.ts';
import { createDriver } from '../create-driver.ts';
import type { AdminNode, RemovalPermission, StoreDriver } from '../driver.ts';
import { failed } from '../read-failure.ts';
import { basicAuthRequest } from '../request.ts';
import { decodeStatistics, decodeVersion } from './answers.ts';
import { classifyReadFailure } from './classify-read.ts';
import { classifyRemoval, lacksRoute } from './classify-removal.ts';
import { readPlacement } from './placement.ts';
import { describeResponse, reasonOf } from './refusal.ts';
import { removalEffect } from './versions.ts';
import { toView } from './view.ts';

const statisticsPath = '/nodes/statistics';
const statusPath = '/nodes/status';
const removalPath = '/v1/cluster/remove';

/** Weaviate with Raft, by the port on which its nodes speak to each other. */
export function createWeaviateDriver(): StoreDriver {
  return createDriver('Weaviate', {
    traits: {
      // It gives no sign of life.
      heartbeatInterval: null,
      // A leader gives up within its lease, 2.5 s, or commits. One that lost its office passes the removal on at once, or
      // waits for a successor that has died: when that is back it does not lead, and refuses.
      maxRequestLifetime: 15_000,
      leavesRecords: false,
      data: { kind: 'shards', removalEffect },
      lacksRemoval: 'Weaviate has no endpoint to remove members while Sentry is enabled. Unset SENTRY_ENABLED.',
    },
    read,
    readPlacement,
    mayRemove,
    removal: (node, id) => basicAuthRequest(node, 'POST', removalPath, { node: id }),
    classifyRemoval: (response, _, node) => classifyRemoval(response, node),
  });
}

async function read(node: AdminNode): Promise<ReadResult> {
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

/** A request without a body removes nothing, and shows whether the endpoint exists and accepts the credentials. */
async function mayRemove(node: AdminNode): Promise<RemovalPermission> {
  const response = await node.http.send(basicAuthRequest(node, 'GET', removalPath));
  if (response.status === 400 && reasonOf(response) === 'request body is empty') return { kind: 'allowed' };
  if (lacksRoute(response)) return { kind: 'unsupported' };
  return response.status === 401
    ? { kind: 'unauthorized' }
    : { kind: 'unknown', message: describeResponse(response, node) };
}
