import { memberOfPod } from '../model/identity.ts';
import { isDesired } from '../model/observation.ts';
import type { Facts } from '../model/observation.ts';
import type { Context } from '../state/context.ts';
import { failureOf, whyNotRunning } from '../views/not-running.ts';
import { pvcsOfPod } from '../views/volumes.ts';
import { hasMemberSiblings, ordinalOfPod } from './absentees.ts';
import { isStarting } from './non-members.ts';

/** PVCs are read before the decision, by when a pod may no longer count as starting. Milliseconds. */
const readAhead = 5000;

/**
 * The PVCs of running pods that the leader does not list. The advice is to restart such a pod, with a warning unless its PVCs
 * are known to stay. Empty in a steady state.
 */
export function pvcsOfUnlistedPods(context: Pick<Context, 'facts' | 'settings' | 'raft' | 'now'>): readonly string[] {
  const { facts, settings, raft, now } = context;
  if (!raft.leader) return [];
  const soon = { facts, now: { ...now, wall: now.wall + readAhead } };
  return [...facts.pods.values()]
    .flatMap((pod) => (pod === 'absent' || pod.ip === null ? [] : pod.name))
    .filter(
      (pod) => isDesired(ordinalOfPod(pod, settings), facts) && raft.newest.get(pod)?.result.kind !== 'notClustered',
    )
    .filter((pod) => !memberOfPod(pod, raft.configuration, settings) && !whyNotRunning(pod, context))
    .filter(
      (pod) => failureOf(pod, context) === 'removed' || (hasMemberSiblings(pod, context) && !isStarting(pod, soon)),
    )
    .flatMap((pod) => pvcsOfPod(pod, facts));
}

/** A cheap test for the usual case, in which there are no such pods. */
export function areAllListed(pods: readonly { readonly uid: string }[], readings: Facts['readings']): boolean {
  if (pods.some(({ uid }) => readings.every(({ podUid }) => podUid !== uid))) return false;
  const last = readings.findLast(({ result }) => result.kind === 'view' && result.view.role === 'Leader')?.result;
  const members = last?.kind === 'view' ? last.view.configuration : [];
  return readings.every(({ result }) =>
    result.kind === 'view' ? members.some(({ id }) => id === result.view.memberId) : result.kind === 'notClustered',
  );
}
