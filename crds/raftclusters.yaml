# Generated from src/api by `make generate`; do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: raftclusters.raftcluster.dev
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
    categories:
      - all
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
            A RaftCluster names the StatefulSets whose pods form one Raft cluster. The operator removes members from
            the configuration of the store once their pods are gone for good, and nothing else. Deleting a RaftCluster
            removes no member and no pod.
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
              description: Which pods form the Raft cluster, how to reach them, and when dead members are removed.
              type: object
              required:
                - store
                - members
              x-kubernetes-validations:
                - rule: "!(self.store.type in ['Arc', 'OpenBao']) || !has(self.admin.passwordSecretRef)"
                  message: 'has no effect with Arc and OpenBao, which have tokens: use tokenSecretRef'
                  fieldPath: .admin.passwordSecretRef
                - rule: "!(self.store.type in ['Rqlite', 'Weaviate']) || !has(self.admin.tokenSecretRef)"
                  message: 'has no effect with Rqlite and Weaviate, which have users: use passwordSecretRef'
                  fieldPath: .admin.tokenSecretRef
                - rule: '!has(self.replicas) || has(self.scaling) && has(self.scaling.statefulSet) || size(self.members) == 1'
                  message: 'is the size of one StatefulSet: name it in spec.scaling.statefulSet, since spec.members has several'
                  fieldPath: .replicas
                - rule: '!has(self.scaling) || !has(self.scaling.statefulSet) || self.members.exists(m, m.statefulSet ==
                    self.scaling.statefulSet)'
                  message: must be a StatefulSet of spec.members
                  fieldPath: .scaling.statefulSet
                - rule: "!has(self.scaling) || !has(self.scaling.addMembers) || !self.scaling.addMembers || self.store.type == 'Etcd'"
                  message: 'has no effect but with Etcd: members of other stores come by themselves'
                  fieldPath: .scaling.addMembers
                - rule: self.store.type == 'Etcd' || !has(self.removal.lostDisks)
                  message: 'has an effect with Etcd only: members of other stores come back on an empty disk by themselves'
                  fieldPath: .removal.lostDisks
              properties:
                store:
                  description: The Raft-based system that runs in the pods.
                  type: object
                  required:
                    - type
                  properties:
                    type:
                      description: The kind of store, which decides how its admin API is spoken to. It cannot be changed later.
                      type: string
                      enum:
                        - Arc
                        - Etcd
                        - Rqlite
                        - OpenBao
                        - Weaviate
                      x-kubernetes-validations:
                        - rule: self == oldSelf
                          message: 'cannot be changed: delete the RaftCluster and create it anew, which touches no voter'
                members:
                  description:
                    'The StatefulSets whose pods are members, 1 to 16. Members of sets that are not named are reported and
                    never removed. The order matters: the first set is protected by default (see protectedOrdinals).'
                  type: array
                  minItems: 1
                  maxItems: 16
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - statefulSet
                  x-kubernetes-validations:
                    - rule:
                        self.all(a, type(a.memberId) != string || a.memberId.contains('{pod}') || a.memberId.contains('{statefulSet}') ||
                        self.filter(b, b.memberId == a.memberId).size() == 1)
                      message:
                        'members of two StatefulSets would share their ids: put {pod} or {statefulSet} into memberId, or make it
                        differ'
                  items:
                    type: object
                    required:
                      - statefulSet
                    properties:
                      statefulSet:
                        description: Name of a StatefulSet in the namespace of the RaftCluster. Each may be named once.
                        type: string
                        maxLength: 52
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                        x-kubernetes-validations:
                          - rule: type(self) == string
                            message: 'must be in quotes: without them YAML reads a number'
                          - rule: type(self) != string || (self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'))
                            message: "must be the name of a StatefulSet in this namespace: lower-case letters, digits and '-', such as arc-writer"
                        x-kubernetes-int-or-string: true
                      memberId:
                        description:
                          'How the store calls the member of a pod: in Arc, rqlite and Weaviate by its id, in etcd by its name, in
                          OpenBao by the pod that its address names. {pod} is the name of the pod (arc-writer-0),
                          {statefulSet} that of its set (arc-writer), {ordinal} the number of the pod (0), {namespace}
                          its namespace. Example: "{pod}.{namespace}". Nothing is removed before a pod has confirmed it.
                          Default: {pod}.'
                        type: string
                        default: '{pod}'
                        maxLength: 253
                        pattern: ^([-A-Za-z0-9._:@]|\{(pod|statefulSet|ordinal|namespace)\})+$
                        x-kubernetes-validations:
                          - rule: type(self) == string
                            message: 'must be in quotes: without them YAML reads a number'
                          - rule: type(self) != string || (self.matches(r'^([-A-Za-z0-9._:@]|\{(pod|statefulSet|ordinal|namespace)\})+$'))
                            message: must be made of letters, digits, '-._:@' and the placeholders {pod}, {statefulSet}, {ordinal} and {namespace}
                          - rule: type(self) != string || (self.contains('{pod}') || self.contains('{ordinal}'))
                            message: must contain {pod} or {ordinal}, so that every pod of the set gets an id of its own
                        x-kubernetes-int-or-string: true
                      protectedOrdinals:
                        description:
                          'Ordinals whose members are never removed. Default: [0] for the first set, because the first pod of a store
                          usually bootstraps a new cluster when it comes back empty; none for the other sets. []
                          protects none.'
                        type: array
                        maxItems: 64
                        x-kubernetes-list-type: set
                        items:
                          type: integer
                          minimum: 0
                          maximum: 2147483647
                          format: int32
                          x-kubernetes-int-or-string: true
                          maxLength: 100
                          x-kubernetes-validations:
                            - rule: type(self) == int
                              message: must be a whole number, without quotes
                admin:
                  description: How the admin API of the pods is reached.
                  type: object
                  default: {}
                  x-kubernetes-validations:
                    - rule: self.scheme == 'HTTPS' || !has(self.caSecretRef)
                      message: 'has no effect with scheme HTTP: set spec.admin.scheme to HTTPS, or remove caSecretRef'
                      fieldPath: .caSecretRef
                    - rule: self.scheme == 'HTTPS' || !has(self.serverName)
                      message: 'has no effect with scheme HTTP: set spec.admin.scheme to HTTPS, or remove serverName'
                      fieldPath: .serverName
                    - rule: self.scheme == 'HTTPS' || !has(self.clientCertificateSecretRef)
                      message: 'has no effect with scheme HTTP: set spec.admin.scheme to HTTPS, or remove clientCertificateSecretRef'
                      fieldPath: .clientCertificateSecretRef
                    - rule: '!has(self.username) || has(self.passwordSecretRef)'
                      message: 'has no effect without a password: add passwordSecretRef, or remove username'
                      fieldPath: .username
                    - rule: '!has(self.tokenSecretRef) || !has(self.passwordSecretRef)'
                      message: 'cannot be used together with tokenSecretRef: remove one of them'
                      fieldPath: .passwordSecretRef
                  properties:
                    port:
                      description:
                        'Port of the admin API on every pod. It is reached by pod address, never through a Service. Without it the
                        store’s own: Arc 8000, Etcd 2379, Rqlite 4001, OpenBao 8200, Weaviate 7001. From 1 to 65535.'
                      type: integer
                      minimum: 1
                      maximum: 65535
                      format: int32
                      x-kubernetes-int-or-string: true
                      maxLength: 100
                      x-kubernetes-validations:
                        - rule: type(self) == int
                          message: must be a whole number, without quotes
                    scheme:
                      description: 'Whether the admin API speaks TLS. Default: HTTP.'
                      type: string
                      default: HTTP
                      enum:
                        - HTTP
                        - HTTPS
                    caSecretRef:
                      description:
                        The certificate authorities that sign the certificates of the pods. Without it the public ones are trusted.
                        Only with scheme HTTPS.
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
                            - rule: type(self) == string
                              message: 'must be in quotes: without them YAML reads a number'
                            - rule: type(self) != string || (self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'))
                              message: "must be the name of a Secret in this namespace: lower-case letters, digits, '-' and '.'"
                          x-kubernetes-int-or-string: true
                        key:
                          description: 'Key of the Secret that holds PEM certificates. Default: ca.crt.'
                          type: string
                          default: ca.crt
                          maxLength: 253
                          pattern: ^[-._a-zA-Z0-9]+$
                          x-kubernetes-validations:
                            - rule: type(self) == string
                              message: 'must be in quotes: without them YAML reads a number'
                            - rule: type(self) != string || (self.matches(r'^[-._a-zA-Z0-9]+$'))
                              message: "must be a key of the Secret: letters, digits, '-', '_' and '.'"
                          x-kubernetes-int-or-string: true
                    serverName:
                      description:
                        'The DNS name to expect in the certificates of the pods, which are asked by address. Without it a
                        certificate must name the address of its pod. {pod} stands for the name of the pod, where each
                        has a certificate of its own. Examples: arc.example.com, {pod}.etcd.default.svc. Only with
                        scheme HTTPS.'
                      type: string
                      maxLength: 253
                      pattern: ^([a-z0-9]|\{pod\})(([-a-z0-9]|\{pod\})*([a-z0-9]|\{pod\}))?(\.([a-z0-9]|\{pod\})(([-a-z0-9]|\{pod\})*([a-z0-9]|\{pod\}))?)*$
                      x-kubernetes-validations:
                        - rule: type(self) == string
                          message: 'must be in quotes: without them YAML reads a number'
                        - rule: type(self) != string ||
                            (self.matches(r'^([a-z0-9]|\{pod\})(([-a-z0-9]|\{pod\})*([a-z0-9]|\{pod\}))?(\.([a-z0-9]|\{pod\})(([-a-z0-9]|\{pod\})*([a-z0-9]|\{pod\}))?)*$'))
                          message: must be a DNS name in lower case, such as arc.example.com or {pod}.etcd.default.svc, without scheme or port
                      x-kubernetes-int-or-string: true
                    clientCertificateSecretRef:
                      description:
                        'The certificate that the operator shows to the pods, for a store that wants one of its clients (etcd:
                        --client-cert-auth). One that is renewed in the Secret is used without a restart. An etcd with
                        users takes only one without a common name. Only with scheme HTTPS.'
                      type: object
                      required:
                        - name
                      properties:
                        name:
                          description:
                            'Name of the Secret, in the namespace of the RaftCluster, of type kubernetes.io/tls: with tls.crt and
                            tls.key.'
                          type: string
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          x-kubernetes-validations:
                            - rule: type(self) == string
                              message: 'must be in quotes: without them YAML reads a number'
                            - rule: type(self) != string || (self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'))
                              message: "must be the name of a Secret in this namespace: lower-case letters, digits, '-' and '.'"
                          x-kubernetes-int-or-string: true
                    tokenSecretRef:
                      description:
                        The token for the admin API; to remove members it needs admin permission in the store. It is sent to pods
                        of the StatefulSets of this spec only. Leave it out for a store without authentication.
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
                            - rule: type(self) == string
                              message: 'must be in quotes: without them YAML reads a number'
                            - rule: type(self) != string || (self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'))
                              message: "must be the name of a Secret in this namespace: lower-case letters, digits, '-' and '.'"
                          x-kubernetes-int-or-string: true
                        key:
                          description: 'Key of the Secret that holds the token. Default: token.'
                          type: string
                          default: token
                          maxLength: 253
                          pattern: ^[-._a-zA-Z0-9]+$
                          x-kubernetes-validations:
                            - rule: type(self) == string
                              message: 'must be in quotes: without them YAML reads a number'
                            - rule: type(self) != string || (self.matches(r'^[-._a-zA-Z0-9]+$'))
                              message: "must be a key of the Secret: letters, digits, '-', '_' and '.'"
                          x-kubernetes-int-or-string: true
                    username:
                      description:
                        'The user of passwordSecretRef. Without it the one that may do all: root of etcd, _system_rqlite of
                        rqlite’s own chart; for Weaviate the one under the key username of the same Secret. To remove
                        members it needs the role root in etcd, the permissions status and remove in rqlite.'
                      type: string
                      maxLength: 256
                      pattern: ^[!-~]+$
                      x-kubernetes-validations:
                        - rule: type(self) == string
                          message: 'must be in quotes: without them YAML reads a number'
                        - rule: type(self) != string || (self.matches(r'^[!-~]+$'))
                          message: must be a user name without spaces, such as root
                      x-kubernetes-int-or-string: true
                    passwordSecretRef:
                      description:
                        The password of a user, for a store that has users (Etcd, Rqlite, Weaviate). It is sent to pods of the
                        StatefulSets of this spec only.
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
                            - rule: type(self) == string
                              message: 'must be in quotes: without them YAML reads a number'
                            - rule: type(self) != string || (self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'))
                              message: "must be the name of a Secret in this namespace: lower-case letters, digits, '-' and '.'"
                          x-kubernetes-int-or-string: true
                        key:
                          description: 'Key of the Secret that holds the password. Default: password.'
                          type: string
                          default: password
                          maxLength: 253
                          pattern: ^[-._a-zA-Z0-9]+$
                          x-kubernetes-validations:
                            - rule: type(self) == string
                              message: 'must be in quotes: without them YAML reads a number'
                            - rule: type(self) != string || (self.matches(r'^[-._a-zA-Z0-9]+$'))
                              message: "must be a key of the Secret: letters, digits, '-', '_' and '.'"
                          x-kubernetes-int-or-string: true
                    requestTimeout:
                      description: 'How long one pod may take to answer a question. From 1s to 30s. Default: 5s.'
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
                        'How long to wait for the answer to a removal. Whatever it brings, only the configuration of the store
                        tells afterwards whether the member was removed. From 15s to 120s. Default: 20s.'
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
                      description: 'How often every member is asked when no event asks for it. From 10s to 1h. Default: 60s.'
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
                  description: When members that are gone for good are removed.
                  type: object
                  default: {}
                  properties:
                    mode:
                      description:
                        'Automatic: members that are gone for good are removed. Observe: the plan is published in status, and
                        nothing is ever removed. Default: Automatic.'
                      type: string
                      default: Automatic
                      enum:
                        - Automatic
                        - Observe
                    delay:
                      description:
                        'The settling delay: how long a pod must have been unwanted and gone, without a break, before its member
                        may be removed. A scale-up within it changes nothing in the store. From 10s to 1h. Default:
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
                    minVoters:
                      description: 'No removal leaves fewer voters than this. From 1 to 15. Default: 1.'
                      type: integer
                      default: 1
                      minimum: 1
                      maximum: 15
                      format: int32
                      x-kubernetes-int-or-string: true
                      maxLength: 100
                      x-kubernetes-validations:
                        - rule: type(self) == int
                          message: must be a whole number, without quotes
                    maxPerHour:
                      description:
                        'A circuit breaker: at most this many removals are sent in any hour; those of members without a vote hold
                        no voter up. From 1 to 16. Default: 8.'
                      type: integer
                      default: 8
                      minimum: 1
                      maximum: 16
                      format: int32
                      x-kubernetes-int-or-string: true
                      maxLength: 100
                      x-kubernetes-validations:
                        - rule: type(self) == int
                          message: must be a whole number, without quotes
                    lostDisks:
                      description:
                        'etcd: what becomes of the old member of a pod that is wanted and has lost its disk. Keep, also where this
                        is absent: it stays, and the status tells what to do. Remove: it goes once the PersistentVolumes
                        on which it was last seen alive are proven to exist no more, so that the pod can join anew. It
                        needs a permission of its own (docs/guides/lost-disks.md).'
                      type: string
                      enum:
                        - Keep
                        - Remove
                replicas:
                  description:
                    'How many pods the StatefulSet is to have. The operator takes it there one pod at a time, and never by a
                    step that could cost the quorum; kubectl scale raft/NAME and autoscalers write it. Absent: the size
                    is left to others. It needs a permission of its own (docs/guides/scaling.md).'
                  type: integer
                  minimum: 1
                  maximum: 2147483647
                  format: int32
                  x-kubernetes-int-or-string: true
                  maxLength: 100
                  x-kubernetes-validations:
                    - rule: type(self) == int
                      message: must be a whole number, without quotes
                scaling:
                  description: What spec.replicas is about.
                  type: object
                  properties:
                    statefulSet:
                      description:
                        Which of the StatefulSets of the spec has the size that spec.replicas gives; needed where there are
                        several.
                      type: string
                      maxLength: 52
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      x-kubernetes-validations:
                        - rule: type(self) == string
                          message: 'must be in quotes: without them YAML reads a number'
                        - rule: type(self) != string || (self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'))
                          message: "must be the name of a StatefulSet in this namespace: lower-case letters, digits and '-', such as arc-writer"
                      x-kubernetes-int-or-string: true
                    removedMembersStayOut:
                      description:
                        'etcd: whether a pod whose member was removed stays out, however often it starts. false: its start script
                        adds it again. Absent: the operator finds out while three or more voters are left. Of two voters
                        one can go only where it is so.'
                      type: boolean
                    addMembers:
                      description:
                        'etcd: true: the operator gives each new pod its place among the members, without a vote before it starts,
                        and its vote once it runs. For start scripts that add nobody (docs/guides/scaling.md).'
                      type: boolean
                decommission:
                  description:
                    'Members that a person declares gone for good, by id or by name, for what Kubernetes cannot judge: one
                    whose StatefulSet was deleted or renamed, a voter that belongs to no StatefulSet, a protected
                    ordinal. Each is removed once, after the settling delay, and never while its pod exists or is
                    wanted. To have it removed again, take its entry out and put it back.'
                  type: array
                  default: []
                  maxItems: 64
                  x-kubernetes-list-type: set
                  items:
                    type: string
                    maxLength: 256
                    pattern: ^[!-~]+$
                    x-kubernetes-validations:
                      - rule: type(self) == string
                        message: 'must be in quotes: without them YAML reads a number'
                      - rule: type(self) != string || (self.matches(r'^[!-~]+$'))
                        message: must be a member id exactly as the store shows it, without spaces
                    x-kubernetes-int-or-string: true
                scaleDownGuard:
                  description:
                    'What happens when somebody scales a StatefulSet of the spec below its minSafeReplicas. Off: nothing. Warn:
                    the request is warned of, and marked in the audit log. Enforce: it is refused. Either warns whoever
                    deletes one whose voters cannot be spared. It takes effect in namespaces with the label
                    raftcluster.dev/scale-down-guard=enabled, once the guard is installed
                    (docs/guides/scale-down-guard.md). Default: Off.'
                  type: string
                  default: 'Off'
                  enum:
                    - 'Off'
                    - Warn
                    - Enforce
                suspend:
                  description:
                    'true: nothing is sent to the store and, once no removal is in flight, nothing is asked either. Use it
                    while you change the cluster by hand. Default: false.'
                  type: boolean
                  default: false
            status:
              description: What the operator found, plans and did. Written by the operator only.
              type: object
              properties:
                observedGeneration:
                  description: metadata.generation of the spec that this status is about; -1 while there is none.
                  type: integer
                  format: int64
                lastHandledReconcileAt:
                  description: The last value of the annotation raftcluster.dev/requestedAt after which the members were asked.
                  type: string
                  maxLength: 1024
                leader:
                  description: The proven leader, by the name that tells its pod, or by its id; absent while none is proven.
                  type: string
                  minLength: 1
                  maxLength: 256
                term:
                  description: Raft term of the leader or, while there is none, of the last one; a decimal number as text.
                  type: string
                  maxLength: 20
                  pattern: ^[0-9]+$
                leaderPodUid:
                  description: 'UID of the pod that led in that term. A term has one leader: another one leads another cluster.'
                  type: string
                  minLength: 1
                  maxLength: 64
                voters:
                  description: Voters in the configuration of the store, dead ones included.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int32
                liveVoters:
                  description:
                    Voters that answered and follow the leader, or are it; while it is proven that there is no leader, those
                    that answered. Absent while neither is known. A Ready pod may be none.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int32
                quorum:
                  description:
                    'Votes needed: half of the voters, rounded down, plus one. Also the minAvailable of a PodDisruptionBudget
                    over the pods of all voters (docs/guides/scale-down-guard.md).'
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int32
                faultTolerance:
                  description: 'liveVoters minus quorum: how many more voters may be lost before there is no leader.'
                  type: integer
                  maximum: 2147483647
                  format: int32
                members:
                  description: Every member of the store, by id, with what the operator thinks of it.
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
                        description: Member id in the configuration of the store.
                        type: string
                        minLength: 1
                        maxLength: 256
                      name:
                        description: 'What the store calls it, where that is not its id: as a rule the name of its pod.'
                        type: string
                        minLength: 1
                        maxLength: 256
                      suffrage:
                        description: Whether it votes.
                        type: string
                        enum:
                          - Voter
                          - Nonvoter
                          - Staging
                      statefulSet:
                        description: The StatefulSet that the id maps to, if any.
                        type: string
                        maxLength: 253
                      ordinal:
                        description: The ordinal of its pod, if the id maps to one.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int32
                      live:
                        description: Whether it is one of those that liveVoters counts, or would be if it had a vote.
                        type: boolean
                      verdict:
                        description:
                          'Keep: it stays. Waiting: it will be removed unless something changes. Blocked: it should go, or cannot be
                          judged, and a person may have to act. Removing: its removal is next or in flight. Unmanaged:
                          it belongs to no StatefulSet of the spec.'
                        type: string
                        enum:
                          - Keep
                          - Waiting
                          - Blocked
                          - Removing
                          - Unmanaged
                      reason:
                        description: Why, in one word; docs/reference/reasons.md explains each.
                        type: string
                        maxLength: 64
                        pattern: ^[A-Z][A-Za-z]*$
                      since:
                        description: Since when verdict, reason and live are so.
                        type: string
                        format: date-time
                      removableAt:
                        description:
                          'When the wait of a member that is to go ends, where time alone ends it: the settling delay, a pause, the
                          hourly budget.'
                        type: string
                        format: date-time
                      message:
                        description: Why, for people, with what to do about it.
                        type: string
                        maxLength: 1024
                statefulSets:
                  description: What is known of each StatefulSet of the spec.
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
                        description: UID of the StatefulSet whose members are judged. One re-created under its name has to be accepted first.
                        type: string
                        maxLength: 64
                      confirmedMemberId:
                        description: The memberId template that a pod of the set has confirmed by the id it calls itself.
                        type: string
                        maxLength: 253
                      replicas:
                        description: Pods that the StatefulSet wants.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int32
                      start:
                        description: 'The first ordinal that it wants (spec.ordinals.start); absent: 0.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int32
                      voters:
                        description: Voters that belong to the set, dead ones included.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int32
                      liveVoters:
                        description: Those of status.liveVoters that belong to the set.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int32
                      minSafeReplicas:
                        description:
                          'The smallest number of replicas to which this set alone can be scaled in one step, now, without risk to
                          the quorum. Equal to replicas: not at all.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int32
                absentees:
                  description: Pods that run but are no members of the store.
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
                        description: What keeps it out, in one word.
                        type: string
                        maxLength: 64
                      message:
                        description: What keeps it out, for people.
                        type: string
                        maxLength: 1024
                replicas:
                  description: Pods of the StatefulSet that spec.replicas is about; only while that is given.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int32
                selector:
                  description: 'Which pods these are, as a label selector in text: for autoscalers.'
                  type: string
                  maxLength: 4096
                scaling:
                  description:
                    The last step towards spec.replicas. A size that neither this nor spec.replicas names is somebody else’s,
                    and is left as it is.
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
                      description: Its UID.
                      type: string
                      maxLength: 64
                    wanted:
                      description: spec.replicas, towards which this is a step.
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      format: int32
                    from:
                      description: Its size before the operator’s last step; absent while the operator has only found a size.
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      format: int32
                    replicas:
                      description: The size that the operator gives it, or found.
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      format: int32
                    startedAt:
                      description: When that step began.
                      type: string
                      format: date-time
                    finishedAt:
                      description: When the StatefulSet was first seen to have that size.
                      type: string
                      format: date-time
                    removedMembers:
                      description: What became of a member whose vote went before its pod.
                      type: object
                      required:
                        - revision
                        - comeBack
                      properties:
                        revision:
                          description: The controller-revision-hash of the pod by which it was learnt, and of which it is true.
                          type: string
                          maxLength: 253
                        comeBack:
                          description: Whether a removed member was added again when its pod started.
                          type: boolean
                    admission:
                      description: The place, or the vote, that a new pod is being given.
                      type: object
                      required:
                        - pod
                        - startedAt
                      properties:
                        pod:
                          description: Whose member it is.
                          type: string
                          minLength: 1
                          maxLength: 253
                        member:
                          description: Its id, once it is to get its vote.
                          type: string
                          minLength: 1
                          maxLength: 256
                        startedAt:
                          description: When it was asked for.
                          type: string
                          format: date-time
                    released:
                      description:
                        The tool that gave the StatefulSet its size before the operator did, and that does so again with its next
                        release, as far as is known.
                      type: object
                      required:
                        - manager
                        - replicas
                        - at
                      properties:
                        manager:
                          description: As the StatefulSet’s managed fields name it.
                          type: string
                          maxLength: 128
                        replicas:
                          description: The size that it gave.
                          type: integer
                          minimum: 0
                          maximum: 2147483647
                          format: int32
                        at:
                          description: When it last wrote the StatefulSet, as far as that is known.
                          type: string
                          format: date-time
                disks:
                  description: On what each member was last seen alive; only where spec.removal.lostDisks is Remove.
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
                        description: Id of the member.
                        type: string
                        minLength: 1
                        maxLength: 256
                      podUid:
                        description: UID of the pod in which it was last seen alive.
                        type: string
                        minLength: 1
                        maxLength: 64
                      volumes:
                        description: The PersistentVolumes of that pod. None of them may be left before the disk counts as lost.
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
                              description: 'Its UID: another one of that name is another one.'
                              type: string
                              minLength: 1
                              maxLength: 64
                            storage:
                              description: 'Where its data lies, by what the volume says: two volumes may stand for the same storage.'
                              type: string
                              minLength: 1
                              maxLength: 1024
                leftovers:
                  description: Ids in other records of the store that are no members any more, and were cleaned up.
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
                        description: The id.
                        type: string
                        minLength: 1
                        maxLength: 256
                      cleanedAt:
                        description: When its clean-up was sent; it is sent once.
                        type: string
                        format: date-time
                decommissioned:
                  description: Entries of spec.decommission that were honoured. An id that is a member again is not removed again.
                  type: array
                  maxItems: 64
                  x-kubernetes-list-type: set
                  items:
                    type: string
                    minLength: 1
                    maxLength: 256
                removal:
                  description:
                    The removal in flight. It ends by proof from the configuration of the store, never by an answer; and only
                    when its request can take effect no more.
                  type: object
                  required:
                    - member
                    - holder
                    - phase
                    - startedAt
                    - attempts
                  properties:
                    member:
                      description: Id of the member that is being removed.
                      type: string
                      minLength: 1
                      maxLength: 256
                    holder:
                      description: The replica of the operator that began it.
                      type: string
                      maxLength: 253
                    phase:
                      description:
                        'Removing: a member of the configuration. CleaningUp: what the store kept of one that is no member any
                        more.'
                      type: string
                      enum:
                        - Removing
                        - CleaningUp
                    suffrage:
                      description: 'Nonvoter: it had no vote, and costs no voter its place within maxPerHour.'
                      type: string
                      enum:
                        - Nonvoter
                    planned:
                      description: 'true: a step towards spec.replicas, which takes the vote before its pod.'
                      type: boolean
                    lostDisk:
                      description: 'true: its pod is wanted, and its disk was proven to be lost (spec.removal.lostDisks).'
                      type: boolean
                    startedAt:
                      description: When it began.
                      type: string
                      format: date-time
                    attempts:
                      description: How many times it was begun.
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      format: int32
                    term:
                      description: Term of the leader when it began.
                      type: string
                      maxLength: 20
                      pattern: ^[0-9]+$
                    commitIndex:
                      description: Commit index of the leader when it began. A leader behind it is not one of this cluster.
                      type: string
                      maxLength: 20
                      pattern: ^[0-9]+$
                removals:
                  description: The last 16 finished removals.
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
                        description: Id of the member.
                        type: string
                        minLength: 1
                        maxLength: 256
                      suffrage:
                        description: 'Nonvoter: it had no vote, and costs no voter its place within maxPerHour.'
                        type: string
                        enum:
                          - Nonvoter
                      planned:
                        description: 'true: a step towards spec.replicas, which takes the vote before its pod.'
                        type: boolean
                      lostDisk:
                        description: 'true: its pod is wanted, and its disk was proven to be lost (spec.removal.lostDisks).'
                        type: boolean
                      startedAt:
                        description: When it began.
                        type: string
                        format: date-time
                      finishedAt:
                        description: When its end was proven.
                        type: string
                        format: date-time
                      result:
                        description: What the configuration of the store proved.
                        type: string
                        enum:
                          - Removed
                          - NotRemoved
                      answer:
                        description: What the store answered, if it did.
                        type: string
                        maxLength: 1024
                      evidence:
                        description: What proved the result.
                        type: string
                        maxLength: 1024
                      pod:
                        description:
                          The pod whose old data no member can start on any more, while no new member runs in it. Only for stores
                          whose removed members cannot return.
                        type: string
                        minLength: 1
                        maxLength: 253
                conditions:
                  description: The state of the cluster in the form that kubectl wait and GitOps tools read.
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
                          Ready (the summary), QuorumHealthy, MembersInSync, ScaleDownSafe, RemovalBlocked; Scaled only where
                          spec.replicas is given; SizeContested, Reconciling, Stalled and Suspended only while True.
                        type: string
                        minLength: 1
                        maxLength: 64
                        pattern: ^[A-Z][A-Za-z]*$
                      status:
                        description: 'Unknown: it can be neither proven nor refuted.'
                        type: string
                        enum:
                          - 'True'
                          - 'False'
                          - Unknown
                      observedGeneration:
                        description: metadata.generation of the spec that this is about.
                        type: integer
                        minimum: 0
                        format: int64
                      lastTransitionTime:
                        description: When status last changed.
                        type: string
                        format: date-time
                      reason:
                        description: Why, in one word; docs/reference/reasons.md explains each.
                        type: string
                        maxLength: 64
                        pattern: ^[A-Z][A-Za-z]*$
                      message:
                        description: Why, for people, with what to do about it.
                        type: string
                        maxLength: 1024
              default:
                observedGeneration: -1
          x-kubernetes-validations:
            - rule: self.metadata.name.size() <= 63
              message: metadata.name must have at most 63 characters
