import type { FinishedRemoval, RemovalRecord } from '../model/records.ts';

/** What this process knows of the removal in flight beyond `status.removal`. */
export interface RemovalAttempt {
  readonly member: string;
  readonly startedAt: string;
  /** When this process first saw the record. */
  readonly seenAt: number;
  /** When it handed the request over; undefined for a record that it found. */
  readonly sentAt: number | undefined;
  /** What the call brought. */
  readonly response: string | undefined;
  /** The store has answered, or nothing was sent: nothing of it can take effect later. */
  readonly isOver: boolean;
  /** That it is removed, as soon as it was proven; the record stays until nothing can take effect any more. */
  readonly proof: FinishedRemoval | undefined;
}

/** How the record in `status.removal` stands after an observation (removal rule §4): it ends by proof, never by an answer. */
export type RemovalProgress = { readonly kind: 'none' } | InFlight | Ended;

export interface InFlight extends Known {
  readonly kind: 'inFlight';
  /** Its time is up, without a proof either way. */
  readonly overdue: boolean;
  /** From when on time alone may end it, monotonic milliseconds. */
  readonly until: number;
}

type Ended =
  | (Known & { readonly kind: 'removed' | 'notRemoved'; readonly finished: FinishedRemoval })
  | (Known & { readonly kind: 'cleanedUp' });

interface Known {
  readonly record: RemovalRecord;
  readonly attempt: RemovalAttempt;
}

/** Whether it is proven that the member is none any more; the record only waits until its request can take effect no more. */
export function isVerified(removalProgress: RemovalProgress): boolean {
  return removalProgress.kind === 'inFlight' && removalProgress.attempt.proof !== undefined;
}

/** Whether the removal of this member, not the clean-up of what is left of it, is in flight. */
export function isBeingRemoved(id: string, removalProgress: RemovalProgress): boolean {
  return (
    removalProgress.kind === 'inFlight' &&
    removalProgress.record.member === id &&
    removalProgress.record.phase === 'Removing'
  );
}
