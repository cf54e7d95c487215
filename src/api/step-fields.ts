import { z } from 'zod';

import { limits } from './limits.ts';

/** No name can pass for a flag. */
export const objectName = z
  .string()
  .max(limits.objectName)
  .regex(/^[a-z0-9][-a-z0-9.]*$/);

const objectNames = z.array(objectName).max(limits.members);

/** What a step in a status can name. The namespace and the RaftCluster are always those of the status. */
export const stepNames = {
  statefulSet: objectName.meta({ description: 'Name of the StatefulSet.' }),
  pods: objectNames.min(1).meta({ description: 'Names of the pods.' }),
  pvcs: objectNames.min(1).meta({ description: 'Names of the PVCs.' }),
  overrides: objectNames.meta({
    description:
      'The pods and PVCs of this step that the deletion guard protects. The command overrides the guard for them.',
  }),
  member: z
    .string()
    .max(limits.memberId)
    .regex(/^[^-\s]\S*$/)
    .meta({ description: 'ID or name of the member.' }),
  replicas: z.int32().min(0).meta({ description: 'The replicas to scale to.' }),
  values: z
    .array(z.string().max(limits.departure))
    .max(limits.members)
    .meta({ description: 'Other values that the step needs, such as an address.' }),
} as const;

/** What a step can cost, from least to most. */
export const risks = ['Reads', 'Changes', 'MayLoseQuorum', 'MayLoseData'] as const;
