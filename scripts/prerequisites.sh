#!/bin/sh
# Reports every missing prerequisite at once: scripts/prerequisites.sh node go linux
missing=0

lacks() {
  missing=1
  printf '%s\n' "$1" >&2
}

# Whether version $1 (1.26.8) is at least $2 (1.26).
at_least() {
  [ "$(printf '%s\n%s\n' "$2" "$1" | sort -V | head -n 1)" = "$2" ]
}

node() {
  version=$(command node --version 2>/dev/null | sed 's/^v//')
  if [ -z "$version" ] || ! at_least "$version" 20; then
    lacks "Node.js 20 or newer is required (found: ${version:-none}): https://nodejs.org/en/download, or your system's nodejs package. It is only used to install the npm packages, which include Node.js 24."
  fi
  version=$(npm --version 2>/dev/null)
  if [ -z "$version" ] || ! at_least "$version" 10; then
    lacks "npm 10 or newer is required (found: ${version:-none}): it comes with Node.js."
  fi
}

go() {
  version=$(command go env GOVERSION 2>/dev/null | sed 's/^go//')
  if [ -z "$version" ] || ! at_least "$version" 1.26.0; then
    lacks "Go 1.26.0 or newer is required (found: ${version:-none}), to build the stores and tools that the demo and the longer tests use: https://go.dev/dl"
  fi
}

linux() {
  if [ "$(uname -s)" != Linux ]; then
    lacks "Linux is required for the demo and the end-to-end tests (found: $(uname -s)), because each pod gets its own address in 127.0.0.0/8."
  elif ! command -v setpriv >/dev/null; then
    printf 'Without setpriv (package util-linux) processes may outlive a test that is killed with SIGKILL.\n' >&2
  fi
}

namespaces() {
  if ! unshare --map-root-user --net ip link set lo up >/dev/null 2>&1; then
    lacks "Cannot create a network namespace. This requires unshare (package util-linux), ip (package iproute2), and root or user namespaces."
  fi
}

for requirement in "$@"; do "$requirement"; done
case "$missing $*" in
  1*go*) printf '%s\n' '`make test` needs only Node.js, and runs the built operator through the same scale-down as the demo, on a simulated cluster. `make plugin` needs no more, and docs/pictures/demo.svg is a recording on real servers.' >&2 ;;
esac
exit $missing
