# Two replicas: a leader, and a standby that takes over when the Lease expires. The operator is stateless.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: raftcluster-operator
spec:
  replicas: 2
  revisionHistoryLimit: 3
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      app.kubernetes.io/name: raftcluster-operator
      app.kubernetes.io/component: operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: raftcluster-operator
        app.kubernetes.io/component: operator
      annotations:
        kubectl.kubernetes.io/default-container: operator
    spec:
      serviceAccountName: raftcluster-operator
      # The operator releases its Lease and exits within 9s.
      terminationGracePeriodSeconds: 10
      enableServiceLinks: false
      nodeSelector:
        kubernetes.io/os: linux
      securityContext:
        # The image sets a numeric user, which the platform may override.
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          # Spread across nodes and zones where possible. Pods of an older revision are ignored, because otherwise a
          # rollout could leave both replicas on one node.
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: raftcluster-operator
                    app.kubernetes.io/component: operator
                matchLabelKeys: [pod-template-hash]
            - weight: 50
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: raftcluster-operator
                    app.kubernetes.io/component: operator
                matchLabelKeys: [pod-template-hash]
      containers:
        - name: operator
          # This image is not published yet. See docs/installation.md to use your own.
          image: raftcluster-operator:0.5.0
          imagePullPolicy: IfNotPresent
          # Operator flags. The entrypoint of the image already sets the Node.js flags.
          args:
            - --log-level=info
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
          ports:
            - name: health
              containerPort: 8081
            - name: metrics
              containerPort: 8080
          readinessProbe:
            httpGet:
              path: /readyz
              port: health
            periodSeconds: 5
            timeoutSeconds: 3
          # Restart only a process that has hung for a minute. The operator recovers from other failures by itself.
          livenessProbe:
            httpGet:
              path: /livez
              port: health
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # For many RaftClusters, see the sizing advice in docs/performance.md. There is no CPU limit: throttling
          # slows startup, and can make uncached reads expire before the operator acts on them.
          resources:
            requests:
              cpu: 20m
              memory: 96Mi
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
