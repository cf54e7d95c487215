import { z } from 'zod';

import { limits } from './limits.ts';
import { intern } from './recent-cache.ts';
import { count, memberId, message, reason, time } from './status-values.ts';
import { asMap } from './validation.ts';

export const verdicts = ['Keep', 'Waiting', 'Blocked', 'Removing', 'Unmanaged'] as const;

export type SelfReport = 'Sealed' | 'Removed' | 'Leaderless' | 'NotClustered';

/** Not an enum, so that an older reader accepts a new value. */
const selfReport = z
  .string()
  .min(1)
  .max(64)
  .overwrite(intern)
  .optional()
  .meta({
    description:
      'What the pod reports in place of its Raft state: Sealed, Removed, Leaderless or NotClustered. Absent if it ' +
      'reports its state, or does not respond.',
  });

const hash = z.string().min(1).max(64);

const silence = z.object({
  seconds: count.meta({ description: 'Seconds of silence that count toward the delay, rounded down to tens.' }),
  absence: hash.meta({
    description:
      'Hash that identifies why the member is absent, and its StatefulSets. The next operator leader continues ' +
      'the delay only if it computes the same hash.',
  }),
  generations: z
    .array(count)
    .max(limits.sets + 1)
    .meta({
      description:
        'Generations of those StatefulSets, and of the RaftCluster if the member is decommissioned. If the next ' +
        'operator leader finds that one was skipped, it starts the delay again.',
    }),
  reporterUid: z
    .string()
    .min(1)
    .max(64)
    .meta({ description: 'UID of the store’s leader pod that reported the member as silent.' }),
  lastHeard: hash.meta({
    description:
      'Hash of the last heartbeat or byte count that this leader had from the member. If the same pod reports ' +
      'another, the delay starts again.',
  }),
});

export type StoredSilence = z.infer<typeof silence>;

const member = z.object({
  id: memberId.meta({ description: 'Member ID in the Raft configuration.' }),
  name: z.string().min(1).max(limits.memberId).optional().meta({
    description: 'Member name in the store, if it differs from the ID. Usually the pod name.',
  }),
  suffrage: z.enum(['Voter', 'Nonvoter', 'Staging']).meta({ description: 'Whether the member votes.' }),
  statefulSet: z
    .string()
    .max(253)
    .overwrite(intern)
    .optional()
    .meta({ description: 'The StatefulSet that the member maps to, if any.' }),
  ordinal: count.optional().meta({ description: 'Ordinal of the pod that the member maps to, if any.' }),
  node: z.string().min(1).max(253).overwrite(intern).optional().meta({
    description: 'The node of that pod. Absent while there is no pod, or it is not scheduled.',
  }),
  zone: z.string().min(1).max(63).overwrite(intern).optional().meta({
    description:
      'The topology.kubernetes.io/zone label of that pod, which Kubernetes 1.35 and later copy from its node.',
  }),
  live: z.boolean().meta({
    description: 'Whether the member is live, as defined for status.liveVoters. Also reported for non-voters.',
  }),
  dead: z
    .boolean()
    .optional()
    .meta({
      description:
        'True once the pod has been scaled away and the member has been silent for spec.removal.delay. For ' +
        'display only: the safety checks do not read it.',
    }),
  outlivedPod: z
    .boolean()
    .optional()
    .meta({
      description:
        'True if the member was still running spec.removal.delay after its pod was deleted. It may run in another ' +
        'cluster, so only spec.decommission removes it. Cleared when a pod of this cluster responds as the member.',
    }),
  version: z.string().min(1).max(64).overwrite(intern).optional().meta({
    description: 'Store version that the member reports. Absent while it does not respond.',
  }),
  selfReport,
  replicaProblem: z.string().min(1).max(64).overwrite(intern).optional().meta({
    description:
      'NATS only. What is wrong with streams on this live member: StorageFull, StreamOffline, or after 30 s NotCurrent or MessagesMissing.',
  }),
  verdict: z.enum(verdicts).meta({
    description:
      'Keep: the member stays. Waiting: it will be removed unless something changes. Blocked: a safety check ' +
      'prevents its removal or its state is unknown, and you may need to act. Removing: its removal is next or ' +
      'in flight. Unmanaged: it does not belong to a StatefulSet in spec.members.',
  }),
  reason: reason.meta({ description: 'Machine-readable reason, explained in docs/reference/reasons.md.' }),
  since: time.meta({ description: 'When verdict, reason or live last changed.' }),
  removableAt: time.optional().meta({
    description:
      'When the current wait ends, if the member only waits for the removal delay, a retry backoff or the hourly ' +
      'limit.',
  }),
  silence: silence.optional().meta({
    description: 'Progress of spec.removal.delay, from which the next operator leader continues.',
  }),
  departure: z
    .string()
    .max(limits.departure)
    .optional()
    .meta({
      description:
        'NATS and Weaviate only. Identifies the current absence of the member’s pod, for spec.removal.acceptDataLoss. It changes ' +
        'when the pod returns, the StatefulSet’s spec changes or the RaftCluster is recreated.',
    }),
  message: message.meta({ description: 'Human-readable state, cause and suggested action.' }),
});

export const members = asMap(z.array(member).max(limits.members), 'id').meta({
  description: 'All members of the Raft configuration by ID, each with the verdict of the operator.',
});

const statefulSet = z.object({
  name: z.string().min(1).max(253).meta({ description: 'Name of the StatefulSet.' }),
  uid: z
    .string()
    .max(64)
    .optional()
    .meta({
      description:
        'UID of the StatefulSet. If it is recreated under the same name, the operator removes none of its members ' +
        'until all its pods are live members, and then records the new UID.',
    }),
  confirmedMemberId: z.string().max(253).optional().meta({
    description: 'The memberId template that a pod of this StatefulSet has confirmed by reporting a matching ID.',
  }),
  replicas: count.meta({ description: 'Desired replicas of the StatefulSet.' }),
  start: count.optional().meta({
    description: 'First ordinal (spec.ordinals.start of the StatefulSet). Absent if 0.',
  }),
  lastOrdinals: z
    .object({
      start: count.meta({ description: 'Its first ordinal.' }),
      replicas: count.meta({ description: 'Its desired replicas.' }),
    })
    .optional()
    .meta({ description: 'Present while the StatefulSet is missing: the pods that it had before it was deleted.' }),
  scaleDownDeletesPVCs: z.boolean().optional().meta({
    description: 'True if the StatefulSet has persistentVolumeClaimRetentionPolicy.whenScaled: Delete.',
  }),
  voters: count.meta({ description: 'Number of voters in this StatefulSet, including dead ones.' }),
  liveVoters: count.meta({ description: 'Number of live voters in this StatefulSet.' }),
  minSafeReplicas: count.meta({
    description:
      'The lowest replica count that this StatefulSet alone can be scaled to now, in one step, without risking ' +
      'quorum or stopping a pod that holds replicas of streams. Shards count too while a guard checks scale-downs. ' +
      'If it equals replicas, no scale-down is safe.',
  }),
  minSafeCause: message.optional().meta({
    description:
      'Present if data, and not quorum, determines minSafeReplicas. Names the highest pod that holds, or may ' +
      'hold, shards or replicas of streams.',
  }),
  scaleDownWarning: message.optional().meta({
    description:
      'A warning that a scale-down may be hard to undo: a pod could not join again after its member is removed, ' +
      'or the pod template does not show whether it could.',
  }),
});

export const statefulSets = asMap(z.array(statefulSet).max(limits.sets), 'name').meta({
  description: 'State of each StatefulSet in spec.members.',
});

const absentee = z.object({
  pod: z.string().min(1).max(253).meta({ description: 'Name of the pod.' }),
  why: z
    .string()
    .max(64)
    .meta({
      description:
        'Machine-readable reason why the pod is not a member, such as Joining or OldData ' +
        '(docs/runbooks/member-missing.md).',
    }),
  selfReport,
  message: message.meta({ description: 'Human-readable explanation.' }),
});

export const absentees = asMap(z.array(absentee).max(limits.absentees), 'pod').meta({
  description: 'Running pods that are not members of the store.',
});

const volume = z.object({
  name: z.string().min(1).max(253).meta({ description: 'Name of the PersistentVolume.' }),
  uid: z
    .string()
    .min(1)
    .max(64)
    .meta({ description: 'UID of the PersistentVolume, which distinguishes it from a recreated one.' }),
  storage: z.string().min(1).max(limits.text).meta({
    description: 'Backing storage, as given in the volume spec. Two PersistentVolumes can refer to the same storage.',
  }),
});

const disk = z.object({
  member: memberId.meta({ description: 'ID of the member.' }),
  podUid: z.string().min(1).max(64).meta({ description: 'UID of the pod in which the member was last seen live.' }),
  volumes: asMap(z.array(volume).min(1).max(limits.volumes), 'name').meta({
    description: 'PersistentVolumes of that pod. The disk counts as lost only when none of them exists.',
  }),
});

export const disks = asMap(z.array(disk).max(limits.members), 'member').meta({
  description: 'The volumes on which each member was last seen live. Only present if spec.removal.lostDisks is Remove.',
});

export const dataCheck = z
  .object({
    voters: z.array(memberId).max(limits.members).meta({
      description: 'IDs of the voters whose data has yet to be compared.',
    }),
    required: z
      .array(memberId)
      .max(limits.members)
      .optional()
      .meta({
        description:
          'IDs of the voters that must be compared even while they are down, because they may hold data that the ' +
          'others lack.',
      }),
    omitted: z
      .object({
        names: z.array(memberId).max(limits.members).meta({
          description:
            'Names of the voters that it lacks. To confirm an intended recovery, list them in spec.decommission.',
        }),
        otherHistory: z.boolean().optional().meta({
          description:
            'True if the Raft terms of that pod show that its log does not continue that of the previous leader.',
        }),
      })
      .optional()
      .meta({
        description:
          'Present if a pod leads a cluster of one voter that lacks the last known voters, as after a restart on an ' +
          'empty volume. Kept until a leader is verified.',
      }),
  })
  .meta({
    description:
      'Present after a sign that members may hold different data, such as lost quorum. Only etcd voters are compared, until their hashes match.',
  });
