import { HttpError } from '../ports/http-error.ts';
import { excerpt } from './excerpt.ts';
import { InvalidResponse } from './invalid-answer.ts';

/**
 * Why there is no answer to go by, for a message. Only errors whose text is known to hold nothing foreign show it; others
 * are named by their class, as their text may hold a header.
 */
export function describeError(error: unknown): string {
  if (error instanceof HttpError || error instanceof InvalidResponse) return error.message;
  return `request failed: ${error instanceof Error ? error.name : typeof error}`;
}

/** An answer in words for a message: its status and what the server gave as its `reason`, without `secrets`. */
export function describeStatus(status: number, reason: string, ...secrets: readonly (string | undefined)[]): string {
  // Without its full stop, since a sentence may follow.
  const text = excerpt(reason, ...secrets).replace(/(?<!\.)\.$/, '');
  return text === '' ? `HTTP ${status}` : `HTTP ${status}: ${text}`;
}
