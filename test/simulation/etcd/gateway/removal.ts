import type { EtcdNode } from '../etcd-node.ts';
import type { DeleteFault } from '../../store/faults.ts';
import type { Reply } from '../../store/admin/admin-server.ts';
import { answerWithFault } from '../../store/admin/faulty-removal.ts';
import { members, refusals } from './answers.ts';

/** How often a member looks whether it has applied what was asked of it. Milliseconds. */
const look = 2;

/** Answers a removal, as the fault of the moment wants it. */
export function answerRemoval(node: EtcdNode, member: string, fault: DeleteFault, reply: Reply): void {
  const removal = {
    remove: (to: Reply) => remove(node, member, to),
    failure: refusals.stopped,
    forbidden: refusals.notRoot,
  };
  answerWithFault(node, removal, fault, reply);
}

/**
 * Proposes it to the leader, and answers once it is applied here. Nothing tells when what was proposed is lost: the caller
 * gives up, and it may still take effect.
 */
function remove(node: EtcdNode, member: string, reply: Reply): void {
  const refusal = node.refusalToRemove(member);
  if (refusal !== undefined) return reply(refusal === 'started' ? refusals.tooFewStarted : refusals.unhealthy);
  const isListed = (): boolean => node.raft.configurations.latest.some(({ id }) => id === member);
  const wasListed = isListed();
  let isCommitted = false;
  const { leader } = node;
  const propose = (): void =>
    leader?.raft.change({ kind: 'removeServer', id: member }, (error) => void (isCommitted = error === null));
  if (leader === node) propose();
  else if (leader !== undefined) node.cluster.wire.pass(node.raft.station, leader.raft.station, propose);
  const wait = (): void => {
    if (wasListed && !isListed()) return reply(member === node.id ? refusals.stopped : members(node));
    if (!wasListed && isCommitted) return reply(refusals.notFound);
    node.runtime.after(look, wait);
  };
  wait();
}
