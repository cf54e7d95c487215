import { z } from 'zod';
import { HttpError } from '../../ports/http-error.ts';
import type { AdminNode } from '../driver.ts';
import { Refused } from '../refused.ts';
import { indexes, lease, type IndexesAnswer } from './answers.ts';
import { ask } from './ask.ts';
import { isRenewalDenied } from './refusal.ts';

/** A standby has a new entry within milliseconds of its commit. */
const mostReads = 3;

/** The write counts even if the lease cannot be read. */
const renewed = z.object({ auth: lease.optional().catch(undefined) });

/**
 * Adds one entry to the Raft log by renewing the token, because no read proves a quorum. Returns false if the write fails
 * or hangs, as it does without quorum. Throws `Refused` if the token cannot be renewed.
 */
export async function write(node: AdminNode, mayBeForwarded: boolean): Promise<boolean> {
  const renewal = { method: 'POST', path: 'auth/token/renew-self', body: {}, timeout: node.timeout / 2 } as const;
  try {
    const { answer } = await ask(node, { ...renewal, mayBeForwarded }, renewed);
    if (answer.auth) node.onRenewal?.(answer.auth.lease_duration);
    return true;
  } catch (error) {
    if (error instanceof HttpError || (error instanceof Refused && isWithoutQuorum(error))) return false;
    throw error;
  }
}

function isWithoutQuorum({ answer }: Refused): boolean {
  return (answer.status >= 500 && !isRenewalDenied(answer)) || answer.status === 307;
}

/** The node's own indexes. This request is never forwarded. */
export async function readIndexes(node: AdminNode): Promise<IndexesAnswer> {
  return (await ask(node, { path: 'sys/leader', isPublic: true }, indexes)).answer;
}

/** The node's indexes after a write, read again if the entry has not arrived yet. */
export async function readGrown(node: AdminNode, before: IndexesAnswer): Promise<IndexesAnswer> {
  for (let reads = 1; ; reads++) {
    const after = await readIndexes(node);
    if (hasGrown(before, after) || reads === mostReads) return after;
  }
}

export function hasGrown(before: IndexesAnswer, after: IndexesAnswer): boolean {
  return after.raft_committed_index > before.raft_committed_index;
}
