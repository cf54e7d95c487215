import { z } from 'zod';

import { limits } from '../limits.ts';
import { count } from '../schema/observed.ts';

export const disruptionGuard = z
  .object({
    podDisruptionBudget: z.string().min(1).max(300).meta({ description: 'Name of the PodDisruptionBudget.' }),
    minAvailable: count.meta({
      description: 'The minAvailable of the stored PodDisruptionBudget, or 0 if there is none.',
    }),
    evictionsAllowed: count.meta({ description: 'Number of evictions that the stored budget allows.' }),
    heldPods: z.array(z.string().min(1).max(253)).max(limits.members).optional().meta({
      description: 'Pods that the StatefulSet controller may not delete. The operator evicts them during a rollout.',
    }),
  })
  .meta({ description: 'State of spec.disruptionGuard. Only present while the guard protects pods.' });
