#!/usr/bin/env bash
# Installs the release plugin into the Pulumi home, under every version up to its own, for the programs that request one.
# The patch numbers below 1000 belong to the Go provider.
set -euo pipefail
cd "$(dirname "$0")/.."
plugin=bin/pulumi-resource-aws-native
# The last release of each earlier minor version, newest first.
earlier=(1.85.1010)
read -r _ own _ < <("$plugin" --version)
for version in "$own" "${earlier[@]}"; do
    seq -f "--as=${version%.*}.%.0f" "${version##*.}" -1 1000
done | xargs "$plugin" install
