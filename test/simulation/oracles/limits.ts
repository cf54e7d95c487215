/** The documented limits of the disruption guard, in which a disruption may break quorum. Runs count each. */
export const windows = {
  unguarded: 'quorum broken: the user had turned the guard off',
  bypassed: 'quorum broken: the user had handed the rollout to Kubernetes',
  pending: 'quorum broken: the guard was not active yet',
  failure: 'quorum broken: a failure was too recent',
  growth: 'quorum broken: voters added by others were too recent',
  comeback: 'quorum broken: the voter had only just joined or returned',
  race: 'quorum broken: a voter was evicted just before the budget selected it',
} as const;

export type Window = keyof typeof windows;

// The time bounds of these limits, in milliseconds.

/** How often a guarded cluster is polled by default. */
export const poll = 10_000;
/** From the start of a poll, or from an event, until Kubernetes enforces the result. */
export const reaction = 5_000;
/** A reaction takes up to this many budget writes, each of which waits for admission. */
export const writesPerReaction = 3;
/** The maximum age of the responses on which the operator bases its own eviction or step. */
export const evidenceAge = 5_000;
/** After a request to the API server has failed, for its timeout and the backoff. */
export const retry = 35_000;
/** For another replica to acquire the Lease. */
export const takeover = 20_000;
/** The longest pause before the operator signs in to the store again. */
export const signInPause = 60_000;
