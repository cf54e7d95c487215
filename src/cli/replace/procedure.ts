import type { OtherCommand } from '../../api/advice/command.ts';
import type { Message } from '../../api/advice/message.ts';
import type { Subject } from './subject.ts';

/** Why a member must not be replaced now. `unknown` if its safety could not be determined. */
export interface Objection {
  readonly verdict: 'findings' | 'unknown';
  readonly message: Message;
}

/** What a store needs besides a new volume and a new pod. Commands run in the order of these fields. */
export interface Procedure {
  /** How the empty pod becomes a member, and what the user has to do for that. */
  readonly notes: readonly Message[];
  /** What the store may lose, beyond what its `DataPolicy` reports. */
  readonly losses?: readonly string[];
  /** While the old pod runs. */
  readonly preparation?: readonly OtherCommand[];
  /** Stop the old pod before `removal`, and keep its successor from starting until the PVC is deleted. */
  readonly stopsFirst?: boolean;
  /** Removes the old member. If there is none, the empty pod takes over its identity. */
  readonly removal?: readonly OtherCommand[];
  /** Once the old pod is gone. */
  readonly completion?: readonly OtherCommand[];
}

export type ProcedureOf = (subject: Subject) => Procedure | Objection;

export function unsafe(message: Message): Objection {
  return { verdict: 'findings', message };
}

export function unverified(message: Message): Objection {
  return { verdict: 'unknown', message };
}

/** The pod of another live voter, in which a store's CLI can run. The leader is preferred. */
export function peerOf({ cluster: { context }, pod }: Subject) {
  const { raft, state } = context;
  const peers = raft.views.filter((each) => each.pod !== pod.name && raft.liveVoters.includes(each.view.memberId));
  const peer =
    peers.find((each) => each.pod === state.leader?.pod) ?? peers.toSorted((a, b) => (a.pod < b.pod ? -1 : 1))[0];
  if (!peer) throw new TypeError(`no live voter remains beside ${pod.name}`);
  return { pod: peer.pod, id: peer.view.memberId };
}
