/** The commands with which a user moves a member's groups, or makes them movable, where the operator must not. */
import { sh } from '../../api/shell.ts';
import type { ReplicaGroup, UserCommand } from '../model/evidence.ts';
import { isDesired } from '../model/observation.ts';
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

/** The remedy and its command, as sentences. Empty for a group that needs none. */
export function describeRemedy(group: ReplicaGroup, member: string): string {
  const command = commandFor(group, member);
  return [group.immovable?.remedy, command && describeCommand(command)].filter(Boolean).join(' ');
}

export function describeCommand({ user, text }: UserCommand): string {
  return `As ${user}, run \`${text}\`.`;
}

/** A status message has room for one command, so it refers to the plugin for the rest. Starts with a space. */
export function referToList({ podOrdinal }: Target, { facts, settings }: DataInputs): string {
  const set = podOrdinal && facts.sets.get(podOrdinal.set);
  if (!podOrdinal || typeof set !== 'object') return '';
  const flags = isDesired(podOrdinal, facts) ? [`--replicas=${podOrdinal.ordinal - set.start}`] : ['-o', 'wide'];
  return sh` For all the commands, run \`kubectl raft status sts/${set.name} -n ${settings.namespace} ${flags}\`.`;
}

/** A group has an extra member while it moves. */
export function describeMoveInProgress(groups: readonly ReplicaGroup[]): string | undefined {
  const moving = groups.find(({ members, replicas }) => members.length > replicas);
  return moving && `Waiting for ${moving.name} to finish moving.`;
}
