# -- Set to `false` to install nothing. For use as a subchart with `condition: raftcluster-operator.enabled`.
enabled: true

image:
  # -- Image repository. Released charts set it. If you install from a clone, build the image and push it to your
  # registry.
  repository: raftcluster-operator
  # -- Image tag. Defaults to the appVersion of the chart.
  tag: ''
  # -- Image digest (`sha256:…`). Takes precedence over the tag.
  digest: ''
  # -- Image pull policy. Use `Never` if you loaded the image onto the nodes manually.
  pullPolicy: IfNotPresent
  # -- Image pull Secrets, as `[regcred]` or `[{name: regcred}]`.
  pullSecrets: []

# -- Number of operator replicas. One is active and the others are standbys. With 1, a replacement starts after the old
# pod is gone. With 0, nothing is monitored or removed.
replicas: 2

# -- Watch only the release namespace, and use a Role instead of ClusterRoles.
namespaced: false

# -- Log level: `debug`, `info`, `warn` or `error`.
logLevel: info

# -- URL of the manual's folder, such as `https://HOST/OWNER/NAME/blob/v1.2.3/docs`, for the `runbook_url` of alerts and
# the links in the CRD, the dashboard and the notes. A released chart defaults to its own version.
docsUrl: ''

leaderElection:
  # -- How long standby replicas wait before taking over an unrenewed Lease. Default: `15s`. If the API server takes
  # seconds to respond, set this and the next two values to `60s`, `40s` and `5s`.
  leaseDuration: ''
  # -- How long the leader keeps retrying a renewal of the Lease. Default: `10s`.
  renewDeadline: ''
  # -- Interval between attempts to acquire or renew the Lease. Default: `2s`.
  retryPeriod: ''

proxy:
  # -- `HTTPS_PROXY` for requests to the API server. Requests to store pods never use a proxy.
  httpsProxy: ''
  # -- `NO_PROXY`, as a string or a list: `[10.96.0.0/12, .example.com]`.
  noProxy: ''

crds:
  # -- Install and upgrade the CRD with the release. It is kept on uninstall, because deleting it would delete all
  # RaftClusters. With `namespaced`, only one release in the cluster can own it.
  enabled: true

rbac:
  # -- Allow the operator to `get` Secrets by name. If false, grant `get` on the Secrets referenced in `spec.admin` with
  # your own Roles.
  readSecrets: true
  # -- Deprecated: the default role includes `list`.
  listFallback: false
  # -- Allow the operator to scale StatefulSets. Required for `spec.replicas` (docs/guides/scaling.md).
  scaleStatefulSets: false
  # -- Allow the operator to read PVCs and PersistentVolumes cluster-wide. Required for `spec.removal.lostDisks: Remove`
  # (docs/guides/replace-member.md).
  readVolumes: false

scaleDownGuard:
  # -- Install the cluster-wide admission policies that check scale-downs (docs/guides/scale-down-guard.md). They only
  # apply in namespaces labelled `raftcluster.dev/scale-down-guard=enabled`.
  enabled: false

disruptionGuard:
  # -- Allow the operator to manage PodDisruptionBudgets. Required for `spec.disruptionGuard.evictions`
  # (docs/guides/disruption-guard.md).
  evictions: false
  # -- Also allow the operator to evict pods, and install the cluster-wide admission policy that guards rollouts.
  # Required for `spec.disruptionGuard.rollouts`. Implies `evictions`.
  rollouts: false
  # -- Set to `false` if the rollout policy is installed separately. With `namespaced`, only one release in the cluster
  # can own it.
  installPolicy: true

deletionGuard:
  # -- Install the cluster-wide admission policies that refuse deletions. Required for `spec.deletionGuard`
  # (docs/guides/deletion-guard.md). With `namespaced`, only one release in the cluster can own them.
  enabled: false

priorityClass:
  # -- Create and use the PriorityClass `raftcluster-operator`, so that the operator is still scheduled when nodes fail
  # and capacity is short. Ignored with `namespaced`.
  create: true
  # -- Name of an existing PriorityClass to use instead.
  name: ''

networkPolicy:
  # -- Create a NetworkPolicy that allows the traffic of the operator, for default-deny networks.
  enabled: false
  # -- The `spec.admin.port` and `spec.admin.nats.port` values of your RaftClusters. Defaults to the ports of the
  # supported stores.
  storePorts: [8000, 2379, 4001, 8200, 7001, 8222, 4222]
  # -- Service port and target port of the API server. minikube: 8443, k3s: 6444, MicroK8s: 16443.
  apiServerPorts: [443, 6443]
  # -- Peers that may scrape metrics, as a NetworkPolicy `from` list: `[{namespaceSelector: …}]`. Default: all.
  metricsFrom: []

podMonitor:
  # -- Create a PodMonitor that scrapes every replica. Requires the Prometheus Operator CRDs.
  enabled: false
  # -- Extra labels, to match the `podMonitorSelector` of your Prometheus.
  labels: {}

alerts:
  # -- Create a PrometheusRule with the alerts (docs/guides/monitoring.md). Requires the Prometheus Operator CRDs.
  enabled: false
  # -- Extra labels, to match the `ruleSelector` of your Prometheus.
  labels: {}

dashboard:
  # -- Create a ConfigMap with the Grafana dashboard (docs/guides/monitoring.md).
  enabled: false
  # -- Labels that the Grafana dashboard sidecar selects.
  labels: { grafana_dashboard: '1' }

# -- Container resources. There is no CPU limit: if a quota requires one, set `limits.cpu: 500m`. For many
# RaftClusters, above all over TLS, see the sizing advice in docs/performance.md.
resources:
  requests:
    cpu: 20m
    memory: 96Mi
  limits:
    memory: 512Mi

ui:
  # -- Serve the status page (docs/guides/status-page.md) on port 8082, reachable only through `kubectl port-forward`.
  enabled: false

# -- Extra environment variables. `RAFTCLUSTER_…` variables set operator flags. Avoid `NODE_OPTIONS`: different Node.js
# flags disable the compile cache of the image.
extraEnv: []

# -- Node selector, in addition to `kubernetes.io/os: linux`.
nodeSelector: {}

# -- Tolerations for the operator pods.
tolerations: []

# -- Affinity. Replaces the default, which prefers different nodes and zones.
affinity: {}

# -- Extra annotations for the operator pods.
podAnnotations: {}

# -- Extra labels for the operator pods.
podLabels: {}
