import type { Context } from '../state/context.ts';
import { podName } from '../model/observation.ts';
import type { Place } from '../model/observation.ts';

/** What a person does about data on which no member can start any more. */
export interface OldData {
  /** The operator has removed its member itself: nothing is lost with it. */
  readonly isProven: boolean;
  readonly message: string;
}

/**
 * A removed node that returns on its old data ends by itself in some stores, again and again, or runs on without a vote
 * (`StoreTraits.rejoins`). To delete data is advised only while a quorum is known to have its own, and without a copy only
 * where the removal is proven: a pod that does not start may have the last good one.
 */
export function oldDataOf(
  { set: name, ordinal }: Place,
  { facts, state, traits }: Pick<Context, 'facts' | 'state' | 'traits'>,
): OldData | undefined {
  const set = facts.sets.get(name);
  if (traits.rejoins || !state.committed || typeof set !== 'object') return undefined;
  const pod = podName(name, ordinal);
  const claim = claimIn(set.claims.map((template) => `${template}-${pod}`));
  if (facts.cluster.status.removals?.some((removal) => removal.pod === pod && !removal.lostDisk)) {
    const cure = claim === undefined ? 'delete the pod' : `delete ${claim}, then the pod`;
    return {
      isProven: true,
      message: `A member that ran here was removed and cannot return on its old data: ${cure}.`,
    };
  }
  if (claim === undefined) return undefined;
  const cure = `keep a copy of ${claim} first, then delete it and the pod`;
  return { isProven: false, message: `If it ends again and again because it was removed from the store: ${cure}.` };
}

/** Of several claims nobody but a person knows which holds the store's data. */
function claimIn(claims: readonly string[]): string | undefined {
  const [first, ...others] = claims;
  if (others.length === 0) return first && `PersistentVolumeClaim ${first}`;
  return `the PersistentVolumeClaim with its data (${claims.join(' or ')})`;
}
