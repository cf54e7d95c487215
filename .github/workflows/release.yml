# Publishes a tag such as v0.1.0 as a release, once all three test lanes pass.
name: release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  test-long:
    uses: ./.github/workflows/test-long.yml

  # Images are built natively, because the compile cache cannot be cross-built.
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
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: ${{ matrix.architecture }}
          path: dist/image.*
          if-no-files-found: error

  release:
    needs: [test, test-long, image]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: write
      packages: write
    env:
      TAG: ${{ github.ref_name }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version-file: test/testbed/control-plane/go.mod
          cache: false
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: ~/.cache/raftcluster-operator
          key: testbed-${{ hashFiles('test/testbed/**/go.sum', 'test/testbed/**/*.go') }}
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          path: images
      - run: make release IMAGES=images REPOSITORY="ghcr.io/${GITHUB_REPOSITORY,,}"
      - run: make publish REPOSITORY="ghcr.io/${GITHUB_REPOSITORY,,}"
        env:
          REGISTRY_USER: ${{ github.actor }}
          REGISTRY_TOKEN: ${{ github.token }}
          GH_TOKEN: ${{ github.token }}
