# Lets etcdctl sign in as root, with the server's certificate if there is one.
password=$(cat "$ETCD_ROOT_PASSWORD_FILE")
own_url=${ETCD_ADVERTISE_CLIENT_URLS%%,*}

ctl() {
  urls=$1
  shift
  [ -z "$ETCD_CERT_FILE" ] || set -- --cacert="$ETCD_TRUSTED_CA_FILE" --cert="$ETCD_CERT_FILE" --key="$ETCD_KEY_FILE" "$@"
  ETCDCTL_USER="root:$password" etcdctl --endpoints="$urls" --command-timeout=4s "$@"
}
