import { z } from 'zod';

import type { Observed } from '../../membership/model/driver-fact.ts';
import type { MessagingConnection, MessagingUser } from '../../ports/messaging.ts';
import { decodeResponse, longList } from '../common/decode.ts';
import type { AdminNode } from '../common/driver.ts';
import { InvalidResponse } from '../common/errors.ts';
import { apiErrorSchema, codeOf, describeApiError, observeFailure, subjects, withConnection } from './client.ts';

/** Every stream that the meta leader has assigned in one account, whether or not a running server holds it. */
export type Listing =
  | { readonly kind: 'listed'; readonly account: string; readonly streams: readonly string[] }
  | FailedListing;

interface FailedListing extends Observed {
  readonly kind: 'failed';
  /** Known if the login succeeded. */
  readonly account: string | undefined;
  /** The server refused the credentials or the TLS settings, so waiting does not help. */
  readonly isRefused: boolean;
}

const userInfoSchema = z.object({ data: z.object({ account: z.string().min(1).max(1024) }) });

/** Logs in at once, and lists the streams of the user's account when `ready` resolves. Never throws. */
export async function listStreams(
  node: AdminNode,
  user: MessagingUser | undefined,
  ready?: Promise<unknown>,
): Promise<Listing> {
  let account: string | undefined;
  try {
    return await withConnection(node, user, async (connection) => {
      ({ account } = decodeResponse(userInfoSchema, await connection.request(subjects.userInfo, '')).data);
      await ready;
      return { kind: 'listed', account, streams: await readPages(node, connection, user) };
    });
  } catch (error) {
    const code = codeOf(error);
    const isRefused = code === 'unauthorized' || code === 'forbidden' || code === 'tls';
    return { kind: 'failed', account, ...observeFailure(error), isRefused };
  }
}

const pageSchema = z.union([
  z.object({ error: apiErrorSchema }),
  z.object({ total: z.int().min(0), offset: z.int(), streams: longList(1024, z.string().max(256)).nullable() }),
]);

/** A page holds 1,024 names. */
const maxPages = 64;

/**
 * The names are sorted, and paged by position. Each page repeats the last name of the one before, which shows that no
 * deletion has moved a name across the boundary.
 */
async function readPages(
  node: AdminNode,
  connection: MessagingConnection,
  user: MessagingUser | undefined,
): Promise<readonly string[]> {
  const names: string[] = [];
  for (let count = 0; count < maxPages; count++) {
    const last = names.pop();
    const offset = names.length;
    const body = await connection.request(subjects.streamNames, JSON.stringify({ offset }));
    const page = decodeResponse(pageSchema, body);
    node.keep?.(page, body);
    if ('error' in page) throw new InvalidResponse(describeApiError(page.error, user));
    const streams = page.streams ?? [];
    if (page.offset !== offset || (last !== undefined && streams[0] !== last))
      throw new InvalidResponse('the list of streams changed between two pages');
    for (const name of streams) names.push(name);
    if (names.length >= page.total) return names;
  }
  throw new InvalidResponse(`the list of streams is incomplete after ${maxPages} pages`);
}
