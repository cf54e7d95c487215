import { afterLoss, lostDisk } from '../lost-disk.ts';
import { volumeOf } from '../disks.ts';
import { removed } from './row.ts';
import type { Cases } from './row.ts';

export const diskRows: Cases<'diskGone' | 'diskNew'> = {
  diskGone: [
    ['its volume was deleted', removed, () => lostDisk()],
    [
      'its volume exists: it was retained, or its node is unreachable',
      'Keep InRange',
      () => {
        const world = lostDisk();
        world.disks.gone.clear();
        return world;
      },
    ],
    [
      'one of its two volumes exists',
      'Keep InRange',
      () => {
        const world = afterLoss({ volumes: [volumeOf('pv-arc-4'), volumeOf('pv-wal')] });
        return world.settled();
      },
    ],
    [
      'the operator may not read volumes',
      'Keep InRange',
      () => {
        const world = lostDisk();
        world.disks.gone.clear();
        world.disks.pods.set('arc-4', { unknown: '403' });
        return world;
      },
    ],
  ],
  diskNew: [
    ['its pod has another volume', removed, () => lostDisk()],
    [
      'a volume was recreated on its storage',
      'Keep InRange',
      () => {
        const world = lostDisk();
        world.disks.pods.set('arc-4', { volumes: [volumeOf('pv-again', 'ebs pv-arc-4')] });
        return world;
      },
    ],
    [
      'its PVC is not bound',
      'Keep InRange',
      () => {
        const world = lostDisk();
        world.disks.pods.set('arc-4', { unknown: 'PersistentVolumeClaim data-arc-4 is not bound' });
        return world;
      },
    ],
    [
      'only the previous pod’s disk was read',
      'Keep InRange',
      () => {
        const world = lostDisk();
        world.disks.pods.set('arc-4', { podUid: 'another' });
        return world;
      },
    ],
  ],
};
