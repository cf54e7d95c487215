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
      account = await readAccount(connection);
      await ready;
      return {
        kind: 'listed',
        account,
        streams: await readNames({ node, connection, user }, 'streams', subjects.streamNames),
      };
    });
  } catch (error) {
    const code = codeOf(error);
    const isRefused = code === 'unauthorized' || code === 'forbidden' || code === 'tls';
    return { kind: 'failed', account, ...observeFailure(error), isRefused };
  }
}

export async function readAccount(connection: MessagingConnection): Promise<string> {
  return decodeResponse(userInfoSchema, await connection.request(subjects.userInfo, '')).data.account;
}

export interface Login {
  readonly node: AdminNode;
  readonly connection: MessagingConnection;
  readonly user: MessagingUser | undefined;
}

const namesSchema = longList(1024, z.string().max(256)).nullish();
const pageSchema = z.union([
  z.object({ error: apiErrorSchema }),
  z.object({ total: z.int().min(0), offset: z.int(), streams: namesSchema, consumers: namesSchema }),
]);

/** A page holds 1,024 names. */
const maxPages = 64;

/**
 * The names are sorted, and paged by position. Each page repeats the last name of the one before, which shows that no
 * deletion has moved a name across the boundary.
 */
export async function readNames(
  { node, connection, user }: Login,
  kind: 'streams' | 'consumers',
  subject: string,
): Promise<readonly string[]> {
  const names: string[] = [];
  for (let count = 0; count < maxPages; count++) {
    const last = names.pop();
    const offset = names.length;
    const body = await connection.request(subject, JSON.stringify({ offset }));
    const page = decodeResponse(pageSchema, body);
    node.keep?.(page, body);
    if ('error' in page) throw new InvalidResponse(describeApiError(page.error, user));
    if (page[kind] === undefined) throw new InvalidResponse(`the list of ${kind} is missing`);
    const listed = page[kind] ?? [];
    if (page.offset !== offset || (last !== undefined && listed[0] !== last))
      throw new InvalidResponse(`the list of ${kind} changed between two pages`);
    for (const name of listed) names.push(name);
    if (names.length >= page.total) return names;
  }
  throw new InvalidResponse(`the list of ${kind} is incomplete after ${maxPages} pages`);
}
