# Included by the Makefile, which defines the shared variables.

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
bench-doctor: generate ## Measure how the CPU time of `doctor` grows from 1,000 to 10,000 resources
	@$(BUILD) --bin $(PLUGIN)
	@python3 -B scripts/bench_doctor.py $(TARGET)/debug/$(PLUGIN)

.PHONY: bench-emulator
bench-emulator: generate ## Measure the emulator's throughput, latency and memory
	@$(CARGO) build $(QUIET) $(SHIPPED) --release --bin cloudcontrol-emulator
	@$(BUILD) --bin load
	@$(TARGET)/debug/load --emulator $(TARGET)/release/cloudcontrol-emulator $(LOAD)
