import { z } from 'zod';
import { HttpError } from '../../ports/http-error.ts';
import type { AdminNode } from '../driver.ts';
import { StatusError } from '../refused.ts';
import { type Indexes, indexesSchema, leaseSchema } from './answers.ts';
import { query } from './ask.ts';
import { isRenewalDenied } from './refusal.ts';

/** A standby has a new entry within milliseconds of its commit. */
const maxIndexReads = 3;

/** The write counts even if the lease cannot be read. */
const renewalSchema = z.object({ auth: leaseSchema.optional().catch(undefined) });

/**
 * Adds one entry to the Raft log by renewing the token, because no read proves a quorum. Returns false if the write fails
 * or hangs, as it does without quorum. Throws `StatusError` if the token cannot be renewed.
 */
export async function probeWrite(node: AdminNode, mayBeForwarded: boolean): Promise<boolean> {
  const renewal = { method: 'POST', path: 'auth/token/renew-self', body: {}, timeout: node.timeout / 2 } as const;
  try {
    const { parsed } = await query(node, { ...renewal, mayBeForwarded }, renewalSchema);
    if (parsed.auth) node.onRenewal?.(parsed.auth.lease_duration);
    return true;
  } catch (error) {
    if (error instanceof HttpError || (error instanceof StatusError && isQuorumError(error))) return false;
    throw error;
  }
}

function isQuorumError({ response }: StatusError): boolean {
  return (response.status >= 500 && !isRenewalDenied(response)) || response.status === 307;
}

/** The node's own indexes. This request is never forwarded. */
export async function readIndexes(node: AdminNode): Promise<Indexes> {
  return (await query(node, { path: 'sys/leader', isPublic: true }, indexesSchema)).parsed;
}

/** The node's indexes after a write, read again if the entry has not arrived yet. */
export async function readIndexesAfterWrite(node: AdminNode, before: Indexes): Promise<Indexes> {
  for (let reads = 1; ; reads++) {
    const after = await readIndexes(node);
    if (hasGrown(before, after) || reads === maxIndexReads) return after;
  }
}

export function hasGrown(before: Indexes, after: Indexes): boolean {
  return after.raft_committed_index > before.raft_committed_index;
}
