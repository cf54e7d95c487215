import { hibernationAnnotation } from '../api/annotations.ts';
import { storesWith } from '../api/stores.ts';
import type { Store } from '../api/stores.ts';
import { deletesPvcs } from './retention.ts';
import { rollout } from './rollout.ts';
import { listOf } from './cel.ts';
import type { Variable } from './cel.ts';

/** CEL: whether the pods hold data that a quorum does not have. */
export const hasReplicas = isStoreWith('replicas', 'shards');

/**
 * CEL: a suspended operator removes no member, so the same voters return with their pods. Suspension alone is not consent to
 * an outage: it is also used for maintenance.
 */
export const allowsHibernation = [
  'params.spec.?suspend.orValue(false) &&',
  `  params.metadata.?annotations[?'${hibernationAnnotation}'].orValue('').lowerAscii() == 'true'`,
].join('\n');

/**
 * The requested size, and what the RaftCluster in `params` knows about the StatefulSet. In a Scale, missing `replicas`
 * means zero (the field is omitted), and there are no `ordinals` to change. In a StatefulSet it means one.
 */
const sizes: readonly Variable[] = [
  { name: 'isScale', expression: "request.kind.kind == 'Scale'" },
  { name: 'before', expression: replicasOf('oldObject') },
  { name: 'after', expression: replicasOf('object') },
  { name: 'startBefore', expression: startOf('oldObject') },
  { name: 'startAfter', expression: startOf('object') },
  // How many pods the request drops from each end of the ordinal range.
  { name: 'bottom', expression: '[variables.before, [0, variables.startAfter - variables.startBefore].max()].min()' },
  {
    name: 'top',
    expression: [
      '[variables.before,',
      ' [0, variables.startBefore + variables.before - variables.startAfter - variables.after].max()].min()',
    ].join('\n'),
  },
  {
    name: 'rows',
    expression: [
      '!has(params.status) || !has(params.status.statefulSets) ? [] :',
      '  params.status.statefulSets.filter(row, row.name == oldObject.metadata.name)',
    ].join('\n'),
  },
  { name: 'unknown', expression: unknown() },
  // The status may predate the last scale-down. minSafeReplicas is an absolute count, so cap it at the current size.
  {
    name: 'floor',
    expression: [
      "variables.unknown != '' ? variables.before :",
      '  [variables.before, int(variables.rows[0].minSafeReplicas)].min()',
    ].join('\n'),
  },
  // Every ordinal in the range is a live voter, so only the number of dropped pods matters.
  {
    name: 'isWhole',
    expression: [
      "variables.unknown == '' &&",
      'variables.rows[0].replicas == variables.before &&',
      'variables.rows[0].voters == variables.before &&',
      'variables.rows[0].liveVoters == variables.before',
    ].join('\n'),
  },
  // Any pod below minSafeReplicas may hold replicas, so the pods are not interchangeable.
  { name: 'hasReplicas', expression: hasReplicas },
  { name: 'protected', expression: protectedOrdinals() },
  // A Scale has no ordinals, so the policy cannot tell whether the status reflects the latest start. After the start
  // was lowered, the request would drop other pods than minSafeReplicas describes. The start may therefore be lowered
  // only together with more replicas.
  //
  // minSafeReplicas describes the upper end of the range. It applies to the lower end only if every pod may be dropped,
  // or if the pods are interchangeable.
  {
    name: 'isSafeSize',
    expression: [
      'variables.bottom == 0 ?',
      '  variables.top == 0 ||',
      '  variables.before - variables.top >= variables.floor &&',
      '  (variables.startAfter >= variables.startBefore || variables.floor == 0) :',
      "  variables.unknown == '' && variables.rows[0].replicas == variables.before && variables.floor == 0 ||",
      '  variables.isWhole && !variables.hasReplicas &&',
      '  variables.before - variables.top - variables.bottom >= variables.floor &&',
      '  !variables.protected.exists(o, o >= variables.startBefore && o < variables.startBefore + variables.bottom)',
    ].join('\n'),
  },
];

/** What both the scale-down guard and the deletion guard need to know about an update of a StatefulSet or its Scale. */
export const resizing: readonly Variable[] = [
  ...sizes,
  {
    name: 'deletesPvcs',
    expression: [
      'variables.isScale ? variables.rows.exists(row, row.?scaleDownDeletesPVCs.orValue(false)) :',
      `  ${deletesPvcs('object', 'whenScaled')}`,
    ].join('\n'),
  },
  // `kubectl scale --all --replicas=0` sends every request before the status can change. So the StatefulSets that could
  // each be spared share the fault tolerance, and the last ones in spec.members get it.
  { name: 'setNames', expression: 'params.spec.members.map(m, string(m.statefulSet))' },
  {
    name: 'laterVoters',
    expression: [
      'params.status.statefulSets.filter(row, row.minSafeReplicas == 0 &&',
      '  variables.setNames.indexOf(string(row.name)) > variables.setNames.indexOf(string(oldObject.metadata.name)))',
      '  .map(row, int(row.liveVoters))',
    ].join('\n'),
  },
  {
    name: 'fitsBesideOthers',
    expression: [
      'variables.after > 0 || variables.before == 0 || variables.floor > 0 ||',
      '  variables.rows[0].liveVoters == 0 || variables.laterVoters.all(count, count == 0) ||',
      '  int(variables.rows[0].liveVoters) + variables.laterVoters.sum() <= int(params.status.?faultTolerance.orValue(0))',
    ].join('\n'),
  },
];

/** For an update of a StatefulSet or its Scale. */
export const facts: readonly Variable[] = [
  ...resizing,
  ...rollout,
  { name: 'hibernates', expression: `variables.after == 0 && !variables.deletesPvcs && ${allowsHibernation}` },
  {
    name: 'isSafe',
    expression: 'variables.isSafeSize && variables.fitsBesideOthers && variables.rolloutFits || variables.hibernates',
  },
];

/** For a request to delete the StatefulSet. It has no `object`, and counts as a scale-down to 0. */
export const factsOfDeletion: readonly Variable[] = [
  ...sizes.map(({ name, expression }) => ({
    name,
    expression: { after: '0', startAfter: 'variables.startBefore' }[name] ?? expression,
  })),
  { name: 'isSafe', expression: 'variables.isSafeSize' },
];

/** CEL: whether the store keeps its data in one of these ways. */
export function isStoreWith(...kinds: readonly Store['data'][]): string {
  return `params.spec.store.type in ${listOf(storesWith(({ data }) => kinds.includes(data)))}`;
}

function replicasOf(object: string): string {
  return `int(has(${object}.spec.replicas) ? ${object}.spec.replicas : variables.isScale ? 0 : 1)`;
}

function startOf(object: string): string {
  return [
    `!variables.isScale && has(${object}.spec.ordinals) && has(${object}.spec.ordinals.start) ?`,
    `  int(${object}.spec.ordinals.start) : 0`,
  ].join('\n');
}

/** Why the status does not describe the current StatefulSet. Empty if it does. */
function unknown(): string {
  const why: readonly (readonly [holds: string, why: string])[] = [
    [
      '!has(params.status) || !has(params.status.observedGeneration) || params.status.observedGeneration < 0',
      'the operator has not written a status yet',
    ],
    [
      'params.status.observedGeneration != params.metadata.generation',
      'the operator has not reconciled the latest RaftCluster spec yet',
    ],
    ['has(params.spec.suspend) && params.spec.suspend', 'the RaftCluster is suspended (spec.suspend)'],
    ['variables.rows.size() == 0', 'status.statefulSets has no entry for this StatefulSet'],
    [
      'has(variables.rows[0].uid) && variables.rows[0].uid != oldObject.metadata.uid',
      'the status describes an earlier StatefulSet of this name',
    ],
    ['variables.rows[0].replicas < variables.before', 'the status does not include the latest scale-up yet'],
    [
      '!variables.isScale && (has(variables.rows[0].start) ? int(variables.rows[0].start) : 0) != variables.startBefore',
      'the status does not include the latest ordinals.start yet',
    ],
  ];
  return `${why.map(([holds, text]) => `${holds} ? '${text}' :`).join('\n')}\n''`;
}

/**
 * Mirrors `protectedOrdinals` in src/api/spec.ts: the default is [0] for the first StatefulSet, and [] for the others.
 */
function protectedOrdinals(): string {
  const named = 'params.spec.members.filter(m, m.statefulSet == oldObject.metadata.name)';
  return [
    `${named}.exists(m, has(m.protectedOrdinals)) ? ${named}[0].protectedOrdinals :`,
    '  params.spec.members[0].statefulSet == oldObject.metadata.name ? [0] : []',
  ].join('\n');
}
