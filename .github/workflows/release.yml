# Publishes a tag such as v1.2.3 as a release, if the required tests have passed on its commit: docs/development/releasing.md.
name: release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  # A wrong version, a missing changelog entry or an untested commit fails before anything is built.
  tag:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      actions: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: make install
      - run: node_modules/.bin/node scripts/check-tag.ts "$GITHUB_REF_NAME"
      - run: node_modules/.bin/node scripts/check-long-lane.ts "$(git rev-parse HEAD)"
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

  test:
    needs: tag
    uses: ./.github/workflows/test.yml

  # Builds and tests the images that are published.
  packaging:
    needs: tag
    uses: ./.github/workflows/test-long.yml
    with:
      part: packaging

  plugin:
    needs: tag
    uses: ./.github/workflows/plugin.yml

  # Separate from `publish`, so that no npm package runs with a token that can write or sign. It restores no cache.
  assemble:
    needs: [packaging, plugin]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          # The module that needs the newest Go.
          go-version-file: test/cluster/build/containerd/go.mod
          cache: false
      # Helm and kubectl come from conda-forge.
      - run: echo "$CONDA/condabin" >> "$GITHUB_PATH"
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: '{amd64,arm64}'
          path: dist/images
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: plugin-*
          merge-multiple: true
          path: dist/plugins
      - run: make release TAG="$GITHUB_REF_NAME" IMAGES=dist/images PLUGINS=dist/plugins REPOSITORY="ghcr.io/${GITHUB_REPOSITORY,,}"
        env:
          SOURCE: ${{ github.server_url }}/${{ github.repository }}
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: release
          path: dist/release
          if-no-files-found: error

  publish:
    needs: [test, assemble]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
      # For signatures and attestations.
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: release
          path: dist/release
      - uses: sigstore/cosign-installer@6f9f17788090df1f26f669e9d70d6ae9567deba6 # v4.1.2
      - uses: docker/login-action@4907a6ddec9925e35a0a9e82d7399ccc52663121 # v4.1.0
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - id: pushed
        name: Push the image and the chart
        run: |
          scripts/release/push.sh "$GITHUB_REF_NAME" "ghcr.io/${GITHUB_REPOSITORY,,}"
          cat dist/pushed.env >> "$GITHUB_OUTPUT"
          echo "version=${GITHUB_REF_NAME#v}" >> "$GITHUB_OUTPUT"
      - run: scripts/release/sign.sh
      # Storage records are off, because only a repository of an organization can have them.
      - name: Provenance of the image
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ steps.pushed.outputs.image }}
          subject-digest: ${{ steps.pushed.outputs.image_digest }}
          push-to-registry: true
          create-storage-record: false
      - name: Provenance of the chart
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ steps.pushed.outputs.chart }}
          subject-digest: ${{ steps.pushed.outputs.chart_digest }}
          push-to-registry: true
          create-storage-record: false
      - name: SBOM of the amd64 image
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ steps.pushed.outputs.image }}
          subject-digest: ${{ steps.pushed.outputs.amd64_digest }}
          sbom-path: dist/release/raftcluster-operator-${{ steps.pushed.outputs.version }}-image-amd64.sbom.json
          push-to-registry: true
          create-storage-record: false
      - name: SBOM of the arm64 image
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ steps.pushed.outputs.image }}
          subject-digest: ${{ steps.pushed.outputs.arm64_digest }}
          sbom-path: dist/release/raftcluster-operator-${{ steps.pushed.outputs.version }}-image-arm64.sbom.json
          push-to-registry: true
          create-storage-record: false
      - id: provenance
        name: Provenance of the files
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-checksums: dist/release/SHA256SUMS
      - name: Create the release
        run: |
          cp "$PROVENANCE" dist/release/provenance.sigstore.json
          scripts/release/github-release.sh "$GITHUB_REF_NAME"
        env:
          PROVENANCE: ${{ steps.provenance.outputs.bundle-path }}
          GH_TOKEN: ${{ github.token }}
