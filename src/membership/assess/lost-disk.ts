import type { Target } from '../state/target.ts';
import type { Context } from '../state/context.ts';
import { isToReturn, whyNotLive } from './not-live.ts';

/**
 * What a person does about a member whose pod is wanted and ends soon after each start: where an id belongs to a disk
 * (`StoreTraits.lostDisk`), one whose disk was lost can never return, and its pod cannot start while the id is listed. Such
 * an end does not say why, so the operator tells, and a person looks. The old id may go only while the others are known to
 * have a quorum without it.
 */
export function lostDiskOf(target: Target, context: Context): string | undefined {
  const { facts, settings, state, traits, judgement } = context;
  const { id, pod } = target;
  if (!traits.lostDisk || !state.committed || pod === undefined || !isToReturn(target, context)) return undefined;
  const found = facts.pods.get(pod);
  if (found === undefined || found === 'absent' || !found.endsSoon) return undefined;
  const member = judgement.configuration.find((listed) => listed.id === id);
  // Of one that never ran no disk can be lost.
  if (!member || member.neverRan === true || whyNotLive(member, context) === undefined) return undefined;
  const look = `kubectl logs -n ${settings.namespace} ${pod} --previous`;
  return `Its pod ends soon after each start, as it does when its disk was lost: \`${look}\` tells. ${traits.lostDisk(id)}`;
}

/**
 * The same of one whose pod lives as another member of its name: etcd takes one in beside the old one if their peer URLs
 * differ. That the names are equal proves nothing: two clusters whose pods are called alike may share a store.
 */
export function leftOverOf(
  { id, name }: Target,
  { judgement, state, traits }: Pick<Context, 'judgement' | 'state' | 'traits'>,
): string | undefined {
  const { configuration, live } = judgement;
  const isReplaced = configuration.some((other) => other.id !== id && other.name === name && live.has(other.id));
  return state.committed && isReplaced ? traits.replaced?.(id) : undefined;
}
