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
# The tests of the other programs and of the provider's commands, which CI runs as a stage of their own.
PROGRAM_TESTS := cli:: clients:: convert:: slow::limits:: slow::live:: slow::lock:: slow::yaml_ ubx:: yaml_host::
SLOW_FILTER_provider := $(SLOW) $(addprefix --skip ,$(PROGRAM_TESTS))
SLOW_FILTER_programs := $(PROGRAM_TESTS)
# The environment may have a variable of this name, so it counts only on the command line.
SLOW_PART := $(if $(filter command,$(origin PART)),$(PART))
SLOW_FILTER = $(if $(SLOW_PART),$(or $(SLOW_FILTER_$(SLOW_PART)),$(error test-slow: set PART to provider or programs)),$(SLOW))
# Both tiers select the same targets, so that they share one build. The test filters follow.
TIER = $(if $(FACTS),FACTS="$(abspath $(FACTS))" )$(TEST) --workspace --no-fail-fast \
	$(if $(filter 1,$(TIMES)),--config 'target."cfg(all())".runner="$(CURDIR)/scripts/timed-test.sh"') -- $(if $(FACTS),--include-ignored)
CARGO_ONLY := --workspace --no-fail-fast --lib --bin pulumi-gen-aws-native --bin cloudcontrol-emulator --test it --test depth
# With `--workspace`, Cargo would build every crate's `it`. The provider's dev-dependencies keep the features the same.
PROVIDER_ONLY = $(addprefix --package ,$(if $(filter check-rules,$@),lifecycle,aws lifecycle provider)) --no-fail-fast --lib --test it $(UNOPTIMIZED)
# Fails if ONLY is set and matches none of the tests that the given arguments of Cargo select.
require_match = $(if $(ONLY),tests=$$($(TEST) $(QUIET) $(1) --list $(ONLY)) && { grep -q ': test$$' <<<"$$tests" || \
	{ echo "$@: none of its tests has '$(ONLY)' in its name; see Tiers in docs/dev/testing.md" >&2; exit 1; }; },:)
REQUIRE_FACTS = test -n "$(FACTS)" || { echo "$@: set FACTS=DIR, see Recordings in docs/dev/testing.md" >&2; exit 1; }
# Runs each stack's commands in one process of the engine, unless TEST_ENGINE is `cli`.
SESSION = TEST_ENGINE=$(or $(TEST_ENGINE),session)
# For programs that run only briefly, so that optimizing them takes longer than it saves.
UNOPTIMIZED := $(foreach crate,aws emulator lifecycle provider,--config profile.dev.package.$(crate).opt-level=0)
# A Python environment with Pulumi's gRPC stubs, for the tools that drive the provider from outside.
GRPC_PYTHON := $(TARGET)/replay/installed.txt
# A Python environment with AWS's SAM translator, which the converter's tests run.
SAM_PYTHON := $(TARGET)/sam/installed.txt
# A Python environment with the published SDK, as the Python example requires it.
SDK_PYTHON := $(TARGET)/published-sdk/installed.txt
# The service models of botocore.
BOTOCORE := $(TARGET)/service-names/installed.txt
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
GENERATOR = $(TARGET)/$(or $(GENERATOR_PROFILE),debug)/pulumi-gen-aws-native
# CI jobs often have the name of a stack in the environment variable STACK.
STACK_FILE = $(if $(filter command,$(origin STACK)),$(STACK))
# The targets that `make help` lists.
EVERYDAY := help help-all demo provider build install schema sdk reference live check check-rules check-provider test test-slow lint generate accept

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
	@echo "[2/2] Building the plugin, which takes several minutes the first time"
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

# `lifecycle` compiles most tables of `cf-schemas/semantics` itself, so a new row there needs no run of the generator.
# A row of equality.yaml, sets.yaml or name-limits.yaml takes effect only after `make generate`.
.PHONY: check-rules check-provider
check-rules: ## Run only the tests of the provider's rules in crates/lifecycle, from an unoptimized build that compiles faster [ONLY=NAME]
check-provider: ## Do the same for all three crates of the provider [ONLY=NAME]
check-rules check-provider: $(if $(wildcard generated/report/.stamp),,generate)
	@$(call require_match,$(PROVIDER_ONLY) --)
	$(TEST) $(QUIET) $(PROVIDER_ONLY) -- $(or $(ONLY),--skip $(SLOW))

# This recipe and the next three continue after a failure, so that one run shows them all.
.PHONY: test
test: pulumi generate ## Run the tests of `check` and the main end-to-end tests [FACTS=DIR adds the tests of recordings] [ONLY=NAME] [TIMES=1]
	@$(call require_match,--workspace -- --skip $(SLOW))
	failed=0; $(TIER) --skip $(SLOW) $(ONLY) || failed=1; $(if $(ONLY),exit $$failed;) \
	$(BUILD) $(TYPED) --example queue && $(TEST) --workspace $(TYPED) --test types || failed=1; \
	exit $$failed
	@test -n "$(FACTS)" || echo "skipped: the tests against recordings of the Go provider need FACTS=DIR, see docs/dev/testing.md"

.PHONY: test-slow
test-slow: pulumi generate $(GRPC_PYTHON) $(SAM_PYTHON) $(SDK_PYTHON) ## Run the other tests: sweeps, and most with the Pulumi engine [FACTS=DIR] [ONLY=NAME] [PART=provider|programs] [TEST_ENGINE=cli] [TIMES=1]
	@scripts/tools.sh gen-sdk pulumi-session
	@$(call require_match,--workspace --)
	$(SESSION) $(TIER) $(or $(ONLY),$(SLOW_FILTER))

.PHONY: test-scripts
test-scripts: $(GRPC_PYTHON) ## Run the tests of the scripts, which compile nothing
	failed=0; $(TARGET)/replay/bin/python -B -m unittest discover --quiet -s scripts/compat || failed=1; \
	PYTHONPATH=scripts python3 -B -m unittest --quiet test_ci test_release || failed=1; \
	exit $$failed

.PHONY: lint
lint: generate ## Check formatting and run the linters
	failed=0; scripts/lint.sh || failed=1; \
	$(CARGO) fmt --all --check || failed=1; \
	$(WRAPPER) $(CARGO) clippy --workspace --all-targets --keep-going -- -D warnings || failed=1; \
	$(CARGO) clippy --workspace $(TYPED) --test types --example queue -- -D warnings || failed=1; \
	RUSTDOC="$(CURDIR)/scripts/rustdoc.sh" RUSTDOCFLAGS="$(DOC_LINKS)" \
		$(WRAPPER) $(CARGO) doc $(QUIET) --workspace --no-deps --document-private-items --keep-going --features generated/typed || failed=1; \
	exit $$failed

.PHONY: generate release-generate provider-generate
generate: ## Regenerate the package [SCHEMAS=latest|VERSION] [STACK=FILE] [SOURCE=aws|PATH] [ADD=PATH] [REGIONS=a,b] [STRICT=1]
# The prefix names a Cargo profile, so that the generator shares its dependencies with the programs that are built next.
generate release-generate provider-generate:
	@$(if $(STACK_FILE),test -f "$(STACK_FILE)" || { echo "$(CURDIR) has no file $(STACK_FILE); give STACK its absolute path" >&2; exit 1; })
	@$(if $(filter provider-generate,$@),echo "[1/2] Building the generator and generating the package")
	@$(CARGO) fetch --quiet --target host-tuple
	@$(if $(GENERATOR_PROFILE),$(CARGO) build $(QUIET) $(SHIPPED) --profile $(GENERATOR_PROFILE),$(BUILD)) --bin pulumi-gen-aws-native
	@$(GENERATOR) generate $(GENERATE_FLAGS)
# Unlike a line with MAKE, this one does not run under `make -n`.
	@python3 -B scripts/service_names/refresh.py "$(MAKE_COMMAND)"
	@$(if $(STACK_FILE),$(GENERATOR) report $(INPUT_FLAGS) --stack "$(STACK_FILE)")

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

.PHONY: dist
dist: ## Build release archives with static binaries into dist/ [PLUGIN_DOWNLOAD_URL=URL]
	CARGO="$(CARGO)" scripts/build-dist.sh $(GENERATE_FLAGS)
	@rm -rf dist
	@python3 scripts/dist.py $(STATIC_TARGET)/dist dist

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

# The other targets, in the order of `make help-all`. The paths follow this file, because tests run it from another folder.
MAKE_FOLDER := $(subst $() ,\ ,$(patsubst %Makefile,%scripts/make,$(strip $(MAKEFILE_LIST))))
include $(MAKE_FOLDER)/compat.mk
include $(MAKE_FOLDER)/stress.mk
include $(MAKE_FOLDER)/emulator.mk
include $(MAKE_FOLDER)/bench.mk
