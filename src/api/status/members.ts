import { z } from 'zod';

import { limits } from '../limits.ts';
import { asMap } from '../schema/lists.ts';
import { count, memberId, message, reason, time } from '../schema/observed.ts';
import { intern } from '../shared-text.ts';

export const verdicts = ['Keep', 'Waiting', 'Blocked', 'Removing', 'Unmanaged'] as const;

const member = z.object({
  id: memberId.meta({ description: 'Member ID in the Raft configuration.' }),
  name: z.string().min(1).max(limits.memberId).optional().meta({
    description: 'Member name in the store, if it differs from the ID. Usually the pod name.',
  }),
  suffrage: z.enum(['Voter', 'Nonvoter', 'Staging']).meta({ description: 'Whether the member votes.' }),
  statefulSet: z
    .string()
    .max(253)
    .overwrite(intern)
    .optional()
    .meta({ description: 'The StatefulSet that the member maps to, if any.' }),
  ordinal: count.optional().meta({ description: 'Ordinal of the pod that the member maps to, if any.' }),
  live: z.boolean().meta({
    description: 'Whether the member is live, as defined for status.liveVoters. Also reported for non-voters.',
  }),
  version: z.string().min(1).max(64).overwrite(intern).optional().meta({
    description: 'Store version that the member reports. Absent while it does not respond.',
  }),
  verdict: z.enum(verdicts).meta({
    description:
      'Keep: the member stays. Waiting: it will be removed unless something changes. Blocked: a safety check ' +
      'prevents its removal or its state is unknown, and you may need to act. Removing: its removal is next or ' +
      'in flight. Unmanaged: it does not belong to a StatefulSet in spec.members.',
  }),
  reason: reason.meta({ description: 'Machine-readable reason, explained in docs/reference/reasons.md.' }),
  since: time.meta({ description: 'When verdict, reason or live last changed.' }),
  removableAt: time.optional().meta({
    description:
      'When the current wait ends, if the member only waits for the removal delay, a retry backoff or the hourly ' +
      'limit.',
  }),
  departure: z
    .string()
    .max(limits.departure)
    .optional()
    .meta({
      description:
        'Weaviate only. Identifies the current absence of the member’s pod, for spec.removal.acceptDataLoss. It changes ' +
        'when the pod returns, the StatefulSet’s spec changes or the RaftCluster is recreated.',
    }),
  message: message.meta({ description: 'Human-readable state, cause and suggested action.' }),
});

export const members = asMap(z.array(member).max(limits.members), 'id').meta({
  description: 'All members of the Raft configuration by ID, each with the verdict of the operator.',
});
