/** The commands with which a user moves a member's groups, or makes them movable, where the operator must not. */
import type { ReplicaGroup } from '../model/evidence.ts';
import { symptom } from '../model/explanation.ts';
import type { SymptomPart } from '../model/explanation.ts';
import { isDesired } from '../model/observation.ts';
import type { UserCommand } from '../model/user-command.ts';
import type { Target } from '../state/target.ts';
import type { DataInputs } from './data-policy.ts';

/** The groups that keep an evacuation from starting, and that a user has to deal with first. */
export function firstImmovable(groups: readonly ReplicaGroup[]): readonly ReplicaGroup[] {
  const immovable = groups.filter((group) => group.immovable);
  // Advice to move groups by hand must not come while one of them would lose data that way.
  const lossy = immovable.filter((group) => group.immovable?.losesData === true);
  return lossy.length > 0 ? lossy : immovable;
}

/** What a user runs so that the group can leave the member. */
export function commandFor({ immovable, moveCommand }: ReplicaGroup, member: string): UserCommand | undefined {
  return immovable?.losesData === true ? immovable.command : moveCommand?.(member);
}

/** For a group that only a user may move. */
export function needsUser(group: ReplicaGroup, member: string): SymptomPart {
  return symptom({ kind: 'GroupNeedsUser', fact: group.immovable?.fact, move: commandFor(group, member) });
}

/** For a member with several such groups. Undefined if the plugin could not list them. */
export function othersNeedUser({ podOrdinal }: Target, { facts }: DataInputs): SymptomPart | undefined {
  const set = podOrdinal && facts.sets.get(podOrdinal.set);
  if (!podOrdinal || typeof set !== 'object') return undefined;
  const replicas = isDesired(podOrdinal, facts) ? podOrdinal.ordinal - set.start : undefined;
  return symptom({ kind: 'MoreGroupsNeedUser', statefulSet: set.name, replicas });
}

/** A group has an extra member while it moves. */
export function describeMoveInProgress(groups: readonly ReplicaGroup[]): string | undefined {
  const moving = groups.find(({ members, replicas }) => members.length > replicas);
  return moving && `Waiting for ${moving.name} to finish moving.`;
}
