import type { HttpResponse } from '../../ports/http.ts';
import { describeStatus } from '../describe-failure.ts';
import type { AdminNode } from '../driver.ts';

/** The text by which Weaviate refuses, without the line break after it. */
export function reasonOf({ body }: HttpResponse): string {
  return new TextDecoder().decode(body).trim();
}

/** A refusal in words, without anything that a Secret holds: the chart makes the user's name up, too. */
export function describeResponse(response: HttpResponse, { session }: AdminNode): string {
  const pair = session && `${session.username}:${session.password}`;
  return describeStatus(response.status, reasonOf(response), session?.username, session?.password, pair);
}
