import { limits } from '../../../../api/limits.ts';
import { knownSet } from '../../../assess/min-safe-replicas.ts';
import type { Member } from '../../../model/evidence.ts';
import { podOfMember } from '../../../model/identity.ts';
import { desiredPodsOf, inRange } from '../../../model/observation.ts';
import type { Facts } from '../../../model/observation.ts';
import type { Settings } from '../../../model/settings.ts';
import { ordinalIn } from '../../../views/responses.ts';
import { isVoter } from './guard-context.ts';

/**
 * The pods that the guard protects: those of the known voters, live or not, those that it protected before, and the desired pods
 * beside them that may become voters unseen. No error or missing response shortens this list. A pod leaves it only when it is
 * scaled away.
 */
export function protectedPods(
  before: readonly string[],
  members: readonly Member[],
  facts: Facts,
  settings: Settings,
): readonly string[] {
  const known = [...voterPods(before, members, facts, settings), ...before];
  const { promotesLearners } = settings.store.capabilities;
  const nonVoters = podsOfMembers(promotesLearners ? [] : members.filter((member) => !isVoter(member)), settings);
  const joining = settings.statefulSets
    .filter(({ set }) => known.some((pod) => ordinalIn(set, pod) !== undefined))
    .flatMap((memberSet) => knownSet(memberSet, facts) ?? [])
    .flatMap(desiredPodsOf)
    .filter((pod) => !nonVoters.includes(pod));
  return [...new Set([...known, ...joining])]
    .filter((pod) => !isScaledAway(pod, facts, settings))
    .slice(0, limits.members)
    .toSorted();
}

/** None if they include no pod that is protected already: a non-voter that starts a cluster of its own lists itself as a voter. */
export function voterPods(
  before: readonly string[],
  members: readonly Member[],
  facts: Facts,
  settings: Settings,
): readonly string[] {
  const voters = podsOfMembers(members.filter(isVoter), settings);
  const remaining = before.filter((pod) => !isScaledAway(pod, facts, settings));
  return remaining.length === 0 || remaining.some((pod) => voters.includes(pod)) ? voters : [];
}

export function podsOfMembers(members: readonly Member[], settings: Settings): readonly string[] {
  return members.flatMap(({ name }) => podOfMember(name, settings) ?? []);
}

/**
 * Whether the user has scaled the pod away, or taken its StatefulSet out of the spec. A missing StatefulSet shows neither: its
 * pods keep running after `--cascade=orphan`.
 */
export function isScaledAway(pod: string, facts: Facts, { statefulSets }: Settings): boolean {
  return !statefulSets.some((memberSet) => {
    const set = knownSet(memberSet, facts);
    const ordinal = ordinalIn(memberSet.set, pod);
    return ordinal !== undefined && (set === undefined || inRange(set, ordinal));
  });
}

export function isInKnownSet(pod: string, facts: Facts, { statefulSets }: Settings): boolean {
  return statefulSets.some(
    (memberSet) => ordinalIn(memberSet.set, pod) !== undefined && knownSet(memberSet, facts) !== undefined,
  );
}
