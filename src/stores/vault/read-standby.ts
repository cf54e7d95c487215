import type { AdminNode } from '../driver.ts';
import { failed } from '../read-failure.ts';
import { configurationSchema } from '../vault-api/answers.ts';
import { query } from '../vault-api/ask.ts';
import { hasGrown, probeWrite, readIndexes, readIndexesAfterWrite } from '../vault-api/write-probe.ts';
import { toListing } from './listing.ts';
import type { NodeView } from './node-view.ts';
import { findStandby } from './standby-identity.ts';

/**
 * Reads a standby. Its health and its forwarded responses stay good when only its Raft connection is cut, so its own indexes
 * are the only evidence: its log must grow after a write sent through it. Forwarded responses only tell which member it is and
 * which node it forwards to. `nodeId` is the ID in the header of its own response, if Vault is configured to send it.
 */
export async function readStandby(
  node: AdminNode,
  nodeId: string | undefined,
): Promise<NodeView | ReturnType<typeof failed>> {
  const call = { path: 'sys/storage/raft/configuration', mayBeForwarded: true };
  const { parsed } = await query(node, call, configurationSchema);
  const { members, responder } = toListing(parsed.data.config.servers);
  const self = nodeId === undefined ? await findStandby(node, members) : members.find(({ id }) => id === nodeId);
  if (!self) return failed('unreachable', unlistedStandby);
  const before = await readIndexes(node);
  const after = (await probeWrite(node, true)) ? await readIndexesAfterWrite(node, before) : before;
  return {
    memberId: self.id,
    name: self.name,
    role: 'Follower',
    leaderId: responder.id,
    leaderName: responder.name,
    // Despite its name, this is the end of the log.
    lastLogIndex: after.raft_committed_index,
    commitIndex: after.raft_applied_index,
    configuration: [],
    configurationInferred: true,
    leaderContact: hasGrown(before, after) ? 0 : null,
    confirmed: false,
    records: new Map(),
  };
}

const unlistedStandby =
  'The active node does not list this standby. If it is a member, set enable_response_header_raft_node_id = true in Vault';
