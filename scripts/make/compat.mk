# Included by the Makefile, which defines the shared variables.

##@ Compatibility checks

# A mistyped RESUME would erase the record of the turns that have passed.
STRAY_OPTIONS = $(filter-out FACTS RESUME TEST_ENGINE CARGO CARGO_TARGET_DIR,$(foreach name,$(.VARIABLES),$(if $(filter command,$(origin $(name))),$(name))))

.PHONY: check-release
check-release: ## Run every turn of CI, as a release requires: FACTS=DIR [RESUME=1 omits those that have passed]
	@$(REQUIRE_FACTS)
	@test -z "$(STRAY_OPTIONS)" || \
		{ echo "$@: it has no option $(STRAY_OPTIONS); use RESUME=1 to continue, or \`STAGE=turns TURN=NAME .ci/run\` for one turn" >&2; exit 1; }
	@env -u MAKEFLAGS -u MAKELEVEL STAGE=turns FULL=1 .ci/run

.PHONY: check-changes
check-changes: ## Fail on breaking API changes [BASE=origin/main]
	@$(BUILD) --bin pulumi-gen-aws-native
	@scripts/check-changes.sh "$(or $(BASE),origin/main)"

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

.PHONY: measured
measured: generate $(GRPC_PYTHON) ## Check updates against what was measured on AWS: FACTS=DIR [ONLY=KINDS-OR-TYPES] [PEER=DIR]
	@$(REQUIRE_FACTS)
	@$(BUILD) --bin $(PLUGIN)
	@$(TARGET)/replay/bin/python -B scripts/compat/measured.py $(TARGET)/debug/$(PLUGIN) "$(FACTS)" --only '$(value ONLY)' $(if $(PEER),--peer "$(PEER)")

# The script of each MODE of `make drift`, with its own options.
DRIFT_repairs = drift_sweep.py $(if $(PEER),--peer "$(PEER)")
DRIFT_unplanned-writes = unplanned_writes.py $(if $(SAVE),--save "$(SAVE)") $(if $(BASELINE),--baseline "$(BASELINE)")
DRIFT_omitted = omitted_drift.py $(if $(PEER),--peer "$(PEER)")
DRIFT_credentials = planted_credentials.py
# Other programs use MODE too, so it counts only on the command line.
DRIFT_MODE := $(or $(if $(filter command,$(origin MODE)),$(MODE)),repairs)

.PHONY: drift
drift: generate $(GRPC_PYTHON) ## Check that changes by hand are shown, are repaired, survive other edits, or stay secret: FACTS=DIR [MODE=repairs|unplanned-writes|omitted|credentials] [SEED=1] [SAMPLE=N] [ONLY=REGEX] [PEER=DIR] [SAVE=FILE] [BASELINE=FILE] [VERBOSE=1]
	@$(REQUIRE_FACTS)
	@test -n "$(firstword $(DRIFT_$(DRIFT_MODE)))" || { echo "drift: set MODE to repairs, unplanned-writes, omitted or credentials" >&2; exit 1; }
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

.PHONY: import-round-trip
import-round-trip: pulumi generate $(GRPC_PYTHON) ## Import resources, then deploy and type-check the printed code: FACTS=DIR [PARTS=recordings,types,...] [SAMPLE=N] [ONLY=REGEX] [PROVIDER=FILE]
	@$(REQUIRE_FACTS)
	@$(BUILD) $(addprefix --bin ,$(PLUGIN) pulumi-language-yaml cloudcontrol-emulator)
	@scripts/converter/run.sh ../compat/import_round_trip.py $(TARGET)/debug "$(FACTS)" --work $(TARGET)/import-round-trip \
		$(if $(PARTS),--parts "$(PARTS)") $(if $(SAMPLE),--sample $(SAMPLE)) --only='$(value ONLY)' $(if $(PROVIDER),--provider "$(PROVIDER)")

.PHONY: check-refresh
check-refresh: tools generate ## Follow the manual from a schema refresh to a deployed resource of a new type
	@$(BUILD) --bins
	@scripts/check-refresh.sh $(TARGET)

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
	@python3 -B scripts/yaml-host/interop.py $(TARGET)/debug $(or $(PROGRAMS),crates/yaml/tests/interop examples/network)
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
