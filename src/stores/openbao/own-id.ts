import { z } from 'zod';
import { printableText } from '../answer-fields.ts';
import type { AdminNode } from '../driver.ts';
import { firstLabel } from '../first-label.ts';
import { InvalidResponse } from '../invalid-answer.ts';
import type { RaftServer } from '../vault-api/answers.ts';
import { query } from '../vault-api/ask.ts';
import { endpointOf } from '../vault-api/members.ts';

/** `GET /v1/sys/config/state/sanitized` */
const settingsSchema = z.object({ data: z.object({ cluster_addr: printableText }) });

/** What a configuration file may hold where the environment sets the real address. */
const placeholders: ReadonlySet<string> = new Set(['0.0.0.0', '[::]', '127.0.0.1', '[::1]', 'localhost']);

/**
 * The member that answered, unless it names itself (`enable_response_header_raft_node_id`): the one with its cluster address.
 * A reload (SIGHUP) drops an address that came from the environment, as it does in the Helm chart; then the member is the only
 * one at the pod that was asked. Throws `Refused`, `InvalidResponse` or `HttpError`.
 */
export async function findOwnId(node: AdminNode, servers: readonly RaftServer[]): Promise<string> {
  const { parsed } = await query(node, { path: 'sys/config/state/sanitized' }, settingsSchema);
  const own = endpointOf(parsed.data.cluster_addr);
  const claimed = own && servers.find(({ address }) => endpointOf(address)?.host === own.host);
  if (claimed) return claimed.node_id;
  if (own && !placeholders.has(own.hostname))
    throw new InvalidResponse(
      'no member has the cluster address of this node. It may have been removed, or may not have joined yet',
    );
  const [only, another] = servers.filter((server) => isAtPod(server, node));
  if (only && !another) return only.node_id;
  throw new InvalidResponse(
    'the node reports no cluster address and the pod matches no single member. Set enable_response_header_raft_node_id = true in OpenBao',
  );
}

function isAtPod({ node_id, address }: RaftServer, { pod, origin }: AdminNode): boolean {
  return firstLabel(address) === pod || node_id === pod || endpointOf(address)?.hostname === new URL(origin).hostname;
}
