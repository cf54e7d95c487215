{{- if include "installed" . }}
# helm test runs the operator image with --check and the ServiceAccount of the operator, to verify the CRD and
# permissions. The pod does not join leader election or manage any RaftCluster.
apiVersion: v1
kind: Pod
metadata:
  name: raftcluster-operator-check
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "labels" . | nindent 4 }}
    app.kubernetes.io/component: check
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  serviceAccountName: raftcluster-operator
  restartPolicy: Never
  activeDeadlineSeconds: 120
  terminationGracePeriodSeconds: 10
  enableServiceLinks: false
  {{- with .Values.image.pullSecrets }}
  imagePullSecrets:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  nodeSelector:
    kubernetes.io/os: linux
    {{- with .Values.nodeSelector }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with .Values.tolerations }}
  tolerations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  securityContext:
    runAsNonRoot: true
    seccompProfile:
      type: RuntimeDefault
  containers:
    - name: check
      image: {{ include "image" . }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      args:
        - --check
      env:
        {{- include "environment" . | nindent 8 }}
      resources:
        {{- toYaml .Values.resources | nindent 8 }}
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop: [ALL]
{{- end }}
