import { z } from 'zod';

import { optionalDurationField, withRules } from './validation.ts';

export const scaleDownGuard = z
  .enum(['Off', 'Warn', 'Enforce'])
  .default('Off')
  .meta({
    description:
      'How to handle a request that scales a StatefulSet in spec.members below its minSafeReplicas. Off allows ' +
      'it. Warn allows it with a warning and an audit annotation. Enforce denies it, and also denies recreating ' +
      'the StatefulSet without the pods of its voters. Warn and Enforce warn ' +
      'about deleting a StatefulSet whose voters are needed for quorum. Requires the guard to be installed and ' +
      'the namespace label raftcluster.dev/scale-down-guard=enabled (docs/guides/scale-down-guard.md).',
  });

export const guardPollInterval = '10s';

export const disruptionGuard = withRules(
  z.object({
    evictions: z
      .boolean()
      .default(false)
      .meta({
        description:
          'If true, the operator maintains a PodDisruptionBudget that counts live voters. An eviction that would ' +
          'break quorum is refused, and a node drain waits.',
      }),
    rollouts: z
      .boolean()
      .default(false)
      .meta({
        description:
          'If true, a rolling update stops a voter only when the budget allows it and the previous pod is a live ' +
          'member again. The operator transfers leadership where the store can, and evicts the pod, also in ' +
          'Observe mode. Requires evictions.',
      }),
    spareVoters: z
      .int32()
      .min(0)
      .max(31)
      .default(0)
      .meta({ description: 'Number of live voters above quorum that must remain after a disruption.' }),
    pollInterval: optionalDurationField(
      'How often the operator polls every member while the guard is enabled, unless spec.admin.pollInterval is ' +
        'shorter. A voter that hangs but stays Ready counts as live until the next poll.',
      guardPollInterval,
      { from: '10s', to: '1h' },
    ),
  }),
  {
    cel: '!self.rollouts || self.evictions',
    message: 'requires evictions: true, because rollouts and evictions share one budget',
    holds: ({ rollouts, evictions }) => !rollouts || evictions,
    field: 'rollouts',
  },
)
  .optional()
  .meta({
    description:
      'Protects quorum from node drains and rolling updates. Off by default. Requires additional RBAC permissions ' +
      '(docs/guides/disruption-guard.md).',
  });

export const deletionGuard = z
  .object({
    volumes: z
      .boolean()
      .default(false)
      .meta({
        description:
          'If true, the API server refuses to delete the PVC of a member, and this namespace. The annotation ' +
          'raftcluster.dev/allow-deletion=true on the PVC or the namespace overrides that. It also refuses a deletion ' +
          'or an unsafe scale-down of a StatefulSet whose persistentVolumeClaimRetentionPolicy would delete those PVCs.',
      }),
    pods: z
      .boolean()
      .default(false)
      .meta({
        description:
          'If true, the API server refuses to delete the pod of a live voter. Evictions and the requests of ' +
          'Kubernetes itself are not affected. The same annotation on the pod overrides that.',
      }),
    raftCluster: z
      .boolean()
      .optional()
      .meta({
        description:
          'If true, the API server refuses to delete this RaftCluster until the field is false or removed. It also ' +
          'protects the namespace, as volumes does. Without it, a tool that deletes the RaftCluster first disables every guard.',
      }),
  })
  .optional()
  .meta({
    description:
      'Protects data and quorum from direct deletions. Off by default. Requires the admission policies of the ' +
      'guard (docs/guides/deletion-guard.md).',
  });
