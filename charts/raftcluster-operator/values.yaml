# -- For a chart that has this one as a part, with `condition: raftcluster-operator.enabled`: `false` installs nothing.
enabled: true

image:
  # -- Where the image is. The chart of a release names the release's; from a clone, build one and push it to your registry.
  repository: raftcluster-operator
  # -- Default: the chart's appVersion.
  tag: ''
  # -- `sha256:…`: exactly this image, whatever the tag.
  digest: ''
  # -- `Never` where the image was loaded into the nodes by hand.
  pullPolicy: IfNotPresent
  # -- Secrets for the registry, by name: `[regcred]`, or as in a pod, `[{name: regcred}]`.
  pullSecrets: []

# -- One acts; the others wait for its Lease. With one, the next starts when the first is gone; with 0 nothing is looked at or
# removed until there is one again.
replicas: 2

# -- Look after the release's namespace only, with a Role in place of ClusterRoles.
namespaced: false

# -- `debug`, `info`, `warn` or `error`.
logLevel: info

leaderElection:
  # -- How long the other replicas wait for one that renews its Lease no more; longer, like the next two, where the API server
  # needs seconds for an answer: `60s`, `40s`, `5s`. Default: the operator's, `15s`.
  leaseDuration: ''
  # -- How long a replica acts without having renewed. Default: `10s`.
  renewDeadline: ''
  # -- The pause between two tries. Default: `2s`.
  retryPeriod: ''

proxy:
  # -- `HTTPS_PROXY`: the proxy on the way to the API server. Pods are always asked directly.
  httpsProxy: ''
  # -- `NO_PROXY`: whom to reach without it, as a text or a list: `[10.96.0.0/12, .example.com]`.
  noProxy: ''

crds:
  # -- Install and upgrade the CRD with the release. It stays when the release goes, or all RaftClusters would go with it.
  # With `namespaced`, only one release in the cluster can own it.
  enabled: true

rbac:
  # -- Let the operator read Secrets, one by one, by the names that specs hold. Without it, grant `get` on the token Secrets
  # by Roles of your own.
  readSecrets: true
  # -- Deprecated: the default role includes `list`.
  listFallback: false
  # -- Let the operator change the size of StatefulSets, for RaftClusters with `spec.replicas` (docs/guides/scaling.md).
  scaleStatefulSets: false
  # -- Let the operator look at the claims and volumes of the whole cluster, for RaftClusters with
  # `spec.removal.lostDisks: Remove` (docs/guides/lost-disks.md).
  readVolumes: false

scaleDownGuard:
  # -- Install the policies that judge scale-downs, for the whole cluster (docs/guides/scale-down-guard.md). They do nothing but in
  # namespaces with the label `raftcluster.dev/scale-down-guard=enabled`.
  enabled: false

priorityClass:
  # -- Make the PriorityClass `raftcluster-operator` and use it: dead voters come when nodes are lost and room is short. Not
  # with `namespaced`.
  create: true
  # -- Use this one instead.
  name: ''

networkPolicy:
  # -- Allow what the operator needs in a network that allows nothing that is not named.
  enabled: false
  # -- `spec.admin.port` of your RaftClusters; those of Arc, etcd, rqlite, OpenBao and Weaviate unless you say otherwise.
  storePorts: [8000, 2379, 4001, 8200, 7001]
  # -- Where the API server listens: as a Service, and behind it. minikube: 8443, k3s: 6444, MicroK8s: 16443.
  apiServerPorts: [443, 6443]
  # -- Who may scrape the metrics, as the `from` of a rule: `[{namespaceSelector: …}]`. Default: whoever reaches the pods.
  metricsFrom: []

podMonitor:
  # -- Add a PodMonitor, so that Prometheus scrapes every replica. Wants the CRDs of the Prometheus operator.
  enabled: false
  # -- More labels of it: those by which your Prometheus chooses what it scrapes.
  labels: {}

alerts:
  # -- Add a PrometheusRule with the alerts of docs/guides/monitoring.md. Wants the CRDs of the Prometheus operator.
  enabled: false
  # -- More labels of it: those by which your Prometheus chooses its rules.
  labels: {}

dashboard:
  # -- Add a ConfigMap with the dashboard for Grafana (docs/guides/monitoring.md).
  enabled: false
  # -- Labels of it: those for which Grafana's sidecar for dashboards looks.
  labels: { grafana_dashboard: '1' }

# -- No CPU limit; where a quota wants one, set `limits.cpu: 500m`. The memory
# is enough for 10,000 RaftClusters (docs/performance.md).
resources:
  requests:
    cpu: 20m
    memory: 96Mi
  limits:
    memory: 512Mi

ui:
  # -- Serve the status page (docs/guides/status-page.md) on port 8082 inside each pod, for `kubectl port-forward` and nobody else.
  enabled: false

# -- More variables; `RAFTCLUSTER_…` sets a flag of the operator. Not `NODE_OPTIONS`: with other flags than its own the image
# does without its compile cache.
extraEnv: []

# -- Besides `kubernetes.io/os: linux`.
nodeSelector: {}

# -- Of the operator's pods.
tolerations: []

# -- In place of the default: preferably on different nodes and in different zones.
affinity: {}

# -- Of the operator's pods, besides those of the chart.
podAnnotations: {}

# -- Of the operator's pods, besides those of the chart.
podLabels: {}
