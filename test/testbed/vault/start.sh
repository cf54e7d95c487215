# The command of a Vault pod on the test bed. Vault becomes the pod's process, so that it receives the pod's signals. It runs
# in namespaces of its own, with the pod's hostname and with a hosts file in place of DNS.
set -eu
printf %s "$VAULT_CONFIG" > config.json
echo 'hosts: files' > nsswitch.conf
: > hosts
# The sidecar starts with every restart of every pod, so they share their compiled code.
NODE_COMPILE_CACHE="$POD_HOSTS.compiled" setpriv --pdeathsig KILL -- "$@" &
exec unshare --map-root-user --mount --uts sh -ec '
  mount --bind hosts /etc/hosts
  mount --bind nsswitch.conf /etc/nsswitch.conf
  hostname "$HOSTNAME"
  exec setpriv --pdeathsig KILL -- "$VAULT_BINARY" server -config=config.json'
