import { z } from 'zod';

import { count, memberId, time } from '../schema/observed.ts';

export const scaling = z
  .object({
    statefulSet: z.string().min(1).max(253).meta({ description: 'Name of the StatefulSet.' }),
    uid: z.string().max(64).meta({ description: 'UID of the StatefulSet.' }),
    wanted: count.meta({ description: 'The value of spec.replicas that this step moves towards.' }),
    from: count.optional().meta({
      description: 'Replicas before the last step. Absent until the operator has scaled the StatefulSet.',
    }),
    replicas: count.meta({ description: 'The replicas that the operator set, or initially observed.' }),
    startedAt: time.meta({ description: 'When the step started.' }),
    finishedAt: time.optional().meta({ description: 'When the StatefulSet was first observed with these replicas.' }),
    stopsAt: count.optional().meta({
      description:
        'The replicas at which a scale-down will stop short of spec.replicas. The Scaled condition says why.',
    }),
    removedMembers: z
      .object({
        revision: z
          .string()
          .max(253)
          .meta({
            description:
              'The controller-revision-hash of the pod on which this was observed. The result applies only to that ' +
              'revision.',
          }),
        comeBack: z
          .boolean()
          .meta({ description: 'True if a removed member was added again when its pod started. False has no effect.' }),
      })
      .optional()
      .meta({ description: 'What happened after a member was removed while its pod was still running.' }),
    admission: z
      .object({
        pod: z.string().min(1).max(253).meta({ description: 'Name of the new pod.' }),
        member: memberId.optional().meta({ description: 'ID of the learner, once it is being promoted.' }),
        startedAt: time.meta({ description: 'When the request was made.' }),
      })
      .optional()
      .meta({ description: 'The learner addition or promotion in progress for a new pod.' }),
    released: z
      .object({
        manager: z
          .string()
          .max(128)
          .meta({ description: 'Name of the field manager in the managedFields of the StatefulSet.' }),
        replicas: count.meta({ description: 'The replicas that the field manager set.' }),
        at: time.meta({ description: 'The last known time at which the field manager updated the StatefulSet.' }),
      })
      .optional()
      .meta({
        description:
          'The tool that scaled the StatefulSet ahead of the operator, and is expected to set its replicas again ' +
          'on its next release.',
      }),
  })
  .meta({
    description:
      'The last step towards spec.replicas. If the replicas of the StatefulSet match neither this step nor ' +
      'spec.replicas, another client set them and the operator leaves them unchanged.',
  });
