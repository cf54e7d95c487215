# etcd as a plain StatefulSet. The image needs etcd, etcdctl and a shell, which the official image lacks.
#
# An empty pod never starts a cluster by itself, because it cannot tell a new installation from an outage. Once the pods
# of a new installation are Running, bootstrap them. Never do this for a cluster that has had data:
#
#   for n in 0 1 2; do kubectl exec etcd-$n -- touch /var/lib/etcd/bootstrap; done
#
# Later pods add themselves. So does a pod that lost its volume, once you have removed its old member.
apiVersion: v1
kind: Service
metadata:
  name: etcd
spec:
  clusterIP: None
  # Members must be able to resolve each other before they are Ready.
  publishNotReadyAddresses: true
  selector:
    app: etcd
  ports:
    - name: client
      port: 2379
    - name: peer
      port: 2380
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd
spec:
  serviceName: etcd
  replicas: 3
  podManagementPolicy: Parallel
  # Never use Delete here. See docs/stores/etcd.md.
  persistentVolumeClaimRetentionPolicy:
    whenScaled: Retain
    whenDeleted: Retain
  selector:
    matchLabels:
      app: etcd
  template:
    metadata:
      labels:
        app: etcd
    spec:
      containers:
        - name: etcd
          image: etcd-with-shell:3.7
          command:
            - /bin/sh
            - -ec
            - |
              listed() { etcdctl --command-timeout=2s member list "$@"; }
              if [ ! -d /var/lib/etcd/data/member/wal ]; then
                # No data yet. The cluster does not respond during bootstrap, or while a second member that was added to
                # a single one has not started (etcd 3.6 still lists it).
                until members=$(listed) || [ -e /var/lib/etcd/bootstrap ] || members=$(listed --consistency=s); do
                  echo "Waiting for the cluster to respond, or for /var/lib/etcd/bootstrap." >&2
                  sleep 1
                done
                me=$(echo "$members" | grep -F "$PEER_URL" || true)
                # A member that has run before is listed with its client URL.
                if [ -n "$(echo "$me" | awk -F ', ' '{ print $5 }')" ]; then
                  echo "The disk is empty, but a member has run here. Take it out: etcdctl member remove ${me%%,*}" >&2
                  exit 1
                fi
                if echo "$me" | grep -q unstarted; then
                  members=$(echo "$members" | awk -F ', ' '{ split($4, host, "[/.]+"); print host[2] "=" $4 }' | paste -sd ,)
                  export ETCD_INITIAL_CLUSTER="$members" ETCD_INITIAL_CLUSTER_STATE=existing
                elif [ -n "$members" ] && [ -z "$me" ]; then
                  # Not a bootstrap member (those are listed from the start, and may come late). Add this pod, and read
                  # its peers from the response. If the response is lost, the next start looks it up.
                  until added=$(etcdctl member add "$POD_NAME" --peer-urls="$PEER_URL" 2>&1); do
                    echo "$added" >&2
                    case $added in *"already exists"*) exit 1 ;; esac
                    sleep 1
                  done
                  export $(echo "$added" | tr -d '"' | grep ^ETCD_INITIAL_CLUSTER)
                fi
              fi
              rm -f /var/lib/etcd/bootstrap
              exec etcd "$@"
            - start
          args:
            # The operator maps members to pods by this name.
            - --name=$(POD_NAME)
            - --data-dir=/var/lib/etcd/data
            - --listen-client-urls=http://0.0.0.0:2379
            - --listen-peer-urls=http://0.0.0.0:2380
            - --advertise-client-urls=http://$(POD_NAME).etcd:2379
            - --initial-advertise-peer-urls=$(PEER_URL)
          env:
            - name: POD_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: PEER_URL
              value: http://$(POD_NAME).etcd:2380
            # Only for the bootstrap. Do not extend it when you scale up.
            - name: ETCD_INITIAL_CLUSTER
              value: etcd-0=http://etcd-0.etcd:2380,etcd-1=http://etcd-1.etcd:2380,etcd-2=http://etcd-2.etcd:2380
            - name: ETCDCTL_ENDPOINTS
              value: http://etcd:2379
          ports:
            - name: client
              containerPort: 2379
            - name: peer
              containerPort: 2380
          readinessProbe:
            httpGet:
              path: /health
              port: client
          volumeMounts:
            - name: data
              mountPath: /var/lib/etcd
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 8Gi
---
apiVersion: raftcluster.dev/v1alpha1
kind: RaftCluster
metadata:
  name: etcd
spec:
  store:
    type: Etcd
  members:
    - statefulSet: etcd
  removal:
    # Change to Automatic once `kubectl describe raft etcd` shows the plan that you expect.
    mode: Observe
