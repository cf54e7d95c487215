import type { Context } from '../state/context.ts';
import type { Facts, RememberedDisk, Volume } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import { memberTarget } from '../state/target.ts';
import type { Judgement } from '../views/judgement.ts';
import type { CountedView } from '../views/leadership.ts';

/** What has to be looked into before a decision. */
export interface DisksOfInterest {
  readonly pods: readonly string[];
  /** Whether they still exist. */
  readonly volumes: readonly Volume[];
}

/** The disks of members in pods that the status does not know yet, and what became of those that may be lost. At rest none. */
export function disksOfInterest(
  facts: Facts,
  settings: Settings,
  { leader, configuration, views }: Judgement,
): DisksOfInterest {
  if (!settings.removesLostDisks || !leader) return { pods: [], volumes: [] };
  const moved = views.filter(({ view, podUid }) => {
    const isMember = configuration.some(({ id }) => id === view.memberId);
    return isMember && podUid !== knownDisk(view.memberId, facts)?.podUid;
  });
  const doubted = configuration.flatMap((member) => {
    const { formerDisk, pod } = memberTarget(member, facts, settings);
    return formerDisk ? [{ pod: String(pod), volumes: formerDisk.volumes }] : [];
  });
  return {
    pods: [...moved, ...doubted].map(({ pod }) => pod),
    volumes: doubted.flatMap(({ volumes }) => volumes),
  };
}

/**
 * On what each member was last seen alive, for the status: written while it is, and only then. Of one that answers in a pod
 * whose disk nobody knows nothing is known any more.
 */
export function disksAfter({
  facts,
  settings: { removesLostDisks },
  judgement: { configuration, live, views },
  state,
}: Context): { readonly disks?: RememberedDisk[] } {
  if (!removesLostDisks) return {};
  const { disks = [] } = facts.cluster.status;
  if (!state.committed) return { disks };
  const ids = configuration.map(({ id }) => id).toSorted();
  return {
    disks: ids.flatMap((id) => {
      const known = knownDisk(id, facts);
      const view = viewOf(id, views);
      if (!view || view.podUid === known?.podUid) return known ?? [];
      const disk = facts.disks?.pods.get(view.pod);
      if (!live.has(id) || !disk || 'unknown' in disk || disk.podUid !== view.podUid) return [];
      return { member: id, podUid: disk.podUid, volumes: [...disk.volumes] };
    }),
  };
}

function viewOf(id: string, views: readonly CountedView[]): CountedView | undefined {
  return views.find(({ view }) => view.memberId === id);
}

function knownDisk(id: string, { cluster }: Facts): RememberedDisk | undefined {
  return cluster.status.disks?.find(({ member }) => member === id);
}
