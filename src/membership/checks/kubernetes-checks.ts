import { decommissionSpent } from './identity-checks.ts';
import { inRange } from '../model/observation.ts';
import type { SetFacts } from '../model/observation.ts';
import { refuse } from './check.ts';
import type { Refusal } from './check.ts';
import type { Context } from '../state/context.ts';
import type { Target } from '../state/target.ts';
import { isHibernating } from '../views/no-leader.ts';
import { isTakenByUs } from '../state/planned-removal.ts';

/**
 * The ordinal is not wanted: by a set that exists, is not being deleted, and is the accepted one. Or its pod is another one
 * than that in which T was last seen alive, and the spec wants to know whether its disk is lost: the next clauses tell.
 */
export function outOfRange(
  { id, place, intent, formerDisk }: Target,
  { facts, settings, trust }: Pick<Context, 'facts' | 'settings' | 'trust'>,
): Refusal | undefined {
  if (!place) return undefined;
  const set = facts.sets.get(place.set);
  if (set === undefined) return refuse('Waiting', 'SetNotObserved', `StatefulSet ${place.set} has not been read yet.`);
  if (set === 'absent') {
    if (intent === 'open') return undefined;
    const cure = `Create it, or add ${id} to spec.decommission if the member is permanently gone`;
    return refuse('Blocked', 'TargetMissing', `StatefulSet ${place.set} does not exist. ${cure}.`);
  }
  if (inRange(set, place.ordinal) && !formerDisk) {
    const refused = intent === 'open' ? '. Its spec.decommission entry does not apply to a desired pod' : '';
    return refuse('Keep', 'InRange', `Pod is desired by StatefulSet ${place.set} (${rangeOf(set)})${refused}.`);
  }
  if (set.deleting) return refuse('Blocked', 'TargetMissing', `StatefulSet ${place.set} is being deleted.`);
  const isOutside = !settings.targets.some((known) => known.set === place.set);
  if ((intent === 'open' && isOutside) || trust.get(place.set)?.uid === set.uid) return undefined;
  const message = `StatefulSet ${place.set} was recreated. Waiting for all its pods (${set.replicas}) to become live members.`;
  return refuse('Blocked', 'TargetReplaced', message);
}

function rangeOf({ start, replicas }: SetFacts): string {
  return replicas === 1 ? `ordinal ${start}` : `ordinals ${start} to ${start + replicas - 1}`;
}

/** The first pod of a store bootstraps a second cluster if it comes back empty and is no member. */
export function unprotected({ place, intent, formerDisk }: Target, { settings }: Context): Refusal | undefined {
  if (!place || intent === 'open') return undefined;
  const target = settings.targets.find(({ set }) => set === place.set);
  if (!target?.protectedOrdinals.has(place.ordinal)) return undefined;
  if (intent === 'honoured') return decommissionSpent;
  if (formerDisk) {
    const cure =
      'If the pod joins the existing cluster when it starts empty, set spec.members[].protectedOrdinals to []';
    return refuse('Blocked', 'Protected', `The volume is lost, but ordinal ${place.ordinal} is protected. ${cure}.`);
  }
  const message =
    `Ordinal ${place.ordinal} of StatefulSet ${place.set} is protected. If the member is permanently gone, add it ` +
    'to spec.decommission.';
  return refuse('Blocked', 'Protected', message);
}

/** The StatefulSet controller has seen the newest spec, so that no pod of an older one is still to come. */
export function observed({ place }: Target, { facts }: Pick<Context, 'facts'>): Refusal | undefined {
  const set = place && facts.sets.get(place.set);
  if (set === undefined || set === 'absent' || set.observedGeneration >= set.generation) return undefined;
  return refuse(
    'Waiting',
    'SetNotObserved',
    `Waiting for the StatefulSet controller to observe the latest spec of ${set.name}.`,
  );
}

/**
 * A 404 for that name. Any phase counts as present, Terminating too; so does a pod of which nothing is known. Of T whose disk
 * is lost the pod is another one: it may be there.
 */
export function podGone(
  { id, pod, intent, formerDisk }: Target,
  { facts, judgement }: Pick<Context, 'facts' | 'judgement'>,
): Refusal | undefined {
  if (pod === undefined) return undefined;
  const found = facts.pods.get(pod);
  if (found === 'absent') return undefined;
  if (found === undefined) return refuse('Waiting', 'PodPresent', `Pod ${pod} has not been read yet.`);
  if (intent === 'open' && answersAsAnother(id, pod, judgement)) return undefined;
  if (formerDisk && !found.terminating) return undefined;
  return found.terminating
    ? refuse('Waiting', 'PodTerminating', `Waiting for pod ${pod} to finish terminating.`)
    : refuse('Waiting', 'PodPresent', `Pod ${pod} still exists.`);
}

function answersAsAnother(id: string, pod: string, { newest }: Context['judgement']): boolean {
  const result = newest.get(pod)?.result;
  return result?.kind === 'view' && result.view.memberId !== id;
}

/** All sets at 0 is hibernation; one set at 0 beside others is a scale-down. */
export function notHibernating(_: Target, { facts, settings }: Context): Refusal | undefined {
  if (!isHibernating(facts, settings)) return undefined;
  return refuse('Blocked', 'Hibernating', 'All StatefulSets of the cluster are scaled to 0.');
}

/** Whom a planned step took nobody else wanted to go: so long a wish may still be taken back. Milliseconds. */
const takenDelay = 5000;

/** Out of range and absent for at least `delay`, on at least two observations (`AbsenceTimer`). */
export function settled(target: Target, context: Context): Refusal | undefined {
  const { memory, settings, judgement, now } = context;
  const absenceTimer = memory.absenceTimers.get(target.absenceKey);
  if (!absenceTimer) return refuse('Waiting', 'Settling', 'The absence timer has not started yet.');
  const delay = isTaken(target, context) ? Math.min(settings.delay, takenDelay) : settings.delay;
  const until = absenceTimer.since + delay;
  if (now.monotonic >= until) return undefined;
  const isAwaited = judgement.configuration.some(({ id, neverRan }) => id === target.id && neverRan === true);
  const field = delay === settings.delay ? ' (spec.removal.delay)' : '';
  const message = isAwaited
    ? `The pod has not been created yet. Keeping its member for ${delay / 1000}s.`
    : `${target.formerDisk ? 'Volume was lost' : 'Pod was deleted'}. Waiting ${delay / 1000}s${field} before removing its member.`;
  return refuse('Waiting', 'Settling', message, until);
}

/** Whether a planned step took its pod. */
export function isTaken({ place }: Target, { facts, settings }: Context): boolean {
  const set = place && facts.sets.get(place.set);
  return typeof set === 'object' && isTakenByUs(set, place?.ordinal, settings.size, facts.cluster.status.scaling);
}
