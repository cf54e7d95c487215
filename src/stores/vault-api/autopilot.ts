import type { MemberRecord } from '../../membership/model/evidence.ts';
import type { HttpAnswer } from '../../ports/http.ts';
import type { AdminNode } from '../driver.ts';
import { parseGoDuration } from '../go-duration.ts';
import { Refused } from '../refused.ts';
import { autopilot } from './answers.ts';
import { ask } from './ask.ts';

/**
 * When the active node last heard from each other member: 0 to 5 s ago if it is well. `healthy` would not do, because a
 * member that lags is unhealthy but alive. The map is empty if autopilot is disabled (404), or after a refusal that
 * `isAllowed`. Any other failure throws (`Refused`, `InvalidAnswer` or `HttpError`), so that a transient error cannot hide a
 * running member.
 */
export async function readRecords(
  node: AdminNode,
  self: string,
  members: readonly string[],
  isAllowed?: (refusal: HttpAnswer) => boolean,
): Promise<ReadonlyMap<string, MemberRecord>> {
  try {
    const { answer } = await ask(node, { path: 'sys/storage/raft/autopilot/state' }, autopilot);
    // Neither a missing entry nor an unreadable duration is proof of silence.
    const records = new Map<string, MemberRecord>(members.map((id) => [id, { silentFor: 0, isPresumed: true }]));
    // A new leader resets every member's duration, and shows no term until it hears one.
    for (const [id, { last_contact, last_term }] of Object.entries(answer.data.servers))
      records.set(id, { silentFor: parseGoDuration(last_contact) ?? 0, isPresumed: last_term === 0 });
    records.delete(self);
    return records;
  } catch (error) {
    if (error instanceof Refused && (error.answer.status === 404 || isAllowed?.(error.answer) === true))
      return new Map();
    throw error;
  }
}
