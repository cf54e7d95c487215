import { z } from 'zod';

import { limits } from './limits.ts';
import { admin } from './spec-admin.ts';
import { deletionGuard, disruptionGuard, scaleDownGuard } from './spec-guards.ts';
import { members, removal } from './spec-members.ts';
import { storesWith, storeTypes } from './stores.ts';
import type { StoreType } from './stores.ts';
import { asSet, memberId, statefulSetName, withRules } from './validation.ts';

/** As the scale subresource writes it. */
const replicas = z
  .int32()
  .min(1)
  .optional()
  .meta({
    description:
      'Desired number of pods in the StatefulSet. The operator scales one pod at a time, and only when the step ' +
      'cannot break quorum. kubectl scale raft/NAME and autoscalers set this field. If unset, the operator does ' +
      'not scale the StatefulSet. Requires additional RBAC permissions (docs/guides/scaling.md).',
  });

const scaling = z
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

const store = z
  .object({
    type: withRules(z.enum(storeTypes), {
      cel: 'self == oldSelf',
      message: 'is immutable: delete and recreate the RaftCluster, which does not affect any member',
    }).meta({
      description: 'Store type, which selects the admin API that the operator uses. Immutable.',
    }),
  })
  .meta({ description: 'The Raft-based system that runs in the pods.' });

const tokenOnly = storesWith(({ auth }) => !auth.password);
const passwordOnly = storesWith(({ auth }) => !auth.token);
const withLogin = storesWith(({ auth }) => auth.kubernetes === true);
const withRestApi = storesWith(({ adminOptions }) => adminOptions === 'restApi');
const withNats = storesWith(({ adminOptions }) => adminOptions === 'nats');
const removingWithPassword = storesWith(({ auth }) => auth.readsAnonymously === true && !auth.token);
const withLearners = storesWith(({ capabilities }) => capabilities.addsLearners);
const volumeBound = storesWith(({ capabilities }) => capabilities.idBoundToVolume);

function typeIn(types: readonly StoreType[]): string {
  return `self.store.type in [${types.map((type) => `'${type}'`).join(', ')}]`;
}

/** The desired state. The CRD, the types and docs/reference/api.md are generated from this schema. */
export const raftClusterSpec = withRules(
  z.object({
    store,
    members,
    admin,
    removal,
    replicas,
    scaling,
    decommission: asSet(z.array(memberId(limits.memberId)).max(limits.decommissioned))
      .default([])
      .meta({
        description:
          'IDs or names of members that you declare permanently gone. Use it where the operator cannot tell from ' +
          'Kubernetes: a deleted or renamed StatefulSet, a voter outside every StatefulSet, or a protected ' +
          'ordinal. Each member is removed once, after spec.removal.delay, and never while its pod exists or is ' +
          'desired. To remove the same ID again, delete the entry and add it back.',
      }),
    scaleDownGuard,
    disruptionGuard,
    deletionGuard,
    suspend: z
      .boolean()
      .default(false)
      .meta({
        description:
          'If true, the operator makes no changes to the store, and stops polling it once no removal is in ' +
          'flight. Use it while you change the cluster manually.',
      }),
  }),
  {
    cel: `!(${typeIn(tokenOnly)}) || !has(self.admin.passwordSecretRef)`,
    message: `is not supported for ${tokenOnly.join(', ')}, which authenticate with tokens: use tokenSecretRef`,
    holds: ({ store: { type }, admin: { passwordSecretRef } }) =>
      !tokenOnly.includes(type) || passwordSecretRef === undefined,
    field: 'admin.passwordSecretRef',
  },
  {
    cel: `!(${typeIn(passwordOnly)}) || !has(self.admin.tokenSecretRef)`,
    message: `is not supported for ${passwordOnly.join(', ')}, which authenticate with passwords: use passwordSecretRef`,
    holds: ({ store: { type }, admin: { tokenSecretRef } }) =>
      !passwordOnly.includes(type) || tokenSecretRef === undefined,
    field: 'admin.tokenSecretRef',
  },
  {
    cel: `${typeIn(withLogin)} || !has(self.admin.kubernetesAuth)`,
    message: `is only supported for ${withLogin.join(' and ')}`,
    holds: ({ store: { type }, admin: { kubernetesAuth } }) => withLogin.includes(type) || kubernetesAuth === undefined,
    field: 'admin.kubernetesAuth',
  },
  {
    cel: `${typeIn(withRestApi)} || !has(self.admin.restApi)`,
    message: `is only supported for ${withRestApi.join(' and ')}`,
    holds: ({ store: { type }, admin: { restApi } }) => withRestApi.includes(type) || restApi === undefined,
    field: 'admin.restApi',
  },
  {
    cel: `${typeIn(withNats)} || !has(self.admin.nats)`,
    message: `is only supported for ${withNats.join(' and ')}`,
    holds: ({ store: { type }, admin: { nats } }) => withNats.includes(type) || nats === undefined,
    field: 'admin.nats',
  },
  {
    cel: `!(${typeIn(removingWithPassword)}) || self.removal.mode != 'Automatic' || has(self.admin.passwordSecretRef)`,
    message:
      `is required for ${removingWithPassword.join(' and ')} in Automatic mode, because only a user of the system account can ` +
      'remove servers: add that user, or set spec.removal.mode to Observe',
    holds: ({ store: { type }, removal: { mode }, admin: { passwordSecretRef } }) =>
      !removingWithPassword.includes(type) || mode !== 'Automatic' || passwordSecretRef !== undefined,
    field: 'admin.passwordSecretRef',
  },
  {
    cel: '!has(self.replicas) || has(self.scaling) && has(self.scaling.statefulSet) || size(self.members) == 1',
    message: 'requires spec.scaling.statefulSet when spec.members lists more than one StatefulSet',
    holds: ({ replicas: size, scaling: options, members: sets }) =>
      size === undefined || options?.statefulSet !== undefined || sets.length === 1,
    field: 'replicas',
  },
  {
    cel: '!has(self.scaling) || !has(self.scaling.statefulSet) || self.members.exists(m, m.statefulSet == self.scaling.statefulSet)',
    message: 'must be a StatefulSet listed in spec.members',
    holds: ({ scaling: options, members: sets }) =>
      options?.statefulSet === undefined || sets.some(({ statefulSet }) => statefulSet === options.statefulSet),
    field: 'scaling.statefulSet',
  },
  {
    cel: `!has(self.scaling) || !has(self.scaling.addMembers) || !self.scaling.addMembers || ${typeIn(withLearners)}`,
    message: `is only supported for ${withLearners.join(' and ')}: members of other stores join automatically`,
    holds: ({ store: { type }, scaling: options }) => options?.addMembers !== true || withLearners.includes(type),
    field: 'scaling.addMembers',
  },
  {
    cel: `${typeIn(volumeBound)} || !has(self.removal.lostDisks)`,
    message: `is only supported for ${volumeBound.join(' and ')}: with other stores, use kubectl raft replace`,
    holds: ({ store: { type }, removal: { lostDisks } }) => volumeBound.includes(type) || lostDisks === undefined,
    field: 'removal.lostDisks',
  },
).meta({
  description: 'The pods that form the Raft cluster, how to connect to them, and when to remove dead members.',
});

export type RaftClusterSpec = z.output<typeof raftClusterSpec>;

/**
 * The ordinals of `spec.members[index]` that are never removed. The default is [0] for the first StatefulSet and none
 * for the others, because that pod bootstraps a second cluster if it restarts with an empty volume and is not a member.
 */
export function protectedOrdinals(spec: RaftClusterSpec, index: number): readonly number[] {
  return spec.members[index]?.protectedOrdinals ?? (index === 0 ? [0] : []);
}
