# Included by the Makefile, which defines the shared variables.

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
