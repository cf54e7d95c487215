import { sentences } from '../../api/advice/text.ts';
import { refuse } from '../model/check.ts';
import type { Refusal } from '../model/check.ts';
import { symptom } from '../model/explanation.ts';
import { inRange } from '../model/observation.ts';
import type { RemovalSetFacts } from '../model/observation.ts';
import type { RemovalContext } from '../state/context.ts';
import type { Target } from '../state/target.ts';
import { isHibernating } from '../views/hibernation.ts';
import { decommissionSpent } from './identity-checks.ts';

/**
 * Passes if the ordinal is not desired by a StatefulSet that exists, is not being deleted, and has the accepted UID.
 * Also passes if `spec.removal.lostDisks` is Remove and the pod was replaced since the member was last seen live: the
 * disk checks decide then.
 */
export function outOfRange(
  { id, podOrdinal, decommission, formerDisk }: Target,
  { facts, settings, acceptedSets }: Pick<RemovalContext, 'facts' | 'settings' | 'acceptedSets'>,
): Refusal | undefined {
  if (!podOrdinal) return undefined;
  const set = facts.sets.get(podOrdinal.set);
  if (set === undefined)
    return refuse('Waiting', 'SetNotObserved', `StatefulSet ${podOrdinal.set} has not been read yet.`);
  if (set === 'absent') {
    if (decommission === 'open') return undefined;
    const missing = symptom({ kind: 'MemberWithoutStatefulSet', member: id, statefulSet: podOrdinal.set });
    return refuse('Blocked', 'TargetMissing', sentences(`StatefulSet ${podOrdinal.set} does not exist.`, missing));
  }
  if (inRange(set, podOrdinal.ordinal) && !formerDisk) {
    const refused = decommission === 'open' ? '. Its spec.decommission entry does not apply to a desired pod' : '';
    return refuse('Keep', 'InRange', `Pod is desired by StatefulSet ${podOrdinal.set} (${rangeOf(set)})${refused}.`);
  }
  if (set.deleting) return refuse('Blocked', 'TargetMissing', `StatefulSet ${podOrdinal.set} is being deleted.`);
  const isOutside = !settings.statefulSets.some((known) => known.set === podOrdinal.set);
  if ((decommission === 'open' && isOutside) || acceptedSets.get(podOrdinal.set)?.uid === set.uid) return undefined;
  const message = `StatefulSet ${podOrdinal.set} was recreated. Waiting for all its pods (${set.replicas}) to become live members.`;
  return refuse('Blocked', 'TargetReplaced', message);
}

function rangeOf({ start, replicas }: RemovalSetFacts): string {
  return replicas === 1 ? `ordinal ${start}` : `ordinals ${start} to ${start + replicas - 1}`;
}

/** The first pod of a store bootstraps a second cluster if it returns empty and is not a member. */
export function unprotected(
  { podOrdinal, decommission, formerDisk }: Target,
  { settings }: RemovalContext,
): Refusal | undefined {
  if (!podOrdinal || decommission === 'open') return undefined;
  const target = settings.statefulSets.find(({ set }) => set === podOrdinal.set);
  if (!target?.protectedOrdinals.has(podOrdinal.ordinal)) return undefined;
  if (decommission === 'honoured') return decommissionSpent;
  const state = formerDisk
    ? `The volume is lost, but ordinal ${podOrdinal.ordinal} is protected.`
    : `Ordinal ${podOrdinal.ordinal} of StatefulSet ${podOrdinal.set} is protected.`;
  const found = symptom({ kind: 'OrdinalProtected', hasLostDisk: formerDisk !== undefined });
  return refuse('Blocked', 'Protected', sentences(state, found));
}

/** Passes once the StatefulSet controller has observed the latest spec, and creates no more pods for an older one. */
export function specObserved({ podOrdinal }: Target, { facts }: Pick<RemovalContext, 'facts'>): Refusal | undefined {
  const set = podOrdinal && facts.sets.get(podOrdinal.set);
  if (set === undefined || set === 'absent' || set.observedGeneration >= set.generation) return undefined;
  return refuse(
    'Waiting',
    'SetNotObserved',
    `Waiting for the StatefulSet controller to observe the latest spec of ${set.name}.`,
  );
}

/**
 * Passes on a 404 for the pod's name. A pod in any phase counts as present, including Terminating, and so does one that
 * was not read. A member with a lost disk has a replacement pod, which may exist.
 */
export function podGone(
  { id, pod, decommission, formerDisk }: Target,
  { facts, raft }: Pick<RemovalContext, 'facts' | 'raft'>,
): Refusal | undefined {
  if (pod === undefined) return undefined;
  const found = facts.pods.get(pod);
  if (found === 'absent') return undefined;
  if (found === undefined) return refuse('Waiting', 'PodPresent', `Pod ${pod} has not been read yet.`);
  if (decommission === 'open' && respondsAsOtherMember(id, pod, raft)) return undefined;
  if (formerDisk && !found.terminating) return undefined;
  return found.terminating
    ? refuse('Waiting', 'PodTerminating', `Waiting for pod ${pod} to finish terminating.`)
    : refuse('Waiting', 'PodPresent', `Pod ${pod} still exists.`);
}

function respondsAsOtherMember(id: string, pod: string, { newest }: RemovalContext['raft']): boolean {
  const result = newest.get(pod)?.result;
  return result?.kind === 'view' && result.view.memberId !== id;
}

/** The cluster hibernates if all its StatefulSets are at 0. Only some at 0 is a scale-down. */
export function notHibernating(_: Target, { facts, settings }: RemovalContext): Refusal | undefined {
  if (!isHibernating(facts, settings)) return undefined;
  return refuse('Blocked', 'Hibernating', 'All StatefulSets of the cluster are scaled to 0.');
}
