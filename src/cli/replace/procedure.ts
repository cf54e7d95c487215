import type { Subject } from './subject.ts';

/** Why a member must not be replaced now. `unknown` if its safety could not be determined. */
export interface Objection {
  readonly verdict: 'findings' | 'unknown';
  readonly message: string;
}

/** What a store needs besides a new volume and a new pod. Commands are shell text, in the order of these fields. */
export interface Procedure {
  /** How the empty pod becomes a member, and what the user has to do for that. */
  readonly notes: readonly string[];
  /** What the store may lose, beyond what its `DataPolicy` reports. */
  readonly losses?: readonly string[];
  /** While the old pod runs. */
  readonly preparation?: readonly string[];
  /** Stop the old pod before `removal`, and keep its successor from starting until the PVC is deleted. */
  readonly stopsFirst?: boolean;
  /** Removes the old member. If there is none, the empty pod takes over its identity. */
  readonly removal?: readonly string[];
  /** Once the old pod is gone. */
  readonly completion?: readonly string[];
}

export type ProcedureOf = (subject: Subject) => Procedure | Objection;

export function unsafe(message: string): Objection {
  return { verdict: 'findings', message };
}

export function unverified(message: string): Objection {
  return { verdict: 'unknown', message };
}

/** Repeats a command every 5 s, and fails if no attempt succeeds. */
export function retried(command: string, attempts: number): string {
  return `for try in $(seq ${attempts}); do ${command} && break; sleep 5; false; done`;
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
