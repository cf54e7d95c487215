import type { DecodedRaftCluster } from '../api/decode.ts';
import type { RaftClusterStatus } from '../api/raftcluster.ts';

/** The page's data source: the current state of one operator replica. */
export interface PageSource {
  /** Every RaftCluster, in no order. */
  readonly clusters: () => Iterable<DecodedRaftCluster>;
  readonly cluster: (namespace: string, name: string) => DecodedRaftCluster | undefined;
  /** The state of a pod in the namespace of `cluster`, from the watch cache. */
  readonly podState: (cluster: DecodedRaftCluster, name: string) => PodState;
  /** Whether this replica is the leader. Standbys only watch. */
  readonly isLeading: () => boolean;
  /** Human-readable reasons why the data may be incomplete. Empty if it is complete. */
  readonly unready: () => readonly string[];
  /** Wall time in milliseconds, comparable with status timestamps. */
  readonly now: () => number;
  /** The name of this replica. */
  readonly replica: string;
}

/** `unknown` until the cache has synced. */
export type PodState = 'present' | 'terminating' | 'gone' | 'unknown';

export type MemberRow = NonNullable<RaftClusterStatus['members']>[number];
