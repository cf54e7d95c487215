# Generated from src/policies by `make generate`; do not edit.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: raftcluster-rollout-guard
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: raftcluster.dev/v1alpha1
    kind: RaftCluster
  matchConstraints:
    objectSelector:
      matchExpressions:
        - key: statefulset.kubernetes.io/pod-name
          operator: Exists
    resourceRules:
      - apiGroups:
          - ''
        apiVersions:
          - v1
        operations:
          - DELETE
        resources:
          - pods
  matchConditions:
    - name: statefulset-controller
      expression: request.userInfo.username == 'system:serviceaccount:kube-system:statefulset-controller'
    - name: requested
      expression: params.spec.?disruptionGuard.?rollouts.orValue(false) == true
    - name: not-deleted
      expression: '!has(params.metadata.deletionTimestamp)'
    - name: not-lifted
      expression: params.metadata.?annotations[?'raftcluster.dev/disruption-guard'].orValue('') != 'disabled'
    - name: running
      expression: oldObject.status.phase == 'Running' && !has(oldObject.metadata.deletionTimestamp)
  variables:
    - name: isStopped
      expression: |-
        !oldObject.status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True') &&
        oldObject.status.?containerStatuses.orValue([]).exists(c,
        c.?state.?waiting.hasValue() || c.?state.?terminated.hasValue())
  validations:
    - expression: |-
        !(oldObject.metadata.name in params.?status.?disruptionGuard.?heldPods.orValue([])) ||
        params.status.disruptionGuard.?releasedPods.orValue([]).exists(pod,
        pod.uid == oldObject.metadata.uid && (!pod.?whileStopped.orValue(false) || variables.isStopped))
      message: The disruption guard of a RaftCluster holds this pod until the quorum can spare it.
      messageExpression: |-
        'This is expected: the disruption guard of RaftCluster ' + params.metadata.name + ' holds pod ' +
        oldObject.metadata.name + ', a voter. The operator replaces it when the quorum can spare it. ' +
        'If it waits too long, see the DisruptionGuarded condition in `kubectl describe raft ' + params.metadata.name + ' -n ' + request.namespace + '`.'
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: raftcluster-rollout-guard
spec:
  policyName: raftcluster-rollout-guard
  validationActions:
    - Deny
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
