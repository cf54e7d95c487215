import { z } from 'zod';

import { waitKinds } from './deadlines.ts';
import { limits } from './limits.ts';
import { count, memberId, message, time } from './status-values.ts';

const wait = z.object({
  // Not an enum, so that an older reader accepts a new value.
  kind: z
    .string()
    .min(1)
    .max(64)
    .meta({ description: `One of ${Object.keys(waitKinds).join(', ')}.` }),
  member: memberId.optional().meta({
    description: 'ID of the member, if the work concerns one. For a replacement or a join, the name of its pod.',
  }),
  since: time.meta({ description: 'When the work was first observed.' }),
  deadline: time.meta({ description: 'When the work becomes overdue. Progress moves this time.' }),
  goal: message.optional().meta({
    description:
      'Identifies the requested change, such as the revision of a rollout. If it changes, the deadline starts ' +
      'again.',
  }),
  remaining: count.optional().meta({
    description:
      'The lowest number of streams to move, or of pods to scale or replace, that has been observed. A further ' +
      'drop counts as progress.',
  }),
  heldSince: time.optional().meta({
    description:
      'Since when an outage, or a setting such as Observe mode, has held the work. After a hold of five minutes ' +
      'or more, the deadline starts again.',
  }),
});

export const waits = z
  .array(wait)
  .max(limits.waits)
  .meta({ description: 'Unfinished work and its deadlines (docs/reference/deadlines.md). No removal depends on it.' });

export type Wait = z.output<typeof wait>;
