#!/usr/bin/env bash
# Installs the release plugin into the Pulumi home, under every version up to its own, for the programs that request one.
# The patch numbers below 1000 belong to the Go provider.
set -euo pipefail
cd "$(dirname "$0")/.."
plugin=bin/pulumi-resource-aws-native
read -r _ version _ < <("$plugin" --version)
seq -f '--as=1.85.%.0f' "${version##*.}" -1 1000 | xargs "$plugin" install
