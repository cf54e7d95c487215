# The long lane, with one job for each part in scripts/lanes/long.ts.
name: test-long

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
  # Before a release.
  workflow_call:

permissions:
  contents: read

jobs:
  parts:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: make install
      - id: list
        run: |
          names=$(node_modules/.bin/node scripts/list-lanes.ts --parts)
          echo "names=$names" >> "$GITHUB_OUTPUT"

  part:
    name: ${{ matrix.part }}
    needs: parts
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    env:
      PART: ${{ matrix.part }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          # Tests upgrade from the previous commit and roll back to the previous release.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version-file: test/testbed/control-plane/go.mod
          cache-dependency-path: '**/go.sum'
      # Each part builds different binaries.
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: ~/.cache/raftcluster-operator
          key: long-${{ matrix.part }}-${{ hashFiles('test/testbed/**/*.sum', 'test/testbed/**/*.go') }}
          restore-keys: testbed-
      # Vault and the older Kubernetes versions come from conda-forge.
      - run: echo "$CONDA/condabin" >> "$GITHUB_PATH"
      - if: matrix.part != 'cluster'
        run: make test-long PART="$PART"
      # Real nodes need root.
      - if: matrix.part == 'cluster'
        run: sudo env "PATH=$PATH" make test-long PART="$PART"
