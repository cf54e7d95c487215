import type { MemberRecord } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import type { AdminNode } from '../driver.ts';
import { parseGoDuration } from '../go-duration.ts';
import { StatusError } from '../refused.ts';
import { autopilotSchema } from './answers.ts';
import { query } from './ask.ts';

/**
 * When the active node last heard from each other member: 0 to 5 s ago if it is well. `healthy` would not do, because a
 * member that lags is unhealthy but alive. The map is empty if autopilot is disabled (404), or after a refusal that
 * `isTolerated`. Any other failure throws (`StatusError`, `InvalidAnswer` or `HttpError`), so that a transient error cannot hide a
 * running member.
 */
export async function readRecords(
  node: AdminNode,
  self: string,
  members: readonly string[],
  isTolerated?: (response: HttpResponse) => boolean,
): Promise<ReadonlyMap<string, MemberRecord>> {
  try {
    const { parsed } = await query(node, { path: 'sys/storage/raft/autopilot/state' }, autopilotSchema);
    // Neither a missing entry nor an unreadable duration is proof of silence.
    const records = new Map<string, MemberRecord>(members.map((id) => [id, { silentFor: 0, isPresumed: true }]));
    // A new leader resets every member's duration, and shows no term until it hears one.
    for (const [id, { last_contact, last_term }] of Object.entries(parsed.data.servers))
      records.set(id, { silentFor: parseGoDuration(last_contact) ?? 0, isPresumed: last_term === 0 });
    records.delete(self);
    return records;
  } catch (error) {
    if (error instanceof StatusError && (error.response.status === 404 || isTolerated?.(error.response) === true))
      return new Map();
    throw error;
  }
}
