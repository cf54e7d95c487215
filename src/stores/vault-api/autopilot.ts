import type { z } from 'zod';
import type { MemberRecord } from '../../membership/model/evidence.ts';
import type { AdminNode } from '../driver.ts';
import { parseGoDuration } from '../go-duration.ts';
import { Refused } from '../refused.ts';
import { autopilot } from './answers.ts';
import { ask } from './ask.ts';

/**
 * When the active node last heard from each member: 0 to 5 s ago if it is well. `healthy` would not do, because a member that
 * lags is unhealthy but alive. The map is empty if the status is one of `unavailable`. Any other failure throws (`Refused`,
 * `InvalidAnswer` or `HttpError`), so that a transient error cannot hide a running member.
 */
export async function readRecords(
  node: AdminNode,
  self: string,
  unavailable: readonly number[],
): Promise<ReadonlyMap<string, MemberRecord>> {
  const servers = await ask(node, { path: 'sys/storage/raft/autopilot/state' }, autopilot).then(
    ({ answer }) => answer.data.servers,
    (error: unknown): z.output<typeof autopilot>['data']['servers'] => {
      if (error instanceof Refused && unavailable.includes(error.answer.status)) return {};
      throw error;
    },
  );
  const others = Object.entries(servers).filter(([id]) => id !== self);
  return new Map(
    others.map(([id, { last_contact, last_term }]) => [
      id,
      // An unreadable duration is no proof of silence. A new leader resets every member's, and shows no term until it hears one.
      { silentFor: parseGoDuration(last_contact) ?? 0, isPresumed: last_term === 0 },
    ]),
  );
}
