import { z } from 'zod';

import { statefulSetName } from '../schema/names.ts';

/** As the scale subresource writes it. */
export const replicas = z
  .int32()
  .min(1)
  .optional()
  .meta({
    description:
      'How many pods the StatefulSet is to have. The operator takes it there one pod at a time, and never by a step that ' +
      'could cost the quorum; kubectl scale raft/NAME and autoscalers write it. Absent: the size is left to others. It needs ' +
      'a permission of its own (docs/guides/scaling.md).',
  });

export const scaling = z
  .object({
    statefulSet: statefulSetName.optional().meta({
      description:
        'Which of the StatefulSets of the spec has the size that spec.replicas gives; needed where there are several.',
    }),
    removedMembersStayOut: z
      .boolean()
      .optional()
      .meta({
        description:
          'etcd: whether a pod whose member was removed stays out, however often it starts. false: its start script adds it ' +
          'again. Absent: the operator finds out while three or more voters are left. Of two voters one can go only where it ' +
          'is so.',
      }),
    addMembers: z
      .boolean()
      .optional()
      .meta({
        description:
          'etcd: true: the operator gives each new pod its place among the members, without a vote before it starts, and its ' +
          'vote once it runs. For start scripts that add nobody (docs/guides/scaling.md).',
      }),
  })
  .optional()
  .meta({ description: 'What spec.replicas is about.' });
