# Included by the Makefile, which defines the shared variables.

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
