import { z } from 'zod';

import { limits } from './limits.ts';
import { memberId, message } from './status-values.ts';

const members = z.array(memberId).max(limits.members);

const difference = z.object({
  group: message.meta({ description: 'The account and the name of the stream.' }),
  short: members.meta({ description: 'IDs of the members whose copy lacks messages.' }),
  fuller: members.meta({ description: 'IDs of the members whose copy has those messages.' }),
  isDamaged: z
    .boolean()
    .optional()
    .meta({
      description:
        'True if the members in short are verified to have lost messages. Otherwise the members in fuller may ' +
        'have missed a deletion.',
    }),
});

export const copyCheck = z
  .object({
    differences: z.array(difference).max(limits.copyDifferences).optional().meta({
      description: 'The streams whose copies were seen to differ, and have not been seen to be equal since.',
    }),
    error: message.optional().meta({ description: 'Present once the comparison has failed for 150 s: the cause.' }),
  })
  .meta({ description: 'NATS only. Absent unless the comparison of the copies of the streams has found a problem.' });
