import type { MemberRecord } from '../../membership/model/evidence.ts';
import type { AdminNode } from '../driver.ts';
import { parseGoDuration } from '../go-duration.ts';
import { autopilot } from './answers.ts';
import { ask } from './ask.ts';

/** A healthy member shows 0 to 5 s, and autopilot itself allows 10 s. Milliseconds. */
const longestSilence = 10_000;

/**
 * Which members the active node has heard from lately. `healthy` would not do: a member that lags is unhealthy, but alive.
 * Never throws, because a view without signs of life is still a view.
 */
export async function readRecords(node: AdminNode, self: string): Promise<ReadonlyMap<string, MemberRecord>> {
  try {
    const { answer } = await ask(node, { path: 'sys/storage/raft/autopilot/state' }, autopilot);
    const others = Object.entries(answer.data.servers).filter(([id]) => id !== self);
    return new Map(others.map(([id, { last_contact }]) => [id, { isConnected: isRecent(last_contact) }]));
  } catch {
    return new Map();
  }
}

/** An unreadable duration is no proof of silence. */
function isRecent(lastContact: string): boolean {
  const silence = parseGoDuration(lastContact);
  return silence === undefined || silence <= longestSilence;
}
