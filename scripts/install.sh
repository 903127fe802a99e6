#!/usr/bin/env bash
# Installs the release plugin into the Pulumi home, also under each released version, for the programs that request one.
set -euo pipefail
cd "$(dirname "$0")/.."
version=$(sed -n 's/^version = "\(.*\)"$/\1/p' Cargo.toml | head -n 1)
bin/pulumi-resource-aws-native install --as "$version" --as 1.85.1000 --as 1.85.0
