import { labelOf } from '../../api/label.ts';
import type { Member, View } from './evidence.ts';
import type { Facts } from './observation.ts';

/** What identifies a member, and what tells whose pod it is. */
export type Named = Pick<Member, 'id' | 'name'>;

/** What the member with this id is called; of one that is not among `members` nothing but its id is known. */
export function nameOf(id: string, members: readonly Named[]): string {
  return members.find((member) => member.id === id)?.name ?? id;
}

/** What people call the member with this id, which `members` may list. */
export function labelIn(members: readonly Named[], id: string): string {
  return labelOf({ id, name: nameOf(id, members) });
}

/** The node that gave a view, for people. */
export function speakerOf({ memberId, name }: Pick<View, 'memberId' | 'name'>): string {
  return labelOf({ id: memberId, name });
}

/** Whether a person who writes `entry` down may mean this member. */
export function isMeantBy(entry: string, { id, name }: Named): boolean {
  return entry === id || entry === name;
}

/** Somebody of whom nothing but an id is known. */
export function asNamed(id: string): Named {
  return { id, name: id };
}

/** The members as the store lists them or, while nobody does, as the status did last. */
export function knownMembers({ cluster }: Pick<Facts, 'cluster'>, configuration: readonly Member[]): readonly Member[] {
  if (configuration.length > 0) return configuration;
  const rows = cluster.status.members ?? [];
  return rows.map(({ id, name = id, suffrage }) => ({ id, name, suffrage, address: '' }));
}
