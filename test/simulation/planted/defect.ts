/** A source edit that breaks the operator. */
export interface Defect {
  /** A short description of the edit. */
  readonly name: string;
  /** The consequence, or the safety rule that the edit breaks. */
  readonly why: string;
  readonly edits: readonly [Edit, ...Edit[]];
  /** The scenario that finds it in `make test`. Without one, all of them run. */
  readonly likely?: string;
  /** The defect affects `minSafeReplicas`, so the search with the scale-down guard runs first. */
  readonly guards?: boolean;
}

/** Replaces `find` with `replace`. `find` must occur in `file` exactly once, or the defect is stale. */
export interface Edit {
  /** Relative to the repository root. */
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

/** Applies the edit to `text`. Throws if it is stale. */
export function damage(text: string, { file, find, replace }: Edit): string {
  const times = text.split(find).length - 1;
  if (times !== 1) throw new Error(`stale: ${file} has ${times} occurrences of: ${find}`);
  return text.replace(find, () => replace);
}
