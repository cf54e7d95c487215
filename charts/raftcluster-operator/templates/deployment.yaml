{{- if include "installed" . }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: raftcluster-operator
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "labels" . | nindent 4 }}
spec:
  replicas: {{ int .Values.replicas }}
  revisionHistoryLimit: 3
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      {{- include "selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "selector" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        kubectl.kubernetes.io/default-container: operator
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: raftcluster-operator
      # The operator releases its Lease and exits within 9s.
      terminationGracePeriodSeconds: 10
      enableServiceLinks: false
      {{- with .Values.priorityClass }}
      {{- if .name }}
      priorityClassName: {{ .name }}
      {{- else if and .create (not $.Values.namespaced) }}
      priorityClassName: raftcluster-operator
      {{- end }}
      {{- end }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      nodeSelector:
        kubernetes.io/os: linux
        {{- with .Values.nodeSelector }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext:
        # The image sets a numeric user, which the platform may override.
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      affinity:
        {{- if .Values.affinity }}
        {{- toYaml .Values.affinity | nindent 8 }}
        {{- else }}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- include "selector" . | nindent 20 }}
                matchLabelKeys: [pod-template-hash]
            - weight: 50
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels:
                    {{- include "selector" . | nindent 20 }}
                matchLabelKeys: [pod-template-hash]
        {{- end }}
      containers:
        - name: operator
          image: {{ include "image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - --log-level={{ .Values.logLevel }}
            {{- with .Values.leaderElection }}
            {{- with .leaseDuration }}
            - --leader-elect-lease-duration={{ . }}
            {{- end }}
            {{- with .renewDeadline }}
            - --leader-elect-renew-deadline={{ . }}
            {{- end }}
            {{- with .retryPeriod }}
            - --leader-elect-retry-period={{ . }}
            {{- end }}
            {{- end }}
            {{- if .Values.ui.enabled }}
            # Loopback only. Use `kubectl port-forward`, so that RBAC controls who can see the page.
            - --ui-address=127.0.0.1:8082
            {{- end }}
          env:
            {{- include "environment" . | nindent 12 }}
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
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
{{- end }}
