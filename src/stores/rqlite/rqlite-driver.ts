import type { ReadResult, View } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import { versionSchema } from '../answer-fields.ts';
import { createDriver } from '../create-driver.ts';
import type { AdminNode, RemovalPermission, StoreDriver } from '../driver.ts';
import { failed } from '../read-failure.ts';
import { readRecordsAt, type Records } from '../read-records.ts';
import { basicAuthRequest } from '../request.ts';
import { decodeReachability, decodeStore } from './answers.ts';
import { classifyReadFailure } from './classify-read.ts';
import { classifyRemoval } from './classify-removal.ts';
import { describeResponse, isFromRqlite } from './refusal.ts';
import { toRecords, toView } from './view.ts';

const statusPath = '/status?key=store';
/** Members without a vote too. It waits for the slowest, so that a frozen one would use up the time that facts are fresh. */
const reachabilityPath = '/nodes?nonvoters&ver=2&timeout=200ms';
/** `redirect`: a node that does not lead says so. Else it passes the removal on, and an old leader does even later. */
const removalPath = '/remove?redirect';

/** rqlite from 8.0 on. */
export function createRqliteDriver(): StoreDriver {
  return createDriver('Rqlite', {
    traits: {
      // Its sign of life is a connection, not a stamp.
      heartbeatInterval: null,
      // A leader gives up within its lease, half a second, or commits. One that is frozen meanwhile may do so later.
      maxRequestLifetime: 15_000,
      leavesRecords: false,
    },
    read,
    mayRemove,
    removal: (node, id) => basicAuthRequest(node, 'DELETE', removalPath, { id }),
    classifyRemoval: (response, _, node) => classifyRemoval(response, node),
  });
}

async function read(node: AdminNode, withLiveness = false): Promise<ReadResult> {
  const { secondHttp } = node;
  const parallel = withLiveness ? secondHttp?.send(basicAuthRequest(node, 'GET', reachabilityPath)) : undefined;
  // It is awaited only if this node leads.
  parallel?.catch(() => {});
  const response = await node.http.send(basicAuthRequest(node, 'GET', statusPath));
  if (response.status !== 200) return classifyReadFailure(response, node);
  const store = decodeStore(response.body);
  if (store === undefined) return failed('unreachable', 'rqlite is still starting');
  const view = toView(store);
  // Only whom the leader reaches counts.
  const records = withLiveness && view.role === 'Leader' ? await readRecords(node, view, parallel) : {};
  const reported = versionSchema.parse(response.headers['x-rqlite-version']);
  return { kind: 'view', view: { ...view, ...(reported !== undefined && { version: reported }), ...records } };
}

function readRecords(node: AdminNode, { memberId }: View, sent: Promise<HttpResponse> | undefined): Promise<Records> {
  const response = sent ?? node.http.send(basicAuthRequest(node, 'GET', reachabilityPath));
  return readRecordsAt('/nodes', response, (body) => toRecords(decodeReachability(body), memberId));
}

/** Whoever may remove learns that GET is the wrong method; all others are refused before that. */
async function mayRemove(node: AdminNode): Promise<RemovalPermission> {
  const response = await node.http.send(basicAuthRequest(node, 'GET', '/remove'));
  if (isFromRqlite(response) && response.status === 405) return { kind: 'allowed' };
  if (response.status !== 401) return { kind: 'unknown', message: describeResponse(response, node) };
  // A wrong password is refused in the same way: whether this one is good shows where less is wanted.
  const { status } = await node.http.send(basicAuthRequest(node, 'GET', statusPath));
  return { kind: status === 200 ? 'forbidden' : 'unauthorized' };
}
