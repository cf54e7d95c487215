import { z } from 'zod';

import { certificates } from './certificates.ts';
import { limits } from './limits.ts';
import { copyCheck } from './status-copies.ts';
import { findings } from './status-findings.ts';
import { deletionGuard, disruptionGuard } from './status-guards.ts';
import { absentees, dataCheck, disks, members, statefulSets } from './status-members.ts';
import { decommissioned, leftovers, pendingRemovals, removal, removals } from './status-removals.ts';
import { count, counter, memberId, message, time } from './status-values.ts';
import { waits } from './status-waits.ts';
import { conditions } from './conditions.ts';

const scaling = z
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

export { verdicts } from './status-members.ts';

/**
 * The observed state. `removal`, `removals`, `pendingRemovals`, `statefulSets`, `leftovers` and `decommissioned` also
 * persist state that the next reconcile relies on (see `decode.ts`).
 */
export const raftClusterStatus = z
  .object({
    observedGeneration: z.int().optional().meta({
      description: 'The metadata.generation that this status reflects, or -1 before the first reconcile.',
    }),
    lastHandledReconcileAt: message.optional().meta({
      description:
        'The last value of the raftcluster.dev/requestedAt annotation that the operator handled, or its digest if it ' +
        'is too long or has control characters.',
    }),
    leader: memberId.optional().meta({
      description: 'Name or ID of the verified leader. Absent while no leader is verified.',
    }),
    term: counter.optional().meta({
      description: 'Raft term of the current leader, or of the last one if there is none. A decimal string.',
    }),
    leaderPodUid: z.string().min(1).max(64).optional().meta({
      description:
        'UID of the leader pod in that term. A different leader in the same term belongs to a different cluster.',
    }),
    voters: count.optional().meta({ description: 'Number of voters in the Raft configuration, including dead ones.' }),
    liveVoters: count.optional().meta({
      description:
        'Number of voters that respond and are the leader or follow it. If the cluster is verified to have no ' +
        'leader, the number that respond. Absent if neither is known. A Ready pod is not necessarily a live ' +
        'voter.',
    }),
    quorum: count.optional().meta({
      description: 'Number of voters required for quorum: floor(voters / 2) + 1.',
    }),
    faultTolerance: z.int32().optional().meta({
      description: 'liveVoters minus quorum: how many more voters can fail without losing quorum.',
    }),
    nodeFaultTolerance: count.optional().meta({
      description:
        'How many nodes can fail without losing quorum, in the worst case. Absent without a verified leader, or if ' +
        'the node of a live voter is unknown.',
    }),
    zoneFaultTolerance: count.optional().meta({ description: 'The same as nodeFaultTolerance, for zones.' }),
    members: members.optional(),
    statefulSets: statefulSets.optional(),
    absentees: absentees.optional(),
    removalAccessError: message.optional().meta({
      description:
        'NATS in Automatic mode only. Why the operator cannot verify, on the client port, that it may remove members.',
    }),
    certificates: certificates.optional(),
    replicas: count.optional().meta({
      description:
        'Number of pods in the StatefulSet that spec.replicas applies to. Only present if spec.replicas is set.',
    }),
    selector: z.string().max(limits.selector).optional().meta({
      description: 'Label selector for those pods, in string form, for autoscalers.',
    }),
    scaling: scaling.optional(),
    disruptionGuard: disruptionGuard.optional(),
    deletionGuard: deletionGuard.optional(),
    disks: disks.optional(),
    dataCheck: dataCheck.optional(),
    copyCheck: copyCheck.optional(),
    coldStart: z
      .boolean()
      .optional()
      .meta({
        description:
          'True while a store that is new or was scaled to 0 is starting. Pods that do not run yet then do not ' +
          'count as an outage. False if the start does count as one, because it is overdue or the store was already ' +
          'down when it was scaled to 0.',
      }),
    waits: waits.optional(),
    leftovers: leftovers.optional(),
    decommissioned: decommissioned.optional(),
    removal: removal.optional(),
    removals: removals.optional(),
    pendingRemovals: pendingRemovals.optional(),
    findings: findings.optional(),
    conditions: conditions.optional(),
  })
  .meta({
    description: 'Observed state of the cluster, and planned and completed actions. Written only by the operator.',
  });

/** The CRD's default status. Without it, kstatus would report a new object as reconciled. */
export const unwrittenStatus = { observedGeneration: -1 } as const;

export type RaftClusterStatus = z.output<typeof raftClusterStatus>;
