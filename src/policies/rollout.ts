import type { Variable } from './cel.ts';

/**
 * Whether a scale-down leaves room for the rollout that the same request starts. `minSafeReplicas` only counts rollouts
 * that have begun, and charts that list the peers in the pod template start one with every scale-down.
 */
export const rollout: readonly Variable[] = [
  {
    name: 'maxUnavailable',
    expression: 'string(object.spec.updateStrategy.?rollingUpdate.?maxUnavailable.orValue(1))',
  },
  // The pods that the rollout may stop at once, as `downAtOnce` of the operator counts them. A new strategy can release a
  // template change that was held back.
  {
    name: 'restarted',
    expression: [
      'variables.isScale ||',
      '  object.spec.template == oldObject.spec.template && object.spec.updateStrategy == oldObject.spec.updateStrategy ||',
      "  object.spec.updateStrategy.type == 'OnDelete' ? 0 :",
      "object.spec.updateStrategy.type != 'RollingUpdate' ? variables.after :",
      '  [[0, variables.after - int(object.spec.updateStrategy.?rollingUpdate.?partition.orValue(0))].max(),',
      "   [1, variables.maxUnavailable.endsWith('%') ?",
      "     int(variables.maxUnavailable.replace('%', '')) * variables.after / 100 : int(variables.maxUnavailable)].max()].min()",
    ].join('\n'),
  },
  {
    name: 'voters',
    expression: [
      "!has(params.status.members) ? [] : params.status.members.filter(m, m.suffrage == 'Voter' &&",
      '  has(m.statefulSet) && m.statefulSet == oldObject.metadata.name && has(m.ordinal))',
    ].join('\n'),
  },
  {
    name: 'dropped',
    expression: [
      'variables.voters.filter(m,',
      '  m.ordinal < variables.startAfter || m.ordinal >= variables.startAfter + variables.after)',
    ].join('\n'),
  },
  // The cluster can lose the live voters above minSafeReplicas. Ordinals without one lower that value, but add no
  // margin. A request that drops no voter is a plain rollout, which the guard never refuses.
  {
    name: 'rolloutFits',
    expression: [
      'variables.top + variables.bottom == 0 || variables.restarted == 0 || variables.floor == 0 ||',
      "variables.unknown == '' && variables.voters.size() == variables.rows[0].voters &&",
      '  (variables.dropped.size() == 0 || variables.dropped.filter(m, m.live).size() + variables.restarted <=',
      '   variables.voters.filter(m, m.live && m.ordinal >= variables.startBefore + variables.floor).size())',
    ].join('\n'),
  },
];
