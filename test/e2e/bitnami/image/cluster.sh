# What the start scripts and the hook share. They behave as those of the images do, but retry every second instead of every
# ten, and restore no snapshots.
set -eu
export ETCD_UNSAFE_NO_FSYNC=true ETCD_LOG_LEVEL=warn
data=$ETCD_DATA_DIR
settings=$data/new_member_envs
id_file=$data/member_id
receipt=$(dirname "$data")/member_removal.log
own_url=$ETCD_INITIAL_ADVERTISE_PEER_URLS

# The client URLs of the other pods that DNS lists.
other_pods() {
  grep -o "[^[:space:]]*\.$ETCD_CLUSTER_DOMAIN" "$POD_HOSTS" | sort -u | grep -v "^$ETCD_NAME\." | sed 's|.*|http://&:2379|'
}

# Sets `healthy` to those that respond, separated by commas.
find_healthy() {
  healthy=$(etcdctl --endpoints="$(other_pods | paste -sd ,)" --dial-timeout=2s --command-timeout=2s endpoint health 2>&1 |
    sed -n 's/ is healthy.*//p' | paste -sd ,)
}

# This counts pods, not members.
half_are_healthy() {
  find_healthy
  [ $((2 * $(echo "$healthy" | tr , ' ' | wc -w))) -gt "$(other_pods | wc -l)" ]
}

ctl() {
  etcdctl --endpoints="$healthy" "$@"
}

listed_id() {
  ctl member list | grep -F "$own_url" | cut -d, -f1
}

is_empty() {
  [ -z "$(ls -A "$data" 2> /dev/null)" ]
}

# Adds a voter. A failure leaves a file, so the next start finds data.
add_member() {
  mkdir -p "$data"
  ctl member add "$ETCD_NAME" --peer-urls="$own_url" | sed -n 's/^ETCD_/export &/p' > "$settings"
  [ -s "$settings" ]
}

# Never ends while the pod's old member is listed, whether or not that has ever started.
keep_adding() {
  until half_are_healthy; do
    echo 'Too few pods are healthy.' >&2
    sleep 1
  done
  until add_member; do sleep 1; done
}

# For a pod with data, before chart 11. Only the hook's receipt, or missing files, make it start over.
resume() {
  export ETCD_INITIAL_CLUSTER_STATE=existing
  half_are_healthy || return 0
  if grep -qs 'removed from cluster' "$receipt" || { [ ! -d "$data/member/snap" ] && [ ! -s "$id_file" ]; }; then
    rm -rf "$data" "$receipt"
    add_member
  elif [ -s "$id_file" ]; then
    ctl member update "$(cat "$id_file")" --peer-urls="$own_url"
  fi
}

# Runs the new voter until the cluster responds, and stops it again. It has the pod template's peer list, and exits if that
# does not match the members. A sole voter then has no quorum for all 12 attempts. This is inferred from the outage with
# chart 8.3.4, whose length it reproduces.
trial_start() {
  etcd &
  trial=$!
  sleep 3
  for _ in $(seq 12); do
    if ctl member list > /dev/null; then break; fi
    sleep 5
  done
  kill "$trial" || true
  wait "$trial" || true
}

# The images do this during the trial start. The loop ends with the server, which takes over this shell's process ID.
store_id_in_background() {
  healthy=$ETCD_ADVERTISE_CLIENT_URLS
  while [ ! -s "$id_file" ] && sleep 1 && kill -0 $$; do
    id=$(listed_id)
    [ -z "$id" ] || echo "$id" > "$id_file"
  done > /dev/null 2>&1 &
}

serve() {
  [ ! -f "$settings" ] || . "$settings"
  exec etcd
}
