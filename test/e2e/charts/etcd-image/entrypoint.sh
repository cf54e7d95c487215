#!/bin/sh
# Starts etcd up to three times, as Bitnami's image does: to test its membership, to enable authentication, and to serve.
. "$(dirname "$0")/client.sh"
rm -f serving
export ETCD_UNSAFE_NO_FSYNC=true
service_url=${own_url%%://*}://$ETCD_CLUSTER_DOMAIN:2379
# The image uses localhost here, which all pods of the test bed share.
private_url=${own_url%:*}:2378

start_in_background() {
  # The test bed kills only this shell.
  guard=$(command -v setpriv > /dev/null && echo 'setpriv --pdeathsig KILL')
  $guard etcd > trial.log 2>&1 &
  trial=$!
}

stop_background() {
  kill "$trial" 2> /dev/null
  wait "$trial"
}

# Runs its arguments until they succeed, and exits if the background etcd does.
retry() {
  until "$@"; do
    kill -0 "$trial" 2> /dev/null || { cat trial.log; exit 1; }
    sleep 0.5
  done
}

is_connected() {
  grep -q 'established TCP streaming connection' trial.log
}

requires_password() {
  ctl "$private_url" auth status | grep -q 'Status: true'
}

enable_authentication() {
  requires_password && return
  echo "$password" | ctl "$private_url" user add root --interactive=false
  ctl "$private_url" user grant-role root root && ctl "$private_url" auth enable
}

if [ -d "$ETCD_DATA_DIR/member" ] && ctl "$service_url" member list > /dev/null; then
  export ETCD_INITIAL_CLUSTER_STATE=existing
  : > trial.log
  start_in_background
  retry is_connected
  stop_background
fi

case $ETCD_NAME/$ETCD_INITIAL_CLUSTER_STATE in
  *-0/*) step=enable_authentication ;;
  */existing) step= ;;
  *) step=requires_password ;;
esac
if [ -n "$step" ]; then
  public_urls=$ETCD_LISTEN_CLIENT_URLS
  ETCD_LISTEN_CLIENT_URLS=${public_urls%:*}:2378
  start_in_background
  retry "$step"
  stop_background
  ETCD_LISTEN_CLIENT_URLS=$public_urls
fi
touch serving
exec etcd
