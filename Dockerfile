# The operator image: Node.js and the bundled operator. See CONTRIBUTING.md for how to build it.
#
# For offline builds, `make image` supplies its own base images and passes the bundle in the build context.

# Must provide a shell and the Node.js binary for the final image, and npm if BUNDLE=source.
ARG BUILD=docker.io/library/node:24.24.0-bookworm-slim
# Must provide glibc, libstdc++ and libgcc from Debian 12 or newer.
ARG RUNTIME=gcr.io/distroless/cc-debian13:nonroot

FROM ${BUILD} AS build
WORKDIR /build
# source: build the bundle here. context: use the bundle in dist/image, and its Node.js if the base has none.
ARG BUNDLE=source
COPY package.json package-lock.json .npmrc ./
COPY scripts/node scripts/node
RUN if [ "$BUNDLE" = source ]; then npm ci --loglevel=error; fi
COPY . .
# The commit that the operator reports. The build context has no .git.
ARG REVISION=
# The repository and, for a release, its tag. With them, messages link to the manual.
ARG SOURCE=
ARG TAG=
# The image's label and history would publish credentials.
RUN case "$SOURCE" in http*://*@* | *:*:*@*) echo 'SOURCE must not contain credentials' >&2; exit 1 ;; esac
RUN if [ "$BUNDLE" = source ]; then node scripts/build.ts; fi
RUN sh scripts/image/lay-out.sh "$BUNDLE"

FROM ${RUNTIME}
# Two layers: Node.js changes less often than the operator.
COPY --from=build /layers/node /
COPY --from=build /layers/operator /
# These flags reduce memory use: docs/development/decisions/0006.
ENV MALLOC_ARENA_MAX=1 \
    MALLOC_TRIM_THRESHOLD_=65536 \
    MALLOC_MMAP_THRESHOLD_=32768 \
    NODE_COMPILE_CACHE=/operator/compile-cache
# Numeric, so that Kubernetes can verify runAsNonRoot.
USER 65532:65532
WORKDIR /operator
EXPOSE 8081
STOPSIGNAL SIGTERM
ENTRYPOINT ["/nodejs/bin/node", "--max-semi-space-size=4", "--v8-pool-size=1", "--no-separate-gc-phases", "--no-wasm-tier-up", "--no-wasm-dynamic-tiering", "/operator/operator.mjs"]
# Clear the CMD of the base image.
CMD []
ARG VERSION=0.5.0
ARG REVISION=
ARG SOURCE=
LABEL org.opencontainers.image.title="raftcluster-operator" \
      org.opencontainers.image.description="Kubernetes operator that removes dead voters from Raft clusters and scales them safely" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}" \
      org.opencontainers.image.source="${SOURCE}"
