import { z } from 'zod';
import type { MemberRecord, View } from '../../membership/model/evidence.ts';
import { HttpError } from '../../ports/http-error.ts';
import type { AdminNode } from '../driver.ts';
import { parseGoDuration } from '../go-duration.ts';
import { autopilot, configuration, health, indexes, type IndexesAnswer } from './answers.ts';
import { ask } from './ask.ts';
import { findOwnId } from './own-id.ts';
import { Refused } from '../refused.ts';
import { toView } from './view.ts';

/** Of a member that is well it is 0 to 5 s; autopilot itself lets 10 s pass. Milliseconds. */
const longestSilence = 10_000;
/** A standby has a new entry within milliseconds of its commit. */
const mostLooks = 3;

/**
 * Asks one node for itself. OpenBao tells neither a term nor since when a node has heard from its leader, so each is asked to
 * write: its token is renewed, which adds an entry to the log. A leader whose write succeeds has a quorum, and all that it
 * showed before is committed; a standby whose log grows has heard from a leader since it was asked.
 * Throws `Refused`, `InvalidAnswer` or `HttpError`.
 */
export async function readView(node: AdminNode, closely: boolean): Promise<View> {
  // 429 is a standby.
  const { answer: cluster } = await ask(node, { path: 'sys/health' }, health, [200, 429]);
  const { answer, nodeId } = await ask(node, { path: 'sys/storage/raft/configuration' }, configuration);
  const { servers } = answer.data.config;
  const memberId = nodeId ?? (await findOwnId(node, servers));
  const leaderId = servers.find(({ leader }) => leader)?.node_id ?? null;
  const isLeader = leaderId === memberId;
  const before = await readIndexes(node);
  const hasWritten = leaderId !== null && (await write(node, !isLeader));
  const after = hasWritten ? await readGrown(node, before) : before;
  return toView({
    clusterId: cluster.cluster_id,
    version: cluster.version,
    servers,
    memberId,
    leaderId,
    indexes: after,
    hasWritten: hasWritten && after.raft_committed_index > before.raft_committed_index,
    records: closely && isLeader ? await readRecords(node, memberId) : new Map(),
  });
}

async function readIndexes(node: AdminNode): Promise<IndexesAnswer> {
  return (await ask(node, { path: 'sys/leader' }, indexes)).answer;
}

async function readGrown(node: AdminNode, before: IndexesAnswer): Promise<IndexesAnswer> {
  for (let looks = 1; ; looks++) {
    const now = await readIndexes(node);
    if (now.raft_committed_index > before.raft_committed_index || looks === mostLooks) return now;
  }
}

/** Without a quorum it fails, or hangs: the node has answered all the same. A token that may not renew itself is an error. */
async function write(node: AdminNode, mayBeForwarded: boolean): Promise<boolean> {
  const renewal = { method: 'POST', path: 'auth/token/renew-self', body: {}, timeout: node.timeout / 2 } as const;
  try {
    await ask(node, { ...renewal, mayBeForwarded }, z.object({}));
    return true;
  } catch (error) {
    if (error instanceof HttpError || (error instanceof Refused && isWithoutQuorum(error))) return false;
    throw error;
  }
}

function isWithoutQuorum({ answer: { status } }: Refused): boolean {
  return status >= 500 || status === 307;
}

/**
 * Whom the leader has heard lately. Not whom it calls healthy: one that lags is not, and lives. It is worth having, but a view
 * without it is a view.
 */
async function readRecords(node: AdminNode, self: string): Promise<ReadonlyMap<string, MemberRecord>> {
  try {
    const { answer } = await ask(node, { path: 'sys/storage/raft/autopilot/state' }, autopilot);
    const others = Object.entries(answer.data.servers).filter(([id]) => id !== self);
    return new Map(others.map(([id, { last_contact }]) => [id, { isConnected: isRecent(last_contact) }]));
  } catch {
    return new Map();
  }
}

/** What cannot be read is no proof of silence. */
function isRecent(lastContact: string): boolean {
  const silence = parseGoDuration(lastContact);
  return silence === undefined || silence <= longestSilence;
}
