import { disruptionGuardKey, liftedValue, rolloutPolicyName } from '../api/disruption-guard.ts';
import { group, kind, version } from '../api/raftcluster.ts';
import { policyWithBinding } from './policy.ts';
import { suggestion } from './suggestion.ts';

/** The identity that kube-controller-manager uses with `--use-service-account-credentials`. */
export const statefulSetController = 'system:serviceaccount:kube-system:statefulset-controller';

/**
 * The policy of `spec.disruptionGuard.rollouts`, and its binding. It stops the StatefulSet controller from deleting the
 * pods in `status.disruptionGuard.heldPods`, unless `releasedPods` lists them. The operator evicts them instead, which
 * charges the PodDisruptionBudget.
 */
export function rolloutPolicyObjects(): readonly object[] {
  return policyWithBinding(rolloutPolicyName, ['Deny'], {
    // The policy applies in every namespace, so it must not block pod deletions when the CRD is missing.
    failurePolicy: 'Ignore',
    paramKind: { apiVersion: `${group}/${version}`, kind },
    matchConstraints: {
      objectSelector: { matchExpressions: [{ key: 'statefulset.kubernetes.io/pod-name', operator: 'Exists' }] },
      resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['DELETE'], resources: ['pods'] }],
    },
    matchConditions: [
      { name: 'statefulset-controller', expression: `request.userInfo.username == '${statefulSetController}'` },
      { name: 'requested', expression: 'params.spec.?disruptionGuard.?rollouts.orValue(false) == true' },
      // These release the pods without a status update, so they work while the operator is down.
      { name: 'not-deleted', expression: '!has(params.metadata.deletionTimestamp)' },
      {
        name: 'not-lifted',
        expression: `params.metadata.?annotations[?'${disruptionGuardKey}'].orValue('') != '${liftedValue}'`,
      },
      {
        name: 'running',
        expression: "oldObject.status.phase == 'Running' && !has(oldObject.metadata.deletionTimestamp)",
      },
    ],
    variables: [
      {
        // The pod's own state, so that a release ends with the failure even while the operator is down.
        name: 'isStopped',
        expression: [
          "!oldObject.status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True') &&",
          'oldObject.status.?containerStatuses.orValue([]).exists(c,',
          'c.?state.?waiting.hasValue() || c.?state.?terminated.hasValue())',
        ].join('\n'),
      },
    ],
    validations: [
      {
        expression: [
          '!(oldObject.metadata.name in params.?status.?disruptionGuard.?heldPods.orValue([])) ||',
          'params.status.disruptionGuard.?releasedPods.orValue([]).exists(pod,',
          'pod.uid == oldObject.metadata.uid && (!pod.?whileStopped.orValue(false) || variables.isStopped))',
        ].join('\n'),
        message: 'The disruption guard of a RaftCluster holds this pod until the quorum can spare it.',
        messageExpression: [
          "'This is expected: the disruption guard of RaftCluster ' + params.metadata.name + ' holds pod ' +",
          "oldObject.metadata.name + ', a voter. The operator replaces it when the quorum can spare it. ' +",
          `'If it waits too long, see the DisruptionGuarded condition in ${suggestion('DescribeRaftCluster', {})}.'`,
        ].join('\n'),
        reason: 'Forbidden',
      },
    ],
  });
}
