import { z } from 'zod';

import { conditions } from './status/conditions.ts';
import { limits } from './limits.ts';
import { members } from './status/members.ts';
import { decommissioned, leftovers, pendingRemovals, removal, removals } from './status/removals.ts';
import { dataCheck } from './status/data-check.ts';
import { disks } from './status/disks.ts';
import { disruptionGuard } from './status/disruption-guard.ts';
import { absentees, statefulSets } from './status/pods.ts';
import { scaling } from './status/size.ts';
import { count, counter, memberId, message } from './schema/observed.ts';

export { verdicts } from './status/members.ts';

/**
 * What the operator found and did. `removal`, `removals`, `statefulSets`, `leftovers` and `decommissioned` are also its
 * memory (`decode.ts`): the next pass relies on them.
 */
export const raftClusterStatus = z
  .object({
    observedGeneration: z.int().optional().meta({
      description: 'The metadata.generation that this status reflects, or -1 before the first reconcile.',
    }),
    lastHandledReconcileAt: message.optional().meta({
      description: 'The last value of the raftcluster.dev/requestedAt annotation that the operator handled.',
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
    members: members.optional(),
    statefulSets: statefulSets.optional(),
    absentees: absentees.optional(),
    replicas: count.optional().meta({
      description:
        'Number of pods in the StatefulSet that spec.replicas applies to. Only present if spec.replicas is set.',
    }),
    selector: z.string().max(limits.selector).optional().meta({
      description: 'Label selector for those pods, in string form, for autoscalers.',
    }),
    scaling: scaling.optional(),
    disruptionGuard: disruptionGuard.optional(),
    disks: disks.optional(),
    dataCheck: dataCheck.optional(),
    leftovers: leftovers.optional(),
    decommissioned: decommissioned.optional(),
    removal: removal.optional(),
    removals: removals.optional(),
    pendingRemovals: pendingRemovals.optional(),
    conditions: conditions.optional(),
  })
  .meta({
    description: 'Observed state of the cluster, and planned and completed actions. Written only by the operator.',
  });

/** What the CRD says while nobody has written a status: without it kstatus takes a new object for done. */
export const unwrittenStatus = { observedGeneration: -1 } as const;

export type RaftClusterStatus = z.output<typeof raftClusterStatus>;
