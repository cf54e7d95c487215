import type { PodDisk } from '../../src/membership/model/disks.ts';
import { cluster } from './cluster.ts';
import type { Cluster } from './cluster.ts';
import { volumeOf } from './disks.ts';

/** Five voters, each observed live on its own volume. `before` overrides the disk of `arc-4`. */
export function onDisks(before: Partial<PodDisk> = {}): Cluster {
  const world = cluster()
    .set('arc', { replicas: 5 })
    .voters(5)
    .spec({ store: { type: 'Etcd' }, removal: { lostDisks: 'Remove' } });
  world.disks.pods.set('arc-4', before);
  world.reconcile();
  return world;
}

/** `onDisks`, after `arc-4` lost its volume and its pod was recreated with an empty one. */
export function afterLoss(before: Partial<PodDisk> = {}): Cluster {
  return loseVolume(onDisks(before));
}

export function loseVolume(world: Cluster): Cluster {
  world.pod('arc-4', { uid: 'new' }).hangs('arc-4');
  world.disks.pods.set('arc-4', { volumes: [volumeOf('pv-new')] });
  world.disks.gone.add('pv-arc-4-uid');
  return world;
}

/** `afterLoss`, once the removal delay has elapsed. */
export function lostDisk(): Cluster {
  return afterLoss().settled();
}
