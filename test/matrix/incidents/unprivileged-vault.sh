#!/bin/sh
# Vault runs as the root of a user namespace. Without this capability, the volume's mode binds it as it does the image's user.
set -eu
chmod "$VOLUME_MODE" "$VAULT_RAFT_PATH"
exec setpriv --bounding-set=-dac_override -- "$REAL_VAULT" "$@"
