import { allowDeletionKey, deletionPolicyNames } from '../api/deletion-guard.ts';
import { disruptionGuardKey, liftedValue } from '../api/disruption-guard.ts';
import { group, kind, plural, version } from '../api/raftcluster.ts';
import { interpolated, listOf } from './cel.ts';
import type { Variable } from './cel.ts';
import { shrinkage } from './creation.ts';
import { resizing } from './facts.ts';
import { policyWithBinding } from './policy.ts';
import { deletesPvcs, retentionAdvice } from './retention.ts';
import { suggestion } from './suggestion.ts';

interface DeletionPolicy {
  readonly name: string;
  readonly apiGroup: string;
  readonly resources: readonly string[];
  /** Default: `DELETE`. */
  readonly operation?: 'CREATE' | 'UPDATE';
  readonly objectSelector?: object;
  /** CEL: all hold for a request that the policy checks. */
  readonly applies: readonly string[];
  readonly variables?: readonly Variable[];
  /** CEL: the request passes. */
  readonly isAllowed: string;
  /** Shown if `refusal` cannot be evaluated. */
  readonly message: string;
  /** CEL: the cause, the safe way and the override. */
  readonly refusal: string;
}

// Exemptions are exact names. The prefix `system:` also matches administrators, and deployment tools have accounts in
// kube-system. The controller manager uses its own name if it runs without `--use-service-account-credentials`.
const controllerManager = 'system:kube-controller-manager';
/** Only acts once the deletion of the namespace has been allowed. */
const namespaceController = 'system:serviceaccount:kube-system:namespace-controller';
const garbageCollector = 'system:serviceaccount:kube-system:generic-garbage-collector';
const notNamespaceCleanup = notBy(controllerManager, namespaceController);

// A deletecollection request has no name, so use the object's.
const name = 'oldObject.metadata.name';
const raftCluster = '{params.metadata.name}';
const namespace = '{request.namespace}';
const guardsVolumes = 'params.spec.?deletionGuard.?volumes.orValue(false)';
const listedPvcs = 'params.?status.?deletionGuard.?persistentVolumeClaims.orValue([])';
const isAnnotated = `oldObject.metadata.?annotations[?'${allowDeletionKey}'].orValue('') == 'true'`;
const annotateIt = `To allow the deletion, annotate it with ${allowDeletionKey}=true.`;
const teardown = `' If you no longer need the data, first run ${suggestion('DisableDeletionGuard', {})}.'`;

const pvcs: DeletionPolicy = {
  name: deletionPolicyNames.volumes[0],
  apiGroup: '',
  resources: ['persistentvolumeclaims'],
  applies: [
    guardsVolumes,
    `${name} in ${listedPvcs}`,
    notNamespaceCleanup,
    // A pod owns its PVC after an admitted scale-down with `whenScaled: Delete`, and cannot return until that is deleted.
    // A StatefulSet can still own a PVC after `whenDeleted` was changed to `Retain`.
    `(${notBy(garbageCollector)} || !oldObject.metadata.?ownerReferences.orValue([]).exists(owner, owner.kind == 'Pod'))`,
  ],
  variables: [
    { name: 'dash', expression: `${name}.lastIndexOf('-')` },
    // A PVC is named TEMPLATE-STATEFULSET-ORDINAL, and the name of one StatefulSet may end with that of another.
    {
      name: 'sets',
      expression: `params.spec.members.map(m, string(m.statefulSet)).filter(set, ${name}.substring(0, variables.dash).endsWith('-' + set))`,
    },
    {
      name: 'pod',
      expression: [
        "size(variables.sets) == 0 ? 'POD' :",
        `  variables.sets.filter(set, variables.sets.all(other, size(other) <= size(set)))[0] + ${name}.substring(variables.dash)`,
      ].join('\n'),
    },
  ],
  isAllowed: isAnnotated,
  message: `This PVC holds the data of a member of a RaftCluster. ${annotateIt}`,
  refusal: interpolated(
    `PVC {${name}} holds the data of a member of RaftCluster ${raftCluster}, and its deletion cannot be undone. ` +
      `To replace the volume, run ${suggestion('ReplaceMember', { pods: ['variables.pod'] })}. ` +
      `After a scale-down, wait until the member is removed. ${override(suggestion('AllowPvcDeletion', { pvc: name }))}`,
  ),
};

const namespaces: DeletionPolicy = {
  name: deletionPolicyNames.volumes[1],
  apiGroup: '',
  resources: ['namespaces'],
  applies: [`(${guardsVolumes} && size(${listedPvcs}) > 0 || params.spec.?deletionGuard.?raftCluster.orValue(false))`],
  isAllowed: isAnnotated,
  message: `This namespace holds the data of a RaftCluster. ${annotateIt}`,
  refusal: [
    interpolated(
      `Namespace ${namespace} holds the data of RaftCluster ${raftCluster}, and its deletion cannot be undone.`,
    ),
    teardown,
    interpolated(` ${override(suggestion('AllowNamespaceDeletion', {}))}`),
  ].join(' +\n'),
};

const statefulSets: DeletionPolicy = {
  name: deletionPolicyNames.volumes[2],
  apiGroup: 'apps',
  resources: ['statefulsets'],
  applies: [
    guardsVolumes,
    deletesPvcs('oldObject', 'whenDeleted'),
    "request.options.?propagationPolicy.orValue('') != 'Orphan'",
    '!request.options.?orphanDependents.orValue(false)',
    notNamespaceCleanup,
  ],
  variables: [
    {
      name: 'pvcs',
      expression: [
        `${listedPvcs}.filter(pvc, oldObject.spec.?volumeClaimTemplates.orValue([])`,
        `  .exists(template, pvc.substring(0, pvc.lastIndexOf('-')) == template.metadata.name + '-' + ${name}))`,
        "  .map(pvc, 'pvc/' + string(pvc))",
      ].join('\n'),
    },
  ],
  isAllowed: `size(variables.pvcs) == 0 || ${isAnnotated}`,
  message: 'Deleting this StatefulSet deletes the PVCs of a RaftCluster (whenDeleted: Delete). Use --cascade=orphan.',
  refusal: interpolated(
    `Deleting StatefulSet {${name}} deletes the data of RaftCluster ${raftCluster}, because it has ` +
      'persistentVolumeClaimRetentionPolicy.whenDeleted: Delete. To keep its pods and PVCs, run ' +
      `${suggestion('OrphanPods', { statefulSet: name })}. ` +
      override(
        suggestion('AllowStatefulSetDeletion', { statefulSet: name, pvcReferences: ["variables.pvcs.join(' ')"] }),
      ),
  ),
};

/** A Scale has no annotations, so the overrides are `whenScaled: Retain` and disabling the guard. */
const scaling: DeletionPolicy = {
  name: deletionPolicyNames.volumes[3],
  apiGroup: 'apps',
  resources: ['statefulsets', 'statefulsets/scale'],
  operation: 'UPDATE',
  applies: [
    guardsVolumes,
    `params.spec.members.exists(m, m.statefulSet == ${name})`,
    `${listedPvcs}.exists(pvc, pvc.substring(0, pvc.lastIndexOf('-')).endsWith('-' + ${name}))`,
  ],
  variables: [
    ...resizing,
    // The new policy would apply to pods whose scale-down was admitted under `Retain`.
    {
      name: 'isRetroactive',
      expression: [
        `!variables.isScale && !(${deletesPvcs('oldObject', 'whenScaled')}) &&`,
        '  oldObject.status.replicas > variables.before && oldObject.status.replicas > variables.after',
      ].join('\n'),
    },
  ],
  isAllowed: '!variables.deletesPvcs || variables.isSafeSize && variables.fitsBesideOthers && !variables.isRetroactive',
  message: 'This update deletes PVCs that a RaftCluster needs (whenScaled: Delete).',
  refusal: [
    interpolated(`This update of StatefulSet {${name}} risks the data of RaftCluster ${raftCluster}: `),
    [
      "(variables.isRetroactive ? 'pods of an earlier scale-down are still stopping.' :",
      "  variables.unknown != '' ? 'the safe replica count is unknown because ' + variables.unknown + '.' :",
      "  variables.after < variables.floor ? 'the lowest safe replica count is now ' + string(variables.floor) + '.' :",
      "  'the remaining pods may not be a quorum with all data.')",
    ].join('\n'),
    retentionAdvice,
    teardown,
  ].join(' +\n'),
};

/** A new StatefulSet adopts orphaned pods, and scales away those outside its range. */
const recreation: DeletionPolicy = {
  name: deletionPolicyNames.volumes[4],
  apiGroup: 'apps',
  resources: ['statefulsets'],
  operation: 'CREATE',
  applies: [guardsVolumes, deletesPvcs('object', 'whenScaled')],
  variables: shrinkage,
  isAllowed: 'size(variables.dropped) == 0',
  message: 'This StatefulSet leaves out members of a RaftCluster, and deletes their PVCs (whenScaled: Delete).',
  refusal: `variables.message +\n${teardown}`,
};

const setOfPod = `${name}.substring(0, ${name}.lastIndexOf('-'))`;

const pods: DeletionPolicy = {
  name: deletionPolicyNames.pods[0],
  apiGroup: '',
  resources: ['pods'],
  objectSelector: { matchExpressions: [{ key: 'statefulset.kubernetes.io/pod-name', operator: 'Exists' }] },
  applies: [
    'params.spec.?deletionGuard.?pods.orValue(false)',
    `${name} in params.?status.?deletionGuard.?pods.orValue([])`,
    "oldObject.status.phase == 'Running'",
    // Only here: unblocking a drain must not expose data.
    `params.metadata.?annotations[?'${disruptionGuardKey}'].orValue('') != '${liftedValue}'`,
    // Distributions add their own node controllers to kube-system, and a deleted pod keeps its PVC.
    notBy('system:kube-scheduler', controllerManager),
    "!request.userInfo.?groups.orValue([]).exists(name, name in ['system:nodes', 'system:serviceaccounts:kube-system'])",
  ],
  isAllowed: isAnnotated,
  message: `This pod is a voter of a RaftCluster, and a deletion ignores disruption budgets. ${annotateIt}`,
  refusal: interpolated(
    `Pod {${name}} is a voter of RaftCluster ${raftCluster}, and a deletion ignores disruption budgets. To restart it ` +
      `safely, run ${suggestion('RestartProtectedPod', { statefulSet: setOfPod, pod: name })}. ` +
      override(suggestion('AllowPodDeletion', { pod: name })),
  ),
};

const raftClusters: DeletionPolicy = {
  name: deletionPolicyNames.raftCluster[0],
  apiGroup: group,
  resources: [plural],
  applies: [notNamespaceCleanup],
  isAllowed: '!oldObject.spec.?deletionGuard.?raftCluster.orValue(false)',
  message: 'This RaftCluster is protected. To allow the deletion, set spec.deletionGuard.raftCluster to false.',
  refusal: [
    interpolated(
      `RaftCluster {${name}} is protected (spec.deletionGuard.raftCluster). Deleting it disables every guard, so a ` +
        'tool that is deleting the store would then delete its data. To allow the deletion anyway, run ',
    ),
    `'${suggestion('AllowRaftClusterDeletion', { raftCluster: name })}.'`,
  ].join(' +\n'),
};

/** The policies of `spec.deletionGuard`, and their bindings. Every way to lift them works while the operator is down. */
export function deletionPolicyObjects(): readonly object[] {
  return [pvcs, namespaces, statefulSets, scaling, recreation, pods, raftClusters].flatMap((policy) =>
    policyWithBinding(policy.name, ['Deny', 'Audit'], specOf(policy)),
  );
}

function specOf(policy: DeletionPolicy): object {
  const { apiGroup, resources, operation = 'DELETE', objectSelector, variables, isAllowed, message, refusal } = policy;
  const hasParams = apiGroup !== group;
  const objects = [...(hasParams ? ['params'] : []), ...(operation === 'CREATE' ? [] : ['oldObject'])];
  const applies = [...policy.applies, ...objects.map((object) => `!has(${object}.metadata.deletionTimestamp)`)];
  return {
    // Policies with parameters apply in every namespace, so they must not block requests when the CRD is missing.
    failurePolicy: hasParams ? 'Ignore' : 'Fail',
    ...(hasParams && { paramKind: { apiVersion: `${group}/${version}`, kind } }),
    matchConstraints: {
      objectSelector,
      resourceRules: [
        { apiGroups: [apiGroup], apiVersions: [hasParams ? 'v1' : version], operations: [operation], resources },
      ],
    },
    // One condition stops at its first false term. Several would all be evaluated, for each RaftCluster of the namespace.
    matchConditions: [{ name: 'protected', expression: applies.join(' &&\n') }],
    variables,
    validations: [{ expression: isAllowed, message, messageExpression: refusal, reason: 'Forbidden' }],
  };
}

function notBy(...users: readonly string[]): string {
  return `!(request.userInfo.username in ${listOf(users)})`;
}

function override(command: string): string {
  return `To allow the deletion anyway, run ${command}.`;
}
