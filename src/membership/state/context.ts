import type { ClusterState } from '../views/cluster-state.ts';
import type { RaftState } from '../views/raft-state.ts';
import type { Memory } from './memory.ts';
import type { Facts, Moment, RemovalFacts } from '../model/observation.ts';
import type { StoreTraits } from '../model/store-traits.ts';
import type { RemovalProgress } from './removal-progress.ts';
import type { Settings } from '../model/settings.ts';
import type { AcceptedStatefulSet } from './accepted-statefulset.ts';
import type { PendingRemoval } from '../model/records.ts';

/** Everything that a decision may read. */
export interface Context extends RemovalContext {
  readonly facts: Facts;
  readonly traits: StoreTraits;
}

/** What a removal check may read, apart from the member itself. It has no facts that serve only advice or the guards. */
export interface RemovalContext {
  readonly facts: RemovalFacts;
  readonly settings: Settings;
  readonly raft: RaftState;
  readonly state: ClusterState;
  readonly acceptedSets: ReadonlyMap<string, AcceptedStatefulSet>;
  /** The progress of the removal in `status.removal`. */
  readonly removalProgress: RemovalProgress;
  /** Whether a removal is in flight, or this reconcile is about to start one. */
  readonly inFlight: boolean;
  readonly pendingRemovals: readonly PendingRemoval[];
  /** Updated with this observation. */
  readonly memory: Memory;
  readonly now: Moment;
  readonly traits: Omit<StoreTraits, 'client' | 'joining'>;
}
