# Generated from src/policies by `make generate`; do not edit.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: raftcluster-scale-down-enforce
spec:
  failurePolicy: Fail
  paramKind:
    apiVersion: raftcluster.dev/v1alpha1
    kind: RaftCluster
  matchConstraints:
    namespaceSelector:
      matchLabels:
        raftcluster.dev/scale-down-guard: enabled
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
    - name: mode
      expression: has(params.spec.scaleDownGuard) && params.spec.scaleDownGuard in ['Enforce']
    - name: named
      expression: params.spec.members.exists(m, m.statefulSet == oldObject.metadata.name)
    - name: not-deleted
      expression: '!has(params.metadata.deletionTimestamp) && !has(oldObject.metadata.deletionTimestamp)'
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
    - name: maxUnavailable
      expression: string(object.spec.updateStrategy.?rollingUpdate.?maxUnavailable.orValue(1))
    - name: restarted
      expression: |-
        variables.isScale ||
          object.spec.template == oldObject.spec.template && object.spec.updateStrategy == oldObject.spec.updateStrategy ||
          object.spec.updateStrategy.type == 'OnDelete' ? 0 :
        object.spec.updateStrategy.type != 'RollingUpdate' ? variables.after :
          [[0, variables.after - int(object.spec.updateStrategy.?rollingUpdate.?partition.orValue(0))].max(),
           [1, variables.maxUnavailable.endsWith('%') ?
             int(variables.maxUnavailable.replace('%', '')) * variables.after / 100 : int(variables.maxUnavailable)].max()].min()
    - name: voters
      expression: |-
        !has(params.status.members) ? [] : params.status.members.filter(m, m.suffrage == 'Voter' &&
          has(m.statefulSet) && m.statefulSet == oldObject.metadata.name && has(m.ordinal))
    - name: dropped
      expression: |-
        variables.voters.filter(m,
          m.ordinal < variables.startAfter || m.ordinal >= variables.startAfter + variables.after)
    - name: rolloutFits
      expression: |-
        variables.top + variables.bottom == 0 || variables.restarted == 0 || variables.floor == 0 ||
        variables.unknown == '' && variables.voters.size() == variables.rows[0].voters &&
          (variables.dropped.size() == 0 || variables.dropped.filter(m, m.live).size() + variables.restarted <=
           variables.voters.filter(m, m.live && m.ordinal >= variables.startBefore + variables.floor).size())
    - name: hibernates
      expression: |-
        variables.after == 0 && !variables.deletesPvcs && params.spec.?suspend.orValue(false) &&
          params.metadata.?annotations[?'raftcluster.dev/allow-hibernation'].orValue('').lowerAscii() == 'true'
    - name: isSafe
      expression: variables.isSafeSize && variables.fitsBesideOthers && variables.rolloutFits || variables.hibernates
    - name: change
      expression: |-
        variables.startBefore == variables.startAfter ?
          'from ' + string(variables.before) + ' to ' + string(variables.after) :
          'from ' + string(variables.before) + ' (ordinals from ' + string(variables.startBefore) + ') to ' +
          string(variables.after) + ' (ordinals from ' + string(variables.startAfter) + ')'
    - name: summary
      expression: variables.change + ', floor ' + string(variables.floor)
    - name: dataCause
      expression: |-
        variables.unknown != '' || variables.isSafeSize ? '' :
        variables.bottom > 0 && variables.hasReplicas ? 'Raising ordinals.start stops pods that may hold data.' :
        variables.startAfter >= variables.startBefore && has(variables.rows[0].minSafeCause) ?
          string(variables.rows[0].minSafeCause) : ''
    - name: cause
      expression: |-
        variables.unknown != '' ? 'the safe replica count is unknown because ' + variables.unknown :
        variables.bottom > 0 ?
          'ordinals.start can only be raised while every pod is a live voter, no protected ordinal is dropped and at ' +
          'least minSafeReplicas pods remain' :
        variables.startAfter < variables.startBefore ?
          'lowering ordinals.start drops the highest ordinals unless replicas grows by the same number' :
        variables.floor < variables.before ? 'too few live voters would remain' :
        has(params.status.voters) && params.status.voters == 2 ? 'a cluster of two voters needs both' :
        'the cluster cannot lose a voter now'
    - name: minVoters
      expression: '[2, has(params.spec.removal) ? int(params.spec.removal.minVoters) : 1].max()'
    - name: left
      expression: |-
        !variables.isWhole || !has(params.status.liveVoters) ? 0 :
          int(params.status.liveVoters) - variables.before + variables.floor
    - name: lowest
      expression: '[variables.after, variables.floor - [0, variables.left - variables.minVoters].max()].max()'
    - name: steps
      expression: |-
        variables.startBefore != variables.startAfter || variables.floor == variables.before || variables.left < 2 ? [] :
          [variables.before, variables.floor] +
          [2, 4, 8, 16, 32].map(p, variables.floor - variables.left + 2 + (variables.left - 2) / p)
            .filter(r, r < variables.floor && r > variables.lowest) +
          (variables.lowest < variables.floor ? [variables.lowest] : [])
    - name: isPlannable
      expression: |-
        params.spec.members.size() == 1 || has(params.spec.scaling) && has(params.spec.scaling.statefulSet) &&
          params.spec.scaling.statefulSet == oldObject.metadata.name
    - name: stepAdvice
      expression: |-
        variables.steps.size() < 3 ?
          (variables.floor < variables.before ? '' :
           ' For details, run `kubectl describe raft ' + params.metadata.name + ' -n ' + request.namespace + '`.') :
          ' Scale in steps (' + variables.steps.map(r, string(r)).join(', ') +
          (variables.lowest > variables.after ? ' and no lower' : '') +
          '), and wait after each until the dead voters are removed.' +
          (variables.isPlannable && variables.after > 0 ?
           ' With planned scaling enabled, `kubectl scale raft/' + params.metadata.name + ' -n ' + request.namespace + ' --replicas=' + string(variables.after) + '` does this for you.' : '')
    - name: splitAdvice
      expression: |-
        variables.startBefore != variables.startAfter ? 'Change only ordinals.start and the replicas first.' :
          'Change only the replicas first, with `kubectl scale statefulset/' + oldObject.metadata.name + ' -n ' + request.namespace + ' --replicas=' + string(variables.after) + '`.'
    - name: storageAdvice
      expression: |-
        variables.deletesPvcs ? ' With persistentVolumeClaimRetentionPolicy.whenScaled: Delete, a scale-down deletes the PVCs of the dropped pods. ' +
        'To keep them, first run ' +
        '`kubectl patch statefulset ' + oldObject.metadata.name + ' -n ' + request.namespace + ' --field-manager=raft-manual -p \'{"spec":{"persistentVolumeClaimRetentionPolicy":{"whenScaled":"Retain"}}}\'`. If your chart sets it, change it there too.' :
        variables.after > 0 ? '' : ' To hibernate the cluster, first run ' +
          '`kubectl patch raft ' + params.metadata.name + ' -n ' + request.namespace + ' --field-manager=raft-manual --type=merge -p \'{"metadata":{"annotations":{"raftcluster.dev/allow-hibernation":"true"}},"spec":{"suspend":true}}\'`' +
          ', which stops removals and allows 0 replicas. Data that is not on a PVC is lost.' +
           (params.spec.members.size() == 1 ? '' :
          ' If another of its StatefulSets is at 0 already, do so before spec.removal.delay expires.')
    - name: evacuationAdvice
      expression: |-
        !(params.spec.store.type in ['Nats']) ||
        !variables.isPlannable || variables.after == 0 || variables.bottom > 0 ? '' :
          ' With planned scaling enabled, `kubectl scale raft/' + params.metadata.name + ' -n ' + request.namespace + ' --replicas=' + string(variables.after) + '` moves the data before each pod stops.'
    - name: message
      expression: |-
        variables.dataCause != '' ?
          'Scaling StatefulSet ' + oldObject.metadata.name + ' ' + variables.change + ' risks the data of RaftCluster ' +
          params.metadata.name + '. ' + variables.dataCause + ' The lowest safe replica count is now ' +
          string(variables.floor) + '.' + variables.evacuationAdvice + variables.storageAdvice :
        'Scaling StatefulSet ' + oldObject.metadata.name + ' ' + variables.change + ' risks the quorum of RaftCluster ' +
        params.metadata.name + ': ' + (!variables.fitsBesideOthers ?
          'the cluster cannot spare it together with the StatefulSets after it in spec.members, which one command could ' +
          'scale to 0 at once. To stop only this one, move it to the end of spec.members.' + variables.storageAdvice :
          variables.isSafeSize ?
          'the same update starts a rollout, which stops ' + string(variables.restarted) + ' of the remaining pods at a ' +
          'time. ' + variables.splitAdvice + ' Repeat this update after the dead voters are removed.' :
          variables.cause + '. The lowest safe replica count is now ' + string(variables.floor) +
          (variables.restarted > 0 ? ', without the rollout that this update starts.' : '.') +
          variables.stepAdvice + variables.storageAdvice)
  validations:
    - expression: variables.isSafe
      message: This scale-down risks the quorum of a RaftCluster.
      messageExpression: variables.message + ' To override the guard, run `kubectl patch raft ' + params.metadata.name + ' -n ' + request.namespace + ' --field-manager=raft-manual --type=merge -p \'{"spec":{"scaleDownGuard":"Off"}}\'`.'
      reason: Forbidden
  auditAnnotations:
    - key: scale-down
      valueExpression: "variables.isSafe ? '' : params.metadata.name + ': ' + oldObject.metadata.name + ' ' + variables.summary"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: raftcluster-scale-down-enforce
spec:
  policyName: raftcluster-scale-down-enforce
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
  name: raftcluster-scale-down-warn
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: raftcluster.dev/v1alpha1
    kind: RaftCluster
  matchConstraints:
    namespaceSelector:
      matchLabels:
        raftcluster.dev/scale-down-guard: enabled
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
    - name: mode
      expression: has(params.spec.scaleDownGuard) && params.spec.scaleDownGuard in ['Warn']
    - name: named
      expression: params.spec.members.exists(m, m.statefulSet == oldObject.metadata.name)
    - name: not-deleted
      expression: '!has(params.metadata.deletionTimestamp) && !has(oldObject.metadata.deletionTimestamp)'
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
    - name: maxUnavailable
      expression: string(object.spec.updateStrategy.?rollingUpdate.?maxUnavailable.orValue(1))
    - name: restarted
      expression: |-
        variables.isScale ||
          object.spec.template == oldObject.spec.template && object.spec.updateStrategy == oldObject.spec.updateStrategy ||
          object.spec.updateStrategy.type == 'OnDelete' ? 0 :
        object.spec.updateStrategy.type != 'RollingUpdate' ? variables.after :
          [[0, variables.after - int(object.spec.updateStrategy.?rollingUpdate.?partition.orValue(0))].max(),
           [1, variables.maxUnavailable.endsWith('%') ?
             int(variables.maxUnavailable.replace('%', '')) * variables.after / 100 : int(variables.maxUnavailable)].max()].min()
    - name: voters
      expression: |-
        !has(params.status.members) ? [] : params.status.members.filter(m, m.suffrage == 'Voter' &&
          has(m.statefulSet) && m.statefulSet == oldObject.metadata.name && has(m.ordinal))
    - name: dropped
      expression: |-
        variables.voters.filter(m,
          m.ordinal < variables.startAfter || m.ordinal >= variables.startAfter + variables.after)
    - name: rolloutFits
      expression: |-
        variables.top + variables.bottom == 0 || variables.restarted == 0 || variables.floor == 0 ||
        variables.unknown == '' && variables.voters.size() == variables.rows[0].voters &&
          (variables.dropped.size() == 0 || variables.dropped.filter(m, m.live).size() + variables.restarted <=
           variables.voters.filter(m, m.live && m.ordinal >= variables.startBefore + variables.floor).size())
    - name: hibernates
      expression: |-
        variables.after == 0 && !variables.deletesPvcs && params.spec.?suspend.orValue(false) &&
          params.metadata.?annotations[?'raftcluster.dev/allow-hibernation'].orValue('').lowerAscii() == 'true'
    - name: isSafe
      expression: variables.isSafeSize && variables.fitsBesideOthers && variables.rolloutFits || variables.hibernates
    - name: change
      expression: |-
        variables.startBefore == variables.startAfter ?
          'from ' + string(variables.before) + ' to ' + string(variables.after) :
          'from ' + string(variables.before) + ' (ordinals from ' + string(variables.startBefore) + ') to ' +
          string(variables.after) + ' (ordinals from ' + string(variables.startAfter) + ')'
    - name: summary
      expression: variables.change + ', floor ' + string(variables.floor)
    - name: dataCause
      expression: |-
        variables.unknown != '' || variables.isSafeSize ? '' :
        variables.bottom > 0 && variables.hasReplicas ? 'Raising ordinals.start stops pods that may hold data.' :
        variables.startAfter >= variables.startBefore && has(variables.rows[0].minSafeCause) ?
          string(variables.rows[0].minSafeCause) : ''
    - name: cause
      expression: |-
        variables.unknown != '' ? 'the safe replica count is unknown because ' + variables.unknown :
        variables.bottom > 0 ?
          'ordinals.start can only be raised while every pod is a live voter, no protected ordinal is dropped and at ' +
          'least minSafeReplicas pods remain' :
        variables.startAfter < variables.startBefore ?
          'lowering ordinals.start drops the highest ordinals unless replicas grows by the same number' :
        variables.floor < variables.before ? 'too few live voters would remain' :
        has(params.status.voters) && params.status.voters == 2 ? 'a cluster of two voters needs both' :
        'the cluster cannot lose a voter now'
    - name: minVoters
      expression: '[2, has(params.spec.removal) ? int(params.spec.removal.minVoters) : 1].max()'
    - name: left
      expression: |-
        !variables.isWhole || !has(params.status.liveVoters) ? 0 :
          int(params.status.liveVoters) - variables.before + variables.floor
    - name: lowest
      expression: '[variables.after, variables.floor - [0, variables.left - variables.minVoters].max()].max()'
    - name: steps
      expression: |-
        variables.startBefore != variables.startAfter || variables.floor == variables.before || variables.left < 2 ? [] :
          [variables.before, variables.floor] +
          [2, 4, 8, 16, 32].map(p, variables.floor - variables.left + 2 + (variables.left - 2) / p)
            .filter(r, r < variables.floor && r > variables.lowest) +
          (variables.lowest < variables.floor ? [variables.lowest] : [])
    - name: isPlannable
      expression: |-
        params.spec.members.size() == 1 || has(params.spec.scaling) && has(params.spec.scaling.statefulSet) &&
          params.spec.scaling.statefulSet == oldObject.metadata.name
    - name: stepAdvice
      expression: |-
        variables.steps.size() < 3 ?
          (variables.floor < variables.before ? '' :
           ' For details, run `kubectl describe raft ' + params.metadata.name + ' -n ' + request.namespace + '`.') :
          ' Scale in steps (' + variables.steps.map(r, string(r)).join(', ') +
          (variables.lowest > variables.after ? ' and no lower' : '') +
          '), and wait after each until the dead voters are removed.' +
          (variables.isPlannable && variables.after > 0 ?
           ' With planned scaling enabled, `kubectl scale raft/' + params.metadata.name + ' -n ' + request.namespace + ' --replicas=' + string(variables.after) + '` does this for you.' : '')
    - name: splitAdvice
      expression: |-
        variables.startBefore != variables.startAfter ? 'Change only ordinals.start and the replicas first.' :
          'Change only the replicas first, with `kubectl scale statefulset/' + oldObject.metadata.name + ' -n ' + request.namespace + ' --replicas=' + string(variables.after) + '`.'
    - name: storageAdvice
      expression: |-
        variables.deletesPvcs ? ' With persistentVolumeClaimRetentionPolicy.whenScaled: Delete, a scale-down deletes the PVCs of the dropped pods. ' +
        'To keep them, first run ' +
        '`kubectl patch statefulset ' + oldObject.metadata.name + ' -n ' + request.namespace + ' --field-manager=raft-manual -p \'{"spec":{"persistentVolumeClaimRetentionPolicy":{"whenScaled":"Retain"}}}\'`. If your chart sets it, change it there too.' :
        variables.after > 0 ? '' : ' To hibernate the cluster, first run ' +
          '`kubectl patch raft ' + params.metadata.name + ' -n ' + request.namespace + ' --field-manager=raft-manual --type=merge -p \'{"metadata":{"annotations":{"raftcluster.dev/allow-hibernation":"true"}},"spec":{"suspend":true}}\'`' +
          ', which stops removals and allows 0 replicas. Data that is not on a PVC is lost.' +
           (params.spec.members.size() == 1 ? '' :
          ' If another of its StatefulSets is at 0 already, do so before spec.removal.delay expires.')
    - name: evacuationAdvice
      expression: |-
        !(params.spec.store.type in ['Nats']) ||
        !variables.isPlannable || variables.after == 0 || variables.bottom > 0 ? '' :
          ' With planned scaling enabled, `kubectl scale raft/' + params.metadata.name + ' -n ' + request.namespace + ' --replicas=' + string(variables.after) + '` moves the data before each pod stops.'
    - name: message
      expression: |-
        variables.dataCause != '' ?
          'Scaling StatefulSet ' + oldObject.metadata.name + ' ' + variables.change + ' risks the data of RaftCluster ' +
          params.metadata.name + '. ' + variables.dataCause + ' The lowest safe replica count is now ' +
          string(variables.floor) + '.' + variables.evacuationAdvice + variables.storageAdvice :
        'Scaling StatefulSet ' + oldObject.metadata.name + ' ' + variables.change + ' risks the quorum of RaftCluster ' +
        params.metadata.name + ': ' + (!variables.fitsBesideOthers ?
          'the cluster cannot spare it together with the StatefulSets after it in spec.members, which one command could ' +
          'scale to 0 at once. To stop only this one, move it to the end of spec.members.' + variables.storageAdvice :
          variables.isSafeSize ?
          'the same update starts a rollout, which stops ' + string(variables.restarted) + ' of the remaining pods at a ' +
          'time. ' + variables.splitAdvice + ' Repeat this update after the dead voters are removed.' :
          variables.cause + '. The lowest safe replica count is now ' + string(variables.floor) +
          (variables.restarted > 0 ? ', without the rollout that this update starts.' : '.') +
          variables.stepAdvice + variables.storageAdvice)
  validations:
    - expression: variables.isSafe
      message: This scale-down risks the quorum of a RaftCluster.
      messageExpression: "variables.message + ' With spec.scaleDownGuard: Enforce, this request would be refused.'"
      reason: Forbidden
  auditAnnotations:
    - key: scale-down
      valueExpression: "variables.isSafe ? '' : params.metadata.name + ': ' + oldObject.metadata.name + ' ' + variables.summary"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: raftcluster-scale-down-warn
spec:
  policyName: raftcluster-scale-down-warn
  validationActions:
    - Warn
    - Audit
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: raftcluster-deletion-warn
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: raftcluster.dev/v1alpha1
    kind: RaftCluster
  matchConstraints:
    namespaceSelector:
      matchLabels:
        raftcluster.dev/scale-down-guard: enabled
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
    - name: mode
      expression: has(params.spec.scaleDownGuard) && params.spec.scaleDownGuard in ['Warn', 'Enforce']
    - name: named
      expression: params.spec.members.exists(m, m.statefulSet == oldObject.metadata.name)
    - name: not-deleted
      expression: '!has(params.metadata.deletionTimestamp) && !has(oldObject.metadata.deletionTimestamp)'
  variables:
    - name: isScale
      expression: request.kind.kind == 'Scale'
    - name: before
      expression: 'int(has(oldObject.spec.replicas) ? oldObject.spec.replicas : variables.isScale ? 0 : 1)'
    - name: after
      expression: '0'
    - name: startBefore
      expression: |-
        !variables.isScale && has(oldObject.spec.ordinals) && has(oldObject.spec.ordinals.start) ?
          int(oldObject.spec.ordinals.start) : 0
    - name: startAfter
      expression: variables.startBefore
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
    - name: isSafe
      expression: variables.isSafeSize
    - name: change
      expression: |-
        variables.startBefore == variables.startAfter ?
          'from ' + string(variables.before) + ' to ' + string(variables.after) :
          'from ' + string(variables.before) + ' (ordinals from ' + string(variables.startBefore) + ') to ' +
          string(variables.after) + ' (ordinals from ' + string(variables.startAfter) + ')'
    - name: summary
      expression: variables.change + ', floor ' + string(variables.floor)
    - name: dataCause
      expression: |-
        variables.unknown != '' || variables.isSafeSize ? '' :
        variables.bottom > 0 && variables.hasReplicas ? 'Raising ordinals.start stops pods that may hold data.' :
        variables.startAfter >= variables.startBefore && has(variables.rows[0].minSafeCause) ?
          string(variables.rows[0].minSafeCause) : ''
    - name: cause
      expression: |-
        variables.unknown != '' ? 'the safe replica count is unknown because ' + variables.unknown :
        variables.bottom > 0 ?
          'ordinals.start can only be raised while every pod is a live voter, no protected ordinal is dropped and at ' +
          'least minSafeReplicas pods remain' :
        variables.startAfter < variables.startBefore ?
          'lowering ordinals.start drops the highest ordinals unless replicas grows by the same number' :
        variables.floor < variables.before ? 'too few live voters would remain' :
        has(params.status.voters) && params.status.voters == 2 ? 'a cluster of two voters needs both' :
        'the cluster cannot lose a voter now'
    - name: message
      expression: |-
        has(request.options.propagationPolicy) && request.options.propagationPolicy == 'Orphan' ?
          'Deleting StatefulSet ' + oldObject.metadata.name + ' leaves its pods running. Recreating it with fewer than ' +
          string(variables.floor) + ' replicas risks the quorum of RaftCluster ' + params.metadata.name +
          '. Recreate it with replicas: ' + string(variables.before) + '.' :
          'Deleting StatefulSet ' + oldObject.metadata.name + ' stops all its pods (' + string(variables.before) +
          ') and risks the quorum of RaftCluster ' + params.metadata.name + ': ' + variables.cause +
          '. The lowest safe replica count is now ' + string(variables.floor) +
          (oldObject.spec.?persistentVolumeClaimRetentionPolicy.?whenDeleted.orValue('') == 'Delete' ?
           '. The PVCs are deleted with the pods.' : '. Recreate the StatefulSet to bring the pods back.')
  validations:
    - expression: variables.isSafe
      message: Deleting this StatefulSet risks the quorum of a RaftCluster.
      messageExpression: variables.message
      reason: Forbidden
  auditAnnotations:
    - key: scale-down
      valueExpression: "variables.isSafe ? '' : params.metadata.name + ': ' + oldObject.metadata.name + ' ' + variables.summary"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: raftcluster-deletion-warn
spec:
  policyName: raftcluster-deletion-warn
  validationActions:
    - Warn
    - Audit
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: raftcluster-creation-enforce
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: raftcluster.dev/v1alpha1
    kind: RaftCluster
  matchConstraints:
    namespaceSelector:
      matchLabels:
        raftcluster.dev/scale-down-guard: enabled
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
    - name: mode
      expression: has(params.spec.scaleDownGuard) && params.spec.scaleDownGuard in ['Enforce']
    - name: named
      expression: params.spec.members.exists(m, m.statefulSet == object.metadata.name)
    - name: not-deleted
      expression: '!has(params.metadata.deletionTimestamp) && !has(object.metadata.deletionTimestamp)'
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
    - name: summary
      expression: "'created without ' + variables.dropped.join(', ')"
    - name: isSafe
      expression: |-
        variables.dropped.size() == 0 ||
        object.spec.replicas == 0 && !(object.spec.?persistentVolumeClaimRetentionPolicy.?whenScaled.orValue('') == 'Delete') &&
          params.spec.?suspend.orValue(false) &&
          params.metadata.?annotations[?'raftcluster.dev/allow-hibernation'].orValue('').lowerAscii() == 'true'
  validations:
    - expression: variables.isSafe
      message: This StatefulSet leaves out voters of a RaftCluster, which risks its quorum.
      messageExpression: variables.message + ' To override the guard, run `kubectl patch raft ' + params.metadata.name + ' -n ' + request.namespace + ' --field-manager=raft-manual --type=merge -p \'{"spec":{"scaleDownGuard":"Off"}}\'`.'
      reason: Forbidden
  auditAnnotations:
    - key: scale-down
      valueExpression: "variables.isSafe ? '' : params.metadata.name + ': ' + object.metadata.name + ' ' + variables.summary"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: raftcluster-creation-enforce
spec:
  policyName: raftcluster-creation-enforce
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
  name: raftcluster-creation-warn
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: raftcluster.dev/v1alpha1
    kind: RaftCluster
  matchConstraints:
    namespaceSelector:
      matchLabels:
        raftcluster.dev/scale-down-guard: enabled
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
    - name: mode
      expression: has(params.spec.scaleDownGuard) && params.spec.scaleDownGuard in ['Warn', 'Enforce']
    - name: named
      expression: params.spec.members.exists(m, m.statefulSet == object.metadata.name)
    - name: not-deleted
      expression: '!has(params.metadata.deletionTimestamp) && !has(object.metadata.deletionTimestamp)'
  variables:
    - name: start
      expression: int(object.spec.?ordinals.?start.orValue(0))
    - name: dropped
      expression: |-
        !has(params.status) || !has(params.status.members) ? [] :
          params.status.members.filter(m, has(m.statefulSet) && m.statefulSet == object.metadata.name && has(m.ordinal) &&
            (m.ordinal < variables.start || m.ordinal >= variables.start + object.spec.replicas) &&
            m.suffrage == 'Voter')
          .map(m, object.metadata.name + '-' + string(m.ordinal))
    - name: isSafe
      expression: variables.dropped.size() == 0
    - name: summary
      expression: "'created without ' + variables.dropped.join(', ')"
    - name: message
      expression: |-
        'Creating StatefulSet ' + object.metadata.name + ' with replicas: ' + string(object.spec.replicas) +
        ' risks the quorum of RaftCluster ' + params.metadata.name + ': it leaves out the voters ' +
        variables.dropped.join(', ') + '. Change the StatefulSet to include those pods, then scale it down in steps.'
  validations:
    - expression: variables.isSafe
      message: This StatefulSet leaves out voters of a RaftCluster, which risks its quorum.
      messageExpression: variables.message
      reason: Forbidden
  auditAnnotations:
    - key: scale-down
      valueExpression: "variables.isSafe ? '' : params.metadata.name + ': ' + object.metadata.name + ' ' + variables.summary"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: raftcluster-creation-warn
spec:
  policyName: raftcluster-creation-warn
  validationActions:
    - Warn
    - Audit
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
