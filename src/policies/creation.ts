import { allowsHibernation, hasReplicas } from './facts.ts';
import { deletesPvcs } from './retention.ts';
import type { Variable } from './cel.ts';

const start: Variable = { name: 'start', expression: 'int(object.spec.?ordinals.?start.orValue(0))' };
const summary: Variable = { name: 'summary', expression: "'created without ' + variables.dropped.join(', ')" };

/**
 * A StatefulSet that is deleted and recreated smaller drops voters without any update. The status still lists them, but
 * has no `minSafeReplicas` while the StatefulSet is missing, so every dropped voter counts.
 */
export const creation: readonly Variable[] = [
  start,
  { name: 'dropped', expression: droppedPods("m.suffrage == 'Voter'") },
  { name: 'isSafe', expression: 'variables.dropped.size() == 0' },
  summary,
  {
    name: 'message',
    expression: [
      "'Creating StatefulSet ' + object.metadata.name + ' with replicas: ' + string(object.spec.replicas) +",
      "' risks the quorum of RaftCluster ' + params.metadata.name + ': it leaves out the voters ' +",
      "variables.dropped.join(', ') + '. Change the StatefulSet to include those pods, then scale it down in steps.'",
    ].join('\n'),
  },
];

/**
 * The members that a new StatefulSet leaves out although its predecessor had their pods. Those that were scaled away before
 * do not count, so recreating a StatefulSet as it was always passes.
 */
export const shrinkage: readonly Variable[] = [
  start,
  {
    name: 'previous',
    expression: [
      'params.?status.?statefulSets.orValue([]).filter(row, row.name == object.metadata.name).map(row, has(row.lastOrdinals) ?',
      "  {'start': int(row.lastOrdinals.start), 'replicas': int(row.lastOrdinals.replicas)} :",
      "  {'start': int(row.?start.orValue(0)), 'replicas': int(row.replicas)})",
    ].join('\n'),
  },
  {
    name: 'dropped',
    expression: droppedPods(
      `(m.suffrage == 'Voter' || ${hasReplicas}) &&\n` +
        '    variables.previous.exists(p, m.ordinal >= p.start && m.ordinal < p.start + p.replicas)',
    ),
  },
  {
    name: 'message',
    expression: [
      "'Creating StatefulSet ' + object.metadata.name + ' with replicas: ' + string(object.spec.replicas) +",
      "' risks the quorum and data of RaftCluster ' + params.metadata.name + ': it leaves out the members ' +",
      `variables.dropped.join(', ') + (${deletesPvcs('object', 'whenScaled')} ?`,
      "  ', and whenScaled: Delete deletes the PVCs of those that still run' : '') +",
      "'. Create it with replicas: ' + string(variables.previous[0].replicas) +",
      "(variables.previous[0].start == variables.start ? '' : ' and ordinals.start: ' + string(variables.previous[0].start)) + '.'",
    ].join('\n'),
  },
];

/** What `Enforce` refuses. */
export const smallerRecreation: readonly Variable[] = [
  ...shrinkage,
  summary,
  {
    name: 'isSafe',
    expression: [
      'variables.dropped.size() == 0 ||',
      `object.spec.replicas == 0 && !(${deletesPvcs('object', 'whenScaled')}) &&`,
      `  ${allowsHibernation}`,
    ].join('\n'),
  },
];

/** CEL: the pods outside the new range whose member `m` meets `condition`. */
function droppedPods(condition: string): string {
  return [
    '!has(params.status) || !has(params.status.members) ? [] :',
    '  params.status.members.filter(m, has(m.statefulSet) && m.statefulSet == object.metadata.name && has(m.ordinal) &&',
    '    (m.ordinal < variables.start || m.ordinal >= variables.start + object.spec.replicas) &&',
    `    ${condition})`,
    "  .map(m, object.metadata.name + '-' + string(m.ordinal))",
  ].join('\n');
}
