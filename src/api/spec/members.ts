import { z } from 'zod';

import { limits } from '../limits.ts';
import { asMap, asSet } from '../schema/lists.ts';
import { statefulSetName } from '../schema/names.ts';
import { matches, withRules } from '../schema/rule.ts';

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
      'Template that maps a pod to the name or ID of its member (docs/stores). A member that is named after something ' +
      'else, such as its node, is matched by its peer address instead. Placeholders: {pod} ' +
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
