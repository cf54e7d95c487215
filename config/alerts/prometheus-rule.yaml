# Alerting rules, listed in docs/guides/monitoring.md. test/alerts checks when each one fires and when it does not.
#
# Only the leader replica exports RaftCluster metrics. After a failover the series have a different pod label and a
# short gap, so the rules use `max by (namespace, name)` and `keep_firing_for` to keep firing. Unknown values have no
# series: they never count as lost quorum, and RaftClusterStateUnknown covers them.
#
# A gap or an outage must not restart a `for` of several minutes, so those rules keep the last known value. Their last
# line lets it count only while the cause is still exported, or during raftcluster:interrupted.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: raftcluster-operator
spec:
  groups:
    - name: raftcluster
      rules:
        # A gap in the metrics of a RaftCluster, or an outage of its store. Every RaftCluster has raftcluster_suspended, so
        # one that lost it while the same replica still leads was deleted. This rule must precede the alerts in their group.
        - record: raftcluster:interrupted
          expr: |
            group by (namespace, name) (
            last_over_time(raftcluster_suspended[4m])
            unless on (namespace, name) raftcluster_suspended
            unless on (namespace, name) (last_over_time(raftcluster_suspended[4m]) and on (pod) leader_election_master_status == 1)
            or raftcluster_ready{reason=~"NoLeader|QuorumLost|SplitBrain|ViewsDisagree|AdminUnreachable"}
            )

        - alert: RaftClusterQuorumLost
          expr: |
            max by (namespace, name) (raftcluster_ready{reason=~"QuorumLost|NoLeader"}) == 0
          for: 1m
          keep_firing_for: 5m
          labels:
            severity: critical
          annotations:
            summary: RaftCluster {{ $labels.namespace }}/{{ $labels.name }} has no leader and cannot accept writes.
            description: >-
              {{ with printf "max(raftcluster_live_voters{namespace='%s',name='%s'})" $labels.namespace $labels.name | query }}{{ . | first | value }}
              of
              {{ with printf "max(raftcluster_voters{namespace='%s',name='%s'})" $labels.namespace $labels.name | query }}{{ . | first | value }}{{ end }}{{ else }}Too few{{ end }}
              voters respond, and none of them is the leader. Run `kubectl get raft {{ $labels.name }} -n
              {{ $labels.namespace }} -o wide` to see the missing voters, why they are missing, and the command to run.
            runbook: docs/runbooks/quorum-lost.md

        - alert: RaftClusterWritesRefused
          expr: |
            max by (namespace, name) (raftcluster_writes_refused) == 1
          for: 1m
          keep_firing_for: 5m
          labels:
            severity: critical
          annotations:
            summary: The store of RaftCluster {{ $labels.namespace }}/{{ $labels.name }} refuses writes.
            description: >-
              Its pods run, but the store is out of space, has found corrupt data, or cannot serve some streams. Run
              `kubectl get raft {{ $labels.name }} -n {{ $labels.namespace }} -o wide` to see the cause and the remedy.
            runbook: docs/runbooks/writes-refused.md

        - alert: RaftClusterSplitBrain
          expr: |
            max by (namespace, name) (raftcluster_ready{reason="SplitBrain"}) == 0
          for: 1m
          keep_firing_for: 5m
          labels:
            severity: critical
          annotations:
            summary: RaftCluster {{ $labels.namespace }}/{{ $labels.name }} has more than one leader, or nodes from different clusters.
            description: >-
              Clients may be writing to the wrong cluster. The operator does not remove members in this state. Run
              `kubectl get raft {{ $labels.name }} -n {{ $labels.namespace }} -o wide` to see the term and voters of
              each cluster.
            runbook: docs/runbooks/split-brain.md

        # A timestamp alone may be that of a certificate which was renewed since the last poll.
        - alert: RaftClusterCertificateExpired
          expr: |
            max by (namespace, name, certificate) (raftcluster_certificate_expiration_timestamp_seconds) < time()
            and on (namespace, name, certificate) raftcluster_certificate_expiring == 1
          for: 1m
          keep_firing_for: 5m
          labels:
            severity: critical
          annotations:
            summary: The {{ $labels.certificate }} certificate of RaftCluster {{ $labels.namespace }}/{{ $labels.name }} has expired.
            description: >-
              New connections that depend on the certificate fail, although open ones may still work. Run `kubectl raft status
              {{ $labels.name }} -n {{ $labels.namespace }}` to see the certificate, and renew it.
            runbook: docs/runbooks/certificate-expired.md

        - alert: RaftClusterCertificateExpiring
          expr: |
            max by (namespace, name, certificate) (raftcluster_certificate_expiration_timestamp_seconds) >= time()
            and on (namespace, name, certificate) raftcluster_certificate_expiring == 1
          for: 5m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: The {{ $labels.certificate }} certificate of RaftCluster {{ $labels.namespace }}/{{ $labels.name }} expires soon.
            description: >-
              The certificate expires at {{ $value | humanizeTimestamp }}, and was not renewed in time. Run `kubectl raft status
              {{ $labels.name }} -n {{ $labels.namespace }}` to see the certificate, and renew it.
            runbook: docs/runbooks/certificate-expiring.md

        # Hibernation is intentional. A lost quorum and a stalled cluster have their own alerts. The subquery is 0 while
        # the state is unknown, 1 while it is known, and absent in an outage.
        - alert: RaftClusterStateUnknown
          expr: |
            last_over_time((
            max by (namespace, name) (raftcluster_suspended) == 0
            unless on (namespace, name) raftcluster_fault_tolerance
            unless on (namespace, name) raftcluster_ready{reason=~"Hibernating|QuorumLost"}
            unless on (namespace, name) raftcluster_stalled
            or group by (namespace, name) (raftcluster_suspended)
            unless on (namespace, name) raftcluster_ready{reason=~"QuorumLost|NoLeader"}
            )[4m:30s]) == 0
            and on (namespace, name) (raftcluster:interrupted or raftcluster_suspended)
          for: 10m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: The state of RaftCluster {{ $labels.namespace }}/{{ $labels.name }} has been unknown for 10 minutes.
            description: >-
              The operator cannot query enough voters to tell whether the cluster has
              quorum{{ with printf "raftcluster_ready{namespace='%s',name='%s'}" $labels.namespace $labels.name | query }}
              ({{ . | first | label "reason" }}){{ end }}. Until it can, no other voter alert fires and no member is
              removed. Run `kubectl get raft {{ $labels.name }} -n {{ $labels.namespace }} -o wide` to see the cause.
            runbook: docs/runbooks/state-unknown.md

        # Only a warning, because clients may use a Service that ignores readiness. A liveness probe that fails as well
        # restarts the pods and interrupts the reason, hence the 5-minute window.
        - alert: RaftClusterNoPodReady
          expr: |
            max by (namespace, name) (max_over_time(raftcluster_ready{reason="NoPodReady"}[5m])) == 0
          for: 10m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: No pod of RaftCluster {{ $labels.namespace }}/{{ $labels.name }} is Ready.
            description: >-
              The store has quorum, but a Service sends no client to a pod that is not Ready. Run `kubectl raft status
              {{ $labels.name }} -n {{ $labels.namespace }}` to see what to check.
            runbook: docs/runbooks/no-pod-ready.md

        # A single voter is a deliberate choice. Two voters tolerate no more failures than one, and fail twice as often.
        - alert: RaftClusterNoFaultTolerance
          expr: |
            last_over_time((
            min by (namespace, name) (raftcluster_fault_tolerance) >= 0
            and on (namespace, name) raftcluster_voters > 1
            unless on (namespace, name) raftcluster_ready{reason=~"NoLeader|SplitBrain"}
            )[4m:30s]) == 0
            and on (namespace, name) (raftcluster:interrupted or raftcluster_fault_tolerance and raftcluster_voters > 1)
          for: 10m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: RaftCluster {{ $labels.namespace }}/{{ $labels.name }} will lose quorum if one more voter fails.
            description: >-
              For 10 minutes,
              {{ with printf "max(raftcluster_live_voters{namespace='%s',name='%s'})" $labels.namespace $labels.name | query }}{{ . | first | value }}{{ end }}
              of
              {{ with printf "max(raftcluster_voters{namespace='%s',name='%s'})" $labels.namespace $labels.name | query }}{{ . | first | value }}{{ end }}
              voters have been live, which is the minimum for quorum. Restore or add a voter before you stop any pod.
            runbook: docs/runbooks/no-fault-tolerance.md

        # There is no such alert for zones: one or two zones are often deliberate, and then no zone can fail.
        - alert: RaftClusterSharedNode
          expr: |
            last_over_time((
            min by (namespace, name) (raftcluster_node_fault_tolerance)
            and on (namespace, name) raftcluster_fault_tolerance > 0
            )[4m:30s]) == 0
            and on (namespace, name) (raftcluster:interrupted or raftcluster_node_fault_tolerance and raftcluster_fault_tolerance > 0)
          for: 1h
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: RaftCluster {{ $labels.namespace }}/{{ $labels.name }} will lose quorum if one node fails.
            description: >-
              For an hour, one node has run more live voters than the cluster can spare. Kubernetes does not move them.
              Run `kubectl raft status {{ $labels.name }} -n {{ $labels.namespace }}` to see the node and its pods.
            runbook: docs/runbooks/shared-node.md

        - alert: RaftClusterVoterNotLive
          expr: |
            last_over_time((
            max by (namespace, name) (raftcluster_dead_voters)
            and on (namespace, name) raftcluster_fault_tolerance > 0
            and on (namespace, name) raftcluster_oldest_dead_voter_age_seconds == 0
            )[4m:30s]) > 0
            and on (namespace, name) (raftcluster:interrupted or raftcluster_fault_tolerance > 0 and raftcluster_oldest_dead_voter_age_seconds == 0)
          for: 30m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: RaftCluster {{ $labels.namespace }}/{{ $labels.name }} has voters that are not live although their pods exist.
            description: >-
              For 30 minutes, {{ $value }} of its voters have not followed the leader. Their pods may still be Ready.
              Run `kubectl describe raft {{ $labels.name }} -n {{ $labels.namespace }}` to see the cause.
            runbook: docs/runbooks/voter-not-live.md

        # Copying a large stream after a restart takes minutes.
        - alert: RaftClusterReplicasBehind
          expr: |
            max by (namespace, name) (last_over_time(raftcluster_members_behind[4m]))
            and on (namespace, name) (raftcluster:interrupted or raftcluster_members_behind)
          for: 10m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: RaftCluster {{ $labels.namespace }}/{{ $labels.name }} has members whose streams do not catch up.
            description: >-
              For 10 minutes, {{ $value }} of its live members have not been current in their streams. Run `kubectl raft
              status {{ $labels.name }} -n {{ $labels.namespace }}` to see them.
            runbook: docs/runbooks/replicas-behind.md

        # The pod has already restarted several times. A leader change can put acknowledged writes at risk.
        - alert: RaftClusterMayHaveLostDisk
          expr: |
            max by (namespace, name) (last_over_time(raftcluster_members{reason="MayHaveLostDisk"}[2m])) > 0
            and on (namespace, name) (raftcluster:interrupted or raftcluster_members{reason="MayHaveLostDisk"})
          for: 3m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: A member of RaftCluster {{ $labels.namespace }}/{{ $labels.name }} may have lost its volume.
            description: >-
              The pod is crash-looping. If its volume is lost, the member cannot return, and writes can be lost after a
              leader change. Run `kubectl describe raft {{ $labels.name }} -n {{ $labels.namespace }}` to see how to
              confirm it.
            runbook: docs/runbooks/lost-disk.md

        # A new pod normally joins within seconds, and is not a member until then.
        - alert: RaftClusterMemberMissing
          expr: |
            max by (namespace, name) (last_over_time(raftcluster_ready{reason="MemberMissing"}[4m])) == 0
            and on (namespace, name) (raftcluster:interrupted or raftcluster_ready{reason="MemberMissing"})
          for: 10m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: A pod of RaftCluster {{ $labels.namespace }}/{{ $labels.name }} is not in the Raft configuration.
            description: >-
              A desired pod has not been a member for 10 minutes. The pod may still be Ready, so the cluster has fewer
              members than it appears to. Run `kubectl get raft {{ $labels.name }} -n {{ $labels.namespace }} -o wide`
              to see the pod and the cause.
            runbook: docs/runbooks/member-missing.md

        # The removal delay plus 15 minutes, or the later deadline that the hourly limit or an evacuation sets. A lasting
        # outage has its own alert, and the offset leaves time for the removal after it.
        - alert: RaftClusterDeadVoterNotRemoved
          expr: |
            last_over_time((max by (namespace, name) (raftcluster_oldest_dead_voter_age_seconds))[4m:30s])
            > on (namespace, name) (last_over_time((max by (namespace, name) (raftcluster_removal_delay_seconds))[4m:30s]) + 900)
            and on (namespace, name) max_over_time(raftcluster_fault_tolerance[10m] offset 5m) >= 0
            unless on (namespace, name) last_over_time((min by (namespace, name) (raftcluster_wait_remaining_seconds{kind="Removal"}))[4m:30s]) > 0
            and on (namespace, name) (raftcluster:interrupted or raftcluster_fault_tolerance)
          for: 1m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: RaftCluster {{ $labels.namespace }}/{{ $labels.name }} has a dead voter that has not been removed.
            description: >-
              The pod was scaled away and deleted {{ $value | humanizeDuration }} ago, which is more than 15 minutes
              past spec.removal.delay. Its voter still counts towards quorum but cannot vote. Run `kubectl describe raft
              {{ $labels.name }} -n {{ $labels.namespace }}` to see what blocks the removal.
            runbook: docs/runbooks/dead-voter-stays.md

        # The reason changes for a few seconds during each retry, hence the 5-minute window.
        - alert: RaftClusterRemovalUnconfirmed
          expr: |
            max by (namespace, name) (max_over_time(raftcluster_members{reason="RemovalUnconfirmed"}[5m]))
            or last_over_time((max by (namespace, name) (raftcluster_stalled{reason="RemovalUnconfirmed"}))[4m:30s])
            and on (namespace, name) (raftcluster:interrupted or raftcluster_stalled{reason="RemovalUnconfirmed"})
          for: 10m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: A member removal in RaftCluster {{ $labels.namespace }}/{{ $labels.name }} is unconfirmed.
            description: >-
              For 10 minutes, the removal of {{ $value }} of its members has been unverifiable or has failed repeatedly.
              A request may still take effect. Run `kubectl describe raft {{ $labels.name }} -n {{ $labels.namespace }}`
              to see the response of the store.
            runbook: docs/runbooks/removal-unconfirmed.md

        - alert: RaftClusterStalled
          expr: |
            max by (namespace, name, reason) (last_over_time(raftcluster_stalled{reason!~"RemovalUnconfirmed|RolloutWaiting"}[4m]))
            and on (namespace, name, reason) (raftcluster_stalled or last_over_time(raftcluster_stalled[4m]) and on (namespace, name) raftcluster:interrupted)
          for: 5m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: 'RaftCluster {{ $labels.namespace }}/{{ $labels.name }} is stalled: {{ $labels.reason }}.'
            description: >-
              The Stalled condition has been True for 5 minutes and needs manual action. Removals of dead voters may be
              stopped. They continue if the reason is StoreAlarm, ScalingBlocked, ScalingOverruled or DisksUnseen. Run `kubectl
              describe raft {{ $labels.name }} -n {{ $labels.namespace }}` to see what to fix.
            runbook: docs/runbooks/stalled.md

        # Every drain blocks further evictions until its pod is back, so only a long block is reported. A rollout that
        # has made progress in the last minute restarts the timer.
        - alert: RaftClusterDisruptionBlocked
          expr: |
            last_over_time((max by (namespace, name, operation) (raftcluster_disruption_blocked))[4m:30s]) == 1
            unless on (namespace, name) raftcluster_wait_remaining_seconds{kind="Rollout"} > 540
            and on (namespace, name) (raftcluster:interrupted or raftcluster_disruption_blocked)
          # Fires before EKS gives up on a drain, after 15 minutes.
          for: 10m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: >-
              The disruption guard of RaftCluster {{ $labels.namespace }}/{{ $labels.name }} blocks every
              {{ $labels.operation }}.
            description: >-
              For 10 minutes, the cluster has not been able to spare a voter for this operation, so node drains or
              rolling updates wait. Run `kubectl describe raft {{ $labels.name }} -n {{ $labels.namespace }}` and read
              the DisruptionGuarded condition for the cause.
            runbook: docs/runbooks/disruption-blocked.md

        - alert: RaftClusterGuardInactive
          expr: |
            max by (namespace, name, reason) (last_over_time(raftcluster_disruption_guarded[4m])) == 0
            unless on (namespace, name) raftcluster_disruption_guarded == 1
            and on (namespace, name, reason) (raftcluster_disruption_guarded or last_over_time(raftcluster_disruption_guarded[4m]) and on (namespace, name) raftcluster:interrupted)
          for: 15m
          keep_firing_for: 5m
          labels:
            severity: warning
          annotations:
            summary: >-
              The disruption guard of RaftCluster {{ $labels.namespace }}/{{ $labels.name }} is not fully active:
              {{ $labels.reason }}.
            description: >-
              spec.disruptionGuard is enabled, but for 15 minutes a node drain or a rollout has been able to break
              quorum. Run `kubectl describe raft {{ $labels.name }} -n {{ $labels.namespace }}` and read the
              DisruptionGuarded condition for the cause.
            runbook: docs/runbooks/guard-inactive.md

        - alert: RaftClusterSuspended
          expr: |
            last_over_time((max by (namespace, name) (raftcluster_suspended))[4m:30s]) == 1
            and on (namespace, name) (raftcluster:interrupted or raftcluster_suspended)
          for: 1d
          labels:
            severity: info
          annotations:
            summary: RaftCluster {{ $labels.namespace }}/{{ $labels.name }} has been suspended for a day.
            description: >-
              While `spec.suspend` is true, the operator does not poll or remove members, and no other alert fires for
              this cluster. Set it to false to resume.
            runbook: docs/runbooks/suspended.md

    - name: raftcluster-operator
      rules:
        # Also fires if replicas are running but none is the leader. A failover takes 15 seconds.
        - alert: RaftOperatorDown
          expr: |
            absent(leader_election_master_status{name="raftcluster-operator"} == 1)
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: No raftcluster-operator replica is the leader.
            description: >-
              For 5 minutes, no replica has been running, holding the Lease and reachable by Prometheus. Dead voters are
              not removed and no RaftCluster alert can fire. The stores themselves are unaffected.
            runbook: docs/runbooks/operator-down.md

        # Bookmarks arrive every minute. The operator reopens a watch that is silent for 150 seconds.
        - alert: RaftOperatorDeaf
          expr: |
            max by (namespace, pod) (raftcluster_watch_staleness_seconds) > 300
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: Operator pod {{ $labels.namespace }}/{{ $labels.pod }} is not receiving updates from the API server.
            description: >-
              One of its watches has been silent for {{ $value | humanizeDuration }}, so it may miss a StatefulSet
              scale-down. The operator never removes a member based on cached data. Check its connection to the API
              server.
            runbook: docs/runbooks/operator-deaf.md

        # Occasional conflicts are normal. A RaftCluster whose reconciles all fail is retried at least once a minute.
        - alert: RaftOperatorFailing
          expr: |
            sum by (namespace) (increase(controller_runtime_reconcile_errors_total{controller="raftcluster"}[15m])) > 10
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: The raftcluster-operator is repeatedly failing to reconcile.
            description: >-
              {{ $value | printf "%.0f" }} reconciles failed in the last 15 minutes, so RaftCluster statuses and alerts
              may be stale. Check the operator logs, which have an entry for each failure.
            runbook: docs/runbooks/operator-failing.md
