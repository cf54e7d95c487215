import type { Manifest } from '../testbed/kube-object.ts';
import type { Screen } from './screen.ts';

/** A removal that the store was asked for, as the log of the asked node's requests has it. */
export interface AskedRemoval {
  /** The pod whose member is to go. */
  readonly member: string;
  readonly askedNode: string;
  /** As people would write it. */
  readonly request: string;
  /** Milliseconds since the epoch. */
  readonly receivedAt: number;
  /** Undefined while there is no answer. */
  readonly respondedAt: number | undefined;
  readonly status: number | undefined;
}

/** The store that the demo plays with: how it is installed, and what it says itself, asked past the operator. */
export interface Store {
  /** The name of its StatefulSet, and of the RaftCluster. */
  readonly set: string;
  /** Of a member’s id, in letters. */
  readonly idLength: number;
  /** So few pods the operator can go down to by itself. */
  readonly smallest: number;
  /** The file of the RaftCluster, in this folder. */
  readonly manifest: string;
  manifests(replicas: number): readonly Manifest[];
  /** The voters as each node with a process shows them: node to names. */
  voters(): Promise<ReadonlyMap<string, readonly string[]>>;
  /** Every removal that was asked for so far, in the order of arrival. */
  removals(): readonly AskedRemoval[];
  /** Lets pods whose members the demo removed join again by a plain scale-up. Absent: they always can. */
  allowRegrowth?(screen: Screen): Promise<void>;
  /** Shows the members as the store itself has them. */
  show(screen: Screen): Promise<void>;
}
