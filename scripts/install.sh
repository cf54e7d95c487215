#!/bin/sh
# Installs the packages of package-lock.json, unless exactly those are installed, and links Node.js 24 as
# node_modules/.bin/node.
set -eu
installed=node_modules/.installed-package-lock.json
link=node_modules/.bin/node

runs_typescript() {
  "$1" -e 'process.exit(parseInt(process.versions.node) >= 24 ? 0 : 1)' >/dev/null 2>&1
}

if ! cmp -s package-lock.json "$installed"; then
  echo 'Installing npm packages (about 30 seconds)'
  # Cached packages are safe to reuse, because the lock holds each one's hash.
  npm ci --prefer-offline --loglevel=error
  cp package-lock.json "$installed"
fi

# The package of every platform provides `node`. Before version 11, npm deletes that link when it skips the other
# platforms (npm/cli#4362), also in a later `npm install`.
runs_typescript "$link" && exit 0
rm -f "$link"
for binary in node_modules/node-linux-*/bin/node node_modules/node-*darwin-*/bin/node; do
  if runs_typescript "$binary"; then
    ln -s "../${binary#node_modules/}" "$link"
    exit 0
  fi
done

if ! runs_typescript node; then
  # The download of an optional package can fail without an error, so the next run installs again.
  rm "$installed"
  echo "npm installed no Node.js 24 that runs on this system ($(uname -sm)). Run the command again if the download" \
    "failed, or install Node.js 24 or newer: https://nodejs.org/en/download" >&2
  exit 1
fi
