import { z } from 'zod';
import { shownText } from '../answer-fields.ts';
import type { AdminNode } from '../driver.ts';
import { configuration, indexes } from '../vault-api/answers.ts';
import { ask } from '../vault-api/ask.ts';
import { readRecords } from '../vault-api/autopilot.ts';
import { hasGrown, write } from '../vault-api/write-probe.ts';
import { toListing } from './listing.ts';
import type { NodeView } from './node-view.ts';

/** `GET /v1/sys/leader`. `active_time` is when this node last became active. */
const leadership = indexes.extend({ is_self: z.boolean(), active_time: shownText });

/**
 * Reads a node that claims to be active. A cut-off leader serves reads for seconds, and shows uncommitted changes. Its
 * configuration is therefore confirmed only by a later write within the same period as the active node.
 */
export async function readActive(node: AdminNode, closely: boolean): Promise<NodeView> {
  const before = await readLeadership(node);
  const { answer } = await ask(node, { path: 'sys/storage/raft/configuration' }, configuration);
  const { members, responder } = toListing(answer.data.config.servers);
  const { id, name } = responder;
  const ids = members.map((member) => member.id);
  const hasWritten = await write(node, false);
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
    records: closely ? await readRecords(node, id, ids) : new Map(),
  };
}

async function readLeadership(node: AdminNode): Promise<z.output<typeof leadership>> {
  return (await ask(node, { path: 'sys/leader', isPublic: true }, leadership)).answer;
}
