#!/usr/bin/env bash
# Generates the package, and builds the programs of the release archives into target/HOST-TUPLE/dist.
# `make dist`, `make bench` and the release workflow all run this; it is not a make recipe because Windows has no make.
# usage: build-dist.sh [FLAGS OF `pulumi-gen-aws-native generate`]
set -euo pipefail
cd "$(dirname "$0")/.."
# As in the Makefile, CARGO may have arguments.
read -ra cargo <<<"${CARGO:-cargo}"
# The same selection as SHIPPED in the Makefile.
shipped=(--locked --workspace --exclude tests --exclude demo)
[ -t 2 ] || shipped+=(--quiet)

"${cargo[@]}" build "${shipped[@]}" --bin pulumi-gen-aws-native
"${CARGO_TARGET_DIR:-target}/debug/pulumi-gen-aws-native" generate "$@"
"${cargo[@]}" build "${shipped[@]}" --config scripts/static.toml --profile dist --bins
