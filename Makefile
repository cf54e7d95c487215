# Each target does its own setup and can be run repeatedly.
# `make help` lists the targets marked with ##. `make help ALL=1` also lists those marked with ###.

SYSTEM_PATH := $(PATH)
export PATH := $(CURDIR)/node_modules/.bin:$(PATH)
# The make of macOS ignores that PATH for a simple command, unless SHELL differs from the default.
ifeq ($(MAKE_VERSION),3.81)
SHELL := /bin/bash
endif
# Jest needs the flag for ES modules. The quotes are double because e2e-container wraps this in single ones.
JEST := NODE_OPTIONS="--experimental-vm-modules --disable-warning=ExperimentalWarning" jest $(if $(ONLY),--testPathPatterns "$(ONLY)")
SOURCES := $(shell find src -name '*.ts') scripts/build.ts package-lock.json
# The bundles name their commit, and this log changes with it.
HEAD_LOG := $(wildcard $(shell git rev-parse --git-path logs/HEAD 2>/dev/null))
# The image that real nodes load. OPERATOR_IMAGE overrides it.
OPERATOR_ARCHIVE := $(or $(OPERATOR_IMAGE),dist/image.tar)

MAKEFLAGS += --no-print-directory --no-builtin-rules
.DEFAULT_GOAL := help

.PHONY: help needs-node needs-go needs-all needs-namespaces
help:
	@awk -F ':.* ###? ' -v marker=' $(if $(ALL),###?,##) ' \
		'/^##@ / { printf "\n%s\n", substr($$0, 5) } /^[a-z0-9-]+:/ && $$0 ~ marker { printf "  make %-16s %s\n", $$1, $$2 }' Makefile
	@$(if $(ALL),,printf '\n`make help ALL=1` lists the other targets too.\n')

##@ Try it
.PHONY: demo quickstart cluster picture

demo: needs-all install dist/operator.js $(if $(filter real,$(NODE)),$(OPERATOR_ARCHIVE)) ## Show a scale-down on a real control plane. STORE=etcd uses etcd, KEEP=1 leaves it running, NODE=real uses real nodes.
	@node test/demo/main.ts

quickstart: needs-all install dist/operator.js ### Start a cluster with etcd, the operator and the plugin, for docs/quickstart.md.
	@node test/demo/quickstart.ts

cluster: needs-all install $(OPERATOR_ARCHIVE) ### Start a two-node Kubernetes cluster with the operator (Linux, root). KEEP=1 leaves it running.
	@node test/cluster/main.ts

picture: needs-all install dist/operator.js ### Record the plugin and the operator on real etcd as docs/pictures/demo.svg.
	@node test/demo/picture/main.ts

##@ Test a change
.PHONY: check unit test test-extended test-long test-release test-list test-times

check: needs-node install ## Check formatting, lint, types, unused code, generated files and the documentation.
	@node scripts/check.ts

unit: needs-node install ## Run the unit tests. ONLY=quorum runs matching files.
	@$(JEST) --selectProjects unit

test: needs-node install ## Run the checks, unit tests and simulated scenarios, before a commit. STEP=plugin runs the matching steps of any lane.
	@node scripts/test.ts '$(STEP)'

test-extended: needs-all install ## Run the other tests that a merge requires. `.ci/run` runs both lanes.
	@node scripts/test.ts --extended '$(STEP)'

test-long: needs-all install ## Run the release gate and the optional suites. PART=search runs one part, and STEP=seeds its matching steps.
	@node scripts/test-long.ts '$(PART)' '$(STEP)'

test-release: needs-all install ### Run the release gate, and record each part's result. A later run continues. PART=etcd runs one again.
	@node scripts/test-release.ts '$(PART)'

test-list: needs-node install ### List the steps and parts of every lane, with their commands.
	@node scripts/list-lanes.ts

test-times: ### Show the duration of each step in the last run of each lane.
	@tail -n +1 dist/test*-times.txt

##@ Run one suite
.PHONY: e2e twins matrix incidents simulate golden e2e-container e2e-versions e2e-cluster routine contract contract-etcd fixtures-compare conformance soak exhaustive planted dashboard

e2e: needs-all install dist/operator.js dist/kubectl-raft.cjs ## Run the end-to-end tests. ONLY=plugin runs matching files. STORE=etcd [VERSION=3.5] runs all scenarios of a store.
	@$(if $(STORE),node scripts/e2e-stores.ts $(STORE) $(VERSION),$(if $(VERSION),$(error VERSION needs STORE))SCENARIOS=all $(JEST) --selectProjects e2e --runInBand)

twins: needs-all install ### Compare random failures and rollouts with and without the guards, on real servers. SEEDS=1-100 selects seeds.
	@node test/twins/main.ts $(if $(SEEDS),--seeds='$(SEEDS)') $(if $(PRODUCT),--product='$(PRODUCT)') $(if $(JOBS),--jobs='$(JOBS)') $(if $(SHOW),--show) $(if $(LIST),--list)

matrix: needs-all install ### Break real stores, and check the status, alerts, screens and advice. CELLS=etcd/ runs matching cells.
	@node test/matrix/main.ts $(if $(CELLS),--cells='$(CELLS)') $(if $(PRODUCT),--product='$(PRODUCT)') $(if $(OUT),--out='$(OUT)') $(if $(JOBS),--jobs='$(JOBS)') $(if $(filter 0,$(REPAIR)),--no-repair) $(if $(LIST),--list)

incidents: needs-all install ### Replay ten public incidents, and follow the first advice. ONLY=etcd runs matching ones.
	@node test/matrix/incidents/main.ts $(if $(ONLY),--only='$(ONLY)') $(if $(PRODUCT),--product='$(PRODUCT)') $(if $(OUT),--out='$(OUT)')

simulate: needs-node install ## Simulate the scenarios, 5,000 random seeds and a crash at every step.
	@node test/simulation/scenarios/main.ts
	@node test/simulation/search/random.ts --seeds=$(or $(SEEDS),5000) --from=$(or $(FROM),1)
	@node test/simulation/search/random.ts --guard --seeds=200
	@node test/simulation/search/random.ts --nats --seeds=200
	@node test/simulation/search/random.ts --lasting --seeds=800
	@node test/simulation/crash/main.ts
	@node test/simulation/guarded/main.ts

golden: needs-go install ## Compare simulated events, logs and statuses with golden files. UPDATE_GOLDEN=1 rewrites them.
	@node test/simulation/golden/main.ts

e2e-container: needs-all install dist/operator.js ### Test the image with production security settings. Needs a container engine, or Linux and root.
	@scripts/with-engine.sh sh -c 'node scripts/image/main.ts && $(JEST) --selectProjects container'

e2e-versions: needs-all install dist/operator.js ### Run the core end-to-end tests on every supported Kubernetes version, and the chart with Helm 3. KUBERNETES=1.36 selects one.
	@node scripts/e2e-versions.ts $(KUBERNETES)

e2e-cluster: needs-all install $(OPERATOR_ARCHIVE) ### Run end-to-end and failover scenarios on the two-node cluster. ONLY='^HA' runs matching titles.
	@node test/cluster/e2e.ts '$(ONLY)'

routine: needs-all install $(OPERATOR_ARCHIVE) ### Check on the two-node cluster that routine operations fire no critical alert. RECORD=1 updates the recording.
	@node test/cluster/routine/main.ts

contract: $(if $(ARC),needs-node,needs-all) install ### Run the Arc admin API contract tests against arcd. ARC=http://…,http://… [TOKEN=…] tests that cluster instead.
	@node test/stores/arc/contract/contract.check.ts

contract-etcd: needs-all install ### Run the driver contract tests against real etcd. ETCD=3.5 selects a version, ONLY=gateway runs matching tests.
	@node test/stores/etcd/contract/contract.check.ts $(ETCD) $(ONLY)

fixtures-compare: needs-all install ### Compare the test node with recorded Arc responses. STORE=rqlite or STORE=openbao selects a store, ONLY=quorum runs matching scenarios.
	@node test/stores/$(or $(STORE),arc)/fixtures/compare.ts '$(ONLY)'

conformance: needs-all install dist/operator.js ### Compare the simulation with a real control plane on the fault-free scenarios. ONLY=6 runs one.
	@node test/simulation/conformance/main.ts

soak: needs-node install ### Simulate random seeds overnight. Defaults: SEEDS=1000000 FROM=5001.
	@node test/simulation/search/random.ts --seeds=$(or $(SEEDS),1000000) --from=$(or $(FROM),5001)

exhaustive: needs-node install ### Search exhaustively: every order of events in small clusters, and every history for minSafeReplicas.
	@node test/simulation/exhaustive/main.ts
	@node test/simulation/exhaustive/min-safe-replicas.ts

planted: needs-node install ### Inject known bugs into the operator, one at a time, and show which search finds each.
	@node test/simulation/planted/main.ts

dashboard: needs-all install dist/operator.js ### Render every dashboard panel from a real Prometheus into dist/dashboard (about 3 minutes).
	@node test/dashboard/main.ts

##@ Edit
.PHONY: format generate page-picture install clean

format: needs-node install ## Format every file.
	@oxfmt

generate: needs-node install ## Generate the CRD, chart copies and reference pages.
	@node scripts/generate.ts

page-picture: needs-node install ### Take the status page screenshot for docs/ with Chromium.
	@node test/page/picture.ts

install: needs-node ### Install the packages, if package-lock.json has changed.
	@PATH='$(SYSTEM_PATH)' scripts/install.sh

clean: ### Delete dist and node_modules. Test bed binaries stay in the user cache.
	@rm -rf dist node_modules

##@ Build
.PHONY: build plugin image release publish

build: needs-node install dist/operator.js ## Bundle the operator into dist/operator.js.

plugin: needs-node install ## Build the kubectl plugin as the self-contained dist/bin/kubectl-raft.
	@node scripts/build-plugin.ts --executable

image: needs-node install dist/operator.js ## Build the image into the container engine and dist/image.tar. ARCH=arm64 cross-builds.
	@scripts/with-engine.sh node scripts/image/main.ts $(if $(ARCH),--architecture=$(ARCH)) $(if $(BASE),--base=$(BASE))

release: needs-all install dist/operator.js dist/kubectl-raft.cjs ## Build the release artifacts into dist/release. REPOSITORY=… sets the image repository, TAG=v… checks the version, SOURCE=https://… links to the manual.
	@$(if $(IMAGES),,scripts/with-engine.sh) node scripts/release/main.ts $(if $(REPOSITORY),--repository='$(REPOSITORY)') $(if $(TAG),--tag='$(TAG)') $(if $(IMAGES),--images='$(IMAGES)') $(if $(PLUGINS),--plugins='$(PLUGINS)')

publish: ### Push the image to REPOSITORY and the chart beside it, and publish dist/release as the GitHub release TAG, unsigned.
	@scripts/release/push.sh '$(TAG)' '$(REPOSITORY)'
	@scripts/release/github-release.sh '$(TAG)'

##@ Measure
.PHONY: bench bench-nats bench-plugin bench-scale

bench: needs-all install dist/operator.js ## Measure memory, idle requests, the scale-down guard and minSafeReplicas latency.
	@node bench/footprint.ts
	@node bench/idle-requests.ts
	@node bench/guard.ts
	@node bench/min-safe-latency.ts

bench-nats: needs-all install dist/operator.js ### Measure the CPU and requests that polls cost NATS servers with 1,000 streams (about 6 minutes).
	@node bench/nats-polls.ts

bench-plugin: needs-all install ### Measure `kubectl raft status`, and `scan` of 50 stores (about 2 minutes).
	@node bench/plugin.ts

bench-scale: needs-all needs-namespaces install dist/operator.js ### Compare with a Go operator at 1,000 RaftClusters, over mutual TLS and plain HTTP, without and with guards (about an hour). STORE=etcd-tls or arc-http, GUARDS=off or on, SIZE=10000, MEMORY=1024 and WITH=ours or go-lean select a run. PHASES=start,lost-pods selects phases, REST=1 measures only at rest, ROUNDS=3 gives medians.
	@node bench/scale/main.ts $(or $(ROUNDS),1) $(SIZE)

# Other names for `make golden` and `make e2e STORE=…`. Users' scripts call them, so they work but are not listed.
.PHONY: told e2e-etcd e2e-rqlite e2e-openbao e2e-vault e2e-weaviate

told: golden

e2e-etcd: needs-all install dist/operator.js
	@node scripts/e2e-stores.ts etcd $(ETCD)

e2e-rqlite e2e-openbao e2e-vault e2e-weaviate: needs-all install dist/operator.js
	@node scripts/e2e-stores.ts $(@:e2e-%=%)

# The links to the manual depend on SOURCE and TAG, whose changes make cannot see.
ifneq ($(SOURCE)$(shell grep -ls '/blob/[^/]*/docs/runbooks/' dist/operator.js dist/kubectl-raft.cjs),)
.PHONY: dist/operator.js dist/kubectl-raft.cjs
endif

dist/image.tar: $(SOURCES) Dockerfile | install
	@$(MAKE) image

dist/operator.js: $(SOURCES) $(HEAD_LOG) | install
	@node scripts/build.ts

dist/kubectl-raft.cjs: $(SOURCES) $(HEAD_LOG) scripts/build-plugin.ts | install
	@node scripts/build-plugin.ts

needs-node:
	@PATH='$(SYSTEM_PATH)' scripts/prerequisites.sh node

needs-go:
	@PATH='$(SYSTEM_PATH)' scripts/prerequisites.sh node go

needs-all:
	@PATH='$(SYSTEM_PATH)' scripts/prerequisites.sh node go linux

needs-namespaces:
	@PATH='$(SYSTEM_PATH)' scripts/prerequisites.sh namespaces
