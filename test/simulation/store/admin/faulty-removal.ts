import { type Answer, hang, page, reset } from '../answer.ts';
import type { DeleteFault } from '../faults.ts';
import type { StoreNode } from '../store-node.ts';
import type { Reply } from './admin-server.ts';

/** How one store removes a member, and its own responses for two faults. */
export interface Removal {
  readonly remove: (reply: Reply) => void;
  readonly failure: Answer;
  readonly forbidden: Answer;
}

/** Answers a removal, as the fault of the moment wants it. */
export function answerWithFault(
  node: StoreNode,
  { remove, failure, forbidden }: Removal,
  fault: DeleteFault,
  reply: Reply,
): void {
  const { delayMs } = node.faults.settings;
  const insteadOf = (other: Answer): void =>
    remove((honest) => reply(honest.kind === 'json' && honest.status < 300 ? other : honest));
  switch (fault) {
    case 'hang':
      return reply(hang);
    case 'hang-after-success':
      return insteadOf(hang);
    case 'reset-after-success':
    case 'truncated':
      return insteadOf(reset);
    case 'error-after-success':
      return insteadOf(failure);
    case 'not-admin':
      return reply(forbidden);
    case 'not-json':
      return insteadOf(page(200, 'Welcome'));
    case 'bad-gateway':
      return reply(page(502, '502 Bad Gateway'));
    case 'bad-gateway-after-success':
      return insteadOf(page(502, '502 Bad Gateway'));
    case 'unavailable':
      return reply(page(503, '503 Service Temporarily Unavailable'));
    case 'slow':
      return remove((honest) => void node.runtime.after(delayMs, () => reply(honest)));
    case 'slow-before':
      return void node.runtime.after(delayMs, () => remove(reply));
    case 'step-down':
      return handOver(node, () => remove(reply));
    case 'step-down-after':
      return remove((honest) => handOver(node, () => reply(honest)));
    default:
      return remove(reply);
  }
}

function handOver(node: StoreNode, then: () => void): void {
  if (node.raft.isLeader) node.raft.transfer(then);
  else then();
}
