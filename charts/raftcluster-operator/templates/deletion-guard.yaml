{{- if include "installed" . }}
{{- if .Values.deletionGuard.enabled }}
# Generated from src/policies by `make generate`; do not edit.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: raftcluster-deletion-guard-pvcs
  labels:
    {{- include "labels" . | nindent 4 }}
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: raftcluster.dev/v1alpha1
    kind: RaftCluster
  matchConstraints:
    resourceRules:
      - apiGroups:
          - ''
        apiVersions:
          - v1
        operations:
          - DELETE
        resources:
          - persistentvolumeclaims
  matchConditions:
    - name: protected
      expression: |-
        params.spec.?deletionGuard.?volumes.orValue(false) &&
        oldObject.metadata.name in params.?status.?deletionGuard.?persistentVolumeClaims.orValue([]) &&
        !(request.userInfo.username in ['system:kube-controller-manager', 'system:serviceaccount:kube-system:namespace-controller']) &&
        (!(request.userInfo.username in ['system:serviceaccount:kube-system:generic-garbage-collector']) || !oldObject.metadata.?ownerReferences.orValue([]).exists(owner, owner.kind == 'Pod')) &&
        !has(params.metadata.deletionTimestamp) &&
        !has(oldObject.metadata.deletionTimestamp)
  variables:
    - name: dash
      expression: oldObject.metadata.name.lastIndexOf('-')
    - name: sets
      expression: params.spec.members.map(m, string(m.statefulSet)).filter(set, oldObject.metadata.name.substring(0, variables.dash).endsWith('-' + set))
    - name: pod
      expression: |-
        size(variables.sets) == 0 ? 'POD' :
          variables.sets.filter(set, variables.sets.all(other, size(other) <= size(set)))[0] + oldObject.metadata.name.substring(variables.dash)
  validations:
    - expression: oldObject.metadata.?annotations[?'raftcluster.dev/allow-deletion'].orValue('') == 'true'
      message: This PVC holds the data of a member of a RaftCluster. To allow the deletion, annotate it with raftcluster.dev/allow-deletion=true.
      messageExpression: |-
        'PVC ' +
        oldObject.metadata.name + ' holds the data of a member of RaftCluster ' +
        params.metadata.name + ', and its deletion cannot be undone. To replace the volume, run `kubectl raft replace ' + params.metadata.name + ' -n ' + request.namespace + ' --pod=' + variables.pod + '`. After a scale-down, wait until the member is removed. To allow the deletion anyway, run `kubectl annotate pvc ' + oldObject.metadata.name + ' -n ' + request.namespace + ' --overwrite --field-manager=raft-manual raftcluster.dev/allow-deletion=true`.'
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: raftcluster-deletion-guard-pvcs
  labels:
    {{- include "labels" . | nindent 4 }}
spec:
  policyName: raftcluster-deletion-guard-pvcs
  validationActions:
    - Deny
    - Audit
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: raftcluster-deletion-guard-namespaces
  labels:
    {{- include "labels" . | nindent 4 }}
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: raftcluster.dev/v1alpha1
    kind: RaftCluster
  matchConstraints:
    resourceRules:
      - apiGroups:
          - ''
        apiVersions:
          - v1
        operations:
          - DELETE
        resources:
          - namespaces
  matchConditions:
    - name: protected
      expression: |-
        (params.spec.?deletionGuard.?volumes.orValue(false) && size(params.?status.?deletionGuard.?persistentVolumeClaims.orValue([])) > 0 || params.spec.?deletionGuard.?raftCluster.orValue(false)) &&
        !has(params.metadata.deletionTimestamp) &&
        !has(oldObject.metadata.deletionTimestamp)
  validations:
    - expression: oldObject.metadata.?annotations[?'raftcluster.dev/allow-deletion'].orValue('') == 'true'
      message: This namespace holds the data of a RaftCluster. To allow the deletion, annotate it with raftcluster.dev/allow-deletion=true.
      messageExpression: |-
        'Namespace ' +
        request.namespace + ' holds the data of RaftCluster ' +
        params.metadata.name + ', and its deletion cannot be undone.' +
        ' If you no longer need the data, first run `kubectl patch raft ' + params.metadata.name + ' -n ' + request.namespace + ' --field-manager=raft-manual --type=merge -p \'{"spec":{"deletionGuard":null}}\'`.' +
        ' To allow the deletion anyway, run `kubectl annotate namespace ' + request.namespace + ' --overwrite --field-manager=raft-manual raftcluster.dev/allow-deletion=true`.'
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: raftcluster-deletion-guard-namespaces
  labels:
    {{- include "labels" . | nindent 4 }}
spec:
  policyName: raftcluster-deletion-guard-namespaces
  validationActions:
    - Deny
    - Audit
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: raftcluster-deletion-guard-statefulsets
  labels:
    {{- include "labels" . | nindent 4 }}
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: raftcluster.dev/v1alpha1
    kind: RaftCluster
  matchConstraints:
    resourceRules:
      - apiGroups:
          - apps
        apiVersions:
          - v1
        operations:
          - DELETE
        resources:
          - statefulsets
  matchConditions:
    - name: protected
      expression: |-
        params.spec.?deletionGuard.?volumes.orValue(false) &&
        oldObject.spec.?persistentVolumeClaimRetentionPolicy.?whenDeleted.orValue('') == 'Delete' &&
        request.options.?propagationPolicy.orValue('') != 'Orphan' &&
        !request.options.?orphanDependents.orValue(false) &&
        !(request.userInfo.username in ['system:kube-controller-manager', 'system:serviceaccount:kube-system:namespace-controller']) &&
        !has(params.metadata.deletionTimestamp) &&
        !has(oldObject.metadata.deletionTimestamp)
  variables:
    - name: pvcs
      expression: |-
        params.?status.?deletionGuard.?persistentVolumeClaims.orValue([]).filter(pvc, oldObject.spec.?volumeClaimTemplates.orValue([])
          .exists(template, pvc.substring(0, pvc.lastIndexOf('-')) == template.metadata.name + '-' + oldObject.metadata.name))
          .map(pvc, 'pvc/' + string(pvc))
  validations:
    - expression: size(variables.pvcs) == 0 || oldObject.metadata.?annotations[?'raftcluster.dev/allow-deletion'].orValue('') == 'true'
      message: 'Deleting this StatefulSet deletes the PVCs of a RaftCluster (whenDeleted: Delete). Use --cascade=orphan.'
      messageExpression: |-
        'Deleting StatefulSet ' +
        oldObject.metadata.name + ' deletes the data of RaftCluster ' +
        params.metadata.name + ', because it has persistentVolumeClaimRetentionPolicy.whenDeleted: Delete. To keep its pods and PVCs, run `kubectl delete statefulset ' + oldObject.metadata.name + ' -n ' + request.namespace + ' --cascade=orphan`. To allow the deletion anyway, run `kubectl annotate statefulset/' + oldObject.metadata.name + ' ' + variables.pvcs.join(' ') + ' -n ' + request.namespace + ' --overwrite --field-manager=raft-manual raftcluster.dev/allow-deletion=true`.'
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: raftcluster-deletion-guard-statefulsets
  labels:
    {{- include "labels" . | nindent 4 }}
spec:
  policyName: raftcluster-deletion-guard-statefulsets
  validationActions:
    - Deny
    - Audit
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: raftcluster-deletion-guard-scaling
  labels:
    {{- include "labels" . | nindent 4 }}
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: raftcluster.dev/v1alpha1
    kind: RaftCluster
  matchConstraints:
    resourceRules:
      - apiGroups:
          - apps
        apiVersions:
          - v1
        operations:
          - UPDATE
        resources:
          - statefulsets
          - statefulsets/scale
  matchConditions:
    - name: protected
      expression: |-
        params.spec.?deletionGuard.?volumes.orValue(false) &&
        params.spec.members.exists(m, m.statefulSet == oldObject.metadata.name) &&
        params.?status.?deletionGuard.?persistentVolumeClaims.orValue([]).exists(pvc, pvc.substring(0, pvc.lastIndexOf('-')).endsWith('-' + oldObject.metadata.name)) &&
        !has(params.metadata.deletionTimestamp) &&
        !has(oldObject.metadata.deletionTimestamp)
  variables:
    - name: isScale
      expression: request.kind.kind == 'Scale'
    - name: before
      expression: 'int(has(oldObject.spec.replicas) ? oldObject.spec.replicas : variables.isScale ? 0 : 1)'
    - name: after
      expression: 'int(has(object.spec.replicas) ? object.spec.replicas : variables.isScale ? 0 : 1)'
    - name: startBefore
      expression: |-
        !variables.isScale && has(oldObject.spec.ordinals) && has(oldObject.spec.ordinals.start) ?
          int(oldObject.spec.ordinals.start) : 0
    - name: startAfter
      expression: |-
        !variables.isScale && has(object.spec.ordinals) && has(object.spec.ordinals.start) ?
          int(object.spec.ordinals.start) : 0
    - name: bottom
      expression: '[variables.before, [0, variables.startAfter - variables.startBefore].max()].min()'
    - name: top
      expression: |-
        [variables.before,
         [0, variables.startBefore + variables.before - variables.startAfter - variables.after].max()].min()
    - name: rows
      expression: |-
        !has(params.status) || !has(params.status.statefulSets) ? [] :
          params.status.statefulSets.filter(row, row.name == oldObject.metadata.name)
    - name: unknown
      expression: |-
        !has(params.status) || !has(params.status.observedGeneration) || params.status.observedGeneration < 0 ? 'the operator has not written a status yet' :
        params.status.observedGeneration != params.metadata.generation ? 'the operator has not reconciled the latest RaftCluster spec yet' :
        has(params.spec.suspend) && params.spec.suspend ? 'the RaftCluster is suspended (spec.suspend)' :
        variables.rows.size() == 0 ? 'status.statefulSets has no entry for this StatefulSet' :
        has(variables.rows[0].uid) && variables.rows[0].uid != oldObject.metadata.uid ? 'the status describes an earlier StatefulSet of this name' :
        variables.rows[0].replicas < variables.before ? 'the status does not include the latest scale-up yet' :
        !variables.isScale && (has(variables.rows[0].start) ? int(variables.rows[0].start) : 0) != variables.startBefore ? 'the status does not include the latest ordinals.start yet' :
        ''
    - name: floor
      expression: |-
        variables.unknown != '' ? variables.before :
          [variables.before, int(variables.rows[0].minSafeReplicas)].min()
    - name: isWhole
      expression: |-
        variables.unknown == '' &&
        variables.rows[0].replicas == variables.before &&
        variables.rows[0].voters == variables.before &&
        variables.rows[0].liveVoters == variables.before
    - name: hasReplicas
      expression: params.spec.store.type in ['Weaviate', 'Nats']
    - name: protected
      expression: |-
        params.spec.members.filter(m, m.statefulSet == oldObject.metadata.name).exists(m, has(m.protectedOrdinals)) ? params.spec.members.filter(m, m.statefulSet == oldObject.metadata.name)[0].protectedOrdinals :
          params.spec.members[0].statefulSet == oldObject.metadata.name ? [0] : []
    - name: isSafeSize
      expression: |-
        variables.bottom == 0 ?
          variables.top == 0 ||
          variables.before - variables.top >= variables.floor &&
          (variables.startAfter >= variables.startBefore || variables.floor == 0) :
          variables.unknown == '' && variables.rows[0].replicas == variables.before && variables.floor == 0 ||
          variables.isWhole && !variables.hasReplicas &&
          variables.before - variables.top - variables.bottom >= variables.floor &&
          !variables.protected.exists(o, o >= variables.startBefore && o < variables.startBefore + variables.bottom)
    - name: deletesPvcs
      expression: |-
        variables.isScale ? variables.rows.exists(row, row.?scaleDownDeletesPVCs.orValue(false)) :
          object.spec.?persistentVolumeClaimRetentionPolicy.?whenScaled.orValue('') == 'Delete'
    - name: setNames
      expression: params.spec.members.map(m, string(m.statefulSet))
    - name: laterVoters
      expression: |-
        params.status.statefulSets.filter(row, row.minSafeReplicas == 0 &&
          variables.setNames.indexOf(string(row.name)) > variables.setNames.indexOf(string(oldObject.metadata.name)))
          .map(row, int(row.liveVoters))
    - name: fitsBesideOthers
      expression: |-
        variables.after > 0 || variables.before == 0 || variables.floor > 0 ||
          variables.rows[0].liveVoters == 0 || variables.laterVoters.all(count, count == 0) ||
          int(variables.rows[0].liveVoters) + variables.laterVoters.sum() <= int(params.status.?faultTolerance.orValue(0))
    - name: isRetroactive
      expression: |-
        !variables.isScale && !(oldObject.spec.?persistentVolumeClaimRetentionPolicy.?whenScaled.orValue('') == 'Delete') &&
          oldObject.status.replicas > variables.before && oldObject.status.replicas > variables.after
  validations:
    - expression: '!variables.deletesPvcs || variables.isSafeSize && variables.fitsBesideOthers && !variables.isRetroactive'
      message: 'This update deletes PVCs that a RaftCluster needs (whenScaled: Delete).'
      messageExpression: |-
        'This update of StatefulSet ' +
        oldObject.metadata.name + ' risks the data of RaftCluster ' +
        params.metadata.name + ': ' +
        (variables.isRetroactive ? 'pods of an earlier scale-down are still stopping.' :
          variables.unknown != '' ? 'the safe replica count is unknown because ' + variables.unknown + '.' :
          variables.after < variables.floor ? 'the lowest safe replica count is now ' + string(variables.floor) + '.' :
          'the remaining pods may not be a quorum with all data.') +
        ' With persistentVolumeClaimRetentionPolicy.whenScaled: Delete, a scale-down deletes the PVCs of the dropped pods. ' +
        'To keep them, first run ' +
        '`kubectl patch statefulset ' + oldObject.metadata.name + ' -n ' + request.namespace + ' --field-manager=raft-manual -p \'{"spec":{"persistentVolumeClaimRetentionPolicy":{"whenScaled":"Retain"}}}\'`. If your chart sets it, change it there too.' +
        ' If you no longer need the data, first run `kubectl patch raft ' + params.metadata.name + ' -n ' + request.namespace + ' --field-manager=raft-manual --type=merge -p \'{"spec":{"deletionGuard":null}}\'`.'
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: raftcluster-deletion-guard-scaling
  labels:
    {{- include "labels" . | nindent 4 }}
spec:
  policyName: raftcluster-deletion-guard-scaling
  validationActions:
    - Deny
    - Audit
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: raftcluster-deletion-guard-recreation
  labels:
    {{- include "labels" . | nindent 4 }}
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: raftcluster.dev/v1alpha1
    kind: RaftCluster
  matchConstraints:
    resourceRules:
      - apiGroups:
          - apps
        apiVersions:
          - v1
        operations:
          - CREATE
        resources:
          - statefulsets
  matchConditions:
    - name: protected
      expression: |-
        params.spec.?deletionGuard.?volumes.orValue(false) &&
        object.spec.?persistentVolumeClaimRetentionPolicy.?whenScaled.orValue('') == 'Delete' &&
        !has(params.metadata.deletionTimestamp)
  variables:
    - name: start
      expression: int(object.spec.?ordinals.?start.orValue(0))
    - name: previous
      expression: |-
        params.?status.?statefulSets.orValue([]).filter(row, row.name == object.metadata.name).map(row, has(row.lastOrdinals) ?
          {'start': int(row.lastOrdinals.start), 'replicas': int(row.lastOrdinals.replicas)} :
          {'start': int(row.?start.orValue(0)), 'replicas': int(row.replicas)})
    - name: dropped
      expression: |-
        !has(params.status) || !has(params.status.members) ? [] :
          params.status.members.filter(m, has(m.statefulSet) && m.statefulSet == object.metadata.name && has(m.ordinal) &&
            (m.ordinal < variables.start || m.ordinal >= variables.start + object.spec.replicas) &&
            (m.suffrage == 'Voter' || params.spec.store.type in ['Weaviate', 'Nats']) &&
            variables.previous.exists(p, m.ordinal >= p.start && m.ordinal < p.start + p.replicas))
          .map(m, object.metadata.name + '-' + string(m.ordinal))
    - name: message
      expression: |-
        'Creating StatefulSet ' + object.metadata.name + ' with replicas: ' + string(object.spec.replicas) +
        ' risks the quorum and data of RaftCluster ' + params.metadata.name + ': it leaves out the members ' +
        variables.dropped.join(', ') + (object.spec.?persistentVolumeClaimRetentionPolicy.?whenScaled.orValue('') == 'Delete' ?
          ', and whenScaled: Delete deletes the PVCs of those that still run' : '') +
        '. Create it with replicas: ' + string(variables.previous[0].replicas) +
        (variables.previous[0].start == variables.start ? '' : ' and ordinals.start: ' + string(variables.previous[0].start)) + '.'
  validations:
    - expression: size(variables.dropped) == 0
      message: 'This StatefulSet leaves out members of a RaftCluster, and deletes their PVCs (whenScaled: Delete).'
      messageExpression: |-
        variables.message +
        ' If you no longer need the data, first run `kubectl patch raft ' + params.metadata.name + ' -n ' + request.namespace + ' --field-manager=raft-manual --type=merge -p \'{"spec":{"deletionGuard":null}}\'`.'
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: raftcluster-deletion-guard-recreation
  labels:
    {{- include "labels" . | nindent 4 }}
spec:
  policyName: raftcluster-deletion-guard-recreation
  validationActions:
    - Deny
    - Audit
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: raftcluster-deletion-guard-pods
  labels:
    {{- include "labels" . | nindent 4 }}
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
    - name: protected
      expression: |-
        params.spec.?deletionGuard.?pods.orValue(false) &&
        oldObject.metadata.name in params.?status.?deletionGuard.?pods.orValue([]) &&
        oldObject.status.phase == 'Running' &&
        params.metadata.?annotations[?'raftcluster.dev/disruption-guard'].orValue('') != 'disabled' &&
        !(request.userInfo.username in ['system:kube-scheduler', 'system:kube-controller-manager']) &&
        !request.userInfo.?groups.orValue([]).exists(name, name in ['system:nodes', 'system:serviceaccounts:kube-system']) &&
        !has(params.metadata.deletionTimestamp) &&
        !has(oldObject.metadata.deletionTimestamp)
  validations:
    - expression: oldObject.metadata.?annotations[?'raftcluster.dev/allow-deletion'].orValue('') == 'true'
      message: This pod is a voter of a RaftCluster, and a deletion ignores disruption budgets. To allow the deletion, annotate it with raftcluster.dev/allow-deletion=true.
      messageExpression: |-
        'Pod ' +
        oldObject.metadata.name + ' is a voter of RaftCluster ' +
        params.metadata.name + ', and a deletion ignores disruption budgets. To restart it safely, run `kubectl raft restart sts/' + oldObject.metadata.name.substring(0, oldObject.metadata.name.lastIndexOf('-')) + ' --pod=' + oldObject.metadata.name + ' -n ' + request.namespace + '`. To allow the deletion anyway, run `kubectl annotate pod ' + oldObject.metadata.name + ' -n ' + request.namespace + ' --overwrite --field-manager=raft-manual raftcluster.dev/allow-deletion=true`.'
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: raftcluster-deletion-guard-pods
  labels:
    {{- include "labels" . | nindent 4 }}
spec:
  policyName: raftcluster-deletion-guard-pods
  validationActions:
    - Deny
    - Audit
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: raftcluster-deletion-guard-raftclusters
  labels:
    {{- include "labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups:
          - raftcluster.dev
        apiVersions:
          - v1alpha1
        operations:
          - DELETE
        resources:
          - raftclusters
  matchConditions:
    - name: protected
      expression: |-
        !(request.userInfo.username in ['system:kube-controller-manager', 'system:serviceaccount:kube-system:namespace-controller']) &&
        !has(oldObject.metadata.deletionTimestamp)
  validations:
    - expression: '!oldObject.spec.?deletionGuard.?raftCluster.orValue(false)'
      message: This RaftCluster is protected. To allow the deletion, set spec.deletionGuard.raftCluster to false.
      messageExpression: |-
        'RaftCluster ' +
        oldObject.metadata.name + ' is protected (spec.deletionGuard.raftCluster). Deleting it disables every guard, so a tool that is deleting the store would then delete its data. To allow the deletion anyway, run ' +
        '`kubectl patch raft ' + oldObject.metadata.name + ' -n ' + request.namespace + ' --field-manager=raft-manual --type=merge -p \'{"spec":{"deletionGuard":{"raftCluster":false}}}\'`.'
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: raftcluster-deletion-guard-raftclusters
  labels:
    {{- include "labels" . | nindent 4 }}
spec:
  policyName: raftcluster-deletion-guard-raftclusters
  validationActions:
    - Deny
    - Audit
{{- end }}
{{- end }}
