import { z } from 'zod';

import { admin } from './spec/admin.ts';
import { members } from './spec/members.ts';
import { limits } from './limits.ts';
import { asSet } from './schema/lists.ts';
import { memberId } from './schema/names.ts';
import { removal } from './spec/removal.ts';
import { replicas, scaling } from './spec/size.ts';
import { scaleDownGuard } from './spec/scale-down-guard.ts';
import { withRules } from './schema/rule.ts';

const store = z
  .object({
    type: withRules(z.enum(['Arc', 'Etcd', 'Rqlite', 'OpenBao', 'Weaviate']), {
      cel: 'self == oldSelf',
      message: 'cannot be changed: delete the RaftCluster and create it anew, which touches no voter',
    }).meta({
      description: 'The kind of store, which decides how its admin API is spoken to. It cannot be changed later.',
    }),
  })
  .meta({ description: 'The Raft-based system that runs in the pods.' });

/** What a person asks for. The CRD, the types and docs/reference/api.md come from this schema. */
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
          'Members that a person declares gone for good, by id or by name, for what Kubernetes cannot judge: one whose ' +
          'StatefulSet was deleted or renamed, a voter that belongs to no StatefulSet, a protected ordinal. Each is ' +
          'removed once, after the settling delay, and never while its pod exists or is wanted. To have it removed ' +
          'again, take its entry out and put it back.',
      }),
    scaleDownGuard,
    suspend: z
      .boolean()
      .default(false)
      .meta({
        description:
          'true: nothing is sent to the store and, once no removal is in flight, nothing is asked either. Use it ' +
          'while you change the cluster by hand.',
      }),
  }),
  {
    cel: "!(self.store.type in ['Arc', 'OpenBao']) || !has(self.admin.passwordSecretRef)",
    message: 'has no effect with Arc and OpenBao, which have tokens: use tokenSecretRef',
    holds: ({ store: { type }, admin: { passwordSecretRef } }) =>
      (type !== 'Arc' && type !== 'OpenBao') || passwordSecretRef === undefined,
    field: 'admin.passwordSecretRef',
  },
  {
    cel: "!(self.store.type in ['Rqlite', 'Weaviate']) || !has(self.admin.tokenSecretRef)",
    message: 'has no effect with Rqlite and Weaviate, which have users: use passwordSecretRef',
    holds: ({ store: { type }, admin: { tokenSecretRef } }) =>
      (type !== 'Rqlite' && type !== 'Weaviate') || tokenSecretRef === undefined,
    field: 'admin.tokenSecretRef',
  },
  {
    cel: '!has(self.replicas) || has(self.scaling) && has(self.scaling.statefulSet) || size(self.members) == 1',
    message: 'is the size of one StatefulSet: name it in spec.scaling.statefulSet, since spec.members has several',
    holds: ({ replicas: size, scaling: about, members: sets }) =>
      size === undefined || about?.statefulSet !== undefined || sets.length === 1,
    field: 'replicas',
  },
  {
    cel: '!has(self.scaling) || !has(self.scaling.statefulSet) || self.members.exists(m, m.statefulSet == self.scaling.statefulSet)',
    message: 'must be a StatefulSet of spec.members',
    holds: ({ scaling: about, members: sets }) =>
      about?.statefulSet === undefined || sets.some(({ statefulSet }) => statefulSet === about.statefulSet),
    field: 'scaling.statefulSet',
  },
  {
    cel: "!has(self.scaling) || !has(self.scaling.addMembers) || !self.scaling.addMembers || self.store.type == 'Etcd'",
    message: 'has no effect but with Etcd: members of other stores come by themselves',
    holds: ({ store: { type }, scaling: about }) => about?.addMembers !== true || type === 'Etcd',
    field: 'scaling.addMembers',
  },
  {
    cel: "self.store.type == 'Etcd' || !has(self.removal.lostDisks)",
    message: 'has an effect with Etcd only: members of other stores come back on an empty disk by themselves',
    holds: ({ store: { type }, removal: { lostDisks } }) => type === 'Etcd' || lostDisks === undefined,
    field: 'removal.lostDisks',
  },
).meta({ description: 'Which pods form the Raft cluster, how to reach them, and when dead members are removed.' });

export type RaftClusterSpec = z.output<typeof raftClusterSpec>;

/**
 * The ordinals of the set at `index` of the spec that are never removed. A set that does not say gets [0] if it is the
 * first, else none: the first pod of the first set bootstraps a second cluster if it comes back empty and is no member.
 */
export function protectedOrdinals(spec: RaftClusterSpec, index: number): readonly number[] {
  return spec.members[index]?.protectedOrdinals ?? (index === 0 ? [0] : []);
}
