# Starts etcd as Bitnami's image did before chart 11. It is a file, because the pod template does not show that script either.
set -eu
if members=$(etcdctl --command-timeout=2s member list); then
  if ! echo "$members" | grep -qF "$PEER_URL"; then
    if [ "$ETCD_INITIAL_CLUSTER_STATE" = existing ]; then
      rm -rf "$VOLUME/data"
      added=$(etcdctl member add "$POD_NAME" --peer-urls="$PEER_URL")
      export $(echo "$added" | tr -d '"' | grep ^ETCD_INITIAL_CLUSTER)
    fi
  elif [ -n "${ID_FILE-}" ] && [ -d "$VOLUME/data/member" ]; then
    etcdctl member update "$(cat "$ID_FILE")" --peer-urls="$PEER_URL"
  fi
fi
# The defect: the ID never reaches the file.
[ -z "${ID_FILE-}" ] || touch "$ID_FILE"
exec etcd "$@"
