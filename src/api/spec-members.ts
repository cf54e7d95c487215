import { z } from 'zod';

import { limits } from './limits.ts';
import { asMap, asSet, durationField, matches, statefulSetName, withRules } from './validation.ts';

const template = /^([-A-Za-z0-9._:@]|\{(pod|statefulSet|ordinal|namespace)\})+$/;

const memberIdTemplate = withRules(
  z.string().max(253).regex(template),
  matches(
    template,
    "may only contain letters, digits, '-._:@' and the placeholders {pod}, {statefulSet}, {ordinal} and {namespace}",
  ),
  {
    cel: "self.contains('{pod}') || self.contains('{ordinal}')",
    message: 'must contain {pod} or {ordinal}, so that every pod gets a unique ID',
    holds: (text) => text.includes('{pod}') || text.includes('{ordinal}'),
  },
);

const target = z.object({
  statefulSet: statefulSetName.meta({
    description: 'Name of a StatefulSet in the namespace of the RaftCluster. Must be unique in this list.',
  }),
  memberId: memberIdTemplate.default('{pod}').meta({
    description:
      'Template that maps a pod to the name or ID of its member (docs/stores/README.md). A member that is named after ' +
      'something else, such as its node, is matched by its peer address instead. Placeholders: {pod} ' +
      '(arc-writer-0), {statefulSet} (arc-writer), {ordinal} (0) and {namespace}. Example: "{pod}.{namespace}". ' +
      'No member is removed until a running pod has confirmed the template.',
  }),
  protectedOrdinals: asSet(z.array(z.int32().min(0)).max(64))
    .optional()
    .meta({
      description:
        'Ordinals whose members are never removed. Defaults to [0] for the first StatefulSet, because the first ' +
        'pod of a store usually bootstraps a new cluster if it restarts with an empty volume, and to none for ' +
        'the others. Set [] to protect none.',
    }),
});

export const members = withRules(asMap(z.array(target).min(1).max(limits.sets), 'statefulSet'), {
  cel:
    "self.all(a, a.memberId.contains('{pod}') || a.memberId.contains('{statefulSet}') || " +
    'self.filter(b, b.memberId == a.memberId).size() == 1)',
  message:
    'two StatefulSets would have the same member IDs: add {pod} or {statefulSet} to memberId, or use different ' +
    'templates',
  holds: (targets) =>
    targets.every(
      (a) => /\{(pod|statefulSet)\}/.test(a.memberId) || targets.filter((b) => b.memberId === a.memberId).length === 1,
    ),
}).meta({
  description:
    'The StatefulSets (1 to 16) whose pods are members. Members outside these StatefulSets are reported, and ' +
    'only removed through spec.decommission. Order matters: ordinal 0 of the first StatefulSet is protected by ' +
    'default (see protectedOrdinals).',
});

export const removal = z
  .object({
    mode: z
      .enum(['Automatic', 'Observe'])
      .default('Automatic')
      .meta({
        description:
          'Automatic removes dead members. Observe reports in the status what would be removed, and never ' +
          'removes anything.',
      }),
    delay: durationField(
      'How long a member must be without its pod and silent, while the store has a leader, before it can be removed. ' +
        'An outage pauses the delay. Scaling back up during the delay leaves the store unchanged.',
      '60s',
      { from: '10s', to: '1h' },
    ),
    minVoters: z.int32().min(1).max(15).default(1).meta({
      description: 'Minimum number of voters. The operator never removes a voter if fewer would remain.',
    }),
    maxPerHour: z
      .int32()
      .min(1)
      .max(limits.removals)
      .default(8)
      .meta({
        description:
          'Circuit breaker: the maximum number of removal requests in any hour. Removals of non-voters never delay ' +
          'the removal of a voter.',
      }),
    lostDisks: z
      .enum(['Keep', 'Remove'])
      .optional()
      .meta({
        description:
          'etcd only. What to do with the old member of a desired pod that has lost its volume. Keep (default) ' +
          'leaves the member and reports what to do in the status. Remove removes it so that the pod can rejoin, ' +
          'after verifying that the PersistentVolumes it last ran on no longer exist. Remove requires additional ' +
          'RBAC permissions (docs/guides/replace-member.md).',
      }),
    acceptDataLoss: asSet(z.array(z.string().min(1).max(limits.departure)).max(limits.members))
      .optional()
      .meta({
        description:
          'Weaviate and NATS only. Allows the removal of members that are blocked with DataAtRisk, which permanently destroys ' +
          'the data that only they hold. Each entry is a value of status.members[].departure and applies to that one ' +
          'departure (docs/stores/weaviate.md, docs/stores/nats.md).',
      }),
  })
  .prefault({})
  .meta({ description: 'When dead members are removed.' });
