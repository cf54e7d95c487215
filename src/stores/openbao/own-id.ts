import { z } from 'zod';
import { shownText } from '../answer-fields.ts';
import type { AdminNode } from '../driver.ts';
import { firstLabel } from '../first-label.ts';
import { InvalidAnswer } from '../invalid-answer.ts';
import type { ServerAnswer } from '../vault-api/answers.ts';
import { ask } from '../vault-api/ask.ts';
import { endpointOf } from '../vault-api/members.ts';

/** `GET /v1/sys/config/state/sanitized` */
const settings = z.object({ data: z.object({ cluster_addr: shownText }) });

/** What a configuration file may hold where the environment sets the real address. */
const placeholders: ReadonlySet<string> = new Set(['0.0.0.0', '[::]', '127.0.0.1', '[::1]', 'localhost']);

/**
 * The member that answered, unless it names itself (`enable_response_header_raft_node_id`): the one with its cluster address.
 * A reload (SIGHUP) drops an address that came from the environment, as it does in the Helm chart; then the member is the only
 * one at the pod that was asked. Throws `Refused`, `InvalidAnswer` or `HttpError`.
 */
export async function findOwnId(node: AdminNode, servers: readonly ServerAnswer[]): Promise<string> {
  const { answer } = await ask(node, { path: 'sys/config/state/sanitized' }, settings);
  const own = endpointOf(answer.data.cluster_addr);
  const claimed = own && servers.find(({ address }) => endpointOf(address)?.host === own.host);
  if (claimed) return claimed.node_id;
  if (own && !placeholders.has(own.hostname))
    throw new InvalidAnswer(
      'no member has the cluster address of this node. It may have been removed, or may not have joined yet',
    );
  const [only, another] = servers.filter((server) => isAtPod(server, node));
  if (only && !another) return only.node_id;
  throw new InvalidAnswer(
    'the node reports no cluster address and the pod matches no single member. Set enable_response_header_raft_node_id = true in OpenBao',
  );
}

function isAtPod({ node_id, address }: ServerAnswer, { pod, origin }: AdminNode): boolean {
  return firstLabel(address) === pod || node_id === pod || endpointOf(address)?.hostname === new URL(origin).hostname;
}
