import { z } from 'zod';

import { intern } from './recent-cache.ts';
import { message, reason, time } from './status-values.ts';
import { asMap } from './validation.ts';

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

const condition = z.object({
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

export type ConditionType = (typeof conditionTypes)[number];

export type Condition = z.output<typeof condition>;

/** A condition as a reconcile computes it. `setCondition` adds the transition time. */
export type ConditionState = Omit<Condition, 'lastTransitionTime'>;

/** These are listed only while True, because kstatus treats the mere presence of two of them as a problem. */
const onlyWhenTrue: ReadonlySet<ConditionType> = new Set(['SizeContested', 'Reconciling', 'Stalled', 'Suspended']);

/**
 * Returns `previous` with `next` set, in the order of `conditionTypes`. `lastTransitionTime` becomes `now` (RFC 3339,
 * wall time) only if the status changes. Reason, message and observedGeneration always come from `next`.
 */
export function setCondition(previous: readonly Condition[], next: ConditionState, now: string): Condition[] {
  const updated: Condition[] = [];
  for (const type of conditionTypes) {
    const before = previous.find((known) => known.type === type);
    const after = type === next.type ? withTransitionTime(before, next, now) : before;
    if (after) updated.push(after);
  }
  return updated;
}

/** Adds the transition time as `setCondition` describes. Undefined if the condition is not listed. */
export function withTransitionTime(
  before: Condition | undefined,
  next: ConditionState,
  now: string,
): Condition | undefined {
  if (onlyWhenTrue.has(next.type) && next.status !== 'True') return undefined;
  return { ...next, lastTransitionTime: before?.status === next.status ? before.lastTransitionTime : now };
}
