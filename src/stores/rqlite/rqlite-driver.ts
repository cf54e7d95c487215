import type { ReadResult, View } from '../../membership/model/evidence.ts';
import type { HttpAnswer } from '../../ports/http.ts';
import { version } from '../answer-fields.ts';
import { createDriver } from '../create-driver.ts';
import type { AdminNode, RemovalPermission, StoreDriver } from '../driver.ts';
import { failed } from '../read-failure.ts';
import { readRecordsAt, type Records } from '../read-records.ts';
import { toBasicRequest } from '../request.ts';
import { decodeReachability, decodeStore } from './answers.ts';
import { classifyRefusedRead } from './classify-read.ts';
import { classifyRemoval } from './classify-removal.ts';
import { describe, isOwn } from './refusal.ts';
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
    removal: (node, id) => toBasicRequest(node, 'DELETE', removalPath, { id }),
    classifyRemoval: (answer, _, node) => classifyRemoval(answer, node),
  });
}

async function read(node: AdminNode, closely = false): Promise<ReadResult> {
  const { secondHttp } = node;
  const parallel = closely ? secondHttp?.send(toBasicRequest(node, 'GET', reachabilityPath)) : undefined;
  // It is awaited only if this node leads.
  parallel?.catch(() => {});
  const answer = await node.http.send(toBasicRequest(node, 'GET', statusPath));
  if (answer.status !== 200) return classifyRefusedRead(answer, node);
  const store = decodeStore(answer.body);
  if (store === undefined) return failed('unreachable', 'rqlite is still starting');
  const view = toView(store);
  // Only whom the leader reaches counts.
  const records = closely && view.role === 'Leader' ? await readRecords(node, view, parallel) : {};
  const reported = version.parse(answer.headers['x-rqlite-version']);
  return { kind: 'view', view: { ...view, ...(reported !== undefined && { version: reported }), ...records } };
}

function readRecords(node: AdminNode, { memberId }: View, sent: Promise<HttpAnswer> | undefined): Promise<Records> {
  const response = sent ?? node.http.send(toBasicRequest(node, 'GET', reachabilityPath));
  return readRecordsAt('/nodes', response, (body) => toRecords(decodeReachability(body), memberId));
}

/** Whoever may remove learns that GET is the wrong method; all others are refused before that. */
async function mayRemove(node: AdminNode): Promise<RemovalPermission> {
  const answer = await node.http.send(toBasicRequest(node, 'GET', '/remove'));
  if (isOwn(answer) && answer.status === 405) return { kind: 'allowed' };
  if (answer.status !== 401) return { kind: 'unknown', message: describe(answer, node) };
  // A wrong password is refused in the same way: whether this one is good shows where less is wanted.
  const { status } = await node.http.send(toBasicRequest(node, 'GET', statusPath));
  return { kind: status === 200 ? 'forbidden' : 'unauthorized' };
}
