import { z } from 'zod';

import { uint64 } from '../answer-fields.ts';
import { decodeResponse } from '../decode-answer.ts';
import { describeError } from '../describe-failure.ts';
import type { AdminNode, DataMatch } from '../driver.ts';
import { StatusError } from '../refused.ts';
import { query } from './ask.ts';
import { describeResponse, errorKindOf, reasonOf } from './refusal.ts';

const hashSchema = z.object({
  header: z.object({ revision: uint64 }),
  hash: z.int().default(0),
  /** -1 before the first compaction. */
  compact_revision: z.union([z.literal('-1').transform(() => 0n), uint64]).default(0n),
});
type Hash = z.output<typeof hashSchema>;

const outOfRange: ReadonlySet<string> = new Set([
  'etcdserver: mvcc: required revision is a future revision',
  'etcdserver: mvcc: required revision has been compacted',
]);

/** Compares the keys of each of `others` with those of `reference`, by their hash at one revision. Never throws. */
export async function compareData(reference: AdminNode, others: readonly AdminNode[]): Promise<readonly DataMatch[]> {
  try {
    const expected = await readHash(reference, 0n);
    return await Promise.all(
      others.map(async (node) =>
        compareMember(node, reference, expected).catch((error: unknown) => comparisonFailure(error, node)),
      ),
    );
  } catch (error) {
    return others.map(() => comparisonFailure(error, reference));
  }
}

/** A hash covers the revisions since the last compaction, so two are comparable only over the same range. */
async function compareMember(node: AdminNode, reference: AdminNode, expected: Hash): Promise<DataMatch> {
  const { revision } = expected.header;
  // For the revision of a compaction, etcd may return the hash that it cached before compacting. 0 means the newest.
  const isCompacted = expected.compact_revision === revision;
  const isSameRange = (hash: Hash) =>
    hash.compact_revision === expected.compact_revision && (!isCompacted || hash.header.revision === revision);
  const found = await readHash(node, isCompacted ? 0n : revision).catch((error: unknown) => {
    if (error instanceof StatusError && outOfRange.has(reasonOf(error.response))) return undefined;
    throw error;
  });
  const isMatch = found !== undefined && isSameRange(found) && found.hash === expected.hash;
  if (isMatch) return { kind: 'same' };
  // The node had caught up, so only a change since the first read can explain the mismatch.
  return isSameRange(await readHash(reference, 0n))
    ? { kind: 'different' }
    : { kind: 'failed', cause: 'etcd was compacted during the comparison', isForbidden: false };
}

/** The linearizable read makes the member apply everything that is committed first. */
async function readHash(node: AdminNode, revision: bigint): Promise<Hash> {
  const deadline = node.timeout / 2;
  await query(node, { path: '/v3/cluster/member/list', body: { linearizable: true }, deadline, requireLeader: true });
  const body = await query(node, { path: '/v3/maintenance/hashkv', body: { revision: String(revision) } });
  return decodeResponse(hashSchema, body);
}

function comparisonFailure(error: unknown, node: AdminNode): DataMatch {
  if (!(error instanceof StatusError)) {
    const cause = `${describeError(error)}. A large database may need a longer spec.admin.requestTimeout`;
    return { kind: 'failed', cause, isForbidden: false };
  }
  const isForbidden = ['forbidden', 'unauthorized'].includes(errorKindOf(error.response));
  return { kind: 'failed', cause: describeResponse(error.response, node), isForbidden };
}
