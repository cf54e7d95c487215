/** What a store's driver reports, as plain data. Only `membership` draws conclusions from it. */
import type { ReplicaProblem } from '../../api/replica-problems.ts';
import type { ComparedCopies } from './copies.ts';
import type { DriverFact, Observed } from './driver-fact.ts';
import type { LoginSymptom } from './login-symptom.ts';
import type { Immovable, UserCommand } from './user-command.ts';

export type Suffrage = 'Voter' | 'Nonvoter' | 'Staging';

/** An entry of the store's Raft configuration. */
export interface Member {
  /** Identifies the member. Opaque text, as the store's own tools show it. */
  readonly id: string;
  /**
   * Maps the member to its pod, through the `memberId` templates. It equals the ID if that names the pod, and is `''` if the
   * store shows nothing that does. A pod that lost its data may have two members of one name.
   */
  readonly name: string;
  /** Its ID is random and its address is an IP, so `name` is the ID until a pod has responded as this member. */
  readonly isAnonymous?: true;
  readonly suffrage: Suffrage;
  /** It was added but has never started, so it owns no data. False if the store does not report this. */
  readonly neverRan?: boolean;
  /** As configured, e.g. a DNS name with a port; `''` where the store shows none. */
  readonly address: string;
  /** The URL at which its peers reach it, if it has exactly one and the store accepts such a URL for a new member. */
  readonly peerUrl?: string;
}

export type RaftRole = 'Leader' | 'Follower' | 'Candidate' | 'Shutdown';

/** What one node reported about itself and the cluster in one response. */
export interface View extends Pick<Member, 'isAnonymous'> {
  /** The node's own ID. */
  readonly memberId: string;
  /** Its `Member.name`, or `''` if it reports none. */
  readonly name: string;
  readonly clusterName: string;
  /** The store version that the node reports, e.g. `1.35.2`. Absent if unknown. */
  readonly version?: string;
  /** Where the process keeps its data, as a path in its container. Absent if the store does not report it. */
  readonly dataDirectory?: string;
  /** The alarms that keep the store from serving clients, sorted by name. Absent if there are none. */
  readonly alarms?: readonly Alarm[];
  readonly role: RaftRole;
  /** The leader that it follows, its own ID if it leads, or `null` if it knows no leader. */
  readonly leaderId: string | null;
  /** The name of that leader, if `configuration` is empty. */
  readonly leaderName?: string;
  /** 0 if the store does not report terms. No leader ever has that term. */
  readonly term: bigint;
  /** Describes the last entry of its log, committed or not. `null` if the store does not report it. */
  readonly lastLogTerm: bigint | null;
  readonly lastLogIndex: bigint | null;
  readonly commitIndex: bigint;
  /** The latest configuration that it shows, committed or not. Empty if it shows none. */
  readonly configuration: readonly Member[];
  /** Milliseconds since it last heard the leader, by its own clock. 0 on a leader or if `confirmed`. `null`: never, or unreported. */
  readonly leaderContact: number | null;
  /**
   * This was a linearizable read: a quorum confirmed the leader's term during the request, and the node had applied
   * everything committed, including the configuration that it shows. False if the store has no such read. Several
   * responses must then establish the same.
   */
  readonly confirmed: boolean;
  /** The node only relays the leader's response, so it is not independent evidence. */
  readonly forwarded: boolean;
  /**
   * The node shows its own log position and leader, but no configuration (a standby of Vault). That it holds the leader's is
   * inferred from `commitIndex`.
   */
  readonly configurationInferred?: boolean;
  /** The members in the store's other records (Arc: the registry), by id. */
  readonly records: ReadonlyMap<string, MemberRecord>;
  /** IDs of the members whose changes this leader refuses, because `records` lacks them. Absent: none. */
  readonly unregistered?: ReadonlySet<string>;
  /** Why `records` could not be read. A member's absence from them is then no evidence. */
  readonly recordsError?: string;
  /** The member that takes all writes, where that need not be the leader. Only a leader reports it, on request. */
  readonly primaryId?: string;
  /** IDs of the members that only serve copies of others' data, and so can start on an empty volume. Absent: none. */
  readonly keepsNoData?: ReadonlySet<string>;
  /** IDs of the members that may hold files which the store deletes some time after their removal. Absent: none. */
  readonly mayHoldUnpublished?: ReadonlySet<string>;
  /** The node's part in the replica groups. Present if the store's data kind is `replicas`. */
  readonly replicas?: HeldReplicas;
  /** Why no member may be removed or evacuated with this node's version or configuration, as sentences. */
  readonly unsupported?: string;
  /** Why this node's version allows no removal, as sentences. Unlike `unsupported`, it matters only once one is due. */
  readonly cannotRemove?: Observed;
  /** What the driver's recheck finds while this view holds. Not evidence. */
  readonly digest?: string;
}

/** What a store's version does to a removed member's shards. Its shard placement can be relied on, except with `unknown`. */
export type RemovalEffect = 'keeps' | 'destroys' | 'mayDestroy' | 'unknown';

interface Delay {
  /** The operator was short of CPU during the read. Only messages depend on it. */
  readonly wasShortOfCpu?: boolean;
}

/** Which members hold shards, according to the leader. */
export type DataPlacement = Delay &
  /** The number of shards by member ID, inactive ones included. A member that is not listed holds none. */
  ({ readonly kind: 'known'; readonly shards: ReadonlyMap<string, number> } | UnknownPlacement);

export interface HeldReplicas {
  /** The number of groups of which the node holds a replica. */
  readonly count: number;
  /** The node reports that it has caught up in every one of them. */
  readonly isCurrent: boolean;
  /** What the node reports to be wrong. Absent if it is current, and also if its health check timed out. */
  readonly problem?: ReplicaProblem;
  /** A replica has stopped because it could not write. Only a restart resumes it. */
  readonly hasWriteError?: true;
  /** When its process started. Compare it only for equality. */
  readonly startedAt?: string | undefined;
  /** Its version can evacuate a member. */
  readonly canEvacuate: boolean;
}

/** The replica groups of a store, as its responding members report them. Members are given by ID. */
export type ReplicaPlacement =
  | (ComparedCopies & {
      /** The storage of each reporter. */
      readonly capacities: ReadonlyMap<string, Readonly<Record<StorageKind, Capacity>>>;
      /** Every group that a reporter holds. */
      readonly groups: readonly ReplicaGroup[];
      readonly hidden: HiddenGroups;
      /** No group has `volatileConsumers`, because consumers were not read. */
      readonly omitsConsumers?: boolean;
    })
  | UnknownPlacement;

export type StorageKind = 'file' | 'memory';

/** One kind of storage of one member, in bytes. */
export interface Capacity {
  readonly limit: number;
  /** The store's name for the limit. */
  readonly setting: string;
  /** What is stored or reserved for none of the groups that the member listed. */
  readonly unaccounted: number;
}

/** What one replica of a group stores or reserves, whichever is more. */
export interface Footprint {
  readonly storage: StorageKind;
  readonly bytes: number;
}

/** The names of the groups that exist although no reporter holds them. */
export type HiddenGroups = { readonly kind: 'known'; readonly names: readonly string[] } | UnknownPlacement;

export interface UnknownPlacement {
  readonly kind: 'unknown';
  /** Follows a colon, and has no final full stop. */
  readonly cause: string;
  readonly fact?: DriverFact;
  readonly isUnauthorized?: boolean;
}

/** Data that is replicated by a Raft group of its own. Where reporters disagree, the driver reports the union. */
export interface ReplicaGroup {
  /** Unique in the store. Printable and short enough for messages. */
  readonly name: string;
  /** The configured number of replicas. */
  readonly replicas: number;
  /** The members that hold a replica, or are receiving one. */
  readonly members: readonly string[];
  /** The members that hold a replica once the move in progress is complete. Without a move, `members`. */
  readonly assigned: readonly string[];
  /** The reporters that the store may choose for a new replica. They need not have room for its data. */
  readonly receivers: readonly string[];
  readonly footprint: Footprint;
  /** The setting that narrows its `receivers`, if any. Completes "… is restricted by". */
  readonly pinnedBy?: string;
  /** Absent only if a move of such a group is known to lose nothing. */
  readonly immovable?: Immovable;
  /** The command with which a user moves the group off the member with this ID. Undefined if there is none. */
  readonly moveCommand?: (member: string) => UserCommand | undefined;
  /** What the move in progress waits for, in the store's words. */
  readonly progress?: string;
  /** The reporters that hold a replica. Absent unless a member that returns empty is known to get everything back from them. */
  readonly copies?: readonly string[];
  /** Its consumers that no reporter holds. Absent unless they were listed. */
  readonly hiddenConsumers?: readonly string[];
  /** A restart of a member erases its replica. */
  readonly isInMemory?: boolean;
  /** It is in memory, and its new replicas may not have the data yet. */
  readonly isChangingInMemory?: boolean;
  readonly volatileConsumers?: readonly VolatileConsumer[];
  /** The reporters whose replica would discard the messages that arrive during a restart. The remedy of `immovable` ends that. */
  readonly dropsOnRestart?: readonly string[];
  /** A restart deletes its old messages, even those that were published never to expire. Whether it has any is unknown. */
  readonly expiresOnRestart?: boolean;
}

/** A durable consumer whose position may be only in the memory of one member. */
export interface VolatileConsumer {
  readonly name: string;
  readonly member: string;
  /** It is configured with one replica. Otherwise its replicas are changing. */
  readonly isSingle: boolean;
}

/** Whether the live voters hold the same data. Members are given by ID. */
export type DataComparison =
  | { readonly kind: 'skipped' }
  | { readonly kind: 'same'; readonly members: readonly string[] }
  | { readonly kind: 'different'; readonly reference: string; readonly members: readonly string[] }
  | { readonly kind: 'failed'; readonly cause: string; readonly fact?: DriverFact; readonly isForbidden: boolean };

/** The sign of life that the node's other records hold for a member, in the store's own form. */
export type MemberRecord =
  /** The last heartbeat, by the store's clock, or `null` if there was none. Compare it only for equality. */
  | { readonly lastHeard: string | null }
  /**
   * Whether this node is connected to the member now. `received` counts the bytes from it, for stores that may report a
   * dead connection as open. Compare it only for equality.
   */
  | { readonly isConnected: boolean; readonly received?: string }
  /**
   * Milliseconds since the member's last heartbeat, from a report that may be 2 s old. With `isPresumed`, this node has
   * received none, and counts from the start of its own leadership.
   */
  | { readonly silentFor: number; readonly isPresumed: boolean };

/** Why a pod returned no view. */
export type ReadFailure =
  | 'unreachable'
  | 'timeout'
  | 'tls'
  | 'unauthorized'
  | 'forbidden'
  | 'unsupported'
  | 'invalid'
  /** The node reports that it is sealed, so it takes no part in Raft. */
  | 'sealed'
  /** The node reports that it was removed and takes no part in Raft, even if the leader still lists it. */
  | 'removed'
  /** The node reports that it has no leader, and without one it cannot report which member it is. */
  | 'leaderless';

export type ReadResult =
  | ({ readonly kind: 'view'; readonly view: View } & Delay)
  /** The node responds that it is not part of any cluster. With `usesRaft`, it is not configured to be. With `isEmpty`, it has no data. */
  | (Observed & { readonly kind: 'notClustered'; readonly usesRaft?: false; readonly isEmpty?: true })
  | (Observed & {
      readonly kind: 'failed';
      readonly failure: ReadFailure;
      /** The request got no response, so the message has no words of the store. */
      readonly isOwnMessage?: true;
      /** Why the operator could not log in, if that is the cause. */
      readonly login?: LoginSymptom;
      /** If the node names its cluster without credentials. Another cluster's node rejects this one's. */
      readonly clusterName?: string;
      /** The Raft group includes servers of another cluster, which the other pods may not notice. */
      readonly hasForeignVoters?: true;
      /** The node has never been in a cluster, and waits for a majority of this many voters. */
      readonly expectedVoters?: number;
      /** The node runs, and fails the requests of its clients in the same way. */
      readonly failsClients?: true;
    });

/** One request to one pod during a poll. Times are monotonic milliseconds. */
export interface Reading {
  readonly pod: string;
  /** The UID of the queried pod, so that a response is never attributed to its replacement. */
  readonly podUid: string;
  readonly queriedAt: number;
  readonly respondedAt: number;
  readonly result: ReadResult;
}

/** The response to a removal request. Only `notSent` is conclusive: the result of any other must be verified. */
export type RemovalResponse =
  | { readonly kind: 'removed' }
  /** The store has no such member, so no removal is in progress, regardless of what removed it. */
  | { readonly kind: 'absent' }
  | { readonly kind: 'notClustered' }
  | { readonly kind: 'notLeader' }
  | { readonly kind: 'unauthorized' }
  | { readonly kind: 'forbidden' }
  | { readonly kind: 'unsupported' }
  | { readonly kind: 'rejected'; readonly message: string }
  /** An error, a reset or a timeout. The removal may have happened, or may happen later. */
  | { readonly kind: 'unknown'; readonly message: string }
  | { readonly kind: 'notSent'; readonly why: 'noOpenConnection' | 'tooLate' };

/** An alarm of etcd. */
export interface Alarm {
  /** Such as `NOSPACE` or `CORRUPT`. */
  readonly name: string;
  /** IDs of the members that raised it. */
  readonly members: readonly string[];
}
