import { z } from 'zod';

import { asMap } from '../schema/lists.ts';
import { message, reason, time } from '../schema/observed.ts';
import { intern } from '../shared-text.ts';

/** In the order in which a status lists them. */
export const conditionTypes = [
  'Ready',
  'QuorumHealthy',
  'MembersInSync',
  'ScaleDownSafe',
  'RemovalBlocked',
  'Scaled',
  'SizeContested',
  'DisruptionGuarded',
  'Reconciling',
  'Stalled',
  'Suspended',
] as const;

export const condition = z.object({
  type: z
    .string()
    .min(1)
    .max(64)
    .regex(/^[A-Z][A-Za-z]*$/)
    .overwrite(intern)
    .pipe(z.enum(conditionTypes))
    .meta({
      description:
        'Ready (the summary), QuorumHealthy, MembersInSync, ScaleDownSafe or RemovalBlocked. Scaled is present ' +
        'only if spec.replicas is set, and DisruptionGuarded only if spec.disruptionGuard is enabled. ' +
        'SizeContested, Reconciling, Stalled and Suspended are present only while True.',
    }),
  status: z
    .enum(['True', 'False', 'Unknown'])
    .meta({ description: 'True, False, or Unknown if the operator cannot verify either.' }),
  observedGeneration: z.int().min(0).meta({ description: 'The metadata.generation that this condition reflects.' }),
  lastTransitionTime: time.meta({ description: 'When the status of the condition last changed.' }),
  reason: reason.meta({ description: 'Machine-readable reason, explained in docs/reference/reasons.md.' }),
  message: message.meta({ description: 'Human-readable state, cause and suggested action.' }),
});

export const conditions = asMap(z.array(condition).max(16), 'type').meta({
  description: 'Standard Kubernetes conditions, for kubectl wait and GitOps tools.',
});
