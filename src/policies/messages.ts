import { isStoreWith } from './facts.ts';
import { deletesPvcs, retentionAdvice } from './retention.ts';
import { suggestion } from './suggestion.ts';
import type { Variable } from './cel.ts';

const replicas = 'string(variables.after)';
const scalePlanned = suggestion('ScaleRaftCluster', { replicas });
const scaleDirectly = suggestion('ScaleStatefulSet', { statefulSet: 'oldObject.metadata.name', replicas });

/** What was requested, and why it is a risk. */
const request: readonly Variable[] = [
  {
    name: 'change',
    expression: [
      'variables.startBefore == variables.startAfter ?',
      "  'from ' + string(variables.before) + ' to ' + string(variables.after) :",
      "  'from ' + string(variables.before) + ' (ordinals from ' + string(variables.startBefore) + ') to ' +",
      "  string(variables.after) + ' (ordinals from ' + string(variables.startAfter) + ')'",
    ].join('\n'),
  },
  { name: 'summary', expression: "variables.change + ', floor ' + string(variables.floor)" },
  // Empty if quorum is the cause.
  {
    name: 'dataCause',
    expression: [
      "variables.unknown != '' || variables.isSafeSize ? '' :",
      "variables.bottom > 0 && variables.hasReplicas ? 'Raising ordinals.start stops pods that may hold data.' :",
      'variables.startAfter >= variables.startBefore && has(variables.rows[0].minSafeCause) ?',
      "  string(variables.rows[0].minSafeCause) : ''",
    ].join('\n'),
  },
  {
    name: 'cause',
    expression: [
      "variables.unknown != '' ? 'the safe replica count is unknown because ' + variables.unknown :",
      'variables.bottom > 0 ?',
      "  'ordinals.start can only be raised while every pod is a live voter, no protected ordinal is dropped and at ' +",
      "  'least minSafeReplicas pods remain' :",
      'variables.startAfter < variables.startBefore ?',
      "  'lowering ordinals.start drops the highest ordinals unless replicas grows by the same number' :",
      "variables.floor < variables.before ? 'too few live voters would remain' :",
      "has(params.status.voters) && params.status.voters == 2 ? 'a cluster of two voters needs both' :",
      "'the cluster cannot lose a voter now'",
    ].join('\n'),
  },
];

/** The replica counts that lead to the requested one. */
const steps: readonly Variable[] = [
  { name: 'minVoters', expression: '[2, has(params.spec.removal) ? int(params.spec.removal.minVoters) : 1].max()' },
  // Voters of the whole cluster once the first step is done and its dead voters are removed.
  {
    name: 'left',
    expression: [
      '!variables.isWhole || !has(params.status.liveVoters) ? 0 :',
      '  int(params.status.liveVoters) - variables.before + variables.floor',
    ].join('\n'),
  },
  {
    name: 'lowest',
    expression: '[variables.after, variables.floor - [0, variables.left - variables.minVoters].max()].max()',
  },
  // A step leaves n/2 + 1 of n live voters, so each one halves n - 2. This is a forecast: the next minSafeReplicas
  // decides.
  {
    name: 'steps',
    expression: [
      'variables.startBefore != variables.startAfter || variables.floor == variables.before || variables.left < 2 ? [] :',
      '  [variables.before, variables.floor] +',
      '  [2, 4, 8, 16, 32].map(p, variables.floor - variables.left + 2 + (variables.left - 2) / p)',
      '    .filter(r, r < variables.floor && r > variables.lowest) +',
      '  (variables.lowest < variables.floor ? [variables.lowest] : [])',
    ].join('\n'),
  },
];

/** For a scale-down: the request, the cause, and what to do instead. */
export const scalingMessage: readonly Variable[] = [
  ...request,
  ...steps,
  // `spec.replicas` is the size of one StatefulSet.
  {
    name: 'isPlannable',
    expression: [
      'params.spec.members.size() == 1 || has(params.spec.scaling) && has(params.spec.scaling.statefulSet) &&',
      '  params.spec.scaling.statefulSet == oldObject.metadata.name',
    ].join('\n'),
  },
  {
    name: 'stepAdvice',
    expression: [
      'variables.steps.size() < 3 ?',
      "  (variables.floor < variables.before ? '' :",
      `   ' For details, run ${suggestion('DescribeRaftCluster', {})}.') :`,
      "  ' Scale in steps (' + variables.steps.map(r, string(r)).join(', ') +",
      "  (variables.lowest > variables.after ? ' and no lower' : '') +",
      "  '), and wait after each until the dead voters are removed.' +",
      '  (variables.isPlannable && variables.after > 0 ?',
      `   ' With planned scaling enabled, ${scalePlanned} does this for you.' : '')`,
    ].join('\n'),
  },
  {
    name: 'splitAdvice',
    expression: [
      "variables.startBefore != variables.startAfter ? 'Change only ordinals.start and the replicas first.' :",
      `  'Change only the replicas first, with ${scaleDirectly}.'`,
    ].join('\n'),
  },
  {
    name: 'storageAdvice',
    expression: [
      `variables.deletesPvcs ? ${retentionAdvice} :`,
      "variables.after > 0 ? '' : ' To hibernate the cluster, first run ' +",
      `  '${suggestion('Hibernate', {})}' +`,
      "  ', which stops removals and allows 0 replicas. Data that is not on a PVC is lost.' +",
      "   (params.spec.members.size() == 1 ? '' :",
      "  ' If another of its StatefulSets is at 0 already, do so before spec.removal.delay expires.')",
    ].join('\n'),
  },
  {
    name: 'evacuationAdvice',
    expression: [
      `!(${isStoreWith('replicas')}) ||`,
      "!variables.isPlannable || variables.after == 0 || variables.bottom > 0 ? '' :",
      `  ' With planned scaling enabled, ${scalePlanned} moves the data before each pod stops.'`,
    ].join('\n'),
  },
  {
    name: 'message',
    expression: [
      "variables.dataCause != '' ?",
      "  'Scaling StatefulSet ' + oldObject.metadata.name + ' ' + variables.change + ' risks the data of RaftCluster ' +",
      "  params.metadata.name + '. ' + variables.dataCause + ' The lowest safe replica count is now ' +",
      "  string(variables.floor) + '.' + variables.evacuationAdvice + variables.storageAdvice :",
      "'Scaling StatefulSet ' + oldObject.metadata.name + ' ' + variables.change + ' risks the quorum of RaftCluster ' +",
      "params.metadata.name + ': ' + (!variables.fitsBesideOthers ?",
      "  'the cluster cannot spare it together with the StatefulSets after it in spec.members, which one command could ' +",
      "  'scale to 0 at once. To stop only this one, move it to the end of spec.members.' + variables.storageAdvice :",
      '  variables.isSafeSize ?',
      "  'the same update starts a rollout, which stops ' + string(variables.restarted) + ' of the remaining pods at a ' +",
      "  'time. ' + variables.splitAdvice + ' Repeat this update after the dead voters are removed.' :",
      "  variables.cause + '. The lowest safe replica count is now ' + string(variables.floor) +",
      "  (variables.restarted > 0 ? ', without the rollout that this update starts.' : '.') +",
      '  variables.stepAdvice + variables.storageAdvice)',
    ].join('\n'),
  },
];

/** For a request to delete the StatefulSet. */
export const deletionMessage: readonly Variable[] = [
  ...request,
  {
    name: 'message',
    expression: [
      "has(request.options.propagationPolicy) && request.options.propagationPolicy == 'Orphan' ?",
      "  'Deleting StatefulSet ' + oldObject.metadata.name + ' leaves its pods running. Recreating it with fewer than ' +",
      "  string(variables.floor) + ' replicas risks the quorum of RaftCluster ' + params.metadata.name +",
      "  '. Recreate it with replicas: ' + string(variables.before) + '.' :",
      "  'Deleting StatefulSet ' + oldObject.metadata.name + ' stops all its pods (' + string(variables.before) +",
      "  ') and risks the quorum of RaftCluster ' + params.metadata.name + ': ' + variables.cause +",
      "  '. The lowest safe replica count is now ' + string(variables.floor) +",
      `  (${deletesPvcs('oldObject', 'whenDeleted')} ?`,
      "   '. The PVCs are deleted with the pods.' : '. Recreate the StatefulSet to bring the pods back.')",
    ].join('\n'),
  },
];
