import type { StoreCapabilities } from '../../api/stores.ts';
import type { RemovalEffect } from './evidence.ts';
import type { JoinAdvice } from './startup.ts';

/** What decisions must know about a store, apart from its responses. Times are in milliseconds. */
export interface StoreTraits extends Partial<StoreCapabilities> {
  readonly rejoins: boolean;
  /** How often `lastHeard` advances in its records, or `null` if it has no such stamps. */
  readonly heartbeatInterval: number | null;
  /** Its records show only the members that the leader can reach at that moment. */
  readonly probesMembers?: boolean;
  /** The longest time for which a removal may still take effect after its request was abandoned. */
  readonly maxRequestLifetime: number;
  /** How long followers wait for a read of the leader that takes several requests. One that is read earlier is read twice. */
  readonly headStart?: number;
  /** The least time between polls without a leader, or while a member catches up, if a read takes several requests. */
  readonly pauseUnderStrain?: number;
  /** Whether its other records may keep a member that left the configuration, until another removal cleans them up. */
  readonly leavesRecords: boolean;
  readonly data: DataLocation;
  /** How long after its removal a member is refused when it tries to join again. */
  readonly rejoinDelay?: number;
  /** The permission that removals need. Completes "Grant them …". */
  readonly removalRight: string;
  /** Why it may lack an endpoint to remove members, as a sentence. The default blames an old version. */
  readonly lacksRemoval?: string;
  /** The client with which a user can change its members, if steps can name its commands. */
  readonly client?: 'etcdctl';
  /** For a store whose pods must be added before they start. */
  readonly joining?: JoinAdvice;
}

/** Where a store keeps its data, which decides what a removal can cost. */
export type DataLocation =
  /** All data is in the Raft log, so a quorum holds everything. */
  | { readonly kind: 'raftLog' }
  /** Members hold shards outside the log, and in some versions the removal itself destroys them. */
  | { readonly kind: 'shards'; readonly removalEffect: (version: string) => RemovalEffect }
  /** Members write files outside the log. The store may delete those that a removed member had not published. */
  | { readonly kind: 'files' }
  /** Members hold replicas of other Raft groups, and a removal drops them. `noun` is the store's word for a group. */
  | { readonly kind: 'replicas'; readonly noun: string };
