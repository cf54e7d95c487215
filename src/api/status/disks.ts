import { z } from 'zod';

import { limits } from '../limits.ts';
import { asMap } from '../schema/lists.ts';
import { memberId } from '../schema/observed.ts';

const volume = z.object({
  name: z.string().min(1).max(253).meta({ description: 'Name of the PersistentVolume.' }),
  uid: z
    .string()
    .min(1)
    .max(64)
    .meta({ description: 'UID of the PersistentVolume, which distinguishes it from a recreated one.' }),
  storage: z.string().min(1).max(limits.text).meta({
    description: 'Backing storage, as given in the volume spec. Two PersistentVolumes can refer to the same storage.',
  }),
});

const disk = z.object({
  member: memberId.meta({ description: 'ID of the member.' }),
  podUid: z.string().min(1).max(64).meta({ description: 'UID of the pod in which the member was last seen live.' }),
  volumes: asMap(z.array(volume).min(1).max(limits.volumes), 'name').meta({
    description: 'PersistentVolumes of that pod. The disk counts as lost only when none of them exists.',
  }),
});

export const disks = asMap(z.array(disk).max(limits.members), 'member').meta({
  description: 'The volumes on which each member was last seen live. Only present if spec.removal.lostDisks is Remove.',
});
