import { z } from 'zod';

import { limits } from './limits.ts';
import { message } from './status-values.ts';
import { risks, stepNames } from './step-fields.ts';

/** Not an enum, so that an older version reads the values of a newer one. */
const word = z
  .string()
  .max(64)
  .regex(/^[A-Z][A-Za-z]*$/);

const words = z.object({
  text: message.meta({ description: 'The words.' }),
  source: z.string().max(300).optional().meta({
    description: 'Who said them, if they are a quotation of a store, a kubelet or an admission controller.',
  }),
  isDetail: z.boolean().optional().meta({ description: 'If true, they repeat what status.members shows.' }),
});

const step = z
  .object(stepNames)
  .partial()
  .extend({
    kind: word.meta({
      description: 'What to do, such as DescribePod. The plugin builds the command from this and the names.',
    }),
    risk: z.enum(risks).meta({ description: 'What the step can cost.' }),
    condition: message.optional().meta({ description: 'What to check first.' }),
    lead: message.meta({ description: 'The words before the command.' }),
    tail: message.optional().meta({ description: 'The words after the command.' }),
    isSequel: z.boolean().optional().meta({ description: 'If true, it completes the step before it.' }),
  });

const finding = z.object({
  source: word.meta({
    description:
      'What it is about, which decides its rank: QuorumLost, StoreAlarm, QuorumUnknown, Serving, Membership, Stalled, ' +
      'Pod, Member, DisruptionGuard or Remark.',
  }),
  cause: word.meta({ description: 'The reason of its condition, member or pod, or a more specific cause.' }),
  subjects: z.array(z.string().max(limits.memberId)).max(limits.members).optional().meta({
    description: 'The pods, members or StatefulSets that it is about.',
  }),
  state: z.array(words).max(limits.findingParts).meta({ description: 'What is the case, in order.' }),
  steps: z.array(step).max(limits.findingParts).optional().meta({ description: 'What you can do, the safest first.' }),
  noStep: message.optional().meta({ description: 'Why no step can be given, although it needs you.' }),
});

export type StoredFinding = z.output<typeof finding>;

export const findings = z.array(finding).max(limits.findings).meta({
  description:
    'What needs attention, the most important first, as data for the plugin and the status page. Absent for a healthy store.',
});
