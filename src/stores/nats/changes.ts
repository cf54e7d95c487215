import { z } from 'zod';

import type { RemovalResponse } from '../../membership/model/evidence.ts';
import { MessagingError } from '../../ports/messaging.ts';
import type { MessagingConnection, MessagingUser } from '../../ports/messaging.ts';
import { decodeResponse, longList } from '../common/decode.ts';
import { invalidId } from '../common/driver.ts';
import type { AdminNode, RemovalPermission, TransferResult } from '../common/driver.ts';
import {
  apiErrorSchema,
  codeOf,
  connect,
  describeApiError,
  describeFailure,
  observeFailure,
  subjects,
  withConnection,
} from './client.ts';
import { getJson, maxListed, readServer } from './monitor.ts';
import { peerIdPattern } from './peer-id.ts';

const notMember = 10_044;
const changeInProgress = 10_202;

/** The errors that the leader returns before it proposes anything. The others: bad request, invalid JSON, Raft. */
const refusals: ReadonlySet<number> = new Set([changeInProgress, 10_003, 10_025, 10_041]);

const responseSchema = z.union([z.object({ error: apiErrorSchema }), z.object({ success: z.literal(true) })]);

type Outcome =
  | { readonly kind: 'accepted' }
  | { readonly kind: 'apiError'; readonly code: number; readonly message: string }
  | { readonly kind: 'notConnected' | 'failed'; readonly error: unknown }
  | { readonly kind: 'invalid'; readonly message: string }
  | { readonly kind: 'tooLate' };

export async function remove(node: AdminNode, id: string, mayStillSend: () => boolean): Promise<RemovalResponse> {
  const outcome = await sendChange(node, subjects.remove, id, mayStillSend);
  switch (outcome.kind) {
    case 'accepted':
      return { kind: 'removed' };
    case 'apiError':
      if (outcome.code === notMember) return { kind: 'absent' };
      return { kind: refusals.has(outcome.code) ? 'rejected' : 'unknown', message: outcome.message };
    case 'invalid':
      return { kind: 'rejected', message: outcome.message };
    case 'tooLate':
      return { kind: 'notSent', why: 'tooLate' };
    case 'notConnected':
      return classifyConnectError(outcome.error);
    case 'failed':
      if (codeOf(outcome.error) === 'forbidden') return { kind: 'forbidden' };
      return { kind: 'unknown', message: describeFailure(outcome.error) };
  }
}

function classifyConnectError(error: unknown): RemovalResponse {
  const code = codeOf(error);
  if (code === 'unauthorized' || code === 'forbidden') return { kind: code };
  // `notSent` is retried without a message, which would hide a wrong setting.
  const isSetting = code === 'tls' || (error instanceof MessagingError && error.tlsProblem !== undefined);
  if (isSetting) return { kind: 'rejected', message: `not sent: ${describeFailure(error)}` };
  return { kind: 'notSent', why: 'noOpenConnection' };
}

export async function evacuate(node: AdminNode, id: string, mayStillSend: () => boolean): Promise<TransferResult> {
  const outcome = await sendChange(node, subjects.evacuate, id, mayStillSend);
  switch (outcome.kind) {
    case 'accepted':
      return { kind: 'done', message: 'the leader accepted the request' };
    case 'apiError':
    case 'invalid':
      return { kind: 'failed', message: outcome.message };
    case 'tooLate':
      return { kind: 'notSent', message: 'the confirming reads expired, or this replica lost its Lease' };
    case 'notConnected':
    case 'failed':
      return { kind: 'failed', message: describeFailure(outcome.error) };
  }
}

const noSystemUser = 'no user of the system account is configured';

/** Logs in first, so that nothing but the write follows `mayStillSend`. Any server forwards the request to the leader. */
async function sendChange(node: AdminNode, subject: string, id: string, mayStillSend: () => boolean): Promise<Outcome> {
  // Without an ID, NATS would select a peer by name.
  if (!peerIdPattern.test(id)) return { kind: 'invalid', message: invalidId };
  if (!node.session) return { kind: 'invalid', message: `not sent: ${noSystemUser}` };
  let connection: MessagingConnection | undefined;
  try {
    connection = await connect(node, node.session);
    if (!mayStillSend()) return { kind: 'tooLate' };
    const response = decodeResponse(responseSchema, await requestFor(connection, subject, id));
    if ('success' in response) return { kind: 'accepted' };
    return { kind: 'apiError', code: response.error.err_code, message: describeApiError(response.error, node.session) };
  } catch (error) {
    return { kind: connection ? 'failed' : 'notConnected', error };
  } finally {
    connection?.close();
  }
}

function requestFor(connection: MessagingConnection, subject: string, id: string): Promise<Uint8Array> {
  return connection.request(subject, JSON.stringify({ peer_id: id }));
}

/** Too short to be the ID of any server. */
const unusedId = '-';

/**
 * Requests the removal and the evacuation of a server that cannot exist. A rejected login is `forbidden` too: reads need
 * no credentials, so nothing else would report it.
 */
export async function mayRemove(node: AdminNode): Promise<RemovalPermission> {
  const { session } = node;
  if (!session) return { kind: 'unknown', message: noSystemUser, fact: { kind: 'PasswordMissing' } };
  let isConnected = false;
  try {
    return await withConnection(node, session, (connection) => {
      isConnected = true;
      return probe(connection, session);
    });
  } catch (error) {
    const code = codeOf(error);
    const isIgnored = isConnected && (code === 'timeout' || code === 'noResponders');
    const isRefused =
      code === 'unauthorized' || code === 'forbidden' || (isIgnored && (await isInOtherAccount(node, session)));
    return isRefused ? { kind: 'forbidden' } : { kind: 'unknown', ...observeFailure(error) };
  }
}

async function probe(connection: MessagingConnection, user: MessagingUser): Promise<RemovalPermission> {
  const response = decodeResponse(responseSchema, await requestFor(connection, subjects.remove, unusedId));
  if ('success' in response) return { kind: 'unknown', message: 'the server confirmed the removal of an unknown ID' };
  if (![notMember, changeInProgress].includes(response.error.err_code))
    return { kind: 'unknown', message: describeApiError(response.error, user) };
  // Only a permissions violation matters here. A version that cannot evacuate returns an error or nothing.
  const failure = await requestFor(connection, subjects.evacuate, unusedId).then(() => undefined, codeOf);
  return { kind: failure === 'forbidden' ? 'forbidden' : 'allowed' };
}

const connectionsSchema = z.object({
  total: z.int(),
  connections: longList(maxListed, z.object({ authorized_user: z.string().optional() })),
});

/**
 * NATS ignores changes from other accounts, and so does a cluster without a leader. The monitor port distinguishes the
 * two: it lists the connections of the system account.
 */
async function isInOtherAccount(node: AdminNode, user: MessagingUser): Promise<boolean> {
  try {
    const { system_account } = await readServer(node);
    if (system_account === undefined) return false;
    const path = `/connz?auth=1&acc=${encodeURIComponent(system_account)}`;
    const { total, connections } = await withConnection(node, user, () => getJson(node, path, connectionsSchema));
    return connections.length >= total && connections.every(({ authorized_user }) => authorized_user !== user.username);
  } catch {
    return false;
  }
}
