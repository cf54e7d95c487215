#!/bin/sh
# An empty pod tries once to add its member, however few pods are healthy.
. "$(dirname "$0")/cluster.sh"
if ! is_empty; then
  resume
elif [ "$ETCD_INITIAL_CLUSTER_STATE" != new ]; then
  find_healthy
  add_member
fi
store_id_in_background
serve
