import { z } from 'zod';

import { limits } from './limits.ts';
import { asMap, asSet } from './validation.ts';
import { count, counter, memberId, message, time } from './status-values.ts';

const suffrage = z.enum(['Nonvoter']).optional().meta({
  description: 'Nonvoter if the member had no vote. Such removals do not count against voters in maxPerHour.',
});

const planned = z.boolean().optional().meta({
  description: 'True if the removal is a step towards spec.replicas, which removes the member before its pod stops.',
});

const lostDisk = z
  .boolean()
  .optional()
  .meta({ description: 'True if the pod is desired and its volume was verified to be lost (spec.removal.lostDisks).' });

const dataExpiresAt = time.optional().meta({
  description:
    'Arc only. When the store may start deleting files that the removed writer had not published. This is the time of ' +
    'the removal, because their grace period may already have ended.',
});

const podName = z.string().min(1).max(253);
const receiverUid = z.string().min(1).max(64);

export const removal = z
  .object({
    member: memberId.meta({ description: 'ID of the member being removed.' }),
    holder: z.string().max(limits.holder).meta({ description: 'The operator replica that started the removal.' }),
    phase: z.enum(['Removing', 'CleaningUp']).meta({
      description:
        'Removing: the member is being removed from the Raft configuration. CleaningUp: leftover records of a ' +
        'former member are being removed.',
    }),
    suffrage,
    planned,
    lostDisk,
    dataExpiresAt,
    startedAt: time.meta({ description: 'When the removal started.' }),
    receiverUid: receiverUid.optional().meta({ description: 'UID of the pod that the request is sent to.' }),
    pod: podName.optional().meta({
      description: 'Pod of the member. Only set for stores whose removed members cannot rejoin with their old data.',
    }),
    attempts: count.meta({ description: 'Number of attempts.' }),
    term: counter.optional().meta({ description: 'Raft term of the leader when the removal started.' }),
    commitIndex: counter.optional().meta({
      description:
        'Commit index of the leader when the removal started. A leader with a lower index belongs to a different ' +
        'cluster.',
    }),
  })
  .meta({
    description:
      'The removal in flight. It completes when the Raft configuration shows the result and the request has a response ' +
      'or has timed out. A response alone never completes it.',
  });

const finished = z.object({
  member: memberId.meta({ description: 'ID of the member.' }),
  suffrage,
  planned,
  lostDisk,
  dataExpiresAt,
  startedAt: time.meta({ description: 'When the removal started.' }),
  finishedAt: time.meta({ description: 'When the result was verified.' }),
  result: z.enum(['Removed', 'NotRemoved']).meta({ description: 'The result, as verified in the Raft configuration.' }),
  answer: message.meta({ description: 'Response of the store, if any.' }),
  evidence: message.meta({ description: 'What the Raft configuration showed when the result was verified.' }),
  pod: podName.optional().meta({
    description:
      'The pod whose volume still holds data of the removed member, until a new member runs in it. Only set ' +
      'for stores whose removed members cannot rejoin with their old data.',
  }),
  podUid: z
    .string()
    .max(64)
    .optional()
    .meta({ description: 'UID of the pod that was running during a planned removal.' }),
});

export const removals = z
  .array(finished)
  .max(limits.removals)
  .meta({
    description: `The last ${limits.removals} completed removals.`,
    'x-kubernetes-list-type': 'atomic',
  });

const pending = z.object({
  member: memberId.meta({ description: 'ID of the member.' }),
  startedAt: time.meta({ description: 'When the removal started.' }),
  receiverUid: receiverUid.meta({ description: 'UID of the pod that received the request.' }),
});

export const pendingRemovals = z
  .array(pending)
  .max(limits.removals)
  .meta({
    description:
      'Removal requests that got no response and may still take effect, because the pod that received them has not ' +
      'been responding. An entry ends once that pod has been responding or deleted for spec.admin.removeTimeout.',
    'x-kubernetes-list-type': 'atomic',
  });

const leftover = z.object({
  id: memberId.meta({ description: 'ID of the former member.' }),
  cleanedAt: time.meta({ description: 'When the cleanup request was sent. It is sent only once.' }),
});

export const leftovers = asMap(z.array(leftover).max(limits.leftovers), 'id').meta({
  description: 'Former members whose leftover records in the store were cleaned up.',
});

export const decommissioned = asSet(z.array(memberId).max(limits.decommissioned)).meta({
  description: 'Entries of spec.decommission that have been applied. If such an ID rejoins, it is not removed again.',
});
