import type { Variable } from './variable.ts';

/**
 * A StatefulSet that is deleted and recreated smaller drops voters without any update. The status still lists them, but
 * has no `minSafeReplicas` while the StatefulSet is missing, so every dropped voter counts.
 */
export const creation: readonly Variable[] = [
  { name: 'start', expression: 'int(object.spec.?ordinals.?start.orValue(0))' },
  {
    name: 'dropped',
    expression: [
      '!has(params.status) || !has(params.status.members) ? [] :',
      "  params.status.members.filter(m, m.suffrage == 'Voter' &&",
      '    has(m.statefulSet) && m.statefulSet == object.metadata.name && has(m.ordinal) &&',
      '    (m.ordinal < variables.start || m.ordinal >= variables.start + object.spec.replicas))',
      "  .map(m, object.metadata.name + '-' + string(m.ordinal))",
    ].join('\n'),
  },
  { name: 'isSafe', expression: 'variables.dropped.size() == 0' },
  { name: 'summary', expression: "'created without ' + variables.dropped.join(', ')" },
  {
    name: 'message',
    expression: [
      "'Creating StatefulSet ' + object.metadata.name + ' with replicas: ' + string(object.spec.replicas) +",
      "' risks the quorum of RaftCluster ' + params.metadata.name + ': it leaves out the voters ' +",
      "variables.dropped.join(', ') + '. Change the StatefulSet to include those pods, then scale it down in steps.'",
    ].join('\n'),
  },
];
