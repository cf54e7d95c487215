{{- if include "installed" . }}
{{- if .Values.alerts.enabled }}
# What a person should be told. docs/guides/monitoring.md lists them; test/alerts shows of each when it fires and when it does not.
#
# Only the replica that leads reports how RaftClusters are: its successor's series have another pod and begin a little later.
# Hence `max by (namespace, name)`, and `keep_firing_for`: no alert ends because the operator changed its leader. What is
# not known has no series: it never counts as lost, and RaftClusterStateUnknown tells of it.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: raftcluster-operator
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "labels" . | nindent 4 }}
    {{- with .Values.alerts.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  groups:
    - name: raftcluster
      rules:
        - alert: RaftClusterQuorumLost
          expr: |
            max by (namespace, name) (raftcluster_ready{reason=~"QuorumLost|NoLeader"}) == 0
          for: 1m
          keep_firing_for: 5m
          labels:
            severity: critical
          annotations:
            summary: The store {{ "{{" }} $labels.namespace {{ "}}" }}/{{ "{{" }} $labels.name {{ "}}" }} takes no writes.
            description: >-
              {{ "{{" }} with printf "max(raftcluster_live_voters{namespace='%s',name='%s'})" $labels.namespace $labels.name | query {{ "}}" }}{{ "{{" }} . | first | value {{ "}}" }}{{ "{{" }} end {{ "}}" }}
              of {{ "{{" }} with printf "max(raftcluster_voters{namespace='%s',name='%s'})" $labels.namespace $labels.name | query {{ "}}" }}{{ "{{" }} . | first | value {{ "}}" }}{{ "{{" }} end {{ "}}" }}
              voters answer, and none of them leads. `kubectl get raft {{ "{{" }} $labels.name {{ "}}" }} -n {{ "{{" }} $labels.namespace {{ "}}" }} -o wide`
              names those that are missing and, if scaling up brings them back, the command.
            runbook: docs/runbooks/quorum-lost.md

        - alert: RaftClusterSplitBrain
          expr: |
            max by (namespace, name) (raftcluster_ready{reason="SplitBrain"}) == 0
          for: 1m
          keep_firing_for: 5m
          labels:
            severity: critical
          annotations:
            summary: '{{ "{{" }} $labels.namespace {{ "}}" }}/{{ "{{" }} $labels.name {{ "}}" }}: more than one node leads, or nodes of different clusters answer.'
            description: >-
              Clients may write to the wrong cluster. The operator removes nothing. `kubectl get raft {{ "{{" }} $labels.name {{ "}}" }} -n
              {{ "{{" }} $labels.namespace {{ "}}" }} -o wide` tells the term and the voters of each.
            runbook: docs/runbooks/split-brain.md

        # Hibernation is meant, and what is stalled has an alert of its own.
        - alert: RaftClusterStateUnknown
          expr: |
            max by (namespace, name) (raftcluster_suspended) == 0
            unless on (namespace, name) raftcluster_fault_tolerance
            unless on (namespace, name) raftcluster_ready{reason="Hibernating"}
            unless on (namespace, name) raftcluster_stalled
          for: 10m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: For 10 minutes nobody knows how {{ "{{" }} $labels.namespace {{ "}}" }}/{{ "{{" }} $labels.name {{ "}}" }} is.
            description: >-
              Too few voters could be asked to prove that it has a quorum, or that it has lost it
              {{ "{{" }}- with printf "raftcluster_ready{namespace='%s',name='%s'}" $labels.namespace $labels.name | query {{ "}}" }}: {{ "{{" }} . | first | label "reason" {{ "}}" }}{{ "{{" }} end {{ "}}" }}.
              No other alert about its voters can fire meanwhile, and nothing is removed.
            runbook: docs/runbooks/state-unknown.md

        # A single voter is a choice. Two are not: they tolerate no more than one does, and are lost twice as often.
        - alert: RaftClusterNoFaultTolerance
          expr: |
            min by (namespace, name) (raftcluster_fault_tolerance) == 0
            and on (namespace, name) raftcluster_voters > 1
            unless on (namespace, name) raftcluster_ready{reason=~"NoLeader|SplitBrain"}
          for: 10m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: The next voter that {{ "{{" }} $labels.namespace {{ "}}" }}/{{ "{{" }} $labels.name {{ "}}" }} loses is its quorum.
            description: >-
              For 10 minutes {{ "{{" }} with printf "max(raftcluster_live_voters{namespace='%s',name='%s'})" $labels.namespace $labels.name | query {{ "}}" }}{{ "{{" }} . | first | value {{ "}}" }}{{ "{{" }} end {{ "}}" }}
              of {{ "{{" }} with printf "max(raftcluster_voters{namespace='%s',name='%s'})" $labels.namespace $labels.name | query {{ "}}" }}{{ "{{" }} . | first | value {{ "}}" }}{{ "{{" }} end {{ "}}" }}
              voters have been live, no more than a quorum.
            runbook: docs/runbooks/no-fault-tolerance.md

        - alert: RaftClusterVoterNotLive
          expr: |
            max by (namespace, name) (raftcluster_dead_voters) > 0
            and on (namespace, name) raftcluster_fault_tolerance > 0
            and on (namespace, name) raftcluster_oldest_dead_voter_age_seconds == 0
          for: 30m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: '{{ "{{" }} $value {{ "}}" }} of the voters of {{ "{{" }} $labels.namespace {{ "}}" }}/{{ "{{" }} $labels.name {{ "}}" }} do not follow the leader, though their pods exist.'
            description: >-
              So it has been for 30 minutes. Such a pod may be Ready: `kubectl describe raft {{ "{{" }} $labels.name {{ "}}" }} -n
              {{ "{{" }} $labels.namespace {{ "}}" }}` says why its member is not live.
            runbook: docs/runbooks/voter-not-live.md

        # Its pod has been started some times already. After a change of the leader acknowledged writes may be at risk.
        - alert: RaftClusterMayHaveLostDisk
          expr: |
            max by (namespace, name) (raftcluster_members{reason="MayHaveLostDisk"}) > 0
          for: 3m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: A member of {{ "{{" }} $labels.namespace {{ "}}" }}/{{ "{{" }} $labels.name {{ "}}" }} may have lost its disk.
            description: >-
              Its pod ends soon after each start. If its disk is lost, the member never returns, and writes may be lost after a
              change of the leader: `kubectl describe raft {{ "{{" }} $labels.name {{ "}}" }} -n {{ "{{" }} $labels.namespace {{ "}}" }}` says how to find out.
            runbook: docs/runbooks/lost-disk.md

        # A pod that starts joins within seconds, and is no member until then.
        - alert: RaftClusterMemberMissing
          expr: |
            max by (namespace, name) (raftcluster_ready{reason="MemberMissing"}) == 0
          for: 10m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: A pod of {{ "{{" }} $labels.namespace {{ "}}" }}/{{ "{{" }} $labels.name {{ "}}" }} is not in the store's configuration.
            description: >-
              For 10 minutes it has had no vote, though its StatefulSet wants it and it may be Ready: the store has fewer members
              than it seems to. `kubectl get raft {{ "{{" }} $labels.name {{ "}}" }} -n {{ "{{" }} $labels.namespace {{ "}}" }} -o wide`
              names the pod and says why.
            runbook: docs/runbooks/member-missing.md

        # The settling delay, and a quarter of an hour more. Without a quorum nothing can be removed, and another alert says so.
        - alert: RaftClusterDeadVoterNotRemoved
          expr: |
            max by (namespace, name) (raftcluster_oldest_dead_voter_age_seconds)
            > on (namespace, name) (max by (namespace, name) (raftcluster_removal_delay_seconds) + 900)
            and on (namespace, name) raftcluster_fault_tolerance >= 0
          for: 1m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: A voter of {{ "{{" }} $labels.namespace {{ "}}" }}/{{ "{{" }} $labels.name {{ "}}" }} has no pod any more and is still in the configuration.
            description: >-
              Its pod has been out of range and gone for {{ "{{" }} $value | humanizeDuration {{ "}}" }}, the settling delay and more than 15
              minutes. It counts for the quorum and cannot vote. `kubectl describe raft {{ "{{" }} $labels.name {{ "}}" }} -n
              {{ "{{" }} $labels.namespace {{ "}}" }}` says what forbids its removal.
            runbook: docs/runbooks/dead-voter-stays.md

        # While a removal that failed is sent again, its reason is another one for some seconds: hence the five minutes.
        - alert: RaftClusterRemovalUnconfirmed
          expr: |
            max by (namespace, name) (max_over_time(raftcluster_members{reason="RemovalUnconfirmed"}[5m]))
          for: 10m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: A removal that was sent to {{ "{{" }} $labels.namespace {{ "}}" }}/{{ "{{" }} $labels.name {{ "}}" }} has no proven success.
            description: >-
              So it has been for 10 minutes, of {{ "{{" }} $value {{ "}}" }} of its members: neither end can be proven, or it is proven again
              and again not to have happened. It may still take effect. `kubectl describe raft {{ "{{" }} $labels.name {{ "}}" }} -n
              {{ "{{" }} $labels.namespace {{ "}}" }}` says what the store answered.
            runbook: docs/runbooks/removal-unconfirmed.md

        - alert: RaftClusterStalled
          expr: |
            max by (namespace, name, reason) (raftcluster_stalled{reason!="RemovalUnconfirmed"})
          for: 5m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: 'The operator cannot go on with {{ "{{" }} $labels.namespace {{ "}}" }}/{{ "{{" }} $labels.name {{ "}}" }}: {{ "{{" }} $labels.reason {{ "}}" }}.'
            description: >-
              So it has been for 5 minutes, and it does not end by itself. Until it is corrected no voter is removed.
            runbook: docs/runbooks/stalled.md

        - alert: RaftClusterSuspended
          expr: |
            max by (namespace, name) (raftcluster_suspended) == 1
          for: 1d
          labels:
            severity: info
          annotations:
            summary: '{{ "{{" }} $labels.namespace {{ "}}" }}/{{ "{{" }} $labels.name {{ "}}" }} has been suspended for a day.'
            description: >-
              Nobody asks its voters, nothing is removed, and no other alert about it can fire. `spec.suspend` is true.
            runbook: docs/runbooks/suspended.md

    - name: raftcluster-operator
      rules:
        # Also when it runs and no replica leads. A change of the leader takes 15 seconds.
        - alert: RaftOperatorDown
          expr: |
            absent(leader_election_master_status{name="raftcluster-operator"} == 1)
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: No raftcluster-operator leads.
            description: >-
              For 5 minutes none has been running, or none holds the Lease, or Prometheus cannot scrape it. Dead voters stay, and
              no alert about a RaftCluster can fire. The stores themselves are not touched by it.
            runbook: docs/runbooks/operator-down.md

        # Bookmarks come every minute; a watch that is silent for 150 seconds is opened anew.
        - alert: RaftOperatorDeaf
          expr: |
            max by (namespace, pod) (raftcluster_watch_staleness_seconds) > 300
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: The operator's pod {{ "{{" }} $labels.namespace {{ "}}" }}/{{ "{{" }} $labels.pod {{ "}}" }} hears nothing from the API server.
            description: >-
              One of its watches has been silent for {{ "{{" }} $value | humanizeDuration {{ "}}" }}. It may not see that a StatefulSet was scaled
              down. It removes nothing on what it remembers.
            runbook: docs/runbooks/operator-deaf.md

        # A pass now and then fails on a conflict. One RaftCluster whose passes all fail is tried at least once a minute.
        - alert: RaftOperatorFailing
          expr: |
            sum by (namespace) (increase(controller_runtime_reconcile_errors_total{controller="raftcluster"}[15m])) > 10
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: Passes of the raftcluster-operator fail again and again.
            description: >-
              {{ "{{" }} $value | printf "%.0f" {{ "}}" }} in the last 15 minutes. The status of a RaftCluster, and what alerts say of it, may be
              old. The operator's log has a line for each.
            runbook: docs/runbooks/operator-failing.md
{{- end }}
{{- end }}
