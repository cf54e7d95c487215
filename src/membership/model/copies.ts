/** How the members' copies of each replica group compare. Members are given by ID. */
export interface ComparedCopies {
  readonly kind: 'known';
  /** The members that listed all their groups, while they were current in the store's metadata. */
  readonly reporters: readonly string[];
  /** Absent if there are none. */
  readonly differences?: readonly CopyDifference[];
}

export type CopyComparison = ComparedCopies | { readonly kind: 'unknown'; readonly cause: string };

/** Some copies of a group lack messages that others have, and neither lag nor a deletion in progress explains that. */
export interface CopyDifference {
  readonly group: string;
  /** With three different copies, the one in the middle is in both lists. */
  readonly short: readonly string[];
  readonly fuller: readonly string[];
  /** The number of messages in each copy. */
  readonly messages: ReadonlyMap<string, number>;
  /**
   * `unconfirmed`: a further read failed, or a copy is still catching up. `consumed`: the group deletes what its consumers
   * have acknowledged, and a copy that missed that cleans up minutes later.
   */
  readonly doubt?: 'unconfirmed' | 'consumed';
}

export interface CopyFacts {
  /** Identifies each process that took part. */
  readonly processes: ReadonlySet<string>;
  readonly comparison: CopyComparison;
}

/** What the operator remembers of its last comparison. Times are monotonic milliseconds. */
export interface CopyHistory extends Pick<CopyFacts, 'processes'> {
  readonly at: number;
  /** How many comparisons in a row have failed since. */
  readonly failures: number;
  /** Each with the first of the comparisons in a row that have shown it. */
  readonly differences: readonly (CopyDifference & { readonly since: number; readonly isLasting: boolean })[];
}
