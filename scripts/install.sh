#!/usr/bin/env bash
# Installs the release plugin into the Pulumi home, under every version up to its own, for the programs that request one.
set -euo pipefail
cd "$(dirname "$0")/.."
plugin=bin/pulumi-resource-aws-native
read -r _ version _ < <("$plugin" --version)
{ seq -f '--as=1.85.%.0f' "${version##*.}" -1 1000 && echo --as=1.85.0; } | xargs "$plugin" install
