import { parseGoDuration } from './go-duration.ts';
import { InvalidResponse } from './invalid-answer.ts';

/**
 * Milliseconds since a node has heard from its leader, as hashicorp/raft prints it: a Go duration, `never` since it
 * started; only a leader prints `0`, a follower that has just heard `0s` (v1.6.0 and v1.7.2, Stats). Throws
 * `InvalidResponse` that names `field`.
 */
export function parseLastContact(text: string, field: string): number | null {
  if (text === 'never') return null;
  const contact = parseGoDuration(text);
  if (contact === undefined) throw new InvalidResponse(`${field} is not a Go duration`);
  return contact;
}
