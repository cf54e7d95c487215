import type { Oracles } from '../../oracles/oracles.ts';
import { cluster, type World } from '../../world/world.ts';

/** With these reasons the status leaves a member to the user. */
const leftToUser: ReadonlySet<string> = new Set(['StillAlive', 'Unmanaged', 'IdentityAmbiguous']);

/**
 * Adds each member that the status leaves to the user to `spec.decommission`, once its process is really gone. The user
 * does so only for a member that did outlive its pod or never had one, so an operator that holds any other violates L.
 */
export function decommissionOutlived(world: World, { outliving }: Oracles): void {
  const { store, elsewhere, raftCluster, status } = world;
  const listed = raftCluster?.spec.decommission ?? [];
  const gone = (status.members ?? [])
    .filter(({ id, reason }) => leftToUser.has(reason) && store.node(id) === undefined)
    .filter(({ id }) => outliving.mayHaveOutlived(id) || elsewhere.hasOwnAddress(id))
    .map(({ id }) => store.shownId(id))
    .filter((id) => !listed.includes(id));
  if (gone.length === 0) return;
  world.counts.add('remedy followed: a member that outlived its pod is decommissioned', gone.length);
  world.kubernetes.users.decommission(cluster, [...listed, ...gone]);
}
