#!/bin/sh
# Removes the pod's member, and leaves a receipt if the container lives long enough. Milvus's hook does nothing.
. "$(dirname "$0")/cluster.sh"
healthy=$(other_pods | paste -sd ,)
[ -s "$id_file" ] && [ -n "$healthy" ] || exit 0
# The image tries once. A test's cluster is so young that etcd may still refuse.
until errors=$(ctl member remove "$(cat "$id_file")" 2>&1 > "$receipt"); do
  echo "$errors" | grep -q 'unhealthy cluster\|not enough started' || exit 1
  sleep 0.5
done
