import type { Member, View } from '../../membership/model/evidence.ts';

interface RegistryEntry {
  readonly id: string;
  readonly role?: string | undefined;
  readonly version?: string | undefined;
}

/** Milliseconds from a writer's removal until Arc may delete its unpublished files. */
export const unpublishedRetention = 86_400_000;

/**
 * From 27.01.1, a writer that stops with unpublished files stays a member, and the cluster state does not say why. So any
 * member counts unless it is known to be a reader, a compactor or an older release.
 */
export function mayHoldUnpublished(
  members: readonly Pick<Member, 'id'>[],
  registry: readonly RegistryEntry[],
  self: string,
): Pick<View, 'mayHoldUnpublished'> {
  const entryOf = (member: string) => registry.find(({ id }) => id === member);
  const writers = members.filter(({ id }) => {
    const { role, version = entryOf(self)?.version ?? '' } = entryOf(id) ?? {};
    return role !== 'reader' && role !== 'compactor' && !before2027.test(version);
  });
  return writers.length === 0 ? {} : { mayHoldUnpublished: new Set(writers.map(({ id }) => id)) };
}

const before2027 = /^v?(20)?2[0-6]\./;
