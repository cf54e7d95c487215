import { z } from 'zod';

import { limits } from '../limits.ts';
import { memberId } from '../schema/observed.ts';

export const dataCheck = z
  .object({
    voters: z.array(memberId).max(limits.members).meta({
      description: 'IDs of the voters whose data has yet to be compared.',
    }),
    required: z.array(memberId).max(limits.members).optional().meta({
      description:
        'Those that must be compared even while they are down, because they may hold data that the others lack.',
    }),
  })
  .meta({
    description:
      'etcd only. Present after a sign that members may hold different data, such as lost quorum, until their hashes match.',
  });
