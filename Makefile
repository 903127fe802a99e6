# Each target is a thin wrapper around cargo or a script. `make help-all` lists them.
.DEFAULT_GOAL := help
SHELL := bash
MAKEFLAGS += --no-print-directory
CARGO ?= cargo
# On the command line, TARGET selects the systems of `make check-platforms`. In this file it is Cargo's output directory.
PLATFORMS := $(or $(if $(filter command,$(origin TARGET)),$(TARGET)),windows arm64 macos)
override TARGET := $(or $(CARGO_TARGET_DIR),target)
unexport TARGET
# Cargo shows progress on a terminal and only errors in a pipe.
QUIET := $(shell test -t 2 || echo --quiet)
# Selecting the whole workspace gives every target the same dependency features, so that nothing compiles twice.
CARGO_BUILD = $(CARGO) build $(QUIET) --workspace
# The programs that users run are built without the two crates that enable features for tests, such as tokio's test clock.
SHIPPED := --workspace --exclude tests --exclude demo
# For the profile `dev`.
BUILD = $(WRAPPER) $(CARGO_BUILD)
# The features for the tests of the typed modules. A separate step keeps these features out of the crates that depend on `generated`.
TYPED := $(addprefix --features generated/,dynamodb iam logs s3 sqs)
# Many tests mostly wait, so more run at once than there are cores.
RUST_TEST_THREADS ?= $(shell expr `getconf _NPROCESSORS_ONLN` + 2)
# Skips optimizations that take longer than they save.
WRAPPER = OUTER_RUSTC_WRAPPER="$(or $(RUSTC_WRAPPER),$(CARGO_BUILD_RUSTC_WRAPPER))" RUSTC_WRAPPER="$(CURDIR)/scripts/test-rustc.sh"
# Lets the short runs of the Pulumi CLI collect less garbage, and lets Python keep its bytecode.
TEST = RUST_TEST_THREADS=$(RUST_TEST_THREADS) GOGC=400 PYTHONDONTWRITEBYTECODE= $(WRAPPER) $(CARGO) test
# The tests of the slow tier are those in a module of this name.
SLOW := slow::
# Both tiers select the same targets, so that they share one build. The test filters follow.
TIER = $(if $(FACTS),FACTS="$(abspath $(FACTS))" )$(TEST) --workspace --no-fail-fast \
	$(if $(filter 1,$(TIMES)),--config 'target."cfg(all())".runner="$(CURDIR)/scripts/timed-test.sh"') -- $(if $(FACTS),--include-ignored)
CARGO_ONLY := --workspace --no-fail-fast --lib --bin pulumi-gen-aws-native --bin cloudcontrol-emulator --test it --test depth
# With `--workspace`, Cargo would build every crate's `it`. The provider's dev-dependencies keep the features the same.
PROVIDER_ONLY = --package provider --no-fail-fast --lib --test it $(UNOPTIMIZED)
# Fails if ONLY is set and matches none of the tests that the given arguments of Cargo select.
require_match = $(if $(ONLY),tests=$$($(TEST) $(QUIET) $(1) --list $(ONLY)) && { grep -q ': test$$' <<<"$$tests" || \
	{ echo "$@: none of its tests has '$(ONLY)' in its name; see Tiers in docs/dev/testing.md" >&2; exit 1; }; },:)
REQUIRE_FACTS = test -n "$(FACTS)" || { echo "$@: set FACTS=DIR, see Recordings in docs/dev/testing.md" >&2; exit 1; }
# Runs each stack's commands in one process of the engine, unless TEST_ENGINE is `cli`.
SESSION = TEST_ENGINE=$(or $(TEST_ENGINE),session)
# For programs that run only briefly, so that optimizing them takes longer than it saves.
UNOPTIMIZED := $(foreach crate,emulator provider,--config profile.dev.package.$(crate).opt-level=0)
# A Python environment with Pulumi's gRPC stubs, for the tools that drive the provider from outside.
GRPC_PYTHON := $(TARGET)/replay/installed.txt
# A Python environment with AWS's SAM translator, which the converter's tests run.
SAM_PYTHON := $(TARGET)/sam/installed.txt
# A Python environment with the published SDK, as the Python example requires it.
SDK_PYTHON := $(TARGET)/published-sdk/installed.txt
# The service models of botocore.
BOTOCORE := $(TARGET)/service-names/installed.txt
API_TOOL := --locked --manifest-path tools/public-api/Cargo.toml --target-dir $(TARGET)/public-api
# Makes rustdoc reject broken links without writing any page.
DOC_LINKS := -Zunstable-options --check --document-hidden-items -Awarnings -Drustdoc::broken_intra_doc_links
PLUGIN := pulumi-resource-aws-native
TOOLS := cloudcontrol-emulator pulumi-converter-cloudformation pulumi-gen-aws-native ubx-pulumi
BINARIES := $(PLUGIN) pulumi-language-yaml $(TOOLS)
# Never overwrites a binary in place: Linux rejects that while it runs, and macOS may kill it for its cached signature.
copy_to_bin = mkdir -p bin && rm -f $(addprefix bin/,$(2)) && cp $(addprefix $(TARGET)/$(1)/,$(2)) bin/
# Cargo ignores a `--config` before the subcommand if another follows it.
STATIC_BUILD = $(CARGO) build --config scripts/static.toml
STATIC_TARGET = $(TARGET)/$(shell rustc --print host-tuple)
INPUT_FLAGS = $(if $(SOURCE),--source "$(SOURCE)") $(if $(ADD),--add "$(ADD)") $(if $(REGIONS),--region "$(REGIONS)")
GENERATE_FLAGS = $(if $(SCHEMAS),--schemas "$(SCHEMAS)") $(INPUT_FLAGS) $(if $(STRICT),--strict)
GENERATOR_PROFILE = $(patsubst %-generate,%,$(filter %-generate,$@))
# The targets that `make help` lists.
EVERYDAY := help help-all demo provider build install schema sdk reference live check check-provider test test-slow lint generate accept

##@ Users

.PHONY: help help-all
help: ## List the everyday targets
help-all: ## List every target, including checks, stress tests and benchmarks
help help-all:
	@awk -F ':.*## ' -v only='$(if $(filter help,$@),$(EVERYDAY))' '/^##@/ {heading = "\n" substr($$0, 5) "\n"} \
		/^[a-z-]+:.*## / && (only == "" || index(" " only " ", " " $$1 " ")) {printf "%s  %-22s %s\n", heading, $$1, $$2; heading = ""}' $(MAKEFILE_LIST)

.PHONY: demo
demo: ## Deploy, update and destroy a stack on the emulator [PROFILE=realistic|chaos|FILE] [SEED=N]
	@echo "[1/4] Providing the Pulumi CLI"
	@$(MAKE) pulumi
	@echo "[2/4] Building the generator and generating the package"
	@$(MAKE) generate
	@echo "[3/4] Building the provider, the YAML host and the emulator"
	@$(BUILD) $(UNOPTIMIZED) $(addprefix --bin ,demo pulumi-resource-aws-native pulumi-language-yaml cloudcontrol-emulator)
	@echo "[4/4] Running the demo"
	@$(TARGET)/debug/demo $(if $(PROFILE),--profile "$(PROFILE)") --seed $(or $(SEED),4)

.PHONY: demo-peer
demo-peer: pulumi generate ## Run the README's comparison with the Go provider, on the emulator [PEER=DIR]
	@$(BUILD) --bins
	@$(TARGET)/debug/services $@ $(if $(PEER),--peer "$(abspath $(PEER))")

.PHONY: demo-package demo-convert demo-discover demo-ubx demo-lumi
demo-package: ## Build a typed package from a third-party schema and deploy it on the emulator
demo-convert: ## Convert and deploy a CloudFormation template, then adopt a running stack, on the emulator
demo-discover: ## Find the resources of an account and import them as a program, on the emulator
demo-ubx: ## Compile, plan, apply and destroy a stack through the UbxPlugin server
demo-lumi: ## Run a resource's lifecycle through the lumirpc service
demo-package demo-convert demo-discover demo-ubx demo-lumi: pulumi generate
	@$(BUILD) --bins
	@$(TARGET)/debug/services $@

.PHONY: provider
provider: provider-generate ## Build only the plugin into bin/
	$(CARGO) build --profile provider $(SHIPPED) --bin $(PLUGIN)
	@$(call copy_to_bin,provider,$(PLUGIN))

.PHONY: build
build: release-generate ## Build release binaries of all programs into bin/
	$(CARGO) build --release $(SHIPPED) $(addprefix --bin ,$(BINARIES))
	@$(call copy_to_bin,release,$(BINARIES))
	@ln -sf pulumi-resource-aws-native bin/lumi-resource-aws-native
	@ln -sf pulumi-converter-cloudformation bin/cf2pulumi

.PHONY: install
install: provider pulumi ## Build the plugin and install it into the Pulumi home
	@scripts/install.sh

.PHONY: schema
schema: generate ## Write the Pulumi package schema to schema.json [SERVICES=s3,lambda,iam]
	@$(TARGET)/debug/pulumi-gen-aws-native export schema $(INPUT_FLAGS) $(if $(SERVICES),--services "$(SERVICES)") -o $(TARGET)/schema.json
	@version=$$($(TARGET)/debug/pulumi-gen-aws-native --version) && \
		sed "s/^{/{\"version\":\"$${version##* }\",/" $(TARGET)/schema.json >schema.json
	@echo "wrote schema.json"

.PHONY: sdk
sdk: generate ## Generate SDKs into sdk/ [SDK=python|nodejs|go|java|dotnet|extras|all] [SERVICES=s3,lambda,iam]
	@SDK_SERVICES="$(SERVICES)" SDK_ADD="$(ADD)" scripts/sdk.sh "$(or $(SDK),all)"

.PHONY: reference
reference: generate ## Build the API reference as static pages into reference/ [SERVICES=s3,lambda,iam]
	@$(BUILD) --bin $(PLUGIN)
	@scripts/reference.sh build "$(SERVICES)"

.PHONY: live
live: ## Test the provider in your AWS account: ACCOUNT=ID REGION=NAME [TYPES=AWS::S3,...] [PAID=1] [REPORT=FILE], or POLICY=1
	@test -z "$(filter-out 0 1,$(PAID))" || { echo "live: set PAID=1 to run the checks that cost money, or omit it" >&2; exit 1; }
	@test -n "$(POLICY)" || test -n "$(ACCOUNT)" -a -n "$(REGION)" || \
		{ echo "live: set ACCOUNT=ID and REGION=NAME, or POLICY=1 for the IAM policy; see docs/user/troubleshooting.md" >&2; exit 1; }
	@$(MAKE) generate >&2
	@$(BUILD) --bin live --bin pulumi-resource-aws-native
	@$(TARGET)/debug/live --types "$(TYPES)" $(if $(filter 1,$(PAID)),--paid) $(if $(POLICY),--policy,--account "$(ACCOUNT)" --region "$(REGION)") $(if $(REPORT),--report "$(REPORT)")

.PHONY: pulumi
pulumi: ## Put the Pulumi CLI into bin/tools, from PATH or built from source
	@scripts/tools.sh pulumi

.PHONY: tools
tools: ## Do the same for the CLI and the reference YAML host
	@scripts/tools.sh

##@ Contributors

.PHONY: check
check: generate ## Run the unit and in-process tests, which need only Cargo [ONLY=NAME]
	@$(BUILD) --example tiny_plugin
	@$(call require_match,$(CARGO_ONLY) --)
	$(TEST) $(QUIET) $(CARGO_ONLY) -- $(or $(ONLY),--skip $(SLOW))

.PHONY: check-provider
check-provider: generate ## Run only the provider's part of those, from an unoptimized build that compiles faster [ONLY=NAME]
	@$(call require_match,$(PROVIDER_ONLY) --)
	$(TEST) $(QUIET) $(PROVIDER_ONLY) -- $(or $(ONLY),--skip $(SLOW))

.PHONY: test
test: pulumi generate $(GRPC_PYTHON) ## Run the tests of `check` and the main end-to-end tests [FACTS=DIR adds the tests of recordings] [ONLY=NAME] [TIMES=1]
	@$(call require_match,--workspace -- --skip $(SLOW))
	$(TIER) --skip $(SLOW) $(ONLY)
ifndef ONLY
	$(BUILD) $(TYPED) --example queue
	$(TEST) --workspace $(TYPED) --test types
	$(TARGET)/replay/bin/python -B -m unittest discover --quiet -s scripts/compat
	python3 -B -m unittest discover --quiet -s scripts -p test_release.py
endif
	@test -n "$(FACTS)" || echo "skipped: the tests against recordings of the Go provider need FACTS=DIR, see docs/dev/testing.md"

.PHONY: test-slow
test-slow: pulumi generate $(GRPC_PYTHON) $(SAM_PYTHON) $(SDK_PYTHON) ## Run the other tests: sweeps, and most with the Pulumi engine [FACTS=DIR] [ONLY=NAME] [TEST_ENGINE=cli] [TIMES=1]
	@scripts/tools.sh gen-sdk pulumi-session
	@$(call require_match,--workspace --)
	$(SESSION) $(TIER) $(or $(ONLY),$(SLOW))

.PHONY: lint
lint: generate ## Check formatting and run the linters
	scripts/lint.sh
	$(CARGO) fmt --all --check
	$(WRAPPER) $(CARGO) clippy --workspace --all-targets -- -D warnings
	$(CARGO) clippy --workspace $(TYPED) --test types --example queue -- -D warnings
	RUSTDOC="$(CURDIR)/tools/public-api/rustdoc.sh" RUSTDOCFLAGS="$(DOC_LINKS)" \
		$(WRAPPER) $(CARGO) doc $(QUIET) --workspace --no-deps --document-private-items --keep-going --features generated/typed
	$(CARGO) fmt --manifest-path tools/public-api/Cargo.toml --check
	$(CARGO) clippy $(API_TOOL) --all-targets -- -D warnings

.PHONY: generate release-generate provider-generate
generate: ## Regenerate the package [SCHEMAS=latest|VERSION] [SOURCE=aws|PATH] [ADD=PATH] [REGIONS=a,b] [STRICT=1]
# The prefix names a Cargo profile, so that the generator shares its dependencies with the programs that are built next.
generate release-generate provider-generate:
	@$(CARGO) fetch --quiet --target host-tuple
	@$(if $(GENERATOR_PROFILE),$(CARGO) build $(QUIET) $(SHIPPED) --profile $(GENERATOR_PROFILE),$(BUILD)) --bin pulumi-gen-aws-native
	@$(TARGET)/$(or $(GENERATOR_PROFILE),debug)/pulumi-gen-aws-native generate $(GENERATE_FLAGS)

.PHONY: accept
accept: ## Make the current API the baseline for the change report and the name lock
	@$(BUILD) --bin pulumi-gen-aws-native
	@$(TARGET)/debug/pulumi-gen-aws-native accept

.PHONY: compare-schemas
compare-schemas: ## List the differences from AWS's own schemas [WITH=aws|PATH] [REGIONS=a,b] [OVERLAYS=1]
	@$(BUILD) --bin pulumi-gen-aws-native
	@$(TARGET)/debug/pulumi-gen-aws-native compare "$(or $(WITH),aws)" $(if $(REGIONS),--region "$(REGIONS)") $(if $(OVERLAYS),--overlays)

.PHONY: service-names check-service-names
service-names: ## Derive the limits on generated names from botocore's service models
check-service-names: ## Fail if those limits are out of date [FACTS=DIR adds names that AWS accepted]
service-names check-service-names: $(BOTOCORE)
	@python3 -B scripts/service_names/derive.py $(dir $<)botocore/data $(if $(filter check-%,$@),--check) \
		$(if $(FACTS),--recordings "$(FACTS)/reference/live-models.jsonl.gz")

.PHONY: credentials check-credentials
credentials: ## Derive the secret outputs from the schemas and botocore's service models
check-credentials: ## Fail if that table is out of date
credentials check-credentials: $(BOTOCORE)
	@python3 -B scripts/service_names/credentials.py $(dir $<)botocore/data $(if $(filter check-%,$@),--check)

.PHONY: accept-api
accept-api: generate ## Add new public Rust items to the listing in api/ [RELEASE=1]
	@scripts/check-api.sh $(if $(RELEASE),release,accept)

.PHONY: dist
dist: ## Build release archives with static binaries into dist/ [PLUGIN_DOWNLOAD_URL=URL]
	CARGO="$(CARGO)" scripts/build-dist.sh $(GENERATE_FLAGS)
	@rm -rf dist
	@python3 scripts/dist.py $(STATIC_TARGET)/dist dist

##@ Compatibility checks

.PHONY: check-changes
check-changes: ## Fail on breaking API changes [BASE=origin/main]
	@$(BUILD) --bin pulumi-gen-aws-native
	@scripts/check-changes.sh "$(or $(BASE),origin/main)"

.PHONY: check-api
check-api: generate ## Fail if a released Rust item changed, or a new one is not listed
	@$(CARGO) test $(QUIET) $(API_TOOL) --test changes
	@scripts/check-api.sh check

.PHONY: check-published
check-published: pulumi generate ## Compare inputs and imported code with the published Python SDK [PROVIDER=FILE]
	@$(BUILD) --bin pulumi-resource-aws-native
	@scripts/check-published.sh

.PHONY: check-sdk
check-sdk: generate ## Generate, compile and use the SDKs and their examples [SDK=python,nodejs,go,dotnet,java,generator] [WHOLE_JAVA=1]
	@$(BUILD) --bins
	@WHOLE_JAVA="$(WHOLE_JAVA)" scripts/check-sdk.sh "$(or $(SDK),all)"

.PHONY: check-extras
check-extras: pulumi generate $(SDK_PYTHON) ## Install, type-check and deploy the companion packages of the published SDKs [SDK=python|nodejs] [ONLY=TEST]
	@$(BUILD) --bin $(PLUGIN) --bin cloudcontrol-emulator --bin pulumi-language-yaml
	@$(foreach sdk,$(or $(SDK),python nodejs),scripts/check-extras.sh "$(sdk)" $(ONLY) &&) true

.PHONY: check-sst
check-sst: pulumi generate $(GRPC_PYTHON) ## Follow the manual's recipe with SST from npm, on the emulator [PULUMI=FILE] [PEER=DIR] [ONLY=TEST]
	@$(BUILD) --bin $(PLUGIN) --bin cloudcontrol-emulator
	@scripts/check-sst.sh $(if $(ONLY),-k "$(ONLY)")

.PHONY: check-examples
check-examples: pulumi generate ## Deploy, edit and destroy the examples of the package schema, as `make test-slow` also does
	$(TEST) $(QUIET) --workspace --test e2e -- resource_examples::

.PHONY: check-reference
check-reference: generate ## Build a slim reference and test its links, escaping and search
	@$(BUILD) --bin $(PLUGIN)
	@scripts/reference.sh check

.PHONY: check-types
check-types: generate ## Compile the Rust types of all services
	@scripts/check-types.py $(CARGO) check $(QUIET) -p generated --features all-types --target-dir $(TARGET)/check-types

.PHONY: check-git-install
check-git-install: pulumi ## Deploy a program after `cargo install --git`
	@scripts/check-install.sh git

.PHONY: check-static
check-static: pulumi generate ## Deploy a program with a static development build, in a root without shared libraries
	@$(BUILD) $(addprefix --bin ,$(TOOLS))
	@CARGO_INCREMENTAL=0 $(STATIC_BUILD) $(QUIET) $(SHIPPED) $(UNOPTIMIZED) --bin $(PLUGIN) --bin pulumi-language-yaml
	@ln -f $(addprefix $(TARGET)/debug/,$(TOOLS)) $(STATIC_TARGET)/debug/
	@python3 scripts/dist.py --level=0 --allow-dynamic $(STATIC_TARGET)/debug $(STATIC_TARGET)/archives >/dev/null
	@scripts/check-install.sh static $(STATIC_TARGET)/archives

.PHONY: check-platforms
check-platforms: pulumi generate ## Deploy under Wine and QEMU, and run clippy for macOS; installs the tools [TARGET=windows,arm64,macos]
	@$(BUILD) $(addprefix --bin ,$(PLUGIN) pulumi-language-yaml cloudcontrol-emulator)
	@CARGO="$(CARGO)" scripts/check-platforms.sh "$(PLATFORMS)" $(BINARIES)

.PHONY: parity
parity: ## Compare the schema with the Go provider's: FACTS=DIR [SNAPSHOT=DIR]
	@$(REQUIRE_FACTS)
	@$(BUILD) --bin pulumi-gen-aws-native
	@python3 scripts/compat/parity.py $(TARGET)/debug/pulumi-gen-aws-native "$(FACTS)" $(if $(SNAPSHOT),"$(SNAPSHOT)")

.PHONY: replay
replay: generate $(GRPC_PYTHON) ## Replay RPCs recorded from the Go provider: FACTS=DIR [GROUP=NAME] [ONLY=REGEX] [REUSE=1] [UPDATE=1]
	@$(REQUIRE_FACTS)
	@$(BUILD) --bin pulumi-resource-aws-native
	@$(TARGET)/replay/bin/python -B scripts/compat/replay.py $(TARGET)/debug/pulumi-resource-aws-native "$(abspath $(FACTS))" --work $(TARGET)/replay \
		$(if $(GROUP),--group $(GROUP)) $(if $(ONLY),--only "$(ONLY)") $(if $(REUSE),--reuse) $(if $(UPDATE),--update)

.PHONY: live-models
live-models: generate $(GRPC_PYTHON) ## Check the provider against models recorded from AWS: FACTS=DIR
	@$(REQUIRE_FACTS)
	@$(BUILD) --bin pulumi-resource-aws-native
	@$(TARGET)/replay/bin/python -B scripts/compat/live_models.py $(TARGET)/debug/pulumi-resource-aws-native "$(FACTS)" -v

.PHONY: updated-models
updated-models: generate $(GRPC_PYTHON) ## Judge the models that edits of recorded resources produce: FACTS=DIR [ONLY=REGEX] [PEER=DIR] [VERBOSE=1]
	@$(REQUIRE_FACTS)
	@$(BUILD) --bin pulumi-resource-aws-native
	@test -d $(TARGET)/jsonschema || $(TARGET)/replay/bin/python -m pip install --quiet --disable-pip-version-check \
		--target $(TARGET)/jsonschema --require-hashes --only-binary=:all: -r scripts/emulator-differential.txt
	@PYTHONPATH=$(TARGET)/jsonschema $(TARGET)/replay/bin/python -B -W ignore scripts/compat/updated_models.py \
		$(TARGET)/debug/pulumi-resource-aws-native "$(FACTS)" --only '$(value ONLY)' $(if $(PEER),--peer "$(PEER)") $(if $(VERBOSE),--verbose)

.PHONY: real-edits
real-edits: generate $(GRPC_PYTHON) ## Check that edits from the history of public templates are sent: FACTS=DIR [SAMPLE=N] [ONLY=REGEX] [PEER=DIR] [VERBOSE=1]
	@$(REQUIRE_FACTS)
	@$(BUILD) --bin $(PLUGIN)
	@$(TARGET)/replay/bin/python -B scripts/compat/real_edits.py $(TARGET)/debug/$(PLUGIN) "$(FACTS)" \
		$(if $(SAMPLE),--sample $(SAMPLE)) --only '$(value ONLY)' $(if $(PEER),--peer "$(PEER)") $(if $(VERBOSE),--verbose)

# The script of each MODE of `make drift`, with its own options.
DRIFT_repairs = drift_sweep.py $(if $(PEER),--peer "$(PEER)")
DRIFT_unplanned-writes = unplanned_writes.py $(if $(SAVE),--save "$(SAVE)") $(if $(BASELINE),--baseline "$(BASELINE)")
# Other programs use MODE too, so it counts only on the command line.
DRIFT_MODE := $(or $(if $(filter command,$(origin MODE)),$(MODE)),repairs)

.PHONY: drift
drift: generate $(GRPC_PYTHON) ## Check that changes by hand are shown and repaired, or survive other edits: FACTS=DIR [MODE=repairs|unplanned-writes] [SEED=1] [SAMPLE=N] [ONLY=REGEX] [PEER=DIR] [SAVE=FILE] [BASELINE=FILE] [VERBOSE=1]
	@$(REQUIRE_FACTS)
	@test -n "$(firstword $(DRIFT_$(DRIFT_MODE)))" || { echo "drift: set MODE to repairs or unplanned-writes" >&2; exit 1; }
	@$(BUILD) --bin $(PLUGIN)
	@$(TARGET)/replay/bin/python -B scripts/compat/$(DRIFT_$(DRIFT_MODE)) $(TARGET)/debug/$(PLUGIN) "$(FACTS)" --seed $(or $(SEED),1) \
		$(if $(SAMPLE),--sample $(SAMPLE)) --only '$(value ONLY)' $(if $(VERBOSE),--verbose)

.PHONY: compare
compare: $(if $(PROVIDER),,generate) $(GRPC_PYTHON) ## List every difference between two provider binaries: BASELINE=FILE FACTS=DIR [PROVIDER=FILE] [SWEEPS=replay,...] [SAMPLE=N] [ONLY=REGEX]
	@$(REQUIRE_FACTS)
	@test -n "$(BASELINE)" || { echo "compare: set BASELINE=FILE, the provider binary to compare with" >&2; exit 1; }
	@$(if $(PROVIDER),,$(BUILD) --bin $(PLUGIN))
	@$(TARGET)/replay/bin/python -B scripts/compat/compare_binaries.py "$(BASELINE)" "$(or $(PROVIDER),$(TARGET)/debug/$(PLUGIN))" "$(FACTS)" \
		--work $(TARGET)/compare $(if $(SWEEPS),--sweeps "$(SWEEPS)") $(if $(SAMPLE),--sample $(SAMPLE)) --only='$(value ONLY)'

.PHONY: desired-states
desired-states: generate $(GRPC_PYTHON) ## Check the provider against public templates and handler tests: FACTS=DIR
	@$(REQUIRE_FACTS)
	@$(BUILD) --bin pulumi-resource-aws-native
	@$(TARGET)/replay/bin/python -B scripts/compat/desired_states.py $(TARGET)/debug/pulumi-resource-aws-native \
		"$(FACTS)/reference/desired-states.jsonl.gz" --at-least 1680 -v

.PHONY: check-converter
check-converter: pulumi generate $(GRPC_PYTHON) ## Convert, deploy and compile public templates: FACTS=DIR [PERCENT=100] [SEED=N] [ONLY=REGEX] [STEPS=bind,...] [RESUME=1]
	@$(REQUIRE_FACTS)
	@$(BUILD) --bins
	@scripts/converter/run.sh check_converter.py $(TARGET)/debug "$(FACTS)" --percent $(or $(PERCENT),100) --seed $(or $(SEED),1) \
		--only '$(value ONLY)' $(if $(STEPS),--steps "$(STEPS)") $(if $(RESUME),--resume)

.PHONY: check-adoption
check-adoption: pulumi generate $(GRPC_PYTHON) ## Adopt public templates and recorded resources as running stacks: FACTS=DIR [COUNT=50] [SEED=N] [FROM=N] [ONLY=REGEX]
	@$(REQUIRE_FACTS)
	@$(BUILD) --bins
	@scripts/converter/run.sh adoption.py $(TARGET)/debug "$(FACTS)" $(if $(FROM),--from-rank $(FROM)) --count $(or $(COUNT),50) --seed $(or $(SEED),1) --only '$(value ONLY)'
	@$(if $(value ONLY),,scripts/converter/run.sh adopt_recordings.py $(TARGET)/debug "$(FACTS)")

.PHONY: check-discovery
check-discovery: pulumi generate $(GRPC_PYTHON) ## Discover and import public templates and recorded resources: FACTS=DIR [COUNT=50] [SEED=N] [FROM=N] [ONLY=REGEX] [COMPILE=1]
	@$(REQUIRE_FACTS)
	@$(BUILD) --bins
	@python3 -B scripts/converter/check_defaults.py "$(FACTS)/reference/live-models.jsonl.gz"
	@scripts/converter/run.sh discovery.py $(TARGET)/debug "$(FACTS)" $(if $(FROM),--from-rank $(FROM)) $(if $(COMPILE),--types) --count $(or $(COUNT),50) --seed $(or $(SEED),1) --only '$(value ONLY)'

.PHONY: check-shared-lists
check-shared-lists: pulumi generate $(GRPC_PYTHON) ## Edit the shared lists of public templates: FACTS=DIR [COUNT=N] [SEED=N] [ONLY=REGEX]
	@$(REQUIRE_FACTS)
	@$(BUILD) --bins
	@scripts/converter/run.sh shared_lists.py $(TARGET)/debug "$(FACTS)" $(if $(COUNT),--count $(COUNT)) --seed $(or $(SEED),1) --only '$(value ONLY)'

.PHONY: interop
interop: pulumi generate ## Switch stacks to the Go provider and back: PEER=DIR [RECORD=1]
	@test -n "$(PEER)" || { echo "interop: set PEER=DIR with the Go provider's pulumi-resource-aws-native" >&2; exit 1; }
	@$(BUILD) --bins
	@$(TARGET)/debug/interop --peer "$(PEER)" $(if $(RECORD),--record)

.PHONY: interop-yaml
interop-yaml: tools generate ## Switch stacks to the reference YAML host and back [PROGRAMS=DIRS]
	@$(BUILD) --bins
	@python3 -B scripts/yaml-host/interop.py $(TARGET)/debug $(or $(PROGRAMS),yaml/tests/interop examples/network)
	@python3 -B scripts/yaml-host/rejection.py $(TARGET)/debug

.PHONY: conformance
conformance: generate $(GRPC_PYTHON) ## Run Pulumi's language conformance suite on the YAML host [ONLY=REGEX]
	@scripts/tools.sh pulumi-test-language
	@$(BUILD) --bin pulumi-language-yaml
	@$(TARGET)/replay/bin/python -B scripts/yaml-host/conformance.py $(TARGET)/debug/pulumi-language-yaml $(if $(ONLY),--only "$(ONLY)")

.PHONY: ministack
ministack: pulumi generate ## Deploy a stack to ministack, an independent AWS emulator
	@$(BUILD) --bins
	@MINISTACK=required $(TEST) $(QUIET) --workspace --test e2e ministack

##@ Stress tests

.PHONY: matrix
matrix: build ## Run the lifecycle of every type [TYPES=AWS::S3,...] [PERCENT=100] [SEED=N] [PEER=DIR]
	@$(BUILD) --bin matrix
	@$(TARGET)/debug/matrix $(if $(PEER),--peer "$(PEER)",--provider bin/$(PLUGIN)) --emulator bin/cloudcontrol-emulator \
		--types "$(TYPES)" --percent $(or $(PERCENT),100) --seed $(or $(SEED),1)

.PHONY: chaos
chaos: pulumi generate ## Deploy stacks of COUNT types under fault injection [COUNT=40] [SEEDS=1,2,3,4] [PROFILE=FILE]
	@$(BUILD) --bins
	@$(TARGET)/debug/chaos $(if $(COUNT),--count $(COUNT)) $(if $(SEEDS),--seeds $(SEEDS)) $(if $(PROFILE),--profile "$(PROFILE)")

.PHONY: fuzz
fuzz: ## Fuzz the provider [SECONDS=120] [SEED=N] [KEEP=1 saves new inputs]
	@FUZZ_SECONDS=$(or $(SECONDS),120) FUZZ_SEED=$(or $(SEED),1) $(if $(KEEP),FUZZ_KEEP=1) $(TEST) $(QUIET) --workspace --test fuzz -- --nocapture corpora_replay fuzzing_finds_no_crash

.PHONY: fuzz-yaml
fuzz-yaml: ## Fuzz the YAML reader, the expression parser, the operators and the PCL reader [SECONDS=120] [SEED=N]
	@FUZZ_SECONDS=$(or $(SECONDS),120) FUZZ_SEED=$(or $(SEED),1) $(TEST) $(QUIET) --workspace --lib fuzz:: -- --nocapture

.PHONY: kill
kill: pulumi generate ## Kill the provider and the engine during operations [COUNT=210] [SEED=N]
	@$(BUILD) --bins
	@$(TARGET)/debug/kill --count $(or $(COUNT),210) --seed $(or $(SEED),1)

.PHONY: histories
histories: pulumi generate ## Check random sequences of commands and faults, then whole stacks [COUNT=500] [STACKS=100] [SEED=N] [PEER=DIR] [BASELINE=FILE] [SAVE=DIR] [SHRINK=5] [REPLAY=FILE] [PROVIDER=FILE]
	@$(BUILD) --bins
	@$(TARGET)/debug/histories --count $(or $(COUNT),500) --seed $(or $(SEED),1) --shrink $(or $(SHRINK),5) $(if $(SAVE),--save "$(SAVE)/single") \
		$(if $(PEER),--peer "$(PEER)") $(if $(PROVIDER),--provider "$(PROVIDER)") $(if $(REPLAY),--verbose "$(REPLAY)")
	@$(if $(REPLAY),,$(MAKE) stack-histories COUNT=$(or $(STACKS),100))

.PHONY: stack-histories
stack-histories: pulumi generate ## Check random histories of whole stacks [COUNT=100] [SEED=N] [PEER=DIR] [PEER_COUNT=N] [BASELINE=FILE] [SAVE=DIR] [SHRINK=N] [REPLAY=FILE] [PROVIDER=FILE]
	@scripts/tools.sh pulumi-session
	@$(BUILD) --bins
	@$(SESSION) $(TARGET)/debug/stacks --count $(or $(COUNT),100) --seed $(or $(SEED),1) --shrink $(or $(SHRINK),0) \
		$(if $(PEER),--peer "$(PEER)") $(if $(PEER_COUNT),--peer-count $(PEER_COUNT)) $(if $(SAVE),--save "$(SAVE)") \
		$(if $(PROVIDER),--provider "$(PROVIDER)") $(if $(BASELINE),--baseline "$(BASELINE)") $(if $(REPLAY),"$(REPLAY)")

.PHONY: kill-ubx
kill-ubx: pulumi generate $(GRPC_PYTHON) ## Kill a UbxPlugin client, then a server, during Apply [COUNT=20] [SEED=N]
	@$(BUILD) --bins
	@UBX_KILLS=$(or $(COUNT),20) UBX_KILLS_SEED=$(or $(SEED),1) $(TEST) $(QUIET) --workspace --test e2e -- after_a_killed_client killed_server --nocapture

.PHONY: race-ubx
race-ubx: pulumi generate $(GRPC_PYTHON) ## Race two UbxPlugin servers for a stack, with kills [COUNT=100] [SEED=N] [ONLY=file|s3|postgres]
	@$(BUILD) --bins
	@MINISTACK=required POSTGRES=required UBX_RACES=$(or $(COUNT),100) UBX_RACES_SEED=$(or $(SEED),1) \
		$(TEST) $(QUIET) --workspace --test e2e -- servers_race_on_$(ONLY) --nocapture

##@ Emulator checks

.PHONY: check-clients
check-clients: generate ## Test the emulator with the AWS SDK for Go
	@$(BUILD) --bin cloudcontrol-emulator
	@scripts/go-client.sh

.PHONY: emulator-types
emulator-types: generate ## Run the lifecycle of every type and print statistics
	@EMULATOR_FIGURES=1 $(TEST) $(QUIET) --workspace --test it -- every_type:: maximal:: --nocapture
	@EMULATOR_FIGURES=1 $(TEST) $(QUIET) --workspace --lib validate::benchmark -- --nocapture

.PHONY: emulator-differential
emulator-differential: generate ## Compare validation results with an independent validator
	@EMULATOR_CORPUS="$(abspath $(TARGET))/models.jsonl" $(TEST) $(QUIET) --workspace --lib differential_corpus
	@test -x $(TARGET)/differential/bin/python || { python3 -m venv $(TARGET)/differential && \
		$(TARGET)/differential/bin/pip install --quiet --require-hashes --only-binary=:all: -r scripts/emulator-differential.txt; }
	@$(TARGET)/differential/bin/python -W ignore scripts/emulator-differential.py $(TARGET)/models.jsonl

.PHONY: emulator-kill
emulator-kill: generate ## Kill the emulator under load [COUNT=500] [SEED=N]
	@EMULATOR_KILLS=$(or $(COUNT),500) EMULATOR_KILLS_SEED=$(or $(SEED),1) $(TEST) $(QUIET) --workspace --test kills -- --nocapture acknowledged_writes_survive_kills

.PHONY: emulator-soak
emulator-soak: generate ## Run eight clients under fault injection [SECONDS=600] [SEED=N]
	@$(BUILD) --bins
	@$(TARGET)/debug/soak --seconds $(or $(SECONDS),600) --seed $(or $(SEED),1)

.PHONY: emulator-fuzz
emulator-fuzz: generate ## Fuzz every kind of input [SECONDS=120]
	@EMULATOR_FUZZ_SECONDS=$(or $(SECONDS),120) $(TEST) $(QUIET) --workspace --test fuzz never_panic

##@ Benchmarks; PEER is a directory with the Go provider's binaries

.PHONY: bench
bench: pulumi ## Measure the shipped provider, the generator and Pulumi commands [PEER=DIR] [ONLY=PARTS] [CHART=FILE]
	@CARGO="$(CARGO)" scripts/build-dist.sh $(GENERATE_FLAGS)
	@$(STATIC_BUILD) $(QUIET) --workspace --profile dist --bin bench --bin null-provider
	@$(STATIC_TARGET)/dist/bench $(if $(PEER),--peer "$(abspath $(PEER))") $(if $(ONLY),--only "$(ONLY)") $(if $(CHART),--chart "$(CHART)")

.PHONY: scale
scale: build pulumi ## Measure many concurrent resources [COUNT=1000] [PEER=DIR] [PROFILE=realistic|FILE]
	@$(BUILD) --bins
	@$(TARGET)/debug/scale --provider bin/pulumi-resource-aws-native --count $(or $(COUNT),1000) \
		--profile "$(or $(PROFILE),test)" --seed $(or $(SEED),1) $(if $(PEER),--peer "$(PEER)")

.PHONY: bench-yaml
bench-yaml: build tools $(GRPC_PYTHON) ## Measure the YAML host beside the reference host [PEER=DIR]
	@$(TARGET)/replay/bin/python -B scripts/yaml-host/bench.py bin $(if $(PEER),--peer "$(PEER)")

.PHONY: bench-ubx
bench-ubx: build pulumi ## Measure the overhead of Compile and Apply [COUNT=1000] [ROUNDS=5]
	@$(CARGO_BUILD) --release --bin services
	@$(TARGET)/release/services $@ --count $(or $(COUNT),1000) --rounds $(or $(ROUNDS),5)

.PHONY: bench-converter
bench-converter: build ## Measure the converter's CPU time on 500 and 5,000 resources
	@python3 -B scripts/converter/bench_converter.py bin/pulumi-converter-cloudformation

.PHONY: bench-discover
bench-discover: build ## Measure a discovery of 1,000 and 10,000 resources, and one under a rate limit
	@python3 -B scripts/converter/bench_discover.py bin

.PHONY: bench-doctor
bench-doctor: provider ## Measure the CPU time of `doctor` on 1,000 and 10,000 resources
	@python3 -B scripts/bench_doctor.py bin/$(PLUGIN)

.PHONY: bench-emulator
bench-emulator: generate ## Measure the emulator's throughput, latency and memory
	@$(CARGO) build $(QUIET) $(SHIPPED) --release --bin cloudcontrol-emulator
	@$(BUILD) --bin load
	@$(TARGET)/debug/load --emulator $(TARGET)/release/cloudcontrol-emulator $(LOAD)

$(GRPC_PYTHON) $(SAM_PYTHON): $(TARGET)/%/installed.txt: scripts/%.txt
	@python3 -m venv $(@D)
	@$(@D)/bin/pip install --quiet --disable-pip-version-check --require-hashes --only-binary=:all: -r $<
	@cp $< $@

$(SDK_PYTHON): examples/python/requirements.txt
	@python3 -m venv $(@D)
	@$(@D)/bin/pip install --quiet --disable-pip-version-check --no-compile -r $<
	@cp $< $@

$(BOTOCORE): scripts/service-names.txt
	@rm -rf $(@D)
	@python3 -m pip install --quiet --disable-pip-version-check --require-hashes --only-binary=:all: --no-deps --no-compile --target $(@D) -r $<
	@cp $< $@
