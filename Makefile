# Each verb is a thin line over cargo or a script. `make help` lists them.
.DEFAULT_GOAL := help
SHELL := bash
CARGO ?= cargo
TARGET := $(or $(CARGO_TARGET_DIR),target)
# On a terminal cargo shows its progress; in a pipe only what goes wrong.
QUIET := $(shell test -t 2 || echo --quiet)
# Selecting the whole workspace gives every target the same dependency features, so that nothing compiles twice.
BUILD = $(CARGO) build $(QUIET) --workspace
# The services whose typed modules are tested. Their features stay out of the workspace's own build, hence a step apart.
TYPED := dynamodb,iam,logs,s3,sqs
# A Python environment with Pulumi's gRPC stubs, for the tools that drive the provider from outside.
GRPC_PYTHON := $(TARGET)/replay/installed.txt
GENERATE_FLAGS = $(if $(SCHEMAS),--schemas "$(SCHEMAS)") $(if $(SOURCE),--source "$(SOURCE)") $(if $(REGIONS),--region "$(REGIONS)") $(if $(STRICT),--strict)

.PHONY: help
help: ## What can be made
	@awk -F ':.*## ' '/^[a-z-]+:.*## / {printf "  make %-14s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

.PHONY: demo
demo: pulumi generate ## Fresh machine to finished story: one stack with the real engine on the local Cloud Control; PROFILE=realistic|chaos|FILE SEED=N
	@$(BUILD) --bins
	@$(TARGET)/debug/demo $(if $(PROFILE),--profile "$(PROFILE)") --seed $(or $(SEED),4)

.PHONY: test
test: pulumi generate $(GRPC_PYTHON) ## Everything that must pass
	$(CARGO) test --workspace
	$(CARGO) test -p generated --features $(TYPED) --lib --test types

.PHONY: emulator-kill
emulator-kill: generate ## Kill the local Cloud Control COUNT times (500) under load; SEED=N for other runs
	@EMULATOR_KILLS=$(or $(COUNT),500) EMULATOR_KILLS_SEED=$(or $(SEED),1) $(CARGO) test $(QUIET) -p emulator --test kills -- --nocapture

.PHONY: emulator-types
emulator-types: generate ## Every type's whole life in the local Cloud Control: counts, slowest types, figures of validation
	@EMULATOR_FIGURES=1 $(CARGO) test $(QUIET) -p emulator --test it -- every_type:: maximal:: --nocapture
	@EMULATOR_FIGURES=1 $(CARGO) test $(QUIET) -p emulator --lib benchmark -- --nocapture

.PHONY: emulator-differential
emulator-differential: generate ## Hold the local Cloud Control's verdicts about 9,000 models against another validator
	@EMULATOR_CORPUS="$(abspath $(TARGET))/models.jsonl" $(CARGO) test $(QUIET) -p emulator --lib differential_corpus
	@test -x $(TARGET)/differential/bin/python || { python3 -m venv $(TARGET)/differential && \
		$(TARGET)/differential/bin/pip install --quiet --require-hashes --only-binary=:all: -r scripts/emulator-differential.txt; }
	@$(TARGET)/differential/bin/python -W ignore scripts/emulator-differential.py $(TARGET)/models.jsonl

.PHONY: emulator-soak
emulator-soak: generate ## Eight clients on the local Cloud Control with profile chaos for SECONDS (600); SEED=N for other runs
	@$(BUILD) --bins
	@$(TARGET)/debug/soak --seconds $(or $(SECONDS),600) --seed $(or $(SEED),1)

.PHONY: emulator-fuzz
emulator-fuzz: generate ## Every kind of input of the local Cloud Control made up at random, each for SECONDS (120)
	@EMULATOR_FUZZ_SECONDS=$(or $(SECONDS),120) $(CARGO) test $(QUIET) -p emulator --test fuzz

.PHONY: kill
kill: pulumi generate ## Kill the provider and the engine COUNT times (210) during creates, updates and deletes; SEED=N for other points
	@$(BUILD) --bins
	@$(TARGET)/debug/kill --count $(or $(COUNT),210) --seed $(or $(SEED),1)

.PHONY: demo-ubx demo-lumi
demo-ubx: pulumi generate ## Compile, plan, apply and destroy a stack through the UbxPlugin server
	@$(BUILD) --bins
	@$(TARGET)/debug/services $@

demo-lumi: pulumi generate ## Run a resource's lifecycle through the lumirpc service
	@$(BUILD) --bins
	@$(TARGET)/debug/services $@

.PHONY: kill-ubx
kill-ubx: pulumi generate $(GRPC_PYTHON) ## Kill a UbxPlugin client at COUNT (20) points of Apply; SEED=N for other points
	@$(BUILD) --bins
	@UBX_KILLS=$(or $(COUNT),20) UBX_KILLS_SEED=$(or $(SEED),1) $(CARGO) test $(QUIET) --workspace --test it after_a_killed_client -- --nocapture

.PHONY: bench-ubx
bench-ubx: build pulumi ## Compare Compile and Apply of COUNT (1000) resources with the plain engine
	@$(CARGO) run $(QUIET) --release -p tests --bin services -- $@ --count $(or $(COUNT),1000)

.PHONY: interop
interop: pulumi generate ## Hand stacks from the published provider in PEER=FOLDER to this one and back; RECORD=1 writes down what `test` begins with
	@test -n "$(PEER)" || { echo "interop: give PEER=FOLDER with the published provider's pulumi-resource-aws-native" >&2; exit 1; }
	@$(BUILD) --bins
	@$(TARGET)/debug/interop --peer "$(PEER)" $(if $(RECORD),--record)

.PHONY: ministack
ministack: pulumi generate ## The life of a stack on PyPI ministack, a double of AWS that others wrote; also in `test` where it can be installed
	@$(BUILD) --bins
	@MINISTACK=required $(CARGO) test $(QUIET) --workspace --test it ministack::

.PHONY: scale
scale: build pulumi ## COUNT (1000) resources at once: time, CPU and memory; PEER=FOLDER for the published provider beside ours, PROFILE=realistic|FILE
	@$(BUILD) --bins
	@$(TARGET)/debug/scale --provider bin/pulumi-resource-aws-native --count $(or $(COUNT),1000) \
		--profile "$(or $(PROFILE),test)" --seed $(or $(SEED),1) $(if $(PEER),--peer "$(PEER)")

.PHONY: generate
generate: ## Fetch the pinned schemas and regenerate; SCHEMAS=latest|VERSION moves the pins, SOURCE=aws|FILE.zip|FOLDER for others, REGIONS=a,b with aws, STRICT=1 forbids skips
	@$(BUILD) --bin pulumi-gen-aws-native
	@$(TARGET)/debug/pulumi-gen-aws-native generate $(GENERATE_FLAGS)

.PHONY: parity
parity: ## Compare with FACTS=FOLDER about the published provider; SNAPSHOT=FOLDER of its schemas for the digests too
	@test -n "$(FACTS)" || { echo "parity: give FACTS=FOLDER, see scripts/parity.py" >&2; exit 1; }
	@$(BUILD) --bin pulumi-gen-aws-native
	@python3 scripts/parity.py $(TARGET)/debug/pulumi-gen-aws-native "$(FACTS)" $(if $(SNAPSHOT),"$(SNAPSHOT)")

.PHONY: replay
replay: generate $(GRPC_PYTHON) ## Send recorded requests to the provider, FACTS=FOLDER of the recording; GROUP=NAME for one group (docs/dev/testing.md)
	@test -n "$(FACTS)" || { echo "replay: give FACTS=FOLDER, see scripts/replay.py" >&2; exit 1; }
	@$(BUILD) --bin pulumi-resource-aws-native
	@FACTS="$(abspath $(FACTS))" $(CARGO) test $(QUIET) --workspace --test it recorded:: -- --nocapture
	@$(TARGET)/replay/bin/python scripts/replay.py $(TARGET)/debug/pulumi-resource-aws-native "$(abspath $(FACTS))" $(if $(GROUP),--group $(GROUP))

.PHONY: live-models
live-models: generate $(GRPC_PYTHON) ## Check the provider against models recorded from AWS, FACTS=FOLDER of the recordings
	@test -n "$(FACTS)" || { echo "live-models: give FACTS=FOLDER, see docs/dev/testing.md" >&2; exit 1; }
	@$(BUILD) --bin pulumi-resource-aws-native
	@$(TARGET)/replay/bin/python "$(FACTS)/tools/live-models.py" $(TARGET)/debug/pulumi-resource-aws-native \
		"$(FACTS)/reference/live-models.jsonl.gz" --at-least 99.5

$(GRPC_PYTHON): scripts/replay.txt
	@python3 -m venv $(@D)
	@$(@D)/bin/pip install --quiet --disable-pip-version-check --require-hashes --only-binary=:all: -r $<
	@cp $< $@

.PHONY: fuzz
fuzz: ## Every fuzz target of the provider for SECONDS (120); SEED=N for another search, KEEP=1 keeps what behaves in a new way
	@FUZZ_SECONDS=$(or $(SECONDS),120) FUZZ_SEED=$(or $(SEED),1) $(if $(KEEP),FUZZ_KEEP=1) $(CARGO) test $(QUIET) -p tests --test fuzz -- --nocapture

.PHONY: accept
accept: ## Make the current API the baseline of the change report, STRICT=1 and the name lock
	@$(BUILD) --bin pulumi-gen-aws-native
	@$(TARGET)/debug/pulumi-gen-aws-native accept

.PHONY: check-changes
check-changes: ## Fail on breaking changes for users since this branch left BASE=REVISION (origin/main when not given)
	@$(BUILD) --bin pulumi-gen-aws-native
	@scripts/check-changes.sh "$(or $(BASE),origin/main)"

.PHONY: check-types
check-types: generate ## Compile the typed modules of all services once, and print the time and memory that takes
	@scripts/check-types.py $(CARGO) check $(QUIET) -p generated --features all-types --target-dir $(TARGET)/check-types

.PHONY: build
build: generate ## Release binaries into bin/
	$(CARGO) build --release -p provider -p emulator -p codegen --bins
	@mkdir -p bin
	@cp $(TARGET)/release/pulumi-resource-aws-native $(TARGET)/release/cloudcontrol-emulator $(TARGET)/release/pulumi-gen-aws-native bin/

.PHONY: install
install: build pulumi ## The plugin into the Pulumi home (PULUMI_HOME, else ~/.pulumi)
	@scripts/install.sh

.PHONY: bench
bench: build ## The numbers as a table; PEER=FOLDER measures the Go provider and generator beside ours
	@$(CARGO) build $(QUIET) --release -p tests --bins
	@$(CARGO) run --quiet --release -p tests --bin bench -- $(if $(PEER),--peer "$(PEER)")

.PHONY: bench-emulator
bench-emulator: generate ## Rates, latencies, memory and start of the local Cloud Control (docs/emulator/performance.md)
	@$(CARGO) build $(QUIET) --release -p emulator
	@$(CARGO) run $(QUIET) -p tests --bin load -- --emulator $(TARGET)/release/cloudcontrol-emulator $(LOAD)

.PHONY: tools
tools: ## The Pulumi CLI and the reference YAML host into bin/tools: from PATH, else built from pinned Go modules
	@scripts/tools.sh

.PHONY: pulumi
pulumi: ## Only the Pulumi CLI into bin/tools
	@scripts/tools.sh pulumi

.PHONY: conformance
conformance: generate $(GRPC_PYTHON) ## Run Pulumi's language conformance suite against the YAML host; ONLY=REGEX selects tests
	@scripts/tools.sh pulumi-language-yaml pulumi-test-language
	@$(BUILD) --bin pulumi-language-yaml
	@$(TARGET)/replay/bin/python -B scripts/yaml-host/conformance.py $(TARGET)/debug/pulumi-language-yaml $(if $(ONLY),--only "$(ONLY)")

.PHONY: interop-yaml
interop-yaml: tools generate ## Switch stacks between the reference YAML host and ours; PROGRAMS=FOLDERS for other programs
	@$(BUILD) --bins
	@python3 -B scripts/yaml-host/interop.py $(TARGET)/debug $(or $(PROGRAMS),yaml/tests/interop examples/network)

.PHONY: fuzz-yaml
fuzz-yaml: ## Fuzz the YAML reader and the expression parser for SECONDS (120) each; SEED=N for another search
	@FUZZ_SECONDS=$(or $(SECONDS),120) FUZZ_SEED=$(or $(SEED),1) $(CARGO) test $(QUIET) -p yaml --lib fuzz:: -- --nocapture

.PHONY: bench-yaml
bench-yaml: build tools ## Measure the YAML host beside the reference host; PEER=FOLDER pairs the latter with the Go provider
	@python3 -B scripts/yaml-host/bench.py bin $(if $(PEER),--peer "$(PEER)")

.PHONY: sdk
sdk: generate ## SDKs into sdk/ from the package schema, SDK=python|nodejs|go|all (docs/user/sdks.md)
	@scripts/sdk.sh "$(or $(SDK),all)"

.PHONY: check-sdk
check-sdk: generate ## All SDKs made, within budget, compiled, type-checked and used by a program
	@scripts/check-sdk.sh

.PHONY: check-published
check-published: generate ## Check that every input of the published Python SDK 1.84.0 is accepted
	@scripts/check-published.sh

.PHONY: check-clients
check-clients: generate ## The AWS SDK for Go against the local Cloud Control; boto3, the AWS CLI and the SDK for Rust are part of `test`
	@$(BUILD) --bin cloudcontrol-emulator
	@scripts/go-client.sh

.PHONY: check-examples
check-examples: generate ## The example of every resource bound as the Pulumi YAML host would
	@scripts/check-examples.sh

.PHONY: lint
lint: generate ## Formatting, clippy, shellcheck, ruff and mypy; warnings are errors
	scripts/lint.sh
	$(CARGO) fmt --all --check
	$(CARGO) clippy --workspace --all-targets -- -D warnings
	$(CARGO) clippy -p generated --features $(TYPED) --all-targets -- -D warnings
