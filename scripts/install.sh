#!/bin/sh
# Installs the packages of package-lock.json, unless exactly those are installed.
set -eu
installed=node_modules/.installed-package-lock.json
cmp -s package-lock.json "$installed" && exit 0
echo 'Installing npm packages (about 30 seconds)'
# What was fetched once need not be asked for again: the lock holds the hash of each package.
npm ci --prefer-offline --loglevel=error
cp package-lock.json "$installed"
