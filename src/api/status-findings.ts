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
  text: message.meta({ description: 'A passage of the finding’s message.' }),
  source: z
    .string()
    .max(300)
    .optional()
    .meta({
      description:
        'Present if the passage is a quotation: who wrote it, such as a pod of the store, a kubelet or an ' +
        'admission controller.',
    }),
  isDetail: z.boolean().optional().meta({
    description: 'True if the passage repeats what status.members shows, so that a display of both can omit it.',
  }),
});

const step = z
  .object(stepNames)
  .partial()
  .extend({
    kind: word.meta({
      description:
        'The kind of step, such as DescribePod. The plugin builds the command from the kind and the names in this ' +
        'step.',
    }),
    risk: z.enum(risks).meta({
      description: 'The worst effect of the step. Reads changes nothing, and Changes risks neither quorum nor data.',
    }),
    condition: message.optional().meta({ description: 'A condition that you must check before you take the step.' }),
    lead: message.meta({ description: 'The text that introduces the command, or that describes a step without one.' }),
    tail: message.optional().meta({ description: 'The text that follows the command, such as a warning.' }),
    isSequel: z
      .boolean()
      .optional()
      .meta({ description: 'True if this step is the second part of the previous one, and not an alternative to it.' }),
  });

const finding = z.object({
  source: word.meta({
    description:
      'The area of the finding, which decides its rank. From the most important: QuorumLost, StoreAlarm, ' +
      'QuorumUnknown, Serving, Membership, Stalled, Pod, Member, DisruptionGuard, Remark.',
  }),
  cause: word.meta({
    description:
      'Machine-readable cause: a reason from docs/reference/reasons.md, or a more specific one that kubectl ' +
      'raft explain describes.',
  }),
  subjects: z.array(z.string().max(limits.memberId)).max(limits.members).optional().meta({
    description: 'The pods, members or StatefulSets that the finding is about.',
  }),
  state: z
    .array(words)
    .max(limits.findingParts)
    .meta({ description: 'The description of the problem, as passages to be read in order.' }),
  steps: z.array(step).max(limits.findingParts).optional().meta({ description: 'What you can do, the safest first.' }),
  noStep: message
    .optional()
    .meta({ description: 'Present if the problem needs you but has no step: why none can be given.' }),
});

export type StoredFinding = z.output<typeof finding>;

export const findings = z.array(finding).max(limits.findings).meta({
  description:
    'What needs attention, the most important first, as data for the plugin and the status page. Absent for a healthy store.',
});
