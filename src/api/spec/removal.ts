import { z } from 'zod';

import { limits } from '../limits.ts';
import { durationField } from '../schema/duration-field.ts';
import { asSet } from '../schema/lists.ts';

export const removal = z
  .object({
    mode: z
      .enum(['Automatic', 'Observe'])
      .default('Automatic')
      .meta({
        description:
          'Automatic removes dead members. Observe reports in the status what would be removed, and never ' +
          'removes anything.',
      }),
    delay: durationField(
      'How long a pod must be continuously scaled away and deleted before its member can be removed. Scaling ' +
        'back up during the delay leaves the store unchanged.',
      '60s',
      { from: '10s', to: '1h' },
    ),
    minVoters: z.int32().min(1).max(15).default(1).meta({
      description: 'Minimum number of voters. The operator never removes a voter if fewer would remain.',
    }),
    maxPerHour: z
      .int32()
      .min(1)
      .max(limits.removals)
      .default(8)
      .meta({
        description:
          'Circuit breaker: the maximum number of removal requests in any hour. Removals of non-voters never delay ' +
          'the removal of a voter.',
      }),
    lostDisks: z
      .enum(['Keep', 'Remove'])
      .optional()
      .meta({
        description:
          'etcd only. What to do with the old member of a desired pod that has lost its volume. Keep (default) ' +
          'leaves the member and reports what to do in the status. Remove removes it so that the pod can rejoin, ' +
          'after verifying that the PersistentVolumes it last ran on no longer exist. Remove requires additional ' +
          'RBAC permissions (docs/guides/lost-disks.md).',
      }),
    acceptDataLoss: asSet(z.array(z.string().min(1).max(limits.departure)).max(limits.members))
      .optional()
      .meta({
        description:
          'Weaviate only. Allows the removal of members that are blocked with DataAtRisk, which permanently destroys ' +
          'the data that only they hold. Each entry is a value of status.members[].departure and applies to that one ' +
          'departure (docs/stores/weaviate.md).',
      }),
  })
  .prefault({})
  .meta({ description: 'When dead members are removed.' });
