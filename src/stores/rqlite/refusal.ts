import type { HttpResponse } from '../../ports/http.ts';
import { describeStatus } from '../describe-failure.ts';
import type { AdminNode } from '../driver.ts';

/** rqlite marks each of its answers, most of which are empty. What a proxy before it answers says nothing of the store. */
export function isFromRqlite({ headers }: HttpResponse): boolean {
  return headers['x-rqlite-version'] !== undefined;
}

/** The text by which it refuses, without the line break after it. */
export function reasonOf({ body }: HttpResponse): string {
  return new TextDecoder().decode(body).trim();
}

/** A refusal in words, without anything that a Secret holds. */
export function describeResponse(response: HttpResponse, { session }: AdminNode): string {
  const pair = session && `${session.username}:${session.password}`;
  return describeStatus(response.status, reasonOf(response), session?.username, session?.password, pair);
}
