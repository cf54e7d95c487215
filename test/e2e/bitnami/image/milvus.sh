#!/bin/sh
# It stores no member ID, and needs one healthy peer. An empty pod whose member is listed starts etcd all the same.
. "$(dirname "$0")/cluster.sh"
if ! is_empty; then
  export ETCD_INITIAL_CLUSTER_STATE=existing
elif [ "$ETCD_INITIAL_CLUSTER_STATE" != new ]; then
  find_healthy
  [ -n "$healthy" ] || exit 1
  [ -n "$(listed_id)" ] || until add_member; do sleep 1; done
fi
serve
