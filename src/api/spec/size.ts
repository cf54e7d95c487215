import { z } from 'zod';

import { statefulSetName } from '../schema/names.ts';

/** As the scale subresource writes it. */
export const replicas = z
  .int32()
  .min(1)
  .optional()
  .meta({
    description:
      'Desired number of pods in the StatefulSet. The operator scales one pod at a time, and only when the step ' +
      'cannot break quorum. kubectl scale raft/NAME and autoscalers set this field. If unset, the operator does ' +
      'not scale the StatefulSet. Requires additional RBAC permissions (docs/guides/scaling.md).',
  });

export const scaling = z
  .object({
    statefulSet: statefulSetName.optional().meta({
      description: 'The StatefulSet that spec.replicas applies to. Required if spec.members lists more than one.',
    }),
    removedMembersStayOut: z
      .boolean()
      .optional()
      .meta({
        description:
          'etcd only. Whether a pod stays out of the cluster when it restarts after its member was removed. Set ' +
          'false if its startup script adds the member again. Scaling from two voters to one requires true.',
      }),
    addMembers: z
      .boolean()
      .optional()
      .meta({
        description:
          'etcd only. If true, the operator adds each new pod as a learner before it starts, and promotes it to ' +
          'voter once it runs. Use it if the startup script does not add members (docs/guides/scaling.md).',
      }),
  })
  .optional()
  .meta({ description: 'Options for scaling through spec.replicas.' });
