import type { HandlerResponse } from '../../store/response.ts';
import type { Change } from '../../store/raft/configuration.ts';
import type { EtcdNode } from '../etcd-node.ts';
import { members, refusals } from './responses.ts';

type Reply = (response: HandlerResponse) => void;

/** Milliseconds between checks of whether a proposal has been applied. */
const applyCheckInterval = 2;
/** A learner with this share of the leader's log is ready. etcd does not check that it is still running. */
const ready = 0.9;

/** `member add --learner`. etcd allows one learner at a time. */
export function addLearner(node: EtcdNode, peerUrl: string, reply: Reply): void {
  const { latest } = node.raft.configurations;
  const address = peerUrl.replace(/^https?:\/\//, '');
  if (latest.some((server) => server.address === address)) return reply(refusals.urlExists);
  if (latest.some(({ suffrage }) => suffrage === 'Nonvoter')) return reply(refusals.tooManyLearners);
  const id = node.cluster.ids.next(address.split('.')[0] ?? address);
  change(
    node,
    { kind: 'addNonvoter', id, address },
    () => node.raft.configurations.latest.some((it) => it.id === id),
    reply,
  );
}

/** `member promote`. */
export function promote(node: EtcdNode, member: string, reply: Reply): void {
  const { latest } = node.raft.configurations;
  const learner = latest.find(({ id }) => id === member);
  if (learner === undefined) return reply(refusals.notFound);
  if (learner.suffrage === 'Voter') return reply(refusals.noLearner);
  // A learner that lost its first volume has two.
  const has = Math.max(0, ...node.cluster.disksOf(member).map(({ disk }) => disk.lastIndex));
  if (has < ready * node.raft.disk.lastIndex) return reply(refusals.notReady);
  const { id, address } = learner;
  const isVoter = (): boolean =>
    node.raft.configurations.latest.some((server) => server.id === id && server.suffrage === 'Voter');
  change(node, { kind: 'addVoter', id, address }, isVoter, reply);
}

/** Proposes the change to the leader, and responds once it is applied locally. A lost proposal gets no response. */
function change(node: EtcdNode, proposal: Change, isDone: () => boolean, reply: Reply): void {
  const { leader } = node;
  const propose = (): void => leader?.raft.change(proposal, () => {});
  if (leader === node) propose();
  else if (leader !== undefined) node.cluster.wire.send(node.raft.endpoint, leader.raft.endpoint, propose);
  const wait = (): void => {
    if (isDone()) return reply(members(node));
    node.runtime.after(applyCheckInterval, wait);
  };
  wait();
}
