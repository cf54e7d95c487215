{{- if include "installed" . }}
{{- if .Values.crds.enabled }}
# Generated from src/api by `make generate`; do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: raftclusters.raftcluster.dev
  labels:
    {{- include "labels" . | nindent 4 }}
  annotations:
    # Otherwise uninstalling the release would delete all RaftClusters.
    helm.sh/resource-policy: keep
spec:
  group: raftcluster.dev
  scope: Namespaced
  names:
    kind: RaftCluster
    listKind: RaftClusterList
    plural: raftclusters
    singular: raftcluster
    shortNames:
      - raft
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.replicas
          statusReplicasPath: .status.replicas
          labelSelectorPath: .status.selector
      additionalPrinterColumns:
        - name: Ready
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].status
        - name: Voters
          type: integer
          jsonPath: .status.voters
        - name: Live
          type: integer
          jsonPath: .status.liveVoters
        - name: Tolerance
          type: integer
          jsonPath: .status.faultTolerance
        - name: Leader
          type: string
          jsonPath: .status.leader
        - name: Reason
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].reason
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
        - name: Mode
          type: string
          jsonPath: .spec.removal.mode
          priority: 1
        - name: Term
          type: string
          jsonPath: .status.term
          priority: 1
        - name: Message
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].message
          priority: 1
      schema:
        openAPIV3Schema:
          type: object
          description:
            A RaftCluster describes the StatefulSets whose pods form one Raft cluster. The operator reports quorum
            health, removes dead members from the Raft configuration and, if spec.replicas is set, scales a StatefulSet
            one member at a time. Deleting a RaftCluster does not remove any member or pod.
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: raftcluster.dev/v1alpha1
            kind:
              type: string
              description: RaftCluster
            metadata:
              type: object
            spec:
              description: The pods that form the Raft cluster, how to connect to them, and when to remove dead members.
              type: object
              required:
                - store
                - members
              x-kubernetes-validations:
                - rule: "!(self.store.type in ['Arc', 'OpenBao', 'Vault']) || !has(self.admin.passwordSecretRef)"
                  message: 'is not supported for Arc, OpenBao, Vault, which authenticate with tokens: use tokenSecretRef'
                  fieldPath: .admin.passwordSecretRef
                - rule: "!(self.store.type in ['Rqlite', 'Weaviate', 'Nats']) || !has(self.admin.tokenSecretRef)"
                  message: 'is not supported for Rqlite, Weaviate, Nats, which authenticate with passwords: use passwordSecretRef'
                  fieldPath: .admin.tokenSecretRef
                - rule: self.store.type in ['OpenBao', 'Vault'] || !has(self.admin.kubernetesAuth)
                  message: is only supported for OpenBao and Vault
                  fieldPath: .admin.kubernetesAuth
                - rule: self.store.type in ['Weaviate'] || !has(self.admin.restApi)
                  message: is only supported for Weaviate
                  fieldPath: .admin.restApi
                - rule: self.store.type in ['Nats'] || !has(self.admin.nats)
                  message: is only supported for Nats
                  fieldPath: .admin.nats
                - rule: "!(self.store.type in ['Nats']) || self.removal.mode != 'Automatic' || has(self.admin.passwordSecretRef)"
                  message:
                    'is required for Nats in Automatic mode, because only a user of the system account can remove servers: add that
                    user, or set spec.removal.mode to Observe'
                  fieldPath: .admin.passwordSecretRef
                - rule: '!has(self.replicas) || has(self.scaling) && has(self.scaling.statefulSet) || size(self.members) == 1'
                  message: requires spec.scaling.statefulSet when spec.members lists more than one StatefulSet
                  fieldPath: .replicas
                - rule: '!has(self.scaling) || !has(self.scaling.statefulSet) || self.members.exists(m, m.statefulSet ==
                    self.scaling.statefulSet)'
                  message: must be a StatefulSet listed in spec.members
                  fieldPath: .scaling.statefulSet
                - rule: "!has(self.scaling) || !has(self.scaling.addMembers) || !self.scaling.addMembers || self.store.type in ['Etcd']"
                  message: 'is only supported for Etcd: members of other stores join automatically'
                  fieldPath: .scaling.addMembers
                - rule: self.store.type in ['Etcd'] || !has(self.removal.lostDisks)
                  message: 'is only supported for Etcd: with other stores, use kubectl raft replace'
                  fieldPath: .removal.lostDisks
              properties:
                store:
                  description: The Raft-based system that runs in the pods.
                  type: object
                  required:
                    - type
                  properties:
                    type:
                      description: Store type, which selects the admin API that the operator uses. Immutable.
                      type: string
                      enum:
                        - Arc
                        - Etcd
                        - Rqlite
                        - OpenBao
                        - Vault
                        - Weaviate
                        - Nats
                      x-kubernetes-validations:
                        - rule: self == oldSelf
                          message: 'is immutable: delete and recreate the RaftCluster, which does not affect any member'
                members:
                  description:
                    'The StatefulSets (1 to 16) whose pods are members. Members outside these StatefulSets are reported, and
                    only removed through spec.decommission. Order matters: ordinal 0 of the first StatefulSet is
                    protected by default (see protectedOrdinals).'
                  type: array
                  minItems: 1
                  maxItems: 16
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - statefulSet
                  x-kubernetes-validations:
                    - rule:
                        self.all(a, a.memberId.contains('{pod}') || a.memberId.contains('{statefulSet}') || self.filter(b, b.memberId ==
                        a.memberId).size() == 1)
                      message:
                        'two StatefulSets would have the same member IDs: add {pod} or {statefulSet} to memberId, or use different
                        templates'
                  items:
                    type: object
                    required:
                      - statefulSet
                    properties:
                      statefulSet:
                        description: Name of a StatefulSet in the namespace of the RaftCluster. Must be unique in this list.
                        type: string
                        maxLength: 52
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                        x-kubernetes-validations:
                          - rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                            message: "must be the name of a StatefulSet in this namespace: lower-case letters, digits and '-', such as arc-writer"
                      memberId:
                        description:
                          'Template that maps a pod to the name or ID of its member ({{ include "docs" . }}/stores/README.md). A member that is named
                          after something else, such as its node, is matched by its peer address instead. Placeholders:
                          {pod} (arc-writer-0), {statefulSet} (arc-writer), {ordinal} (0) and {namespace}. Example:
                          "{pod}.{namespace}". No member is removed until a running pod has confirmed the template.
                          Default: {pod}.'
                        type: string
                        default: '{pod}'
                        maxLength: 253
                        pattern: ^([-A-Za-z0-9._:@]|\{(pod|statefulSet|ordinal|namespace)\})+$
                        x-kubernetes-validations:
                          - rule: self.matches(r'^([-A-Za-z0-9._:@]|\{(pod|statefulSet|ordinal|namespace)\})+$')
                            message: may only contain letters, digits, '-._:@' and the placeholders {pod}, {statefulSet}, {ordinal} and {namespace}
                          - rule: self.contains('{pod}') || self.contains('{ordinal}')
                            message: must contain {pod} or {ordinal}, so that every pod gets a unique ID
                      protectedOrdinals:
                        description:
                          Ordinals whose members are never removed. Defaults to [0] for the first StatefulSet, because the first pod
                          of a store usually bootstraps a new cluster if it restarts with an empty volume, and to none
                          for the others. Set [] to protect none.
                        type: array
                        maxItems: 64
                        x-kubernetes-list-type: set
                        items:
                          type: integer
                          minimum: 0
                          maximum: 2147483647
                          format: int32
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - rule: type(self) in [int]
                              message: must be a whole number, without quotes
                admin:
                  description: How to connect to the admin API of the pods.
                  type: object
                  default: {}
                  x-kubernetes-validations:
                    - rule:
                        self.scheme == 'HTTPS' || !has(self.caSecretRef) || has(self.nats) && has(self.nats.tls) && self.nats.tls !=
                        'Disabled'
                      message:
                        'has no effect with scheme HTTP: set spec.admin.scheme to HTTPS, or remove caSecretRef. For NATS,
                        spec.admin.nats.tls also enables it'
                      fieldPath: .caSecretRef
                    - rule:
                        self.scheme == 'HTTPS' || !has(self.caConfigMapRef) || has(self.nats) && has(self.nats.tls) && self.nats.tls !=
                        'Disabled'
                      message:
                        'has no effect with scheme HTTP: set spec.admin.scheme to HTTPS, or remove caConfigMapRef. For NATS,
                        spec.admin.nats.tls also enables it'
                      fieldPath: .caConfigMapRef
                    - rule:
                        self.scheme == 'HTTPS' || !has(self.serverName) || has(self.nats) && has(self.nats.tls) && self.nats.tls !=
                        'Disabled'
                      message:
                        'has no effect with scheme HTTP: set spec.admin.scheme to HTTPS, or remove serverName. For NATS,
                        spec.admin.nats.tls also enables it'
                      fieldPath: .serverName
                    - rule:
                        self.scheme == 'HTTPS' || !has(self.clientCertificateSecretRef) || has(self.nats) && has(self.nats.tls) &&
                        self.nats.tls != 'Disabled'
                      message:
                        'has no effect with scheme HTTP: set spec.admin.scheme to HTTPS, or remove clientCertificateSecretRef. For
                        NATS, spec.admin.nats.tls also enables it'
                      fieldPath: .clientCertificateSecretRef
                    - rule: '!has(self.caSecretRef) || !has(self.caConfigMapRef)'
                      message: 'cannot be used together with caSecretRef: remove one of them'
                      fieldPath: .caConfigMapRef
                    - rule: '!has(self.username) || has(self.passwordSecretRef)'
                      message: 'has no effect without a password: add passwordSecretRef, or remove username'
                      fieldPath: .username
                    - rule: '!has(self.tokenSecretRef) || !has(self.passwordSecretRef)'
                      message: 'cannot be used together with tokenSecretRef: remove one of them'
                      fieldPath: .passwordSecretRef
                    - rule: '!has(self.tokenSecretRef) || !has(self.kubernetesAuth)'
                      message: 'cannot be used together with tokenSecretRef: remove one of them'
                      fieldPath: .kubernetesAuth
                  properties:
                    port:
                      description:
                        'Port of the admin API on each pod. The operator connects to pod IPs, never through a Service. Defaults by
                        store: Arc 8000, Etcd 2379, Rqlite 4001, OpenBao 8200, Vault 8200, Weaviate 7001, Nats 8222.
                        From 1 to 65535.'
                      type: integer
                      minimum: 1
                      maximum: 65535
                      format: int32
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                        - rule: type(self) in [int]
                          message: must be a whole number, without quotes
                    scheme:
                      description: 'Protocol of the admin API. Use HTTPS if it serves TLS. Default: HTTP.'
                      type: string
                      default: HTTP
                      enum:
                        - HTTP
                        - HTTPS
                    caSecretRef:
                      description: CA bundle used to verify the server certificates of the pods. Defaults to the public CAs. Requires TLS.
                      type: object
                      required:
                        - name
                      properties:
                        name:
                          description: Name of the Secret, in the namespace of the RaftCluster.
                          type: string
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          x-kubernetes-validations:
                            - rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                              message: "must be the name of a Secret in this namespace: lower-case letters, digits, '-' and '.'"
                        key:
                          description: 'Key in the Secret that holds the PEM-encoded CA certificates. Default: ca.crt.'
                          type: string
                          default: ca.crt
                          maxLength: 253
                          pattern: ^[-._a-zA-Z0-9]+$
                          x-kubernetes-validations:
                            - rule: self.matches(r'^[-._a-zA-Z0-9]+$')
                              message: "must be a key of the Secret or ConfigMap: letters, digits, '-', '_' and '.'"
                    caConfigMapRef:
                      description:
                        Like caSecretRef, for a CA bundle in a ConfigMap. The operator needs permission to get that ConfigMap
                        ({{ include "docs" . }}/guides/tls-and-auth.md).
                      type: object
                      required:
                        - name
                      properties:
                        name:
                          description: Name of the ConfigMap, in the namespace of the RaftCluster.
                          type: string
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          x-kubernetes-validations:
                            - rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                              message: "must be the name of a ConfigMap in this namespace: lower-case letters, digits, '-' and '.'"
                        key:
                          description: 'Key in the ConfigMap that holds the PEM-encoded CA certificates. Default: ca.crt.'
                          type: string
                          default: ca.crt
                          maxLength: 253
                          pattern: ^[-._a-zA-Z0-9]+$
                          x-kubernetes-validations:
                            - rule: self.matches(r'^[-._a-zA-Z0-9]+$')
                              message: "must be a key of the Secret or ConfigMap: letters, digits, '-', '_' and '.'"
                    serverName:
                      description:
                        'DNS name to verify in the server certificates of the pods. If unset, each certificate must contain the IP
                        of its pod. Use {pod} for the pod name if each pod has its own certificate. Examples:
                        arc.example.com, {pod}.etcd.default.svc. Requires TLS.'
                      type: string
                      maxLength: 253
                      pattern: ^([a-z0-9]|\{pod\})(([-a-z0-9]|\{pod\})*([a-z0-9]|\{pod\}))?(\.([a-z0-9]|\{pod\})(([-a-z0-9]|\{pod\})*([a-z0-9]|\{pod\}))?)*$
                      x-kubernetes-validations:
                        - rule: self.matches(r'^([a-z0-9]|\{pod\})(([-a-z0-9]|\{pod\})*([a-z0-9]|\{pod\}))?(\.([a-z0-9]|\{pod\})(([-a-z0-9]|\{pod\})*([a-z0-9]|\{pod\}))?)*$')
                          message: must be a DNS name in lower case, such as arc.example.com or {pod}.etcd.default.svc, without scheme or port
                    clientCertificateSecretRef:
                      description:
                        'Client certificate for stores that require mutual TLS (etcd: --client-cert-auth). A renewed certificate is
                        picked up without a restart. If etcd authentication is enabled, the certificate must not have a
                        common name. Requires TLS.'
                      type: object
                      required:
                        - name
                      properties:
                        name:
                          description: Name of the Secret, in the namespace of the RaftCluster.
                          type: string
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          x-kubernetes-validations:
                            - rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                              message: "must be the name of a Secret in this namespace: lower-case letters, digits, '-' and '.'"
                        certificateKey:
                          description: Key in the Secret that holds the PEM-encoded certificate. Defaults to tls.crt.
                          type: string
                          maxLength: 253
                          pattern: ^[-._a-zA-Z0-9]+$
                          x-kubernetes-validations:
                            - rule: self.matches(r'^[-._a-zA-Z0-9]+$')
                              message: "must be a key of the Secret or ConfigMap: letters, digits, '-', '_' and '.'"
                        privateKeyKey:
                          description: Key in the Secret that holds the PEM-encoded private key. Defaults to tls.key.
                          type: string
                          maxLength: 253
                          pattern: ^[-._a-zA-Z0-9]+$
                          x-kubernetes-validations:
                            - rule: self.matches(r'^[-._a-zA-Z0-9]+$')
                              message: "must be a key of the Secret or ConfigMap: letters, digits, '-', '_' and '.'"
                    tokenSecretRef:
                      description:
                        Token for the admin API. Removing members requires admin permission in the store. The token is only sent to
                        pods of the StatefulSets in spec.members. Omit it if the store does not use authentication.
                      type: object
                      required:
                        - name
                      properties:
                        name:
                          description: Name of the Secret, in the namespace of the RaftCluster.
                          type: string
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          x-kubernetes-validations:
                            - rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                              message: "must be the name of a Secret in this namespace: lower-case letters, digits, '-' and '.'"
                        key:
                          description: 'Key in the Secret that holds the token. Default: token.'
                          type: string
                          default: token
                          maxLength: 253
                          pattern: ^[-._a-zA-Z0-9]+$
                          x-kubernetes-validations:
                            - rule: self.matches(r'^[-._a-zA-Z0-9]+$')
                              message: "must be a key of the Secret or ConfigMap: letters, digits, '-', '_' and '.'"
                    kubernetesAuth:
                      description:
                        Log in with the Kubernetes auth method of the store, instead of using a static token (OpenBao, Vault). See
                        {{ include "docs" . }}/guides/tls-and-auth.md.
                      type: object
                      required:
                        - role
                        - serviceAccountRef
                      properties:
                        role:
                          description: Role to log in with.
                          type: string
                          maxLength: 128
                          pattern: ^\w[-.\w]*$
                          x-kubernetes-validations:
                            - rule: self.matches(r'^\w[-.\w]*$')
                              message: "must be the name of a role of the auth method: letters, digits, '-', '_' and '.'"
                        mountPath:
                          description: 'Path at which the auth method is enabled, without auth/ in front. Default: kubernetes.'
                          type: string
                          default: kubernetes
                          maxLength: 128
                          pattern: ^\w[-.\w]*(\/\w[-.\w]*)*$
                          x-kubernetes-validations:
                            - rule: self.matches(r'^\w[-.\w]*(\/\w[-.\w]*)*$')
                              message: must be a plain path such as kubernetes or clusters/prod, without '/' at either end
                            - rule: "!self.matches(r'^(v1\\/)?auth\\/')"
                              message: 'must not start with auth/ or v1/auth/: use the rest of the path, such as kubernetes'
                        serviceAccountRef:
                          description:
                            ServiceAccount to log in as. The operator needs permission to create tokens for it, and requests them with
                            the audience `raftcluster.dev/NAMESPACE/NAME` of this RaftCluster. The operator's own
                            ServiceAccount is refused.
                          type: object
                          required:
                            - name
                          properties:
                            name:
                              description: Name of the ServiceAccount, in the namespace of the RaftCluster.
                              type: string
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              x-kubernetes-validations:
                                - rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                                  message: "must be the name of a ServiceAccount in this namespace: lower-case letters, digits, '-' and '.'"
                    username:
                      description:
                        Username for passwordSecretRef. Defaults to the username in that Secret if the password is under the key
                        password or usernameKey is set, otherwise to the admin user of the store (Etcd root, Rqlite
                        _system_rqlite). {{ include "docs" . }}/stores/README.md lists the permissions that the user needs.
                      type: string
                      maxLength: 256
                      pattern: ^[!-~]+$
                      x-kubernetes-validations:
                        - rule: self.matches(r'^[!-~]+$')
                          message: must be a username without spaces, such as root
                    passwordSecretRef:
                      description:
                        Password for stores that authenticate users (Etcd, Rqlite, Weaviate, Nats). The password is only sent to
                        pods of the StatefulSets in spec.members.
                      type: object
                      required:
                        - name
                      properties:
                        name:
                          description: Name of the Secret, in the namespace of the RaftCluster.
                          type: string
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          x-kubernetes-validations:
                            - rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                              message: "must be the name of a Secret in this namespace: lower-case letters, digits, '-' and '.'"
                        key:
                          description: 'Key in the Secret that holds the password. Default: password.'
                          type: string
                          default: password
                          maxLength: 253
                          pattern: ^[-._a-zA-Z0-9]+$
                          x-kubernetes-validations:
                            - rule: self.matches(r'^[-._a-zA-Z0-9]+$')
                              message: "must be a key of the Secret or ConfigMap: letters, digits, '-', '_' and '.'"
                        usernameKey:
                          description: Key in the Secret that holds the username. Defaults to username, if the Secret has that key.
                          type: string
                          maxLength: 253
                          pattern: ^[-._a-zA-Z0-9]+$
                          x-kubernetes-validations:
                            - rule: self.matches(r'^[-._a-zA-Z0-9]+$')
                              message: "must be a key of the Secret or ConfigMap: letters, digits, '-', '_' and '.'"
                    restApi:
                      description:
                        Weaviate only. The REST API from which the operator reads whether a member holds shards before removing it.
                        Without this field, the operator tries port 8080 anonymously.
                      type: object
                      properties:
                        port:
                          description: 'Port of the REST API on every pod. From 1 to 65535. Default: 8080.'
                          type: integer
                          default: 8080
                          minimum: 1
                          maximum: 65535
                          format: int32
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - rule: type(self) in [int]
                              message: must be a whole number, without quotes
                        apiKeySecretRef:
                          description:
                            API key with the permissions read_collections and read_replicate on all collections. It must not be
                            confined to a Weaviate namespace. Omit it if Weaviate allows anonymous access.
                          type: object
                          required:
                            - name
                          properties:
                            name:
                              description: Name of the Secret, in the namespace of the RaftCluster.
                              type: string
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              x-kubernetes-validations:
                                - rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                                  message: "must be the name of a Secret in this namespace: lower-case letters, digits, '-' and '.'"
                            key:
                              description: 'Key in the Secret that holds the API key. Default: apiKey.'
                              type: string
                              default: apiKey
                              maxLength: 253
                              pattern: ^[-._a-zA-Z0-9]+$
                              x-kubernetes-validations:
                                - rule: self.matches(r'^[-._a-zA-Z0-9]+$')
                                  message: "must be a key of the Secret or ConfigMap: letters, digits, '-', '_' and '.'"
                    nats:
                      description:
                        NATS only. The client port, on which the operator evacuates and removes servers as the system user in
                        passwordSecretRef. The fields port and scheme of spec.admin describe the monitor port. Both
                        ports share the CA, serverName and client certificate.
                      type: object
                      properties:
                        port:
                          description: 'Client port on every pod. From 1 to 65535. Default: 4222.'
                          type: integer
                          default: 4222
                          minimum: 1
                          maximum: 65535
                          format: int32
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - rule: type(self) in [int]
                              message: must be a whole number, without quotes
                        tls:
                          description:
                            Whether the client port uses TLS. Use HandshakeFirst if the server has handshake_first. Defaults to Enabled
                            if spec.admin.scheme is HTTPS, and to Disabled otherwise.
                          type: string
                          enum:
                            - Disabled
                            - Enabled
                            - HandshakeFirst
                        accountUsersSecretRef:
                          description:
                            One user for each account that has streams, to find streams that only dead servers hold. Keys are usernames
                            and values are passwords, at most 32. Omit it if clients are anonymous.
                          type: object
                          required:
                            - name
                          properties:
                            name:
                              description: Name of the Secret, in the namespace of the RaftCluster.
                              type: string
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              x-kubernetes-validations:
                                - rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                                  message: "must be the name of a Secret in this namespace: lower-case letters, digits, '-' and '.'"
                    requestTimeout:
                      description: 'Timeout for a read request to one pod. Range: 1s to 30s. Default: 5s.'
                      type: string
                      default: 5s
                      x-kubernetes-int-or-string: true
                      maxLength: 18
                      pattern: ^([0-9]{1,5}[hms]){1,3}$
                      x-kubernetes-validations:
                        - rule:
                            type(self) == string && self.matches('^([0-9]{1,5}[hms]){1,3}$') && duration(self) >= duration('1s') &&
                            duration(self) <= duration('30s')
                          message: must be a duration from 1s to 30s in whole hours, minutes and seconds, such as 5s
                    removeTimeout:
                      description:
                        'Timeout for a removal request. The operator always verifies the result in the Raft configuration,
                        regardless of the response. Range: 15s to 120s. Default: 20s.'
                      type: string
                      default: 20s
                      x-kubernetes-int-or-string: true
                      maxLength: 18
                      pattern: ^([0-9]{1,5}[hms]){1,3}$
                      x-kubernetes-validations:
                        - rule:
                            type(self) == string && self.matches('^([0-9]{1,5}[hms]){1,3}$') && duration(self) >= duration('15s') &&
                            duration(self) <= duration('120s')
                          message: must be a duration from 15s to 120s in whole hours, minutes and seconds, such as 20s
                    pollInterval:
                      description:
                        'How often the operator polls every member when no event triggers a reconcile. Range: 10s to 1h. Default:
                        60s.'
                      type: string
                      default: 60s
                      x-kubernetes-int-or-string: true
                      maxLength: 18
                      pattern: ^([0-9]{1,5}[hms]){1,3}$
                      x-kubernetes-validations:
                        - rule:
                            type(self) == string && self.matches('^([0-9]{1,5}[hms]){1,3}$') && duration(self) >= duration('10s') &&
                            duration(self) <= duration('1h')
                          message: must be a duration from 10s to 1h in whole hours, minutes and seconds, such as 60s
                removal:
                  description: When dead members are removed.
                  type: object
                  default: {}
                  properties:
                    mode:
                      description:
                        'Automatic removes dead members. Observe reports in the status what would be removed, and never removes
                        anything. Default: Automatic.'
                      type: string
                      default: Automatic
                      enum:
                        - Automatic
                        - Observe
                    delay:
                      description:
                        'How long a member must be without its pod and silent, while the store has a leader, before it can be
                        removed. An outage pauses the delay. Scaling back up during the delay leaves the store
                        unchanged. Range: 10s to 1h. Default: 60s.'
                      type: string
                      default: 60s
                      x-kubernetes-int-or-string: true
                      maxLength: 18
                      pattern: ^([0-9]{1,5}[hms]){1,3}$
                      x-kubernetes-validations:
                        - rule:
                            type(self) == string && self.matches('^([0-9]{1,5}[hms]){1,3}$') && duration(self) >= duration('10s') &&
                            duration(self) <= duration('1h')
                          message: must be a duration from 10s to 1h in whole hours, minutes and seconds, such as 60s
                    minVoters:
                      description:
                        'Minimum number of voters. The operator never removes a voter if fewer would remain. From 1 to 15. Default:
                        1.'
                      type: integer
                      default: 1
                      minimum: 1
                      maximum: 15
                      format: int32
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                        - rule: type(self) in [int]
                          message: must be a whole number, without quotes
                    maxPerHour:
                      description:
                        'Circuit breaker: the maximum number of removal requests in any hour. Removals of non-voters never delay
                        the removal of a voter. From 1 to 16. Default: 8.'
                      type: integer
                      default: 8
                      minimum: 1
                      maximum: 16
                      format: int32
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                        - rule: type(self) in [int]
                          message: must be a whole number, without quotes
                    lostDisks:
                      description:
                        etcd only. What to do with the old member of a desired pod that has lost its volume. Keep (default) leaves
                        the member and reports what to do in the status. Remove removes it so that the pod can rejoin,
                        after verifying that the PersistentVolumes it last ran on no longer exist. Remove requires
                        additional RBAC permissions ({{ include "docs" . }}/guides/replace-member.md).
                      type: string
                      enum:
                        - Keep
                        - Remove
                    acceptDataLoss:
                      description:
                        Weaviate and NATS only. Allows the removal of members that are blocked with DataAtRisk, which permanently
                        destroys the data that only they hold. Each entry is a value of status.members[].departure and
                        applies to that one departure ({{ include "docs" . }}/stores/weaviate.md, {{ include "docs" . }}/stores/nats.md).
                      type: array
                      maxItems: 64
                      x-kubernetes-list-type: set
                      items:
                        type: string
                        minLength: 1
                        maxLength: 270
                replicas:
                  description:
                    Desired number of pods in the StatefulSet. The operator scales one pod at a time, and only when the step
                    cannot break quorum. kubectl scale raft/NAME and autoscalers set this field. If unset, the operator
                    does not scale the StatefulSet. Requires additional RBAC permissions ({{ include "docs" . }}/guides/scaling.md).
                  type: integer
                  minimum: 1
                  maximum: 2147483647
                  format: int32
                  x-kubernetes-int-or-string: true
                  x-kubernetes-validations:
                    - rule: type(self) in [int]
                      message: must be a whole number, without quotes
                scaling:
                  description: Options for scaling through spec.replicas.
                  type: object
                  properties:
                    statefulSet:
                      description: The StatefulSet that spec.replicas applies to. Required if spec.members lists more than one.
                      type: string
                      maxLength: 52
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      x-kubernetes-validations:
                        - rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                          message: "must be the name of a StatefulSet in this namespace: lower-case letters, digits and '-', such as arc-writer"
                    removedMembersStayOut:
                      description:
                        etcd only. Whether a pod stays out of the cluster when it restarts after its member was removed. Set false
                        if its startup script adds the member again. Scaling from two voters to one requires true.
                      type: boolean
                    addMembers:
                      description:
                        etcd only. If true, the operator adds each new pod as a learner before it starts, and promotes it to voter
                        once it runs. Use it if the startup script does not add members ({{ include "docs" . }}/guides/scaling.md).
                      type: boolean
                decommission:
                  description:
                    'IDs or names of members that you declare permanently gone. Use it where the operator cannot tell from
                    Kubernetes: a deleted or renamed StatefulSet, a voter outside every StatefulSet, or a protected
                    ordinal. Each member is removed once, after spec.removal.delay, and never while its pod exists or is
                    desired. To remove the same ID again, delete the entry and add it back.'
                  type: array
                  default: []
                  maxItems: 64
                  x-kubernetes-list-type: set
                  items:
                    type: string
                    maxLength: 256
                    pattern: ^[!-~]+$
                    x-kubernetes-validations:
                      - rule: self.matches(r'^[!-~]+$')
                        message: must be a member ID exactly as the store reports it, without spaces
                scaleDownGuard:
                  description:
                    'How to handle a request that scales a StatefulSet in spec.members below its minSafeReplicas. Off allows
                    it. Warn allows it with a warning and an audit annotation. Enforce denies it, and also denies
                    recreating the StatefulSet without the pods of its voters. Warn and Enforce warn about deleting a
                    StatefulSet whose voters are needed for quorum. Requires the guard to be installed and the namespace
                    label raftcluster.dev/scale-down-guard=enabled ({{ include "docs" . }}/guides/scale-down-guard.md). Default: Off.'
                  type: string
                  default: 'Off'
                  enum:
                    - 'Off'
                    - Warn
                    - Enforce
                disruptionGuard:
                  description:
                    Protects quorum from node drains and rolling updates. Off by default. Requires additional RBAC permissions
                    ({{ include "docs" . }}/guides/disruption-guard.md).
                  type: object
                  x-kubernetes-validations:
                    - rule: '!self.rollouts || self.evictions'
                      message: 'requires evictions: true, because rollouts and evictions share one budget'
                      fieldPath: .rollouts
                  properties:
                    evictions:
                      description:
                        'If true, the operator maintains a PodDisruptionBudget that counts live voters. An eviction that would
                        break quorum is refused, and a node drain waits. Default: false.'
                      type: boolean
                      default: false
                    rollouts:
                      description:
                        'If true, a rolling update stops a voter only when the budget allows it and the previous pod is a live
                        member again. The operator transfers leadership where the store can, and evicts the pod, also in
                        Observe mode. Requires evictions. Default: false.'
                      type: boolean
                      default: false
                    spareVoters:
                      description: 'Number of live voters above quorum that must remain after a disruption. From 0 to 31. Default: 0.'
                      type: integer
                      default: 0
                      minimum: 0
                      maximum: 31
                      format: int32
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                        - rule: type(self) in [int]
                          message: must be a whole number, without quotes
                    pollInterval:
                      description:
                        'How often the operator polls every member while the guard is enabled, unless spec.admin.pollInterval is
                        shorter. A voter that hangs but stays Ready counts as live until the next poll. Default: 10s.
                        Range: 10s to 1h.'
                      type: string
                      x-kubernetes-int-or-string: true
                      maxLength: 18
                      pattern: ^([0-9]{1,5}[hms]){1,3}$
                      x-kubernetes-validations:
                        - rule:
                            type(self) == string && self.matches('^([0-9]{1,5}[hms]){1,3}$') && duration(self) >= duration('10s') &&
                            duration(self) <= duration('1h')
                          message: must be a duration from 10s to 1h in whole hours, minutes and seconds, such as 10s
                deletionGuard:
                  description:
                    Protects data and quorum from direct deletions. Off by default. Requires the admission policies of the
                    guard ({{ include "docs" . }}/guides/deletion-guard.md).
                  type: object
                  properties:
                    volumes:
                      description:
                        'If true, the API server refuses to delete the PVC of a member, and this namespace. The annotation
                        raftcluster.dev/allow-deletion=true on the PVC or the namespace overrides that. It also refuses
                        a deletion or an unsafe scale-down of a StatefulSet whose persistentVolumeClaimRetentionPolicy
                        would delete those PVCs. Default: false.'
                      type: boolean
                      default: false
                    pods:
                      description:
                        'If true, the API server refuses to delete the pod of a live voter. Evictions and the requests of
                        Kubernetes itself are not affected. The same annotation on the pod overrides that. Default:
                        false.'
                      type: boolean
                      default: false
                    raftCluster:
                      description:
                        If true, the API server refuses to delete this RaftCluster until the field is false or removed. It also
                        protects the namespace, as volumes does. Without it, a tool that deletes the RaftCluster first
                        disables every guard.
                      type: boolean
                suspend:
                  description:
                    'If true, the operator makes no changes to the store, and stops polling it once no removal is in flight.
                    Use it while you change the cluster manually. Default: false.'
                  type: boolean
                  default: false
            status:
              description: Observed state of the cluster, and planned and completed actions. Written only by the operator.
              type: object
              properties:
                observedGeneration:
                  description: The metadata.generation that this status reflects, or -1 before the first reconcile.
                  type: integer
                  format: int64
                lastHandledReconcileAt:
                  description:
                    The last value of the raftcluster.dev/requestedAt annotation that the operator handled, or its digest if it
                    is too long or has control characters.
                  type: string
                  maxLength: 1024
                leader:
                  description: Name or ID of the verified leader. Absent while no leader is verified.
                  type: string
                  minLength: 1
                  maxLength: 256
                term:
                  description: Raft term of the current leader, or of the last one if there is none. A decimal string.
                  type: string
                  maxLength: 20
                  pattern: ^[0-9]+$
                leaderPodUid:
                  description: UID of the leader pod in that term. A different leader in the same term belongs to a different cluster.
                  type: string
                  minLength: 1
                  maxLength: 64
                voters:
                  description: Number of voters in the Raft configuration, including dead ones.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int32
                liveVoters:
                  description:
                    Number of voters that respond and are the leader or follow it. If the cluster is verified to have no
                    leader, the number that respond. Absent if neither is known. A Ready pod is not necessarily a live
                    voter.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int32
                quorum:
                  description: 'Number of voters required for quorum: floor(voters / 2) + 1.'
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int32
                faultTolerance:
                  description: 'liveVoters minus quorum: how many more voters can fail without losing quorum.'
                  type: integer
                  maximum: 2147483647
                  format: int32
                nodeFaultTolerance:
                  description:
                    How many nodes can fail without losing quorum, in the worst case. Absent without a verified leader, or if
                    the node of a live voter is unknown.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int32
                zoneFaultTolerance:
                  description: The same as nodeFaultTolerance, for zones.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int32
                members:
                  description: All members of the Raft configuration by ID, each with the verdict of the operator.
                  type: array
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - id
                  items:
                    type: object
                    required:
                      - id
                      - suffrage
                      - live
                      - verdict
                      - reason
                      - since
                      - message
                    properties:
                      id:
                        description: Member ID in the Raft configuration.
                        type: string
                        minLength: 1
                        maxLength: 256
                      name:
                        description: Member name in the store, if it differs from the ID. Usually the pod name.
                        type: string
                        minLength: 1
                        maxLength: 256
                      suffrage:
                        description: Whether the member votes.
                        type: string
                        enum:
                          - Voter
                          - Nonvoter
                          - Staging
                      statefulSet:
                        description: The StatefulSet that the member maps to, if any.
                        type: string
                        maxLength: 253
                      ordinal:
                        description: Ordinal of the pod that the member maps to, if any.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int32
                      node:
                        description: The node of that pod. Absent while there is no pod, or it is not scheduled.
                        type: string
                        minLength: 1
                        maxLength: 253
                      zone:
                        description: The topology.kubernetes.io/zone label of that pod, which Kubernetes 1.35 and later copy from its node.
                        type: string
                        minLength: 1
                        maxLength: 63
                      live:
                        description: Whether the member is live, as defined for status.liveVoters. Also reported for non-voters.
                        type: boolean
                      dead:
                        description:
                          'True once the pod has been scaled away and the member has been silent for spec.removal.delay. For display
                          only: the safety checks do not read it.'
                        type: boolean
                      outlivedPod:
                        description:
                          True if the member was still running spec.removal.delay after its pod was deleted. It may run in another
                          cluster, so only spec.decommission removes it. Cleared when a pod of this cluster responds as
                          the member.
                        type: boolean
                      version:
                        description: Store version that the member reports. Absent while it does not respond.
                        type: string
                        minLength: 1
                        maxLength: 64
                      selfReport:
                        description:
                          'What the pod reports in place of its Raft state: Sealed, Removed, Leaderless or NotClustered. Absent if it
                          reports its state, or does not respond.'
                        type: string
                        minLength: 1
                        maxLength: 64
                      replicaProblem:
                        description:
                          'NATS only. What is wrong with streams on this live member: StorageFull, StreamOffline, or after 30 s
                          NotCurrent or MessagesMissing.'
                        type: string
                        minLength: 1
                        maxLength: 64
                      verdict:
                        description:
                          'Keep: the member stays. Waiting: it will be removed unless something changes. Blocked: a safety check
                          prevents its removal or its state is unknown, and you may need to act. Removing: its removal
                          is next or in flight. Unmanaged: it does not belong to a StatefulSet in spec.members.'
                        type: string
                        enum:
                          - Keep
                          - Waiting
                          - Blocked
                          - Removing
                          - Unmanaged
                      reason:
                        description: Machine-readable reason, explained in {{ include "docs" . }}/reference/reasons.md.
                        type: string
                        maxLength: 64
                        pattern: ^[A-Z][A-Za-z]*$
                      since:
                        description: When verdict, reason or live last changed.
                        type: string
                        format: date-time
                      removableAt:
                        description:
                          When the current wait ends, if the member only waits for the removal delay, a retry backoff or the hourly
                          limit.
                        type: string
                        format: date-time
                      silence:
                        description: Progress of spec.removal.delay, from which the next operator leader continues.
                        type: object
                        required:
                          - seconds
                          - absence
                          - generations
                          - reporterUid
                          - lastHeard
                        properties:
                          seconds:
                            description: Seconds of silence that count toward the delay, rounded down to tens.
                            type: integer
                            minimum: 0
                            maximum: 2147483647
                            format: int32
                          absence:
                            description:
                              Hash that identifies why the member is absent, and its StatefulSets. The next operator leader continues the
                              delay only if it computes the same hash.
                            type: string
                            minLength: 1
                            maxLength: 64
                          generations:
                            description:
                              Generations of those StatefulSets, and of the RaftCluster if the member is decommissioned. If the next
                              operator leader finds that one was skipped, it starts the delay again.
                            type: array
                            maxItems: 17
                            items:
                              type: integer
                              minimum: 0
                              maximum: 2147483647
                              format: int32
                          reporterUid:
                            description: UID of the store’s leader pod that reported the member as silent.
                            type: string
                            minLength: 1
                            maxLength: 64
                          lastHeard:
                            description:
                              Hash of the last heartbeat or byte count that this leader had from the member. If the same pod reports
                              another, the delay starts again.
                            type: string
                            minLength: 1
                            maxLength: 64
                      departure:
                        description: NATS and Weaviate only. Identifies the current absence of the member’s pod, for
                          spec.removal.acceptDataLoss. It changes when the pod returns, the StatefulSet’s spec changes
                          or the RaftCluster is recreated.
                        type: string
                        maxLength: 270
                      message:
                        description: Human-readable state, cause and suggested action.
                        type: string
                        maxLength: 1024
                statefulSets:
                  description: State of each StatefulSet in spec.members.
                  type: array
                  maxItems: 16
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - name
                  items:
                    type: object
                    required:
                      - name
                      - replicas
                      - voters
                      - liveVoters
                      - minSafeReplicas
                    properties:
                      name:
                        description: Name of the StatefulSet.
                        type: string
                        minLength: 1
                        maxLength: 253
                      uid:
                        description:
                          UID of the StatefulSet. If it is recreated under the same name, the operator removes none of its members
                          until all its pods are live members, and then records the new UID.
                        type: string
                        maxLength: 64
                      confirmedMemberId:
                        description: The memberId template that a pod of this StatefulSet has confirmed by reporting a matching ID.
                        type: string
                        maxLength: 253
                      replicas:
                        description: Desired replicas of the StatefulSet.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int32
                      start:
                        description: First ordinal (spec.ordinals.start of the StatefulSet). Absent if 0.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int32
                      lastOrdinals:
                        description: 'Present while the StatefulSet is missing: the pods that it had before it was deleted.'
                        type: object
                        required:
                          - start
                          - replicas
                        properties:
                          start:
                            description: Its first ordinal.
                            type: integer
                            minimum: 0
                            maximum: 2147483647
                            format: int32
                          replicas:
                            description: Its desired replicas.
                            type: integer
                            minimum: 0
                            maximum: 2147483647
                            format: int32
                      scaleDownDeletesPVCs:
                        description: 'True if the StatefulSet has persistentVolumeClaimRetentionPolicy.whenScaled: Delete.'
                        type: boolean
                      voters:
                        description: Number of voters in this StatefulSet, including dead ones.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int32
                      liveVoters:
                        description: Number of live voters in this StatefulSet.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int32
                      minSafeReplicas:
                        description:
                          The lowest replica count that this StatefulSet alone can be scaled to now, in one step, without risking
                          quorum or stopping a pod that holds replicas of streams. Shards count too while a guard checks
                          scale-downs. If it equals replicas, no scale-down is safe.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int32
                      minSafeCause:
                        description:
                          Present if data, and not quorum, determines minSafeReplicas. Names the highest pod that holds, or may hold,
                          shards or replicas of streams.
                        type: string
                        maxLength: 1024
                      scaleDownWarning:
                        description:
                          'A warning that a scale-down may be hard to undo: a pod could not join again after its member is removed,
                          or the pod template does not show whether it could.'
                        type: string
                        maxLength: 1024
                absentees:
                  description: Running pods that are not members of the store.
                  type: array
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - pod
                  items:
                    type: object
                    required:
                      - pod
                      - why
                      - message
                    properties:
                      pod:
                        description: Name of the pod.
                        type: string
                        minLength: 1
                        maxLength: 253
                      why:
                        description: Machine-readable reason why the pod is not a member, such as Joining or OldData
                          ({{ include "docs" . }}/runbooks/member-missing.md).
                        type: string
                        maxLength: 64
                      selfReport:
                        description:
                          'What the pod reports in place of its Raft state: Sealed, Removed, Leaderless or NotClustered. Absent if it
                          reports its state, or does not respond.'
                        type: string
                        minLength: 1
                        maxLength: 64
                      message:
                        description: Human-readable explanation.
                        type: string
                        maxLength: 1024
                removalAccessError:
                  description:
                    NATS in Automatic mode only. Why the operator cannot verify, on the client port, that it may remove
                    members.
                  type: string
                  maxLength: 1024
                certificates:
                  description: For each role, the TLS certificate that needs renewal first. Absent if none is known.
                  type: array
                  maxItems: 3
                  items:
                    type: object
                    required:
                      - role
                      - notAfter
                      - state
                    properties:
                      role:
                        description:
                          "Server: a pod's own certificate. CA: an intermediate or root CA that it depends on. Client: the
                          certificate in spec.admin.clientCertificateSecretRef, or its chain."
                        type: string
                        enum:
                          - Server
                          - CA
                          - Client
                      subject:
                        description: The common name, if it is known.
                        type: string
                        maxLength: 64
                      pod:
                        description: A pod that serves it. Only for Server.
                        type: string
                        maxLength: 253
                      notAfter:
                        description: When it expires.
                        type: string
                        format: date-time
                      state:
                        description: Valid, Expiring (in the last twelfth of its lifetime, and at most 28 days) or Expired.
                        type: string
                        enum:
                          - Valid
                          - Expiring
                          - Expired
                replicas:
                  description: Number of pods in the StatefulSet that spec.replicas applies to. Only present if spec.replicas is set.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int32
                selector:
                  description: Label selector for those pods, in string form, for autoscalers.
                  type: string
                  maxLength: 4096
                scaling:
                  description:
                    The last step towards spec.replicas. If the replicas of the StatefulSet match neither this step nor
                    spec.replicas, another client set them and the operator leaves them unchanged.
                  type: object
                  required:
                    - statefulSet
                    - uid
                    - wanted
                    - replicas
                    - startedAt
                  properties:
                    statefulSet:
                      description: Name of the StatefulSet.
                      type: string
                      minLength: 1
                      maxLength: 253
                    uid:
                      description: UID of the StatefulSet.
                      type: string
                      maxLength: 64
                    wanted:
                      description: The value of spec.replicas that this step moves towards.
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      format: int32
                    from:
                      description: Replicas before the last step. Absent until the operator has scaled the StatefulSet.
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      format: int32
                    replicas:
                      description: The replicas that the operator set, or initially observed.
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      format: int32
                    startedAt:
                      description: When the step started.
                      type: string
                      format: date-time
                    finishedAt:
                      description: When the StatefulSet was first observed with these replicas.
                      type: string
                      format: date-time
                    stopsAt:
                      description: The replicas at which a scale-down will stop short of spec.replicas. The Scaled condition says why.
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      format: int32
                    removedMembers:
                      description: What happened after a member was removed while its pod was still running.
                      type: object
                      required:
                        - revision
                        - comeBack
                      properties:
                        revision:
                          description:
                            The controller-revision-hash of the pod on which this was observed. The result applies only to that
                            revision.
                          type: string
                          maxLength: 253
                        comeBack:
                          description: True if a removed member was added again when its pod started. False has no effect.
                          type: boolean
                    admission:
                      description: The learner addition or promotion in progress for a new pod.
                      type: object
                      required:
                        - pod
                        - startedAt
                      properties:
                        pod:
                          description: Name of the new pod.
                          type: string
                          minLength: 1
                          maxLength: 253
                        member:
                          description: ID of the learner, once it is being promoted.
                          type: string
                          minLength: 1
                          maxLength: 256
                        startedAt:
                          description: When the request was made.
                          type: string
                          format: date-time
                    released:
                      description:
                        The tool that scaled the StatefulSet ahead of the operator, and is expected to set its replicas again on
                        its next release.
                      type: object
                      required:
                        - manager
                        - replicas
                        - at
                      properties:
                        manager:
                          description: Name of the field manager in the managedFields of the StatefulSet.
                          type: string
                          maxLength: 128
                        replicas:
                          description: The replicas that the field manager set.
                          type: integer
                          minimum: 0
                          maximum: 2147483647
                          format: int32
                        at:
                          description: The last known time at which the field manager updated the StatefulSet.
                          type: string
                          format: date-time
                disruptionGuard:
                  description: State of spec.disruptionGuard. Only present while the guard protects pods.
                  type: object
                  required:
                    - podDisruptionBudget
                    - minAvailable
                    - evictionsAllowed
                  properties:
                    podDisruptionBudget:
                      description: Name of the PodDisruptionBudget.
                      type: string
                      minLength: 1
                      maxLength: 300
                    minAvailable:
                      description:
                        Number of pods that the PodDisruptionBudget keeps available, or 0 if there is none. If that is every pod
                        that it selects, its own spec.minAvailable is one higher, so that pods that are not Ready cannot
                        be evicted either.
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      format: int32
                    evictionsAllowed:
                      description: Number of evictions that the stored budget allows.
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      format: int32
                    heldPods:
                      description: Pods that the StatefulSet controller may not delete. The operator evicts them during a rollout.
                      type: array
                      maxItems: 64
                      items:
                        type: string
                        minLength: 1
                        maxLength: 253
                    releasedPods:
                      description:
                        'Exceptions to heldPods, which the StatefulSet controller may delete: stopped pods while there is no
                        quorum, and outdated pods during a bypass.'
                      type: array
                      maxItems: 64
                      items:
                        type: object
                        required:
                          - name
                          - uid
                        properties:
                          name:
                            description: Name of the pod.
                            type: string
                            minLength: 1
                            maxLength: 253
                          uid:
                            description: UID of the pod. Its replacement is held again.
                            type: string
                            maxLength: 64
                          whileStopped:
                            description: If true, the pod may be deleted only while it is not Ready and one of its containers is not running.
                            type: boolean
                    rollouts:
                      description: The guarded rolling updates that have outdated pods.
                      type: array
                      maxItems: 16
                      items:
                        type: object
                        required:
                          - statefulSet
                          - revision
                        properties:
                          statefulSet:
                            description: Name of the StatefulSet.
                            type: string
                            minLength: 1
                            maxLength: 253
                          revision:
                            description: The revision that is being rolled out.
                            type: string
                            minLength: 1
                            maxLength: 253
                          bypassRisk:
                            description:
                              The data loss or lasting outage that Kubernetes may cause if the guard no longer holds this rollout.
                              kubectl raft guard bypass then requires confirmation.
                            type: string
                            maxLength: 1024
                          quorumRisk:
                            description:
                              A warning that Kubernetes would next stop a pod that quorum needs, if the guard no longer held this
                              rollout. Absent if bypassRisk is set.
                            type: string
                            maxLength: 1024
                    bypasses:
                      description: The raftcluster.dev/bypass-rollout-guard annotations of the StatefulSets and their pod templates.
                      type: array
                      maxItems: 32
                      items:
                        type: object
                        required:
                          - statefulSet
                          - request
                        properties:
                          statefulSet:
                            description: Name of the StatefulSet.
                            type: string
                            minLength: 1
                            maxLength: 253
                          request:
                            description: Value of the annotation, or its digest if it is too long or has control characters.
                            type: string
                            maxLength: 1024
                          revision:
                            description: The revision that the StatefulSet controller rolls out unguarded. Absent once the bypass has ended.
                            type: string
                            minLength: 1
                            maxLength: 253
                deletionGuard:
                  description: The objects that spec.deletionGuard applies to. Only present while it is enabled.
                  type: object
                  required:
                    - persistentVolumeClaims
                    - pods
                  properties:
                    persistentVolumeClaims:
                      description: The PVCs of all members, live or not. They are protected if spec.deletionGuard.volumes is true.
                      type: array
                      maxItems: 512
                      items:
                        type: string
                        minLength: 1
                        maxLength: 253
                    pods:
                      description:
                        The pods of live voters, or of all voters while no leader is verified. They are protected if
                        spec.deletionGuard.pods is true.
                      type: array
                      maxItems: 64
                      items:
                        type: string
                        minLength: 1
                        maxLength: 253
                disks:
                  description: The volumes on which each member was last seen live. Only present if spec.removal.lostDisks is Remove.
                  type: array
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - member
                  items:
                    type: object
                    required:
                      - member
                      - podUid
                      - volumes
                    properties:
                      member:
                        description: ID of the member.
                        type: string
                        minLength: 1
                        maxLength: 256
                      podUid:
                        description: UID of the pod in which the member was last seen live.
                        type: string
                        minLength: 1
                        maxLength: 64
                      volumes:
                        description: PersistentVolumes of that pod. The disk counts as lost only when none of them exists.
                        type: array
                        minItems: 1
                        maxItems: 8
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys:
                          - name
                        items:
                          type: object
                          required:
                            - name
                            - uid
                            - storage
                          properties:
                            name:
                              description: Name of the PersistentVolume.
                              type: string
                              minLength: 1
                              maxLength: 253
                            uid:
                              description: UID of the PersistentVolume, which distinguishes it from a recreated one.
                              type: string
                              minLength: 1
                              maxLength: 64
                            storage:
                              description: Backing storage, as given in the volume spec. Two PersistentVolumes can refer to the same storage.
                              type: string
                              minLength: 1
                              maxLength: 1024
                dataCheck:
                  description:
                    Present after a sign that members may hold different data, such as lost quorum. Only etcd voters are
                    compared, until their hashes match.
                  type: object
                  required:
                    - voters
                  properties:
                    voters:
                      description: IDs of the voters whose data has yet to be compared.
                      type: array
                      maxItems: 64
                      items:
                        type: string
                        minLength: 1
                        maxLength: 256
                    required:
                      description:
                        IDs of the voters that must be compared even while they are down, because they may hold data that the
                        others lack.
                      type: array
                      maxItems: 64
                      items:
                        type: string
                        minLength: 1
                        maxLength: 256
                    omitted:
                      description:
                        Present if a pod leads a cluster of one voter that lacks the last known voters, as after a restart on an
                        empty volume. Kept until a leader is verified.
                      type: object
                      required:
                        - names
                      properties:
                        names:
                          description: Names of the voters that it lacks. To confirm an intended recovery, list them in spec.decommission.
                          type: array
                          maxItems: 64
                          items:
                            type: string
                            minLength: 1
                            maxLength: 256
                        otherHistory:
                          description: True if the Raft terms of that pod show that its log does not continue that of the previous leader.
                          type: boolean
                copyCheck:
                  description: NATS only. Absent unless the comparison of the copies of the streams has found a problem.
                  type: object
                  properties:
                    differences:
                      description: The streams whose copies were seen to differ, and have not been seen to be equal since.
                      type: array
                      maxItems: 100
                      items:
                        type: object
                        required:
                          - group
                          - short
                          - fuller
                        properties:
                          group:
                            description: The account and the name of the stream.
                            type: string
                            maxLength: 1024
                          short:
                            description: IDs of the members whose copy lacks messages.
                            type: array
                            maxItems: 64
                            items:
                              type: string
                              minLength: 1
                              maxLength: 256
                          fuller:
                            description: IDs of the members whose copy has those messages.
                            type: array
                            maxItems: 64
                            items:
                              type: string
                              minLength: 1
                              maxLength: 256
                          isDamaged:
                            description:
                              True if the members in short are verified to have lost messages. Otherwise the members in fuller may have
                              missed a deletion.
                            type: boolean
                    error:
                      description: 'Present once the comparison has failed for 150 s: the cause.'
                      type: string
                      maxLength: 1024
                coldStart:
                  description:
                    True while a store that is new or was scaled to 0 is starting. Pods that do not run yet then do not count
                    as an outage. False if the start does count as one, because it is overdue or the store was already
                    down when it was scaled to 0.
                  type: boolean
                waits:
                  description: Unfinished work and its deadlines ({{ include "docs" . }}/reference/deadlines.md). No removal depends on it.
                  type: array
                  maxItems: 136
                  items:
                    type: object
                    required:
                      - kind
                      - since
                      - deadline
                    properties:
                      kind:
                        description: One of Start, PodCreation, Join, PodDeletion, Removal, Request, Evacuation, Scaling, Rollout, Replacement.
                        type: string
                        minLength: 1
                        maxLength: 64
                      member:
                        description: ID of the member, if the work concerns one. For a replacement or a join, the name of its pod.
                        type: string
                        minLength: 1
                        maxLength: 256
                      since:
                        description: When the work was first observed.
                        type: string
                        format: date-time
                      deadline:
                        description: When the work becomes overdue. Progress moves this time.
                        type: string
                        format: date-time
                      goal:
                        description:
                          Identifies the requested change, such as the revision of a rollout. If it changes, the deadline starts
                          again.
                        type: string
                        maxLength: 1024
                      remaining:
                        description:
                          The lowest number of streams to move, or of pods to scale or replace, that has been observed. A further
                          drop counts as progress.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int32
                      heldSince:
                        description:
                          Since when an outage, or a setting such as Observe mode, has held the work. After a hold of five minutes or
                          more, the deadline starts again.
                        type: string
                        format: date-time
                leftovers:
                  description: Former members whose leftover records in the store were cleaned up.
                  type: array
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - id
                  items:
                    type: object
                    required:
                      - id
                      - cleanedAt
                    properties:
                      id:
                        description: ID of the former member.
                        type: string
                        minLength: 1
                        maxLength: 256
                      cleanedAt:
                        description: When the cleanup request was sent. It is sent only once.
                        type: string
                        format: date-time
                decommissioned:
                  description: Entries of spec.decommission that have been applied. If such an ID rejoins, it is not removed again.
                  type: array
                  maxItems: 64
                  x-kubernetes-list-type: set
                  items:
                    type: string
                    minLength: 1
                    maxLength: 256
                removal:
                  description:
                    The removal in flight. It completes when the Raft configuration shows the result and the request has a
                    response or has timed out. A response alone never completes it.
                  type: object
                  required:
                    - member
                    - holder
                    - phase
                    - startedAt
                    - attempts
                  properties:
                    member:
                      description: ID of the member being removed.
                      type: string
                      minLength: 1
                      maxLength: 256
                    holder:
                      description: The operator replica that started the removal.
                      type: string
                      maxLength: 253
                    phase:
                      description:
                        'Removing: the member is being removed from the Raft configuration. CleaningUp: leftover records of a
                        former member are being removed.'
                      type: string
                      enum:
                        - Removing
                        - CleaningUp
                    suffrage:
                      description: Nonvoter if the member had no vote. Such removals do not count against voters in maxPerHour.
                      type: string
                      enum:
                        - Nonvoter
                    planned:
                      description: True if the removal is a step towards spec.replicas, which removes the member before its pod stops.
                      type: boolean
                    lostDisk:
                      description: True if the pod is desired and its volume was verified to be lost (spec.removal.lostDisks).
                      type: boolean
                    dataExpiresAt:
                      description:
                        Arc only. When the store may start deleting files that the removed writer had not published. This is the
                        time of the removal, because their grace period may already have ended.
                      type: string
                      format: date-time
                    startedAt:
                      description: When the removal started.
                      type: string
                      format: date-time
                    receiverUid:
                      description: UID of the pod that the request is sent to.
                      type: string
                      minLength: 1
                      maxLength: 64
                    pod:
                      description: Pod of the member. Only set for stores whose removed members cannot rejoin with their old data.
                      type: string
                      minLength: 1
                      maxLength: 253
                    attempts:
                      description: Number of attempts.
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      format: int32
                    term:
                      description: Raft term of the leader when the removal started.
                      type: string
                      maxLength: 20
                      pattern: ^[0-9]+$
                    commitIndex:
                      description:
                        Commit index of the leader when the removal started. A leader with a lower index belongs to a different
                        cluster.
                      type: string
                      maxLength: 20
                      pattern: ^[0-9]+$
                removals:
                  description: The last 16 completed removals.
                  type: array
                  maxItems: 16
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    required:
                      - member
                      - startedAt
                      - finishedAt
                      - result
                      - answer
                      - evidence
                    properties:
                      member:
                        description: ID of the member.
                        type: string
                        minLength: 1
                        maxLength: 256
                      suffrage:
                        description: Nonvoter if the member had no vote. Such removals do not count against voters in maxPerHour.
                        type: string
                        enum:
                          - Nonvoter
                      planned:
                        description: True if the removal is a step towards spec.replicas, which removes the member before its pod stops.
                        type: boolean
                      lostDisk:
                        description: True if the pod is desired and its volume was verified to be lost (spec.removal.lostDisks).
                        type: boolean
                      dataExpiresAt:
                        description:
                          Arc only. When the store may start deleting files that the removed writer had not published. This is the
                          time of the removal, because their grace period may already have ended.
                        type: string
                        format: date-time
                      startedAt:
                        description: When the removal started.
                        type: string
                        format: date-time
                      finishedAt:
                        description: When the result was verified.
                        type: string
                        format: date-time
                      result:
                        description: The result, as verified in the Raft configuration.
                        type: string
                        enum:
                          - Removed
                          - NotRemoved
                      answer:
                        description: Response of the store, if any.
                        type: string
                        maxLength: 1024
                      evidence:
                        description: What the Raft configuration showed when the result was verified.
                        type: string
                        maxLength: 1024
                      pod:
                        description:
                          The pod whose volume still holds data of the removed member, until a new member runs in it. Only set for
                          stores whose removed members cannot rejoin with their old data.
                        type: string
                        minLength: 1
                        maxLength: 253
                      podUid:
                        description: UID of the pod that was running during a planned removal.
                        type: string
                        maxLength: 64
                pendingRemovals:
                  description:
                    Removal requests that got no response and may still take effect, because the pod that received them has not
                    been responding. An entry ends once that pod has been responding or deleted for
                    spec.admin.removeTimeout.
                  type: array
                  maxItems: 16
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    required:
                      - member
                      - startedAt
                      - receiverUid
                    properties:
                      member:
                        description: ID of the member.
                        type: string
                        minLength: 1
                        maxLength: 256
                      startedAt:
                        description: When the removal started.
                        type: string
                        format: date-time
                      receiverUid:
                        description: UID of the pod that received the request.
                        type: string
                        minLength: 1
                        maxLength: 64
                findings:
                  description:
                    What needs attention, the most important first, as data for the plugin and the status page. Absent for a
                    healthy store.
                  type: array
                  maxItems: 12
                  items:
                    type: object
                    required:
                      - source
                      - cause
                      - state
                    properties:
                      source:
                        description:
                          'The area of the finding, which decides its rank. From the most important: QuorumLost, StoreAlarm,
                          QuorumUnknown, Serving, Membership, Stalled, Pod, Member, DisruptionGuard, Remark.'
                        type: string
                        maxLength: 64
                        pattern: ^[A-Z][A-Za-z]*$
                      cause:
                        description:
                          'Machine-readable cause: a reason from {{ include "docs" . }}/reference/reasons.md, or a more specific one that kubectl raft
                          explain describes.'
                        type: string
                        maxLength: 64
                        pattern: ^[A-Z][A-Za-z]*$
                      subjects:
                        description: The pods, members or StatefulSets that the finding is about.
                        type: array
                        maxItems: 64
                        items:
                          type: string
                          maxLength: 256
                      state:
                        description: The description of the problem, as passages to be read in order.
                        type: array
                        maxItems: 8
                        items:
                          type: object
                          required:
                            - text
                          properties:
                            text:
                              description: A passage of the finding’s message.
                              type: string
                              maxLength: 1024
                            source:
                              description:
                                'Present if the passage is a quotation: who wrote it, such as a pod of the store, a kubelet or an admission
                                controller.'
                              type: string
                              maxLength: 300
                            isDetail:
                              description: True if the passage repeats what status.members shows, so that a display of both can omit it.
                              type: boolean
                      steps:
                        description: What you can do, the safest first.
                        type: array
                        maxItems: 8
                        items:
                          type: object
                          required:
                            - kind
                            - risk
                            - lead
                          properties:
                            statefulSet:
                              description: Name of the StatefulSet.
                              type: string
                              maxLength: 253
                              pattern: ^[a-z0-9][-a-z0-9.]*$
                            pods:
                              description: Names of the pods.
                              type: array
                              minItems: 1
                              maxItems: 64
                              items:
                                type: string
                                maxLength: 253
                                pattern: ^[a-z0-9][-a-z0-9.]*$
                            pvcs:
                              description: Names of the PVCs.
                              type: array
                              minItems: 1
                              maxItems: 64
                              items:
                                type: string
                                maxLength: 253
                                pattern: ^[a-z0-9][-a-z0-9.]*$
                            overrides:
                              description: The pods and PVCs of this step that the deletion guard protects. The command overrides the guard for them.
                              type: array
                              maxItems: 64
                              items:
                                type: string
                                maxLength: 253
                                pattern: ^[a-z0-9][-a-z0-9.]*$
                            member:
                              description: ID or name of the member.
                              type: string
                              maxLength: 256
                              pattern: ^[^-\s]\S*$
                            replicas:
                              description: The replicas to scale to.
                              type: integer
                              minimum: 0
                              maximum: 2147483647
                              format: int32
                            values:
                              description: Other values that the step needs, such as an address.
                              type: array
                              maxItems: 64
                              items:
                                type: string
                                maxLength: 270
                            kind:
                              description:
                                The kind of step, such as DescribePod. The plugin builds the command from the kind and the names in this
                                step.
                              type: string
                              maxLength: 64
                              pattern: ^[A-Z][A-Za-z]*$
                            risk:
                              description: The worst effect of the step. Reads changes nothing, and Changes risks neither quorum nor data.
                              type: string
                              enum:
                                - Reads
                                - Changes
                                - MayLoseQuorum
                                - MayLoseData
                            condition:
                              description: A condition that you must check before you take the step.
                              type: string
                              maxLength: 1024
                            lead:
                              description: The text that introduces the command, or that describes a step without one.
                              type: string
                              maxLength: 1024
                            tail:
                              description: The text that follows the command, such as a warning.
                              type: string
                              maxLength: 1024
                            isSequel:
                              description: True if this step is the second part of the previous one, and not an alternative to it.
                              type: boolean
                      noStep:
                        description: 'Present if the problem needs you but has no step: why none can be given.'
                        type: string
                        maxLength: 1024
                conditions:
                  description: Standard Kubernetes conditions, for kubectl wait and GitOps tools.
                  type: array
                  maxItems: 16
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - type
                  items:
                    type: object
                    required:
                      - type
                      - status
                      - observedGeneration
                      - lastTransitionTime
                      - reason
                      - message
                    properties:
                      type:
                        description:
                          Ready (the summary), QuorumHealthy, MembersInSync, ScaleDownSafe or RemovalBlocked. Scaled is present only
                          if spec.replicas is set, and DisruptionGuarded only if spec.disruptionGuard is enabled.
                          SizeContested, Reconciling, Stalled and Suspended are present only while True.
                        type: string
                        minLength: 1
                        maxLength: 64
                        pattern: ^[A-Z][A-Za-z]*$
                      status:
                        description: True, False, or Unknown if the operator cannot verify either.
                        type: string
                        enum:
                          - 'True'
                          - 'False'
                          - Unknown
                      observedGeneration:
                        description: The metadata.generation that this condition reflects.
                        type: integer
                        minimum: 0
                        format: int64
                      lastTransitionTime:
                        description: When the status of the condition last changed.
                        type: string
                        format: date-time
                      reason:
                        description: Machine-readable reason, explained in {{ include "docs" . }}/reference/reasons.md.
                        type: string
                        maxLength: 64
                        pattern: ^[A-Z][A-Za-z]*$
                      message:
                        description: Human-readable state, cause and suggested action.
                        type: string
                        maxLength: 1024
              default:
                observedGeneration: -1
          x-kubernetes-validations:
            - rule: self.metadata.name.size() <= 63
              message: metadata.name must have at most 63 characters
{{- end }}
{{- end }}
