#!/bin/sh
# An empty pod waits until it can add its member, and then starts etcd twice.
. "$(dirname "$0")/cluster.sh"
if ! is_empty; then
  resume
elif [ "$ETCD_INITIAL_CLUSTER_STATE" != new ]; then
  keep_adding
  trial_start
fi
store_id_in_background
serve
