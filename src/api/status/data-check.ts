import { z } from 'zod';

import { limits } from '../limits.ts';
import { memberId } from '../schema/observed.ts';

export const dataCheck = z
  .object({
    voters: z.array(memberId).max(limits.members).meta({
      description: 'IDs of the voters whose data has yet to be compared.',
    }),
    isStrict: z.boolean().optional().meta({
      description:
        'True if the data differed or most volumes were replaced. Voters that are down must then be compared too.',
    }),
  })
  .meta({
    description:
      'etcd only. Present after a sign that members may hold different data, such as lost quorum, until their hashes match.',
  });
