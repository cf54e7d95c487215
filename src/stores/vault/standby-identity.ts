import { z } from 'zod';
import type { Member } from '../../membership/model/evidence.ts';
import { printableText } from '../answer-fields.ts';
import type { AdminNode } from '../driver.ts';
import { InvalidResponse } from '../invalid-answer.ts';
import { query } from '../vault-api/ask.ts';
import { endpointOf } from '../vault-api/members.ts';

/** `GET /v1/sys/ha-status`: what each node told the active node about itself. */
const haStatusSchema = z.object({
  nodes: z
    .array(z.object({ hostname: printableText, api_address: printableText, cluster_address: printableText }))
    .max(128),
});

/**
 * The member of a standby that does not name itself: the one that advertises the pod's address. If pods share an `api_addr`
 * or advertise DNS names, the hostname decides. Undefined: none matches. Throws `InvalidResponse` if several do.
 */
export async function findStandby(node: AdminNode, members: readonly Member[]): Promise<Member | undefined> {
  const { parsed } = await query(node, { path: 'sys/ha-status', mayBeForwarded: true }, haStatusSchema);
  const { hostname: ip } = new URL(node.origin);
  const atAddress = parsed.nodes.filter(({ api_address }) => endpointOf(api_address)?.hostname === ip);
  const [entry, another] =
    atAddress.length === 1 ? atAddress : parsed.nodes.filter(({ hostname }) => hostname === node.pod);
  if (another)
    throw new InvalidResponse('several nodes match this pod. Set enable_response_header_raft_node_id = true in Vault');
  const own = entry && endpointOf(entry.cluster_address);
  return own ? members.find(({ address }) => endpointOf(address)?.host === own.host) : undefined;
}
