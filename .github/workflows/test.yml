# The two lanes that every change must pass.
name: test

on:
  push:
    branches: [main]
  pull_request:
  # Before a release.
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          # Tests upgrade from the previous commit and roll back to the previous release.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          # The module that needs the newest Go.
          go-version-file: test/cluster/build/containerd/go.mod
          cache-dependency-path: '**/go.sum'
      # The test bed's binaries are slow to build.
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: ~/.cache/raftcluster-operator
          key: testbed-${{ hashFiles('test/testbed/**/go.sum', 'test/testbed/**/*.go') }}
          restore-keys: testbed-
      # Kubernetes comes from conda-forge.
      - run: echo "$CONDA/condabin" >> "$GITHUB_PATH"
      - run: .ci/run
