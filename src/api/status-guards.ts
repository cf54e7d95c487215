import { z } from 'zod';

import { bypassKey } from './disruption-guard.ts';
import { limits } from './limits.ts';
import { count, message } from './status-values.ts';

const objectName = z.string().min(1).max(limits.objectName);

const releasedPod = z.object({
  name: objectName.meta({ description: 'Name of the pod.' }),
  uid: z.string().max(64).meta({ description: 'UID of the pod. Its replacement is held again.' }),
  whileStopped: z.boolean().optional().meta({
    description: 'If true, the pod may be deleted only while it is not Ready and one of its containers is not running.',
  }),
});

const rollout = z.object({
  statefulSet: objectName.meta({ description: 'Name of the StatefulSet.' }),
  revision: objectName.meta({ description: 'The revision that is being rolled out.' }),
  bypassRisk: message.optional().meta({
    description:
      'The data loss or lasting outage that Kubernetes may cause if the guard no longer holds this rollout. ' +
      'kubectl raft guard bypass then requires confirmation.',
  }),
  quorumRisk: message.optional().meta({
    description:
      'A warning that Kubernetes would next stop a pod that quorum needs, if the guard no longer held this ' +
      'rollout. Absent if bypassRisk is set.',
  }),
});

const bypass = z.object({
  statefulSet: objectName.meta({ description: 'Name of the StatefulSet.' }),
  request: message.meta({
    description: 'Value of the annotation, or its digest if it is too long or has control characters.',
  }),
  revision: objectName.optional().meta({
    description: 'The revision that the StatefulSet controller rolls out unguarded. Absent once the bypass has ended.',
  }),
});

export const disruptionGuard = z
  .object({
    podDisruptionBudget: z.string().min(1).max(300).meta({ description: 'Name of the PodDisruptionBudget.' }),
    minAvailable: count.meta({
      description:
        'Number of pods that the PodDisruptionBudget keeps available, or 0 if there is none. If that is every pod ' +
        'that it selects, its own spec.minAvailable is one higher, so that pods that are not Ready cannot be ' +
        'evicted either.',
    }),
    evictionsAllowed: count.meta({ description: 'Number of evictions that the stored budget allows.' }),
    heldPods: z.array(z.string().min(1).max(253)).max(limits.members).optional().meta({
      description: 'Pods that the StatefulSet controller may not delete. The operator evicts them during a rollout.',
    }),
    releasedPods: z
      .array(releasedPod)
      .max(limits.members)
      .optional()
      .meta({
        description:
          'Exceptions to heldPods, which the StatefulSet controller may delete: stopped pods while there is no ' +
          'quorum, and outdated pods during a bypass.',
      }),
    rollouts: z.array(rollout).max(limits.sets).optional().meta({
      description: 'The guarded rolling updates that have outdated pods.',
    }),
    bypasses: z
      .array(bypass)
      .max(2 * limits.sets)
      .optional()
      .meta({
        description: `The ${bypassKey} annotations of the StatefulSets and their pod templates.`,
      }),
  })
  .meta({ description: 'State of spec.disruptionGuard. Only present while the guard protects pods.' });

const objectNames = z.array(objectName);

export const deletionGuard = z
  .object({
    persistentVolumeClaims: objectNames.max(limits.pvcs).meta({
      description: 'The PVCs of all members, live or not. They are protected if spec.deletionGuard.volumes is true.',
    }),
    pods: objectNames.max(limits.members).meta({
      description:
        'The pods of live voters, or of all voters while no leader is verified. They are protected if ' +
        'spec.deletionGuard.pods is true.',
    }),
  })
  .meta({ description: 'The objects that spec.deletionGuard applies to. Only present while it is enabled.' });
