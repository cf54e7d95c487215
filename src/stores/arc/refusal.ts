import type { HttpResponse } from '../../ports/http.ts';
import { decodeOutcome } from './answers.ts';
import { describeStatus } from '../describe-failure.ts';

/** An answer in words for a message: its status and what the server gave as its reason, without `token`. */
export function describeResponse(response: HttpResponse, token?: string): string {
  return describeStatus(response.status, reasonOf(response), token);
}

/**
 * Whether a 404 or 405 is Fiber's own, so that this server really lacks the route: `Cannot GET /path` or `Method Not
 * Allowed`, in Arc's JSON or in Fiber's plain text. A proxy's page of the same status says nothing about the store.
 */
export function lacksRoute(response: HttpResponse, method: string): boolean {
  const reason = reasonOf(response);
  return response.status === 404 ? reason.startsWith(`Cannot ${method} /`) : reason === 'Method Not Allowed';
}

function reasonOf({ body }: HttpResponse): string {
  return decodeOutcome(body).error ?? new TextDecoder().decode(body);
}
