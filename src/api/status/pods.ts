import { z } from 'zod';

import { limits } from '../limits.ts';
import { asMap } from '../schema/lists.ts';
import { count, message } from '../schema/observed.ts';

const statefulSet = z.object({
  name: z.string().min(1).max(253).meta({ description: 'Name of the StatefulSet.' }),
  uid: z
    .string()
    .max(64)
    .optional()
    .meta({
      description:
        'UID of the accepted StatefulSet. One that is recreated under the same name must be accepted again before ' +
        'its members can be removed.',
    }),
  confirmedMemberId: z.string().max(253).optional().meta({
    description: 'The memberId template that a pod of this StatefulSet has confirmed by reporting a matching ID.',
  }),
  replicas: count.meta({ description: 'Desired replicas of the StatefulSet.' }),
  start: count.optional().meta({
    description: 'First ordinal (spec.ordinals.start of the StatefulSet). Absent if 0.',
  }),
  voters: count.meta({ description: 'Number of voters in this StatefulSet, including dead ones.' }),
  liveVoters: count.meta({ description: 'Number of live voters in this StatefulSet.' }),
  minSafeReplicas: count.meta({
    description:
      'The lowest replica count that this StatefulSet alone can be scaled to now, in one step, without risking ' +
      'quorum. If it equals replicas, no scale-down is safe.',
  }),
  scaleDownWarning: message.optional().meta({
    description:
      'Present if a pod could not join again after its member is removed, or its pod template does not show it.',
  }),
});

export const statefulSets = asMap(z.array(statefulSet).max(limits.sets), 'name').meta({
  description: 'State of each StatefulSet in spec.members.',
});

const absentee = z.object({
  pod: z.string().min(1).max(253).meta({ description: 'Name of the pod.' }),
  why: z.string().max(64).meta({ description: 'Machine-readable reason why the pod is not a member.' }),
  message: message.meta({ description: 'Human-readable explanation.' }),
});

export const absentees = asMap(z.array(absentee).max(limits.absentees), 'pod').meta({
  description: 'Running pods that are not members of the store.',
});
