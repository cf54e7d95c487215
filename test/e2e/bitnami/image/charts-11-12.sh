#!/bin/sh
# The peers decide whether the cluster is new. The image detects a removal in the log of a trial start, not in the member list.
. "$(dirname "$0")/cluster.sh"
if is_empty; then
  find_healthy
  if [ -n "$healthy" ] && ctl endpoint status --cluster > /dev/null; then
    old=$(listed_id)
    [ -z "$old" ] || ctl member remove "$old"
    keep_adding
  fi
elif half_are_healthy && members=$(ctl member list) && ! echo "$members" | grep -qF "$own_url"; then
  rm -rf "$data"
  add_member
fi
serve
