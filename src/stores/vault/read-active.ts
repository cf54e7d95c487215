import { z } from 'zod';
import { printableText } from '../answer-fields.ts';
import type { AdminNode } from '../driver.ts';
import { configurationSchema, indexesSchema } from '../vault-api/answers.ts';
import { query } from '../vault-api/ask.ts';
import { readRecords } from '../vault-api/autopilot.ts';
import { hasGrown, probeWrite } from '../vault-api/write-probe.ts';
import { toListing } from './listing.ts';
import type { NodeView } from './node-view.ts';

/** `GET /v1/sys/leader`. `active_time` is when this node last became active. */
const leadershipSchema = indexesSchema.extend({ is_self: z.boolean(), active_time: printableText });

/**
 * Reads a node that claims to be active. A cut-off leader serves reads for seconds, and shows uncommitted changes. Its
 * configuration is therefore confirmed only by a later write within the same period as the active node.
 */
export async function readActive(node: AdminNode, withLiveness: boolean): Promise<NodeView> {
  const before = await readLeadership(node);
  const { parsed } = await query(node, { path: 'sys/storage/raft/configuration' }, configurationSchema);
  const { members, responder } = toListing(parsed.data.config.servers);
  const { id, name } = responder;
  const ids = members.map((member) => member.id);
  const hasWritten = await probeWrite(node, false);
  const after = hasWritten ? await readLeadership(node) : before;
  const confirmed = hasGrown(before, after) && after.is_self && after.active_time === before.active_time;
  return {
    memberId: id,
    name,
    role: 'Leader',
    leaderId: id,
    // Only a write shows what is committed, so repeated reads must not add up to a commit proof.
    lastLogIndex: null,
    commitIndex: after.raft_applied_index,
    configuration: members,
    leaderContact: confirmed ? 0 : null,
    confirmed,
    // A missing permission fails the read, because removing a running standby seals it for good.
    records: withLiveness ? await readRecords(node, id, ids) : new Map(),
  };
}

async function readLeadership(node: AdminNode): Promise<z.output<typeof leadershipSchema>> {
  return (await query(node, { path: 'sys/leader', isPublic: true }, leadershipSchema)).parsed;
}
