import { z } from 'zod';

import { limits } from '../limits.ts';
import { count } from '../schema/observed.ts';

export const disruptionGuard = z
  .object({
    podDisruptionBudget: z.string().min(1).max(300).meta({ description: 'Name of the PodDisruptionBudget.' }),
    minAvailable: count.meta({ description: 'Number of live voters that must remain after a disruption.' }),
    evictionsAllowed: count.meta({ description: 'Number of live voters that can be evicted now.' }),
    heldPods: z.array(z.string().min(1).max(253)).max(limits.members).optional().meta({
      description: 'Pods that the StatefulSet controller may not delete. The operator evicts them during a rollout.',
    }),
  })
  .meta({ description: 'State of spec.disruptionGuard. Only present while the operator maintains a budget.' });
