/** What a name that users see stands for. `kubectl raft explain` and the reference pages print it. */
export interface Definition {
  /** The state, in a sentence or two. */
  readonly meaning: string;
  /** What the user should do. Empty if no action is needed. */
  readonly remedy: string;
}
