/** What the rule rests on (removal rule §2), as plain data. A driver reports it; only the core judges it. */

export type Suffrage = 'Voter' | 'Nonvoter' | 'Staging';

/** An entry of the store's Raft configuration. */
export interface Member {
  /** Opaque text, as the store's own tools show it: what identifies a member. */
  readonly id: string;
  /**
   * What tells whose pod it is: the `memberId` templates are compared with it. The id where that names the pod; `''` where
   * the store shows nothing that does. Two members may have one name: of a pod that lost its data, and of its successor.
   */
  readonly name: string;
  readonly suffrage: Suffrage;
  /** It was announced and has yet to start: no data anywhere is its own. False where the store does not tell. */
  readonly neverRan?: boolean;
  /** As configured, e.g. a DNS name with a port; `''` where the store shows none. */
  readonly address: string;
  /** Under which the others reach it, where it is one, and one like it can be given to a newcomer. */
  readonly peerUrl?: string;
}

export type RaftRole = 'Leader' | 'Follower' | 'Candidate' | 'Shutdown';

/** What ONE node said about itself and the cluster in one answer. */
export interface View {
  /** The id by which the node calls itself. */
  readonly memberId: string;
  /** Its name, as of a `Member`; `''`: it does not tell. */
  readonly name: string;
  readonly clusterName: string;
  /** The store version that the node reports, e.g. `1.35.2`. Absent: unknown. */
  readonly version?: string;
  /** An alarm that the store raised and that keeps it from serving clients: state, cause and action, in sentences. */
  readonly alarm?: string;
  readonly role: RaftRole;
  /** Whom it follows, itself if it leads, `null` when it knows no leader. */
  readonly leaderId: string | null;
  /** The name of that leader, where `configuration` is empty. */
  readonly leaderName?: string;
  /** 0, in which nobody ever leads: the store does not tell. */
  readonly term: bigint;
  /** Of the newest entry of its log, committed or not; `null`: the store does not tell. */
  readonly lastLogTerm: bigint | null;
  readonly lastLogIndex: bigint | null;
  readonly commitIndex: bigint;
  /** The latest that it shows, committed or not. Empty: it shows none. */
  readonly configuration: readonly Member[];
  /**
   * Milliseconds since it heard from its leader, by its own clock; 0 on a leader and where the answer is `confirmed`,
   * `null`: never, or nobody knows.
   */
  readonly leaderContact: number | null;
  /**
   * A quorum vouched for this answer between question and answer (a linearizable read): its leader led in its term, and
   * the node had applied all that was committed, the configuration that it shows too. False where the store has no such
   * read: then several answers have to prove as much.
   */
  readonly confirmed: boolean;
  /** The node only passes on what the leader says: no second witness. */
  readonly forwarded: boolean;
  /**
   * The node shows its own log position and leader, but no configuration (a standby of Vault). That it holds the leader's is
   * inferred from `commitIndex`.
   */
  readonly configurationInferred?: boolean;
  /** The members in the store's other records (Arc: the registry), by id. */
  readonly records: ReadonlyMap<string, MemberRecord>;
  /** Why `records` could not be read. Then a member's absence from them proves nothing. */
  readonly recordsError?: string;
  /** IDs of the members that may hold files which the store deletes some time after their removal. Absent: none. */
  readonly mayHoldUnpublished?: ReadonlySet<string>;
}

/**
 * What a version of a store does to a member's shards when it removes the member. With `mayDestroy`, its shard placement can
 * still be relied on. With `unknown` it cannot.
 */
export type RemovalEffect = 'keeps' | 'destroys' | 'mayDestroy' | 'unknown';

/** Which members hold shards, according to the leader. */
export type DataPlacement =
  /** The number of shards by member ID, inactive ones included. A member that is not listed holds none. */
  | { readonly kind: 'known'; readonly shards: ReadonlyMap<string, number> }
  | { readonly kind: 'unknown'; readonly cause: string; readonly isUnauthorized?: boolean };

/** Whether the live voters hold the same data. Members are given by ID. */
export type DataComparison =
  | { readonly kind: 'skipped' }
  | { readonly kind: 'same'; readonly members: readonly string[] }
  | { readonly kind: 'different'; readonly reference: string; readonly members: readonly string[] }
  | { readonly kind: 'failed'; readonly cause: string; readonly isForbidden: boolean };

/** What the node's other records hold of a member: a sign of life, as the store gives it. */
export type MemberRecord =
  /** When the store last heard from it, by the store's own clock, to be compared for equality only; `null`: never. */
  | { readonly lastHeard: string | null }
  /**
   * Whether this node is connected to it at this moment. `received`: how much has come from it, to be compared for equality
   * only, where a store may take a connection for open that is not.
   */
  | { readonly isConnected: boolean; readonly received?: string }
  /**
   * Milliseconds since this node heard from it, by a report that may be 2 s old. `isPresumed`: this node has not heard from
   * it, and counts from the start of its own leadership.
   */
  | { readonly silentFor: number; readonly isPresumed: boolean };

/** Why a pod gave no view. */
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
  /** The node reports that it has no leader, and without one it cannot tell which member it is. */
  | 'leaderless';

export type ReadResult =
  | { readonly kind: 'view'; readonly view: View }
  /** It answers, and says that it takes part in no cluster. */
  | { readonly kind: 'notClustered'; readonly message: string }
  | {
      readonly kind: 'failed';
      readonly failure: ReadFailure;
      readonly message: string;
      /** If the node names its cluster without credentials. Another cluster's node rejects this one's. */
      readonly clusterName?: string;
    };

/** One request to one pod in an admin round; times are monotonic milliseconds. */
export interface Reading {
  readonly pod: string;
  /** The pod object asked, so that an answer is never credited to its successor. */
  readonly podUid: string;
  readonly queriedAt: number;
  readonly respondedAt: number;
  readonly result: ReadResult;
}

/** What a removal call brought (removal rule §4). Never proof of anything but `notSent`. */
export type RemovalResponse =
  | { readonly kind: 'removed' }
  /** The store has no such member: nothing is under way any more, whoever removed it. */
  | { readonly kind: 'absent' }
  | { readonly kind: 'notClustered' }
  | { readonly kind: 'notLeader' }
  | { readonly kind: 'unauthorized' }
  | { readonly kind: 'forbidden' }
  | { readonly kind: 'unsupported' }
  | { readonly kind: 'rejected'; readonly message: string }
  /** Anything else: an error, a reset, a timeout. It may have happened, or happen later. */
  | { readonly kind: 'unknown'; readonly message: string }
  | { readonly kind: 'notSent'; readonly why: 'noOpenConnection' | 'tooLate' };
