/**
 * How the members' copies of each replica group compare: equal, different or unknown. A group that is in neither list is
 * equal on the reporters. Members are given by ID.
 */
export interface ComparedCopies {
  readonly kind: 'known';
  /** The members that listed all their groups, while they were current in the store's metadata. */
  readonly reporters: readonly string[];
  /** Absent if there are none. */
  readonly differences?: readonly CopyDifference[];
  /** Absent if there are none. */
  readonly uncompared?: readonly UncomparedGroup[];
}

export type CopyComparison = ComparedCopies | { readonly kind: 'unknown'; readonly cause: string };

/** Some copies of a group lack messages that others have, and neither lag, expiry nor a consumer explains that. */
export interface CopyDifference {
  readonly group: string;
  /** With three different copies, the one in the middle is in both lists. */
  readonly short: readonly string[];
  readonly fuller: readonly string[];
  /** The short copy is shown to be the wrong one. Otherwise a fuller copy may have missed a deletion. */
  readonly isDamaged?: boolean | undefined;
  /** The number of messages in each copy. The status does not keep it. */
  readonly messages?: ReadonlyMap<string, number>;
}

/** A group whose copies were seen neither to be equal nor to differ. */
export type UncomparedGroup = { readonly group: string } & (
  | {
      /** `busy`: its copies changed between the reads. `unconfirmed`: they seemed to differ, and a read failed or one is catching up. */
      readonly why: 'busy' | 'unconfirmed';
    }
  | {
      /** Its copies hold different messages, which consumers may have deleted from some of them. */
      readonly why: 'consumed';
      /** The members that may be the last to hold some of those. */
      readonly lastHolders: readonly string[];
    }
);

export interface CopyFacts {
  /** Identifies each process that took part. */
  readonly processes: ReadonlySet<string>;
  readonly comparison: CopyComparison;
}

/** What the operator remembers of its comparisons. Times are monotonic milliseconds. */
export interface CopyHistory extends Pick<CopyFacts, 'processes'> {
  readonly at: number;
  /** The comparisons in a row that have failed since. */
  readonly failures?: { readonly count: number; readonly cause: string; readonly isLasting: boolean } | undefined;
  /** Those that were not seen to end, each with the time at which it was first seen. */
  readonly differences: readonly (CopyDifference & { readonly since: number; readonly isLasting: boolean })[];
}

/** The differences that are known after a comparison. Only a group that it shows to be equal, or gone, loses its own. */
export function differencesAfter(
  known: readonly CopyDifference[],
  comparison: CopyComparison | undefined,
): readonly CopyDifference[] {
  if (comparison?.kind !== 'known') return known;
  return [...(comparison.differences ?? []), ...known.filter((each) => resultFor(each, comparison) === 'unknown')];
}

function resultFor(
  { group, short, fuller }: CopyDifference,
  { reporters, differences = [], uncompared = [] }: ComparedCopies,
): 'equal' | 'different' | 'unknown' {
  if (differences.some((each) => each.group === group)) return 'different';
  const wasRead = [...short, ...fuller].every((id) => reporters.includes(id));
  return wasRead && !uncompared.some((each) => each.group === group) ? 'equal' : 'unknown';
}

/** Why the comparison has to be repeated. A group that is merely busy is no failure. Follows a colon. */
export function comparisonFailureOf(comparison: CopyComparison): string | undefined {
  if (comparison.kind === 'unknown') return comparison.cause;
  const open = comparison.uncompared?.find(({ why }) => why === 'unconfirmed');
  return open && `a copy of ${open.group} is catching up, or could not be read again`;
}
