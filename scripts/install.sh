#!/usr/bin/env bash
# Installs the release plugin into the Pulumi home, also as 1.85.0 for programs written against that release.
set -euo pipefail
cd "$(dirname "$0")/.."
version=$(sed -n 's/^version = "\(.*\)"$/\1/p' Cargo.toml | head -n 1)
bin/pulumi-resource-aws-native install --as "$version" --as 1.85.0
