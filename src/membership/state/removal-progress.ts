import type { FinishedRemoval, RemovalRecord } from '../model/records.ts';

/** What this process knows about the removal in flight, beyond `status.removal`. */
export interface RemovalAttempt {
  readonly member: string;
  readonly startedAt: string;
  /** When this process first saw the record. */
  readonly seenAt: number;
  /** When this process sent the request. Undefined for a record that another process wrote. */
  readonly sentAt: number | undefined;
  /** The store's response, as text. */
  readonly response: string | undefined;
  /** The store has responded, or nothing was sent, so the request cannot take effect later. */
  readonly isOver: boolean;
  /** Set as soon as the removal is verified. The record stays until the request can no longer take effect. */
  readonly proof: FinishedRemoval | undefined;
}

/** The state of `status.removal` after an observation. Only verification ends it, never the store's response. */
export type RemovalProgress = { readonly kind: 'none' } | InFlight | Ended;

export interface InFlight extends Known {
  readonly kind: 'inFlight';
  /** It has timed out, and neither result is verified. */
  readonly overdue: boolean;
  /** When the request expires, in monotonic milliseconds. */
  readonly until: number;
}

type Ended =
  | (Known & { readonly kind: 'removed' | 'notRemoved'; readonly finished: FinishedRemoval })
  | (Known & { readonly kind: 'cleanedUp' });

interface Known {
  readonly record: RemovalRecord;
  readonly attempt: RemovalAttempt;
}

/** Whether the removal is verified, and its record only waits for the request to expire. */
export function isVerified(removalProgress: RemovalProgress): boolean {
  return removalProgress.kind === 'inFlight' && removalProgress.attempt.proof !== undefined;
}

/** Whether this member's removal is in flight. A cleanup of its leftover records does not count. */
export function isBeingRemoved(id: string, removalProgress: RemovalProgress): boolean {
  return (
    removalProgress.kind === 'inFlight' &&
    removalProgress.record.member === id &&
    removalProgress.record.phase === 'Removing'
  );
}
