# The long lane, with one job for each part in scripts/lanes/gate.ts and optional.ts.
name: test-long

on:
  # Before a release, which needs a run in which the required parts passed on its commit.
  workflow_dispatch:
    inputs:
      part:
        description: One part, or `required` for those that a release requires.
        type: string
        default: required
  # For a release.
  workflow_call:
    inputs:
      part:
        description: The only part to run.
        type: string
        required: true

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
          names=$(node_modules/.bin/node scripts/list-lanes.ts --parts="$PART")
          echo "names=$names" >> "$GITHUB_OUTPUT"
        env:
          PART: ${{ inputs.part }}

  # The packaging part tests these images, and a release publishes them.
  # They are built natively, because the compile cache cannot be cross-built.
  image:
    strategy:
      matrix:
        include:
          - { architecture: amd64, machine: ubuntu-24.04 }
          - { architecture: arm64, machine: ubuntu-24.04-arm }
    runs-on: ${{ matrix.machine }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      # A release never falls back to substitute base images.
      - run: make image BASE=public
        env:
          SOURCE: ${{ github.server_url }}/${{ github.repository }}
          TAG: ${{ github.ref_type == 'tag' && github.ref_name || '' }}
      - name: Smoke test
        run: docker run --rm --read-only --network=none "raftcluster-operator:$(jq -r .version package.json)" --version
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: ${{ matrix.architecture }}
          path: dist/image.*
          if-no-files-found: error
          retention-days: 7

  part:
    # scripts/release/long-lane.ts looks for these names.
    name: ${{ matrix.part }}
    needs: [parts, image]
    # Only one part needs the images.
    if: ${{ !cancelled() && needs.parts.result == 'success' }}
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
          # The module that needs the newest Go.
          go-version-file: test/cluster/build/containerd/go.mod
          cache-dependency-path: '**/go.sum'
      # Each part builds different binaries.
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: ~/.cache/raftcluster-operator
          key: long-${{ matrix.part }}-${{ hashFiles('test/testbed/**/*.sum', 'test/testbed/**/*.go', 'test/cluster/build/**/go.sum') }}
          restore-keys: testbed-
      # Vault and the older Kubernetes versions come from conda-forge.
      - run: echo "$CONDA/condabin" >> "$GITHUB_PATH"
      - if: matrix.part == 'packaging'
        uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: '{amd64,arm64}'
          path: dist/images
      - if: matrix.part == 'packaging'
        run: echo IMAGES=dist/images >> "$GITHUB_ENV"
      # Vault's pods need user namespaces, which Ubuntu restricts by default.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - if: matrix.part != 'cluster' && matrix.part != 'kubelet'
        run: make test-long PART="$PART"
      # Real nodes need root. sudo resets HOME, so root would not use the restored caches.
      - if: matrix.part == 'cluster' || matrix.part == 'kubelet'
        run: |
          sudo env "PATH=$PATH" "XDG_CACHE_HOME=$HOME/.cache" "GOPATH=$HOME/go" make test-long PART="$PART"
          sudo chown -R "$USER" "$HOME/.cache" "$HOME/go"
